package io.sunder.harness.campaign;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * The distinct seeds of a campaign.
 *
 * @param text the notation, such as {@code 7}, {@code 1..50} or {@code 1..3,17}
 * @param values the seeds in the given order
 */
public record Seeds(String text, List<Long> values) {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");
    private static final int MAX_RANGE = 100_000;

    public Seeds {
        values = List.copyOf(values);
    }

    /**
     * Parses comma-separated seeds and inclusive ranges.
     *
     * @throws IllegalArgumentException if the text is malformed, or a range is empty or too large
     */
    public static Seeds parse(String text) {
        Set<Long> seeds = new LinkedHashSet<>();
        for (String part : text.split(",", -1)) {
            Matcher matcher = RANGE.matcher(part.trim());
            if (!matcher.matches()) {
                throw new IllegalArgumentException("expected seeds such as 7, 1..50 or 1..3,17, found '" + text + "'");
            }
            long first = Long.parseLong(matcher.group(1));
            long last = matcher.group(2) == null ? first : Long.parseLong(matcher.group(2));
            if (last < first || last - first >= MAX_RANGE) {
                throw new IllegalArgumentException(
                        "'" + part.trim() + "' is not a range of 1 to " + MAX_RANGE + " seeds");
            }
            LongStream.rangeClosed(first, last).forEach(seeds::add);
        }
        return new Seeds(text, List.copyOf(seeds));
    }
}
