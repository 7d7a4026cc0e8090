package io.sunder.histories.convert;

import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.read.ValueIds;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A log line that is a JSON object, with accessors for the fields that client logs commonly have. */
record JsonLine(JsonNode node) {
    private static final JsonMapper MAPPER = new JsonMapper();

    /**
     * Parses a line.
     *
     * @return empty if the line does not start with a brace, because tools mix logging statements into their output
     * @throws MalformedEventException if the line starts with a brace but is not valid JSON
     */
    static Optional<JsonLine> of(String text) {
        if (!text.stripLeading().startsWith("{")) {
            return Optional.empty();
        }
        try {
            return Optional.of(new JsonLine(PlainJson.parse(text).orElseGet(() -> MAPPER.readTree(text))));
        } catch (JacksonException e) {
            throw new MalformedEventException("is not valid JSON: " + e.getOriginalMessage());
        }
    }

    /** Returns whether a line ends with a closing brace, as a whole object does. It is not parsed. */
    static boolean endsWithBrace(String text) {
        return text.stripTrailing().endsWith("}");
    }

    static Optional<JsonLine> tryParse(String text) {
        try {
            return of(text);
        } catch (MalformedEventException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the first JSON object among the lines satisfies a predicate. */
    static boolean firstIs(List<String> lines, Predicate<JsonLine> predicate) {
        return lines.stream()
                .map(JsonLine::tryParse)
                .flatMap(Optional::stream)
                .findFirst()
                .filter(predicate)
                .isPresent();
    }

    boolean hasText(String field) {
        return node.path(field).isString();
    }

    boolean hasNumber(String field) {
        JsonNode found = node.path(field);
        return found.isIntegralNumber() && found.canConvertToLong();
    }

    /** Returns a required field that is a string or an integer. */
    String text(String field) {
        JsonNode found = node.path(field);
        if (!found.isString() && !found.isIntegralNumber()) {
            throw new MalformedEventException("has no " + field);
        }
        return found.asString();
    }

    /** Returns a required integer field. */
    long number(String field) {
        if (!hasNumber(field)) {
            throw new MalformedEventException("has no " + field);
        }
        return node.path(field).asLong();
    }

    /** Returns the topic-partition that the object refers to. */
    String topicPartition() {
        return text("topic") + "-" + number("partition");
    }

    /** Returns a record's value. A tombstone gets a placeholder that includes its offset, to make it unique. */
    String value(String field, long offset) {
        return node.path(field).isNull() ? ValueIds.tombstone(offset) : text(field);
    }

    /** Returns the record's key, or an empty string if it has none. */
    String recordKey() {
        return hasText("key") ? text("key") : "";
    }
}
