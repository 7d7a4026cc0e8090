package io.sunder.testkit.history;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Verdict;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A history as mutable JSON trees. Unlike {@link GeneratedHistory}, it keeps every field of a recorded history, and it
 * does not use the parser of the checker.
 */
public final class JsonHistory {
    /** The fields whose value is an event index. */
    private static final Set<String> INDEX_FIELDS = Set.of("index", "commit-invoked", "heal-invoked", "as-of");

    private final Optional<ObjectNode> header;
    private final NavigableMap<Long, ObjectNode> events = new TreeMap<>();

    private JsonHistory(Optional<ObjectNode> header) {
        this.header = header;
    }

    /** Reads a file of JSON lines, which may be compressed. */
    public static JsonHistory read(Path file) {
        try (InputStream in = HistorySource.of(file).content().bytes()) {
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parses JSON lines, of which the first may be a header. */
    public static JsonHistory parse(List<String> lines) {
        List<ObjectNode> rows = lines.stream()
                .filter(line -> !line.isBlank())
                .map(JsonHistory::object)
                .toList();
        JsonHistory history = new JsonHistory(rows.stream().findFirst().filter(row -> row.has("format")));
        for (ObjectNode row : rows.subList(history.header.isPresent() ? 1 : 0, rows.size())) {
            history.add(row.has("index") ? row : row.put("index", history.events.size()));
        }
        return history;
    }

    /** Parses one JSON object. */
    public static ObjectNode object(String json) {
        return (ObjectNode) JsonMapper.shared().readTree(json);
    }

    /** Returns the index of an event. */
    public static long index(JsonNode event) {
        return event.required("index").asLong();
    }

    /** Returns whether a field is a string with the given text. */
    public static boolean has(JsonNode object, String field, String text) {
        return object.path(field).isString() && object.path(field).asString().equals(text);
    }

    public Optional<ObjectNode> header() {
        return header;
    }

    /** Returns a live view of the events, in order. */
    public Collection<ObjectNode> events() {
        return events.values();
    }

    public ObjectNode event(long index) {
        return Optional.ofNullable(events.get(index)).orElseThrow();
    }

    /** Inserts an event at the first free index after an existing event, and at its time. Returns that index. */
    public long insertAfter(long existingEvent, ObjectNode event) {
        long index = existingEvent + 1;
        while (events.containsKey(index)) {
            index++;
        }
        Optional.ofNullable(event(existingEvent).get("time")).ifPresent(time -> event.set("time", time));
        add(event.put("index", index));
        return index;
    }

    private void add(ObjectNode event) {
        if (events.putIfAbsent(index(event), event) != null) {
            throw new IllegalArgumentException("two events have the index " + index(event));
        }
    }

    public JsonHistory copy() {
        JsonHistory copy = new JsonHistory(header.map(ObjectNode::deepCopy));
        events().forEach(event -> copy.add(event.deepCopy()));
        return copy;
    }

    /**
     * Returns a copy in which a strictly increasing function is applied to all event indexes and references to them.
     */
    public JsonHistory withIndexes(LongUnaryOperator function) {
        JsonHistory copy = new JsonHistory(header.map(ObjectNode::deepCopy));
        for (ObjectNode original : events()) {
            ObjectNode event = original.deepCopy();
            mapFields(event, INDEX_FIELDS, function);
            copy.add(event);
        }
        return copy;
    }

    /** Returns a copy whose events are numbered without gaps, which would be missing evidence. */
    public JsonHistory renumbered() {
        long[] indexes = events.keySet().stream().mapToLong(Long::longValue).toArray();
        return withIndexes(index -> {
            int position = Arrays.binarySearch(indexes, index);
            return position >= 0 ? position : -position - 1;
        });
    }

    /**
     * Applies a function to the integers, and the lists of integers, in all fields of a tree that have one of the
     * names.
     */
    public static void mapFields(JsonNode tree, Set<String> names, LongUnaryOperator function) {
        if (tree instanceof ObjectNode object) {
            for (String name : names) {
                JsonNode field = object.path(name);
                if (field.isIntegralNumber()) {
                    object.put(name, function.applyAsLong(field.asLong()));
                } else if (field.isArray() && field.path(0).isIntegralNumber()) {
                    var mapped = object.putArray(name);
                    field.forEach(element -> mapped.add(function.applyAsLong(element.asLong())));
                }
            }
        }
        tree.forEach(child -> mapFields(child, names, function));
    }

    /** Returns the history as JSON lines. */
    public byte[] bytes() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        header.ifPresent(row -> write(row, out));
        events().forEach(row -> write(row, out));
        return out.toByteArray();
    }

    private static void write(ObjectNode row, ByteArrayOutputStream out) {
        out.writeBytes(JsonMapper.shared().writeValueAsBytes(row));
        out.write('\n');
    }

    /** Checks the history, keeping one example of each kind of anomaly. */
    public Verdict check() {
        return HistoryCheck.check(
                HistorySource.of("history", "history", new ByteArrayInputStream(bytes()))
                        .requiring(Requirements.CONTRACT),
                1);
    }
}
