package io.sunder.harness.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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

    /** Old and current option names. A name that is old only in one command is preceded by that command. */
    private static final Map<String, String> OPTIONS = Map.ofEntries(
            Map.entry("--around", "--event"),
            Map.entry("--concurrency", "--producers"),
            Map.entry("--in-turns", "--multi-pass"),
            Map.entry("--key", "--partition"),
            Map.entry("--only", "--defect"),
            Map.entry("--rounds", "--times"),
            Map.entry("--run", "--store"),
            Map.entry("--whole-runs", "--keep-nodes"),
            Map.entry("selftest --keep", "--folder"),
            Map.entry("bench brokers --folder", "--scratch"),
            Map.entry("bench check --folder", "--scratch"),
            Map.entry("bench recorder --folder", "--scratch"));

    /** What to do instead of an option that cannot be translated. */
    private static final Map<String, String> REMOVED_OPTIONS = Map.of(
            "--known",
            "use --baseline, which accepts a finding by its cause: '--baseline kafka' for the known bugs of Kafka, or"
                    + " a file that 'sunder baseline add' writes");

    /** The options of {@code explain} and {@code report serve} that have no value. */
    private static final Set<String> FLAGS = Set.of("--debug", "--help", "--json", "--version");

    private LegacyArguments() {}

    /** Returns the arguments with current names. Arguments after {@code --} belong to another program. */
    static String[] translate(String... original) {
        List<String> arguments = new ArrayList<>(List.of(original));
        // --debug is valid anywhere, also between the words of a command.
        int debug = arguments.stream()
                .takeWhile(argument -> !argument.equals("--"))
                .toList()
                .indexOf("--debug");
        if (debug > 0) {
            arguments.add(0, arguments.remove(debug));
        }
        int command = (int) arguments.stream().takeWhile("--debug"::equals).count();
        // Picocli's help command knows neither old names nor nested commands.
        if (arguments.size() > command + 1
                && arguments.get(command).equals("help")
                && !arguments.get(command + 1).startsWith("-")) {
            arguments.remove(command);
            arguments.add("--help");
        }
        for (Map.Entry<String, String> alias : COMMANDS) {
            List<String> old = List.of(alias.getKey().split(" ", -1));
            List<String> actual = arguments.subList(command, Math.min(command + old.size(), arguments.size()));
            if (actual.equals(old)) {
                actual.clear();
                actual.addAll(List.of(alias.getValue().split(" ", -1)));
                break;
            }
        }
        String commandName = arguments.stream()
                .skip(command)
                .takeWhile(argument -> !argument.startsWith("-"))
                .map(argument -> argument + " ")
                .collect(Collectors.joining());
        for (int i = 0; i < arguments.size() && !arguments.get(i).equals("--"); i++) {
            String name = arguments.get(i).split("=", 2)[0];
            if (name.startsWith("--")) {
                String current = OPTIONS.getOrDefault(commandName + name, OPTIONS.getOrDefault(name, name));
                arguments.set(i, current + arguments.get(i).substring(name.length()));
            }
        }
        translatePositional(arguments);
        return arguments.toArray(String[]::new);
    }

    /** Returns advice if an argument that no command accepted is an option of an earlier version. */
    static Optional<String> adviceFor(List<String> unmatched) {
        return unmatched.stream()
                .map(argument -> argument.split("=", 2)[0])
                .filter(REMOVED_OPTIONS::containsKey)
                .findFirst()
                .map(name -> name + " was removed; " + REMOVED_OPTIONS.get(name));
    }

    /** Translates {@code explain [dump] RUN PARTITION} and {@code report serve STORE}, which now use options. */
    private static void translatePositional(List<String> arguments) {
        List<String> positionals = new ArrayList<>();
        int last = 0;
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            if (!argument.startsWith("-")) {
                positionals.add(argument);
                last = i;
            } else if (argument.matches("--[a-z-]+") && !FLAGS.contains(argument)) {
                i++; // skips the option's value
            }
        }
        String command = String.join(" ", positionals);
        int count = positionals.size();
        if (count == 3 && command.startsWith("report serve ")) {
            arguments.add(last, "--store");
        } else if (command.startsWith("explain dump ")
                ? count == 4
                : count == 3 && command.matches("explain (?!slice ).*")) {
            arguments.add(last, "--partition");
        }
    }
}
