package io.sunder.harness.diagnosis;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The versions of a program that have a bug.
 *
 * @param text {@code any}, a version, or an inclusive range such as {@code 3.9.0..4.4.0}, {@code 4.0..} or
 *     {@code ..3.9}. A bound such as {@code 3.9} stands for all versions that start with it.
 */
public record VersionRange(String text) {
    /** Also contains the version of a program that reports none. */
    static final VersionRange ANY = new VersionRange("any");

    private static final String NUMBERS = "\\d{1,9}(?:\\.\\d{1,9}){0,5}";
    private static final String RANGE = "(" + NUMBERS + ")?\\.\\.(" + NUMBERS + ")?";
    private static final Pattern VERSION = Pattern.compile("v?(" + NUMBERS + ")");

    /** Throws {@link IllegalArgumentException} if the text is malformed, or the range is empty. */
    public VersionRange {
        Matcher range = Pattern.compile(RANGE).matcher(text);
        if (text.equals("..") || !(text.equals("any") || text.matches(NUMBERS) || range.matches())) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a range of versions; 4.4.0, 3.9.0..4.4.0, 4.0.. or any was expected");
        }
        if (range.matches()
                && range.group(1) != null
                && range.group(2) != null
                && compare(range.group(1), range.group(2)) > 0) {
            throw new IllegalArgumentException("the range '" + text + "' is empty; the older version comes first");
        }
    }

    /**
     * Returns the range of one version, without a suffix such as {@code -SNAPSHOT}; {@link #ANY} if it has no number.
     */
    public static VersionRange of(Optional<String> version) {
        return numbers(version).map(VersionRange::new).orElse(ANY);
    }

    public boolean contains(Optional<String> version) {
        if (equals(ANY)) {
            return true;
        }
        String[] bounds = text.split("\\.\\.", -1);
        String first = bounds[0];
        String last = bounds[bounds.length - 1];
        return numbers(version)
                .filter(numbers -> (first.isEmpty() || compare(numbers, first) >= 0)
                        && (last.isEmpty() || compare(numbers, last) <= 0))
                .isPresent();
    }

    private static Optional<String> numbers(Optional<String> version) {
        return version.map(VERSION::matcher).filter(Matcher::lookingAt).map(found -> found.group(1));
    }

    /** Compares as many numbers as the bound has. */
    private static int compare(String version, String bound) {
        int[] limit = parts(bound);
        return Arrays.compare(Arrays.copyOf(parts(version), limit.length), limit);
    }

    private static int[] parts(String numbers) {
        return Arrays.stream(numbers.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
