package io.sunder.histories.verdict;

import java.util.Locale;

/** Writes a number with its noun. */
public final class Plurals {
    private Plurals() {}

    /** Returns a text such as {@code 2,284 records}. The noun must have a regular plural. */
    public static String counted(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
