package io.sunder.histories.convert;

import static io.sunder.histories.convert.merge.ImportedEvents.NODES;

import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.MalformedEventException;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One line of a history in CSV (RFC 4180).
 *
 * @param operation {@code send} or {@code read} for a record; {@code event} for an event without records, and
 *     {@code header} for the header
 * @param offset empty if unknown
 * @param completeEvent empty if the operation never completed; likewise {@code completeNanos}
 * @param details a JSON object with the content that the other columns lack, or empty
 */
record CsvRow(
        String operation,
        String partition,
        String offset,
        String value,
        String outcome,
        String process,
        String f,
        String invokeEvent,
        String completeEvent,
        String invokeNanos,
        String completeNanos,
        String details) {
    /** The names of the columns that every file has. {@code details} is optional. */
    static final String COLUMNS =
            "operation,key,offset,value,outcome,process,f,invoke-index,complete-index,invoke-ns,complete-ns";

    static final String SEND = "send";
    static final String READ = "read";
    static final String EVENT = "event";
    static final String HEADER = "header";

    private static final int REQUIRED_COLUMNS = 11;
    private static final int MAX_ROW_LENGTH = 1 << 27;
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,17}");

    /** Returns a line that consists only of details. */
    static CsvRow of(String operation, String details) {
        return new CsvRow(operation, "", "", "", "", "", "", "", "", "", "", details);
    }

    CsvRow withDetails(String json) {
        return new CsvRow(
                operation,
                partition,
                offset,
                value,
                outcome,
                process,
                f,
                invokeEvent,
                completeEvent,
                invokeNanos,
                completeNanos,
                json);
    }

    /** Returns the number of lines that the row occupies. */
    long lines() {
        return text().chars().filter(c -> c == '\n').count();
    }

    /** Returns the line, with its newline. */
    String text() {
        return Stream.of(
                        operation,
                        partition,
                        offset,
                        value,
                        outcome,
                        process,
                        f,
                        invokeEvent,
                        completeEvent,
                        invokeNanos,
                        completeNanos,
                        details)
                .map(CsvRow::quoted)
                .collect(Collectors.joining(",", "", "\n"));
    }

    private static String quoted(String text) {
        boolean plain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
        return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    /** Reads the next line that is not blank. A quoted field may contain newlines. */
    static Optional<CsvRow> read(Reader in) throws IOException {
        List<String> fields = fields(in);
        while (fields.equals(List.of(""))) {
            fields = fields(in);
        }
        if (fields.isEmpty()) {
            return Optional.empty();
        }
        if (fields.size() != REQUIRED_COLUMNS && fields.size() != REQUIRED_COLUMNS + 1) {
            throw new MalformedEventException(
                    "expected the columns " + COLUMNS + ",details; found " + fields.size() + " column(s)");
        }
        fields.add("");
        Iterator<String> next = fields.iterator();
        return Optional.of(new CsvRow(
                next.next(),
                next.next(),
                next.next(),
                next.next(),
                next.next(),
                next.next(),
                next.next(),
                next.next(),
                next.next(),
                next.next(),
                next.next(),
                next.next()));
    }

    /** Returns the fields of the next line, or none at the end of the file. */
    private static List<String> fields(Reader in) throws IOException {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        boolean quoted = false;
        int previous = -1;
        for (int length = 0, c = in.read(); c >= 0; length++, previous = c, c = in.read()) {
            if (length == MAX_ROW_LENGTH) {
                throw new MalformedEventException("is longer than " + MAX_ROW_LENGTH + " characters");
            } else if (c == '"') {
                field.append(!quoted && previous == '"' ? "\"" : "");
                quoted = !quoted;
            } else if (quoted || (c != ',' && c != '\n' && c != '\r')) {
                field.append((char) c);
            } else if (c != '\r') {
                fields.add(field.toString());
                field.setLength(0);
                if (c == '\n') {
                    return fields;
                }
            }
        }
        if (previous >= 0) {
            throw new MalformedEventException(
                    quoted ? "ends within a quoted field" : "ends without a newline, so it may be cut");
        }
        return fields;
    }

    /** Returns the invocation of the operation whose records are in the rows, without its details. */
    static ObjectNode invocation(List<CsvRow> rows) {
        CsvRow first = rows.get(0);
        ArrayNode value = NODES.arrayNode();
        rows.stream()
                .filter(row -> row.operation.equals(SEND))
                .forEach(row -> value.addArray().add("send").add(row.partition).add(row.typedValue()));
        if (value.size() < rows.size()) {
            value.addArray().add("poll");
        }
        return first.event(first.invokeEvent, first.invokeNanos, "invoke", value);
    }

    /** Returns the completion of the operation whose records are in the rows, without its details. */
    static Optional<ObjectNode> completion(List<CsvRow> rows) {
        CsvRow first = rows.get(0);
        if (first.completeEvent.isEmpty()) {
            return Optional.empty();
        }
        ArrayNode value = NODES.arrayNode();
        ObjectNode polled = NODES.objectNode();
        for (CsvRow row : rows) {
            if (row.operation.equals(READ)) {
                polled.withArrayProperty(row.partition).add(row.record());
            } else {
                boolean withOffset = row.outcome.equals("ok") || !row.offset.isEmpty();
                value.addArray().add("send").add(row.partition).add(withOffset ? row.record() : row.typedValue());
            }
        }
        if (!polled.isEmpty()) {
            value.addArray().add("poll").add(polled);
        }
        return Optional.of(first.event(first.completeEvent, first.completeNanos, first.outcome, value));
    }

    private ObjectNode event(String event, String nanos, String type, JsonNode microOperations) {
        return NODES.objectNode()
                .put("index", number(event, "an index"))
                .put("time", nanos.isEmpty() ? 0 : number(nanos, "a time"))
                .put("process", number(process, "process"))
                .put("type", type)
                .put("f", f)
                .set("value", microOperations);
    }

    private JsonNode record() {
        ArrayNode record = NODES.arrayNode();
        return (offset.isEmpty() ? record.addNull() : record.add(number(offset, "offset"))).add(typedValue());
    }

    private JsonNode typedValue() {
        return INTEGER.matcher(value).matches() ? NODES.numberNode(Long.parseLong(value)) : NODES.stringNode(value);
    }

    private static long number(String text, String description) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new MalformedEventException(
                    description + " must be an integer, found '" + ImportNotes.excerpt(text) + "'");
        }
    }
}
