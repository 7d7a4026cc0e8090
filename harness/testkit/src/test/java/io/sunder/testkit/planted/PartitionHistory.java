package io.sunder.testkit.planted;

import static io.sunder.testkit.history.JsonHistory.has;
import static io.sunder.testkit.history.JsonHistory.index;

import io.sunder.testkit.history.JsonHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The events of one partition in a run of the workload {@code log}, before anything is planted. */
final class PartitionHistory {
    /** A record at an offset. */
    record Entry(long offset, long value) {}

    /** A completed send. It has an offset if it was acknowledged. */
    record Send(
            long value,
            long producer,
            boolean acksAll,
            boolean idempotent,
            long invokeEvent,
            long event,
            OptionalLong offset) {}

    /** A poll that returned records of this partition. */
    record Poll(long process, long event, List<Entry> records) {}

    /** An end offset, with the leader epoch of the broker that returned it if that was recorded. */
    record EndOffset(long process, long invokeEvent, long event, long offset, OptionalInt epoch) {}

    final String name;
    final Map<Long, Send> sends = new LinkedHashMap<>();
    final List<Poll> polls = new ArrayList<>();
    final List<EndOffset> endOffsets = new ArrayList<>();
    final List<Long> replicaReadEvents = new ArrayList<>();
    final List<Long> observerEvents = new ArrayList<>();
    final Leadership leadership = new Leadership();

    private final JsonNode contract;
    private final NavigableMap<Long, Integer> epochsByOffset = new TreeMap<>();
    private long finalReader;
    private long finalReadEvent;

    private PartitionHistory(String name, JsonNode contract) {
        this.name = name;
        this.contract = contract;
    }

    /** Returns the partitions of the first topic in the header. */
    static List<PartitionHistory> of(JsonHistory history) {
        JsonNode header = history.header().orElseThrow();
        JsonNode topic = header.path("topics").path(0);
        List<PartitionHistory> partitions = new ArrayList<>();
        for (int i = 0; i < topic.path("partitions").asInt(); i++) {
            partitions.add(new PartitionHistory(topic.path("name").asString() + "-" + i, header.path("contract")));
        }
        Map<JsonNode, JsonNode> invocations = new HashMap<>();
        for (JsonNode event : history.events()) {
            JsonNode process = event.path("process");
            if (has(event, "type", "invoke")) {
                invocations.put(process, event);
            } else if (has(event, "process", "observer")) {
                partitions.forEach(partition -> partition.observed(event));
            } else if (invocations.containsKey(process)) {
                JsonNode invocation = invocations.remove(process);
                partitions.forEach(partition -> partition.completed(invocation, event));
            }
        }
        return partitions;
    }

    private void observed(JsonNode event) {
        if (event.path("value").has(name)) {
            observerEvents.add(index(event));
            leadership.add(
                    index(event),
                    event.path("f").asString(),
                    event.path("value").path(name));
        }
    }

    private void completed(JsonNode invocation, JsonNode event) {
        JsonNode value = event.path("value");
        long process = event.path("process").asLong();
        boolean ok = has(event, "type", "ok");
        if (has(event, "f", "send") && value.path(0).path(1).asString().equals(name)) {
            long sent = invocation.path("value").path(0).path(2).asLong();
            boolean acksAll = has(invocation.has("acks") ? invocation : contract, "acks", "all");
            OptionalLong offset =
                    ok ? OptionalLong.of(value.path(0).path(2).path(0).asLong()) : OptionalLong.empty();
            boolean idempotent = invocation
                    .path("idempotence")
                    .asBoolean(contract.path("idempotence").asBoolean());
            long producer = invocation.path("producer").asLong();
            sends.put(sent, new Send(sent, producer, acksAll, idempotent, index(invocation), index(event), offset));
        } else if (ok && has(event, "f", "poll") && value.path(0).path(1).has(name)) {
            polls.add(new Poll(
                    process, index(event), entries(value.path(0).path(1).path(name))));
            for (JsonNode start : event.path("leader-epochs").path(name)) {
                epochsByOffset.put(start.path(1).asLong(), start.path(0).asInt());
            }
        } else if (ok && has(event, "f", "end-offsets") && value.has(name)) {
            JsonNode epoch = event.path("leader-epochs").path(name).path(0).path(0);
            long offset = value.path(name).asLong();
            endOffsets.add(new EndOffset(process, index(invocation), index(event), offset, epoch.asIntOpt()));
        } else if (ok && has(event, "f", "replica-read") && value.has(name)) {
            replicaReadEvents.add(index(event));
        } else if (ok && has(event, "f", "assign")) {
            finalReader = process;
            finalReadEvent = index(invocation);
        }
    }

    static List<Entry> entries(JsonNode pairs) {
        List<Entry> entries = new ArrayList<>();
        pairs.forEach(pair ->
                entries.add(new Entry(pair.path(0).asLong(), pair.path(1).asLong())));
        return entries;
    }

    /** Returns the event at which the final read started. */
    long finalReadEvent() {
        return finalReadEvent;
    }

    /** Returns the records of the final read, in order. */
    List<Entry> log() {
        return polls.stream()
                .filter(poll -> poll.process() == finalReader)
                .flatMap(poll -> poll.records().stream())
                .toList();
    }

    /** Returns the acknowledged send of a record, if it was acknowledged at that offset. */
    Optional<Send> acknowledgement(Entry record) {
        return Optional.of(sends.get(record.value()))
                .filter(send -> send.offset().equals(OptionalLong.of(record.offset())));
    }

    /** Returns the event of the first poll that returned the record at an offset of the final read. */
    long firstReadEvent(long offset) {
        return polls.stream()
                .filter(poll -> poll.records().getLast().offset() >= offset)
                .findFirst()
                .orElseThrow()
                .event();
    }

    /** Returns the leader epoch of the record at an offset, if consumers recorded it. */
    Optional<Integer> epochOf(long offset) {
        return Optional.ofNullable(epochsByOffset.floorEntry(offset)).map(Map.Entry::getValue);
    }

    /** Returns whether only the leader of one epoch can have acknowledged a send. */
    boolean acknowledgedIn(Send send, int epoch) {
        return leadership.minEpoch(send.invokeEvent()) == epoch && leadership.maxEpoch(send.event()) == epoch;
    }
}
