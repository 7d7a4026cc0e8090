package io.sunder.histories.verdict;

import java.util.regex.Pattern;

/** Escapes control characters in text from a history or a log, so that the text cannot overwrite terminal output. */
public final class Printable {
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\p{Cs}\\u202a-\\u202e\\u2066-\\u2069]");
    private static final Pattern CONTROLS_EXCEPT_LAYOUT = Pattern.compile("(?![\\n\\t]|\\r\\n)" + CONTROLS);
    private static final Pattern CONTROLS_EXCEPT_COLOURS =
            Pattern.compile("(?!\\e\\[(?:[012]|(?:1;)?3[1-6])m)" + CONTROLS_EXCEPT_LAYOUT);

    /** Matches the start of a command that GitHub Actions, Azure Pipelines or TeamCity would read in a log. */
    private static final Pattern WORKFLOW_COMMANDS =
            Pattern.compile("(?m)^\\h*+:(?=:[a-zA-Z][^\\n]*::)|#(?=#(?:vso|teamcity)?\\[)");

    private Printable() {}

    /** Replaces every control character, including line breaks, with its JSON-style Unicode escape. */
    public static String line(String text) {
        return escaped(CONTROLS, text);
    }

    /**
     * Escapes control characters as {@link #line} does, but keeps line breaks and tabs. Also escapes the
     * commands that CI systems read from the output of a job, such as {@code ::error::}.
     *
     * @param colours whether to also keep the ANSI colour codes that Sunder itself uses
     */
    public static String lines(String text, boolean colours) {
        return escaped(WORKFLOW_COMMANDS, escaped(colours ? CONTROLS_EXCEPT_COLOURS : CONTROLS_EXCEPT_LAYOUT, text));
    }

    /** Escapes the last character of each match. */
    private static String escaped(Pattern codes, String text) {
        return codes.matcher(text).replaceAll(match -> {
            int last = match.end() - 1;
            return text.substring(match.start(), last) + String.format("\\\\u%04x", (int) text.charAt(last));
        });
    }
}
