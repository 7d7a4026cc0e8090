package io.sunder.histories.verdict;

import java.util.regex.Pattern;

/** Text from a history or a log, made safe for a terminal: its control codes could rewrite the screen, verdict and all. */
public final class Printable {
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069]");
    private static final Pattern BUT_LAYOUT = Pattern.compile("(?![\\n\\t]|\\r\\n)" + CONTROLS);
    private static final Pattern BUT_COLOURS = Pattern.compile("(?!\\e\\[(?:[012]|(?:1;)?3[1-6])m)" + BUT_LAYOUT);

    private Printable() {}

    /** One line: every control code is written as JSON would escape it, line breaks too. */
    public static String line(String text) {
        return escaped(CONTROLS, text);
    }

    /**
     * The same, but line breaks and tabs stay.
     *
     * @param colours whether the few colours that Sunder itself uses stay, too
     */
    public static String lines(String text, boolean colours) {
        return escaped(colours ? BUT_COLOURS : BUT_LAYOUT, text);
    }

    private static String escaped(Pattern codes, String text) {
        return codes.matcher(text)
                .replaceAll(
                        code -> String.format("\\\\u%04x", (int) code.group().charAt(0)));
    }
}
