package io.sunder.harness.incident;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A line of a user's broker log, in a text layout or in a JSON layout.
 *
 * @param source the container that Compose or kubectl named before the line, or an empty text
 * @param text what follows the timestamp: the level and the message
 */
record TimedLine(String source, Instant time, String text) {
    /** Kafka's own layout is {@code [2025-10-16 09:30:00,123] }; others differ in brackets, precision and zone. */
    private static final Pattern TIMESTAMP =
            Pattern.compile("^.{0,100}?(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d)"
                    + "(?:[.,](\\d{1,9}))?(?:(Z|[+-]\\d\\d(?::?\\d\\d)?)| ([+-]\\d\\d:?\\d\\d))?]? ");

    /** A JSON object, after what Compose or kubectl put before each line. */
    private static final Pattern JSON = Pattern.compile("[^{]{0,200}(\\{\\s*\".*\\})\\s*");

    private static final Pattern SOURCE = Pattern.compile("\\S{1,200} +\\| |\\[pod/[^]]{1,200}] ");

    /** A greater number of seconds would be beyond the year 5000, so it is a number of milliseconds. */
    private static final double MAX_EPOCH_SECONDS = 1e11;

    private static final Instant MAX_TIME = Instant.parse("9999-12-31T00:00:00Z");

    /** Returns the line, unless it has no valid timestamp. A timestamp without a zone is in {@code zone}. */
    static Optional<TimedLine> parse(String written, ZoneId zone) {
        // After a power loss, the next line can follow a block of zeros.
        String line = written.substring(written.lastIndexOf('\0') + 1);
        try {
            Matcher json = JSON.matcher(line);
            Optional<TimedLine> structured = json.matches() ? ofJson(json.group(1), zone) : Optional.empty();
            Matcher prefix = SOURCE.matcher(line);
            String source = prefix.lookingAt() ? prefix.group() : "";
            return (structured.isPresent() || line.startsWith("{") ? structured : ofText(line, zone))
                    .map(timed -> new TimedLine(source.replace(" ", ""), timed.time, timed.text));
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
        if (!stamp.find()) {
            return Optional.empty();
        }
        LocalDateTime local = LocalDateTime.parse(
                stamp.group(1) + "T" + stamp.group(2) + (stamp.group(3) == null ? "" : "." + stamp.group(3)));
        String offset = stamp.group(4) != null ? stamp.group(4) : stamp.group(5);
        ZoneId own = offset == null ? zone : ZoneOffset.of(offset);
        return Optional.of(new TimedLine("", local.atZone(own).toInstant(), line.substring(stamp.end())));
    }

    /**
     * Knows Log4j's JsonLayout, its templates for ECS, Logstash and GELF, and the files of Docker's json-file driver.
     */
    private static Optional<TimedLine> ofJson(String text, ZoneId zone) {
        JsonNode entry;
        try {
            entry = JsonMapper.shared().readTree(text);
        } catch (JacksonException e) {
            return Optional.empty();
        }
        if (entry.path("log").isString()) {
            return parse(entry.path("log").asString().stripTrailing(), zone);
        }
        String level = string(entry, "level", "log.level", "severity").orElse("INFO");
        return string(entry, "message", "short_message", "msg")
                .flatMap(message -> time(entry, zone)
                        .filter(time -> time.isAfter(Instant.EPOCH) && time.isBefore(MAX_TIME))
                        .map(time -> new TimedLine("", time, level + " " + message)));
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
        return written.or(() -> Stream.of("timeMillis", "timestamp", "ts")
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
                .map(entry::path)
                .filter(JsonNode::isString)
                .map(JsonNode::asString)
                .findFirst();
    }
}
