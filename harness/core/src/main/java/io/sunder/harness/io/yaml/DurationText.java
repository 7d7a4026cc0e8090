package io.sunder.harness.io.yaml;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations such as {@code 500ms}, {@code 1.5s}, {@code 2m}, {@code 1h} and {@code 1m30s}. */
public final class DurationText {
    private static final String NUMBER = "([0-9]{1,9}(?:\\.[0-9]{1,3})?) *";

    /** The regular expression of a duration, also valid in a JSON Schema. Each unit occurs at most once. */
    public static final String REGEX =
            "(?=[0-9])(?:" + NUMBER + "h *)?(?:" + NUMBER + "m *)?(?:" + NUMBER + "s *)?(?:" + NUMBER + "ms)?";

    private static final Pattern FORM = Pattern.compile(REGEX);
    private static final List<Integer> MILLIS_BY_GROUP = List.of(3_600_000, 60_000, 1_000, 1);

    private DurationText() {}

    /** Parses a duration. Returns empty for invalid text, including a number without a unit. */
    public static Optional<Duration> parse(String text) {
        Matcher form = FORM.matcher(text.trim());
        if (!form.matches()) {
            return Optional.empty();
        }
        double millis = 0;
        for (int group = 1; group <= form.groupCount(); group++) {
            if (form.group(group) != null) {
                millis += Double.parseDouble(form.group(group)) * MILLIS_BY_GROUP.get(group - 1);
            }
        }
        return Optional.of(Duration.ofMillis(Math.round(millis)));
    }

    /** Formats a duration to the millisecond, in seconds from one second up: 1500 ms is {@code 1.5s}. */
    public static String format(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 1_000) {
            return millis + "ms";
        }
        if (millis % 1_000 == 0) {
            return millis / 1_000 + "s";
        }
        return String.format(Locale.ROOT, "%.3f", millis / 1_000.0).replaceAll("0+$", "") + "s";
    }
}
