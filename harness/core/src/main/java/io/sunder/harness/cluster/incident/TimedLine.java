package io.sunder.harness.cluster.incident;

import io.sunder.harness.io.LinePattern;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.math.NumberUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A line of a user's broker log, in a text layout or in a JSON layout.
 *
 * @param source the container or host that Compose, kubectl or the journal named before the line, or an empty text
 * @param text what follows the timestamp: the level and the message
 */
record TimedLine(String source, Instant time, String text) {
    /** Kafka's own layout is {@code [2025-10-16 09:30:00,123] }; others differ in brackets, precision and zone. */
    private static final Pattern TIMESTAMP =
            Pattern.compile(".{0,200}?(\\d{4})-(\\d\\d)-(\\d\\d)[T ](\\d\\d):(\\d\\d):(\\d\\d)"
                    + "(?:[.,](\\d{1,9}))?(?:(Z|[+-]\\d\\d(?::?\\d\\d)?)| ([+-]\\d\\d:?\\d\\d))?]? ");

    /** A JSON object, after what Compose or kubectl put before each line. */
    private static final Pattern JSON = Pattern.compile("[^{]{0,200}(\\{\\s*\".*\\})\\s*");

    /** Matches the prefix that Compose, kubectl or the journal adds to a line, and captures the line's source. */
    private static final Pattern SOURCE = Pattern.compile("(\\S{1,200}) +\\| |\\[(pod/[^]]{1,200})] "
            + "|(?:\\p{L}{3} [ \\d]\\d [\\d:.]{8,15}|\\d{4}-\\S{15,30}) (\\S{1,200}) [\\w.@-]{1,200}\\[\\d+]: ");

    private static final LinePattern LEVEL =
            new LinePattern("(?:^|[\\s\\[]|\"level\": ?\")(?:DEBUG|INFO|WARN|ERROR|FATAL)\\b");
    private static final LinePattern EXCEPTION =
            new LinePattern("\\b[A-Z]\\w{0,100}(?:\\QException\\E|\\QError\\E)(?:: .{1,200}|$)");

    /** A greater number of seconds would be beyond the year 5000, so it is a number of milliseconds. */
    private static final double MAX_EPOCH_SECONDS = 1e11;

    /** Bounds the time that patterns take. */
    private static final int MAX_TEXT_CHARS = 2_000;

    private static final Instant MAX_TIME = Instant.parse("9999-12-31T00:00:00Z");

    /** Parses the lines of one file in their order. */
    static final class Parser {
        private final ZoneId zone;
        private Optional<Instant> lastTime = Optional.empty();

        Parser(ZoneId zone) {
            this.zone = zone;
        }

        /** A line of a stack trace that names an exception gets the time of the entry before it. */
        Optional<TimedLine> next(String line) {
            Optional<TimedLine> timed = parse(line, zone);
            lastTime = timed.map(TimedLine::time).or(() -> lastTime);
            return timed.or(() -> lastTime.map(time -> new TimedLine(source(line), time, line))
                    .filter(next -> !isDamaged(line) && next.exception().isPresent()));
        }
    }

    /** Returns whether this line starts an entry, and does not continue one. */
    boolean hasLevel() {
        return hasLevel(text);
    }

    static boolean hasLevel(String line) {
        return LEVEL.isIn(line);
    }

    /** Returns the simple name and the message of the first exception that this line names. */
    Optional<String> exception() {
        return EXCEPTION.find(text).map(found -> found.group().strip());
    }

    /** Returns the container or host that precedes a line, or an empty text. */
    static String source(String line) {
        if (!line.contains(" | ") && !line.startsWith("[pod/") && !line.contains("]: ")) {
            return ""; // much faster than the pattern
        }
        Matcher prefix = SOURCE.matcher(line);
        return prefix.lookingAt() ? prefix.group(prefix.group(1) != null ? 1 : prefix.group(2) != null ? 2 : 3) : "";
    }

