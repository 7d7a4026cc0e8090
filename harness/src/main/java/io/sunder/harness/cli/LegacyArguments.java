package io.sunder.harness.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Translates the command and option names of earlier versions, which still work but do not appear in the help. */
final class LegacyArguments {
    /** Old and current command names. A longer name precedes its prefix. */
    private static final List<Map.Entry<String, String>> COMMANDS = List.of(
            Map.entry("scenario check", "check scenario"),
            Map.entry("scenario", "check scenario"),
            Map.entry("client check", "check client"),
            Map.entry("client", "check client"),
            Map.entry("dump", "explain dump"),
            Map.entry("slice", "explain slice"),
            Map.entry("open", "report open"),
            Map.entry("serve", "report serve"),
            Map.entry("fetch", "setup fetch"),
            Map.entry("images build", "setup images"),
            Map.entry("images", "setup images"),
            Map.entry("completion", "setup completion"));

    private static final Map<String, String> OPTIONS = Map.of(
            "--around", "--event",
            "--concurrency", "--producers",
            "--in-turns", "--multi-pass",
            "--key", "--partition",
            "--run", "--store",
            "--whole-runs", "--keep-nodes");

    private LegacyArguments() {}

    /** Returns the arguments with current names. Arguments after {@code --} belong to another program. */
    static String[] translate(String... original) {
        List<String> arguments = new ArrayList<>(List.of(original));
        int command = (int) arguments.stream().takeWhile("--debug"::equals).count();
        for (Map.Entry<String, String> alias : COMMANDS) {
            List<String> old = List.of(alias.getKey().split(" ", -1));
            List<String> given = arguments.subList(command, Math.min(command + old.size(), arguments.size()));
            if (given.equals(old)) {
                given.clear();
                given.addAll(List.of(alias.getValue().split(" ", -1)));
                break;
            }
        }
        for (int i = 0; i < arguments.size() && !arguments.get(i).equals("--"); i++) {
            String name = arguments.get(i).split("=", 2)[0];
            arguments.set(i, OPTIONS.getOrDefault(name, name) + arguments.get(i).substring(name.length()));
        }
        return arguments.toArray(String[]::new);
    }
}
