package io.sunder.histories.convert.merge;

import static io.sunder.histories.convert.merge.RowWriter.quote;

import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HeaderJson;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.SourceProfile;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.read.HistorySource;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the events of an imported history and assigns their indexes. */
public final class ImportedEvents {
    public static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final int SEND_CAPACITY = 64;

    private final RowWriter out;
    /** The names of the processes that have not invoked anything yet. */
    private final Long2ObjectOpenHashMap<String> unannounced = new Long2ObjectOpenHashMap<>();

    private final StringBuilder line = new StringBuilder();
    private long index;
    private long time;
    private long processes;

    /** A record that was read. */
    record Polled(long offset, String value) {}

    public ImportedEvents(RowWriter out) {
        this.out = out;
    }

    /** Sets the time of subsequent events, in nanoseconds since the start. Time never goes backwards. */
    public void advanceTo(long nanos) {
        time = Math.max(time, nanos);
    }

    public long count() {
        return index;
    }

    /** Returns a new process of a client. Its first invocation has the name as its {@code client-id}. */
    long newProcess(String client) {
        unannounced.put(processes, client);
        return processes++;
    }

    public void event(long process, EventType type, String f, JsonNode value) {
        event(process, type, f, value, Map.of());
    }

    /** Writes an event with additional fields. */
    void event(long process, EventType type, String f, JsonNode value, Map<String, JsonNode> fields) {
        event(process, type, f, RowWriter.json(value), fields);
    }

    void event(long process, EventType type, String f, String json) {
        event(process, type, f, json, Map.of());
    }

    /** Writes an event whose value is JSON text. Sends and polls are too many for a tree each. */
    void event(long process, EventType type, String f, String json, Map<String, JsonNode> fields) {
        start().append(process).append(",\"type\":\"").append(type.json()).append("\",\"f\":");
        quote(line, f).append(",\"value\":").append(json);
        fields.forEach((name, value) -> quote(line.append(','), name)
                .append(':')
                .append(value.isIntegralNumber() ? value.asString() : RowWriter.json(value)));
        if (type == EventType.INVOKE && unannounced.containsKey(process)) {
            quote(line.append(",\"client-id\":"), unannounced.remove(process));
        }
        out.write(line.append("}\n").toString());
    }

    /** Starts the line of the next event, up to the value of its process. */
    private StringBuilder start() {
        line.setLength(0);
        return line.append("{\"index\":")
                .append(index++)
                .append(",\"time\":")
                .append(time)
                .append(",\"process\":");
    }

    /** Skips an index, from which the checkers know that an event is missing. */
    void gap() {
        index++;
    }

    /** Writes an existing event with the next index. */
    public void copy(ObjectNode event) {
        advanceTo(event.path("time").asLong(0));
        out.row(event.put("index", index++));
    }

    /** Writes the event that shows the history to be complete. */
    public void end() {
        fault(NemesisEvent.END.f(), EventJson.write(NemesisEvent.END));
    }

    /** Writes an informational nemesis event, which neither proves that a fault took effect nor excuses an anomaly. */
    void fault(String f, JsonNode value) {
        quote(start().append("\"nemesis\",\"type\":\"info\",\"f\":"), f);
        out.write(line.append(",\"value\":")
                .append(RowWriter.json(value))
                .append("}\n")
                .toString());
    }

    /**
     * Returns the header of an imported history. It names the sources and does not require a final read.
     * {@code contractOverrides} holds the fields that differ from the tool's {@link SourceProfile}, as
     * {@link ContractJson#parseFields} returns them.
     */
    public static ObjectNode header(String tool, List<HistorySource> sources, ObjectNode contractOverrides) {
        ObjectNode header = HeaderJson.write(new HistoryHeader(
                "imported/" + sources.get(0).name(),
                0,
                "imported",
                ContractJson.ofAllTopics(contractOverrides),
                contractOverrides.path(ContractJson.TOPICS).properties().stream()
                        .map(topic -> new HeaderTopic(topic.getKey(), 1, 1, ContractOverrides.ofJson(topic.getValue())))
                        .toList(),
                new Expectations(1, OptionalLong.empty(), false)));
        SourceProfile.contractFields(tool)
                .forEachEntry((field, known) -> header.withObject("contract")
                        .set(field, contractOverrides.has(field) ? contractOverrides.get(field) : known));
        ObjectNode imported = header.putObject("imported");
        imported.put("from", tool);
        ArrayNode files = imported.putArray("files");
        sources.forEach(source -> files.add(source.name()));
        return header;
    }

    /** Returns the JSON value of an event with a single send. */
    static String send(String partition, String value) {
        return value(startOfSend(partition), value).append("]]").toString();
    }

    /** Returns the JSON value of an event with a single acknowledged send. */
    static String sent(String partition, long offset, String value) {
        return record(startOfSend(partition), offset, value).append("]]").toString();
    }

    private static StringBuilder startOfSend(String partition) {
        return quote(new StringBuilder(SEND_CAPACITY).append("[[\"send\","), partition)
                .append(',');
    }

    static String poll() {
        return "[[\"poll\"]]";
    }

    static String polled(Map<String, List<Polled>> records) {
        StringJoiner json = new StringJoiner(",", "[[\"poll\",{", "}]]");
        records.forEach((partition, polled) ->
                json.add(quote(new StringBuilder(), partition).append(':').append(records(polled))));
        return json.toString();
    }

    static String records(Collection<Polled> polled) {
        StringBuilder json = new StringBuilder("[");
        polled.forEach(one -> record(json.length() > 1 ? json.append(',') : json, one.offset, one.value));
        return json.append(']').toString();
    }

    static ArrayNode strings(Collection<String> strings) {
        ArrayNode array = NODES.arrayNode();
        strings.forEach(array::add);
        return array;
    }

    private static StringBuilder record(StringBuilder json, long offset, String value) {
        json.append('[').append(offset == ImportListener.NO_OFFSET ? "null" : Long.toString(offset));
        return value(json.append(','), value).append(']');
    }

    private static StringBuilder value(StringBuilder json, String value) {
        return ValueSets.number(value) == ValueSets.NOT_A_NUMBER ? quote(json, value) : json.append(value);
    }
}