    /** Returns the line, unless it has no valid timestamp. A timestamp without a zone is in {@code zone}. */
    static Optional<TimedLine> parse(String written, ZoneId zone) {
        // After a power loss, the next line can follow a block of zeros.
        String line = written.indexOf(0) < 0 ? written : written.substring(written.lastIndexOf(0) + 1);
        try {
            Matcher json = JSON.matcher(line);
            Optional<TimedLine> structured =
                    line.indexOf('{') >= 0 && json.matches() ? ofJson(json.group(1), zone) : Optional.empty();
            return (structured.isPresent() || line.startsWith("{") ? structured : ofText(line, zone))
                    .map(timed ->
                            new TimedLine(source(line), timed.time, StringUtils.left(timed.text, MAX_TEXT_CHARS)));
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether a line that cannot be parsed is damaged. In a text layout, it may continue the line before it.
     */
    static boolean isDamaged(String unparsed) {
        return unparsed.startsWith("{\"");
    }

    private static Optional<TimedLine> ofText(String line, ZoneId zone) {
        Matcher stamp = TIMESTAMP.matcher(line);
        if (!stamp.lookingAt()) {
            return Optional.empty();
        }
        IntUnaryOperator field = group -> Integer.parseInt(line, stamp.start(group), stamp.end(group), 10);
        int nanos = stamp.group(7) == null ? 0 : Integer.parseInt(stamp.group(7) + "00000000", 0, 9, 10);
        LocalDateTime local = LocalDate.of(field.applyAsInt(1), field.applyAsInt(2), field.applyAsInt(3))
                .atTime(field.applyAsInt(4), field.applyAsInt(5), field.applyAsInt(6), nanos);
        String offset = stamp.group(8) != null ? stamp.group(8) : stamp.group(9);
        ZoneId own = offset == null ? zone : ZoneOffset.of(offset);
        return Optional.of(new TimedLine("", local.atZone(own).toInstant(), line.substring(stamp.end())));
    }

    /**
     * Knows Log4j's JsonLayout, its templates for ECS, Logstash and GELF, the files of Docker's json-file driver, and
     * the output of {@code journalctl -o json}.
     */
    private static Optional<TimedLine> ofJson(String text, ZoneId zone) {
        JsonNode entry;
        try {
            entry = JsonMapper.shared().readTree(text);
        } catch (JacksonException e) {
            return Optional.empty();
        }
        Optional<String> wrapped = string(entry, "log", "MESSAGE").map(String::stripTrailing);
        if (wrapped.isPresent()) {
            return parse(wrapped.get(), zone)
                    .or(() -> time(entry, zone).map(time -> new TimedLine("", time, wrapped.get())));
        }
        String exception = string(entry, "error.type", "thrown/name", "exception/exception_class")
                .map(type -> " (thrown) " + type + ": "
                        + string(entry, "error.message", "thrown/message", "exception/exception_message")
                                .orElse(""))
                .orElse("");
        String level = string(entry, "level", "log.level", "severity").orElse("INFO");
        return string(entry, "message", "short_message", "msg")
                .flatMap(message -> time(entry, zone)
                        .filter(time -> time.isAfter(Instant.EPOCH) && time.isBefore(MAX_TIME))
                        .map(time -> new TimedLine("", time, level + " " + message + exception)));
    }

    private static Optional<Instant> time(JsonNode entry, ZoneId zone) {
        JsonNode instant = entry.path("instant");
        if (instant.path("epochSecond").isInt() || instant.path("epochSecond").isLong()) {
            return Optional.of(Instant.ofEpochSecond(
                    instant.path("epochSecond").asLong(),
                    instant.path("nanoOfSecond").asInt(0)));
        }
        Optional<Instant> written = string(entry, "@timestamp", "timestamp", "time", "ts")
                .flatMap(stamp -> ofText(stamp + " ", zone))
                .map(TimedLine::time);
        Optional<Instant> ofJournal = string(entry, "__REALTIME_TIMESTAMP")
                .map(micros -> Instant.ofEpochMilli(NumberUtils.toLong(micros) / 1000));
        return written.or(() -> ofJournal)
                .or(() -> Stream.of("timeMillis", "timestamp", "ts")
                        .map(entry::path)
                        .filter(JsonNode::isNumber)
                        .findFirst()
                        .map(number -> ofEpoch(number.asDouble())));
    }

    private static Instant ofEpoch(double value) {
        return Instant.ofEpochMilli(Math.round(value > MAX_EPOCH_SECONDS ? value : value * 1000));
    }

    private static Optional<String> string(JsonNode entry, String... names) {
        return Stream.of(names)
                .map(name -> entry.at("/" + name))
                .filter(JsonNode::isString)
                .map(JsonNode::asString)
                .findFirst();
    }
}
