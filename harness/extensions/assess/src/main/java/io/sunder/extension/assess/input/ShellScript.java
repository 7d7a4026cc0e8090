package io.sunder.extension.assess.input;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Splits the text of a shell script into the commands that it may run. */
final class ShellScript {

    private static final Pattern HERE_DOCUMENT =
            Pattern.compile("(?ms)<<-?[ '\"]*+(\\w++)['\"]?([^\\n]*+)\\n.*?^\\s*+\\1$");
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\(([^()]*+)\\)|`([^`]*+)`");
    private static final Pattern FUNCTION = Pattern.compile("function ++([\\w-]++)|(?<![\\w-])([\\w-]++) *+\\(\\)");

    /** Arithmetic, conditions, and the patterns of a {@code case}. */
    private static final Pattern NO_COMMAND =
            Pattern.compile("\\(\\([^\\n]*?\\)\\)|\\[\\[[^\\n]*?]]|(?<=;;|\\sin)\\s++[^\\s()]++\\)");

    /** A word with its quotes, or else a separator. */
    private static final Pattern TOKEN =
            Pattern.compile("((?:\"(?:\\\\.|[^\"])*+\"|'[^']*+'|[<>]&|&>|\\\\.|[^\\s;&|()])++)|[;&|()\\n]");

    /** The words that precede a program: keywords, assignments, and wrappers with their options. */
    private static final Pattern PREFIX = Pattern.compile("(?s)if|then|elif|else|while|until|do|[!{}]|\\w++\\+?=.*|-.*"
            + "|\\d++[sm]?|(\\S*/)?(exec|eval|time|timeout|env|sudo|nohup|xargs|source|\\.|(ba|da|a|z)?sh)|pipefail");

    private static final int MAX_NESTING = 5;

    private ShellScript() {}

    /** Returns each command without quotes, beginning with its program's file name. Omits calls of its functions. */
    static List<String> commands(String script) {
        List<String> commands = new ArrayList<>();
        add(Commands.withoutComments(script), commands, 0);
        FUNCTION.matcher(script)
                .results()
                .map(ShellScript::eitherGroup)
                .forEach(name -> commands.removeIf(command -> program(command).equals(name)));
        return commands;
    }

    static String program(String command) {
        return command.split(" ", 2)[0];
    }

    private static void add(String script, List<String> commands, int depth) {
        String text = HERE_DOCUMENT.matcher(script.replaceAll("\\\\\\s", " ")).replaceAll("<< $2");
        List<String> substituted = new ArrayList<>();
        for (int i = 0; i < MAX_NESTING; i++) {
            text = SUBSTITUTION.matcher(text).replaceAll(found -> {
                substituted.add(eitherGroup(found));
                return "\\$_";
            });
        }
        text = NO_COMMAND
                .matcher(text + "\n" + String.join("\n", substituted) + "\n")
                .replaceAll(" test;");
        List<String> words = new ArrayList<>();
        String previous = "";
        for (MatchResult token : TOKEN.matcher(text).results().toList()) {
            String word = token.group(1);
            if (word == null) {
                if (!words.isEmpty()) {
                    commands.add(String.join(" ", words).replaceAll("[\"']", "").replaceAll("\\s+", " "));
                } else if (previous.matches("(ba)?sh")) {
                    // It runs its input, as after a pipe.
                    commands.add(previous);
                }
                words.clear();
            } else if (!words.isEmpty()) {
                words.add(word);
            } else if (previous.matches("-[a-z]*c[a-z]*|eval")
                    && word.matches("(?s)\".*\"|'.*'")
                    && depth < MAX_NESTING) {
                add(word.substring(1, word.length() - 1).replace("\\\"", "\""), commands, depth + 1);
            } else if (!PREFIX.matcher(word).matches()) {
                words.add(word.substring(word.lastIndexOf('/') + 1));
            }
            previous = word == null ? "" : word;
        }
    }

    private static String eitherGroup(MatchResult found) {
        return found.group(found.group(1) != null ? 1 : 2);
    }
}
