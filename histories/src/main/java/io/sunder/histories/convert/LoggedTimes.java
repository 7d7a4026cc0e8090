package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.MalformedEventException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the times of one log, to nanoseconds since the epoch or since the log's own origin. */
final class LoggedTimes {
    private static final Pattern CLOCK = Pattern.compile(
            "(?:(\\d{4})[-/](\\d\\d)[-/](\\d\\d)[T ])?(\\d\\d?):(\\d\\d):(\\d\\d)([.,]\\d{1,9})? ?(?:Z|UTC|([+-][\\d:]+))?");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,19}(?:[.,]\\d{1,20})?(?:[eE][+-]?\\d\\d?)?");
    private static final Pattern UNIT =
            Pattern.compile("(?:[^a-zA-Z]|^|(?=[A-Z]))(?i:(ms|millis\\w*)|(us|micros\\w*)|(ns|nanos\\w*))\\W*$");
    private static final int MAX_DIGITS = 19;
    private static final int UNKNOWN = -1;
    private static final int DIGITS_OF_SECOND = 9;

    /** The seconds since the epoch have at most this many digits. */
    private static final int MAX_DIGITS_OF_SECONDS = 11;

    private final Matcher clock = CLOCK.matcher("");
    private final Matcher number = NUMBER.matcher("");
    /** The unit of numbers is ten to this power, in nanoseconds. */
    private int exponent;

    private String lastText = "";
    private long lastNanos;

    /** The unit of numbers is that with which the column's name ends, or else follows from the size of the first. */
    LoggedTimes(String column) {
        Matcher unit = UNIT.matcher(column);
        exponent = !unit.find() ? UNKNOWN : unit.group(1) != null ? 6 : unit.group(2) != null ? 3 : 0;
    }

    /** Throws {@link MalformedEventException} if the text is not a time. */
    long nanos(String text) {
        if (!text.equals(lastText)) {
            lastNanos = parse(text);
            lastText = text;
        }
        return lastNanos;
    }

    private long parse(String text) {
        try {
            if (exponent != UNKNOWN && text.length() < MAX_DIGITS && isDigits(text)) {
                return Math.multiplyExact(Long.parseLong(text), (long) Math.pow(10, exponent));
            } else if (text.indexOf(':') < 0 && number.reset(text).matches()) {
                return ofNumber(new BigDecimal(text.replace(',', '.')));
            } else if (clock.reset(text).matches()) {
                return ofClock();
            }
        } catch (DateTimeException | ArithmeticException e) {
            throw notATime(text);
        }
        throw notATime(text);
    }

    static boolean isDigits(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private long ofNumber(BigDecimal time) {
        if (exponent == UNKNOWN) {
            int excessDigits = Math.max(0, time.precision() - time.scale() - MAX_DIGITS_OF_SECONDS);
            exponent = Math.max(0, DIGITS_OF_SECOND - 3 * ((excessDigits + 2) / 3));
        }
        return time.movePointRight(exponent).setScale(0, RoundingMode.DOWN).longValueExact();
    }

    private long ofClock() {
        LocalDate day = clock.group(1) == null ? LocalDate.EPOCH.plusDays(1) : LocalDate.of(part(1), part(2), part(3));
        ZoneOffset zone = clock.group(8) == null ? ZoneOffset.UTC : ZoneOffset.of(clock.group(8));
        long seconds = day.toEpochSecond(LocalTime.of(part(4), part(5), part(6)), zone);
        String fraction = clock.group(7) == null ? "" : clock.group(7).substring(1);
        long nanos = Long.parseLong(fraction + "0".repeat(DIGITS_OF_SECOND - fraction.length()));
        return Math.max(0, Math.addExact(Math.multiplyExact(seconds, TimeUnit.SECONDS.toNanos(1)), nanos));
    }

    private int part(int group) {
        return Integer.parseInt(clock.group(group));
    }

    private static MalformedEventException notATime(String text) {
        return new MalformedEventException("has the time '" + ImportNotes.excerpt(text)
                + "'; expected a number, or a time such as 2026-01-05T10:00:00.123Z or 10:00:00");
    }
}
