package io.sunder.harness.io.console;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Wraps text at spaces only, so that paths, addresses and setting names stay intact. Colour codes have no width. */
public final class WordWrap {
    /** The spaces before a word, and the word. A unit belongs to the number before it. */
    private static final Pattern WORD = Pattern.compile("( *)([^ ]+(?:(?<=\\d) (?:s|ms|%)(?!\\w)[^ ]*)?)");

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

    /** A short first column that is followed by at least two spaces, such as a label or a time. */
    private static final Pattern LABEL = Pattern.compile("(?=.{0,12}\\S  )( *\\S.*?  +)\\S.*");

    private WordWrap() {}

    /** Wraps a line. Its continuation is aligned with its second column or, if it has none, with its start. */
    public static List<String> lines(String line, int width) {
        String plain = COLOUR.matcher(line).replaceAll("");
        Matcher label = LABEL.matcher(plain);
        int indent = label.matches()
                ? label.end(1)
                : plain.length() - plain.stripLeading().length();
        return lines(line, width, Math.min(indent, width / 2));
    }

    /** Wraps a line, and indents its continuation. A word that is longer than a line exceeds the width. */
    public static List<String> lines(String line, int width, int indent) {
        List<String> lines = new ArrayList<>();
        StringBuilder current = new StringBuilder();
        int used = 0;
        for (Matcher word = WORD.matcher(line); word.find(); ) {
            int length = COLOUR.matcher(word.group(2)).replaceAll("").length();
            String gap = word.group(1);
            if (used > indent && used + gap.length() + length > width) {
                lines.add(current.toString());
                current.setLength(0);
                gap = " ".repeat(indent);
                used = 0;
            }
            current.append(gap).append(word.group(2));
            used += gap.length() + length;
        }
        lines.add(current.toString());
        return lines;
    }
}
