package io.sunder.extension.application.event;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.StrictJson.Minimum;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * One actual or expected result of an application.
 *
 * @param id the value of its input's {@code send} as text, or any other name that the expected results use, such as the
 *     key of an aggregate; empty if the result has none
 * @param position where the result is in an output topic; empty for a sink and for an expected result
 * @param key the record's key, for display only
 * @param content the result's content in the form of {@link #shortForm}
 */
public record ApplicationResult(
        Optional<String> id, Optional<Position> position, Optional<String> key, Optional<String> content) {
    /** The content of a result without a value. */
    public static final String TOMBSTONE = "null";

    private static final int MAX_TEXT_LENGTH = 120;

    /** A record of an output partition, such as {@code invoices-0}. */
    public record Position(String partition, long offset) {
        /** Returns a description such as {@code offset 12 of invoices-0}. */
        public String describe() {
            return "offset " + offset + " of " + partition;
        }
    }

    /** The form in a history, in which the fields of the position are those of the result. */
    record Json(
            Optional<String> id,
            Optional<String> partition,
            @Minimum(0) OptionalLong offset,
            Optional<String> key,
            Optional<String> content) {}

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static ApplicationResult ofJson(Json json) {
        if (json.partition.isPresent() != json.offset.isPresent()) {
            throw new MalformedEventException("a result must have both a partition and an offset, or neither");
        }
        Optional<Position> position = json.partition.map(name -> new Position(name, json.offset.getAsLong()));
        return new ApplicationResult(json.id, position, json.key, json.content);
    }

    @JsonValue
    Json toJson() {
        OptionalLong offset = position.stream().mapToLong(Position::offset).findAny();
        return new Json(id, position.map(Position::partition), offset, key, content);
    }

    /** Returns a result that has only an id. */
    public static ApplicationResult of(String id) {
        return new ApplicationResult(Optional.of(id), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns a result in which no id was found. */
    public static ApplicationResult withoutId() {
        return new ApplicationResult(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns a copy at an offset of an output partition. */
    public ApplicationResult at(String partition, long offset) {
        return new ApplicationResult(id, Optional.of(new Position(partition, offset)), key, content);
    }

    /** Returns a copy with the short form of a key. */
    public ApplicationResult withKey(String text) {
        return new ApplicationResult(id, position, Optional.of(shortForm(text)), content);
    }

    /** Returns a copy with the short form of a content. Contents are compared as text, so pass a canonical form. */
    public ApplicationResult withContent(String text) {
        return new ApplicationResult(id, position, key, Optional.of(shortForm(text)));
    }

    /** Returns whether the result has no value, and so deletes its id from a table. */
    public boolean isTombstone() {
        return content.filter(TOMBSTONE::equals).isPresent();
    }

    /** Returns a short text unchanged, and otherwise its start followed by a checksum of the entire text. */
    public static String shortForm(String text) {
        if (text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH) {
            return text;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        String start = text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH - 12));
        return String.format(Locale.ROOT, "%s...#%08x", start, checksum.getValue());
    }
}
