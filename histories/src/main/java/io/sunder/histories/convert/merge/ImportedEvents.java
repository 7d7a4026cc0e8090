package io.sunder.histories.convert.merge;

import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.Expectations;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.history.SourceProfile;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.read.HistorySource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the events of an imported history and assigns their indexes. */
public final class ImportedEvents {
    public static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final RowWriter out;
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

    long newProcess() {
        return processes++;
    }

    public void event(long process, EventType type, String f, JsonNode value) {
        event(process, type, f, value, Map.of());
    }

    /** Writes an event with additional fields. */
    void event(long process, EventType type, String f, JsonNode value, Map<String, JsonNode> fields) {
        event(NODES.numberNode(process), type, f, value, fields);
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
        event(NODES.stringNode("nemesis"), EventType.INFO, f, value, Map.of());
    }

    private void event(JsonNode process, EventType type, String f, JsonNode value, Map<String, JsonNode> fields) {
        ObjectNode event = NODES.objectNode();
        event.put("index", index++);
        event.put("time", time);
        event.set("process", process);
        event.put("type", type.json());
        event.put("f", f);
        event.set("value", value);
        fields.forEach(event::set);
        out.row(event);
    }

    /**
     * Returns the header of an imported history. It names the sources and does not require a final read.
     * {@code contractOverrides} holds the fields that differ from the tool's {@link SourceProfile}, as
     * {@link ContractJson#parseFields} returns them.
     */
    public static ObjectNode header(String tool, List<HistorySource> sources, ObjectNode contractOverrides) {
        ObjectNode header = new HistoryHeader(
                        "imported/" + sources.get(0).name(),
                        0,
                        "imported",
                        ContractJson.ofAllTopics(contractOverrides),
                        contractOverrides.path(ContractJson.TOPICS).properties().stream()
                                .map(topic -> new HeaderTopic(
                                        topic.getKey(), 1, 1, ContractOverrides.ofJson(topic.getValue())))
                                .toList(),
                        new Expectations(1, OptionalLong.empty(), false))
                .toJson();
        SourceProfile.contractFields(tool)
                .forEachEntry((field, known) -> header.withObject("contract")
                        .set(field, contractOverrides.has(field) ? contractOverrides.get(field) : known));
        ObjectNode imported = header.putObject("imported");
        imported.put("from", tool);
        ArrayNode files = imported.putArray("files");
        sources.forEach(source -> files.add(source.name()));
        return header;
    }

    /** Returns the value of an event with a single send. */
    static ArrayNode send(String partition, String value) {
        ArrayNode operations = NODES.arrayNode();
        operations.addArray().add("send").add(partition).add(value(value));
        return operations;
    }

    /** Returns the value of an event with a single acknowledged send. */
    static ArrayNode sent(String partition, long offset, String value) {
        ArrayNode operations = NODES.arrayNode();
        operations.addArray().add("send").add(partition).add(record(offset, value));
        return operations;
    }

    static ArrayNode poll() {
        ArrayNode operations = NODES.arrayNode();
        operations.addArray().add("poll");
        return operations;
    }

    static ArrayNode polled(Map<String, List<Polled>> records) {
        ArrayNode operations = NODES.arrayNode();
        ObjectNode byPartition = operations.addArray().add("poll").addObject();
        records.forEach((partition, polled) -> byPartition.set(partition, records(polled)));
        return operations;
    }

    static ArrayNode records(Collection<Polled> polled) {
        ArrayNode records = NODES.arrayNode();
        polled.forEach(one -> records.add(record(one.offset, one.value)));
        return records;
    }

    static ArrayNode strings(Collection<String> strings) {
        ArrayNode array = NODES.arrayNode();
        strings.forEach(array::add);
        return array;
    }

    private static ArrayNode record(long offset, String value) {
        ArrayNode record = NODES.arrayNode();
        return (offset == ImportListener.NO_OFFSET ? record.addNull() : record.add(offset)).add(value(value));
    }

    private static JsonNode value(String value) {
        return ValueSets.isNumber(value) ? NODES.numberNode(Long.parseLong(value)) : NODES.stringNode(value);
    }
}
