package io.sunder.histories.verdict;

import java.util.regex.Pattern;

/** Escapes control characters in text from a history or a log, so that the text cannot overwrite terminal output. */
public final class Printable {
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069]");
    private static final Pattern CONTROLS_EXCEPT_LAYOUT = Pattern.compile("(?![\\n\\t]|\\r\\n)" + CONTROLS);
    private static final Pattern CONTROLS_EXCEPT_COLOURS =
            Pattern.compile("(?!\\e\\[(?:[012]|(?:1;)?3[1-6])m)" + CONTROLS_EXCEPT_LAYOUT);

    private Printable() {}

    /** Replaces every control character, including line breaks, with its JSON-style Unicode escape. */
    public static String line(String text) {
        return escaped(CONTROLS, text);
    }

    /**
     * Escapes control characters as {@link #line} does, but keeps line breaks and tabs.
     *
     * @param colours whether to also keep the ANSI colour codes that Sunder itself uses
     */
    public static String lines(String text, boolean colours) {
        return escaped(colours ? CONTROLS_EXCEPT_COLOURS : CONTROLS_EXCEPT_LAYOUT, text);
    }

    private static String escaped(Pattern codes, String text) {
        return codes.matcher(text)
                .replaceAll(
                        code -> String.format("\\\\u%04x", (int) code.group().charAt(0)));
    }
}
