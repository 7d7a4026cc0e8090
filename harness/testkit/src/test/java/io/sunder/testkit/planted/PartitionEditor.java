package io.sunder.testkit.planted;

import static io.sunder.testkit.history.JsonHistory.object;

import io.sunder.testkit.history.JsonHistory;
import io.sunder.testkit.planted.PartitionHistory.EndOffset;
import io.sunder.testkit.planted.PartitionHistory.Entry;
import io.sunder.testkit.planted.PartitionHistory.Poll;
import io.sunder.testkit.planted.PartitionHistory.Send;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Edits one partition in a copy of a history. The edits keep the remaining evidence consistent, so that a side effect
 * does not reveal a planted violation.
 */
final class PartitionEditor {
    private static final Set<String> POSITIONS = Set.of("hw", "end", "leo", "truncated-to");

    private final JsonHistory history;
    private final PartitionHistory partition;
    private final LongSupplier unusedNumbers;
    private LongUnaryOperator originalOffset = LongUnaryOperator.identity();

    /** Creates an editor that takes new process numbers and values from {@code unusedNumbers}. */
    PartitionEditor(JsonHistory history, PartitionHistory partition, LongSupplier unusedNumbers) {
        this.history = history;
        this.partition = partition;
        this.unusedNumbers = unusedNumbers;
    }

    /** Changes the records of the polls and the replica reads that completed at the selected events. */
    void editReads(LongPredicate events, UnaryOperator<List<Entry>> change) {
        editPolls(events, change);
        editReplicaReads(events, change);
    }

    void editPolls(LongPredicate events, UnaryOperator<List<Entry>> change) {
        Map<Long, Integer> previousEpochs = new HashMap<>();
        for (Poll poll : partition.polls) {
            ObjectNode event = history.event(poll.event());
            ObjectNode polled = (ObjectNode) event.path("value").path(0).path(1);
            List<Entry> records = PartitionHistory.entries(polled.path(partition.name));
            if (events.test(poll.event())) {
                records = change.apply(records);
                write(records, polled.putArray(partition.name));
            }
            ArrayNode epochs = event.withObjectProperty("leader-epochs").putArray(partition.name);
            for (Entry record : records) {
                partition
                        .epochOf(originalOffset.applyAsLong(record.offset()))
                        .filter(epoch -> !epoch.equals(previousEpochs.put(poll.process(), epoch)))
                        .ifPresent(epoch -> epochs.addArray().add(epoch).add(record.offset()));
            }
            polled.removeIf(JsonNode::isEmpty);
            event.withObjectProperty("leader-epochs").removeIf(JsonNode::isEmpty);
        }
    }

    void editReplicaReads(LongPredicate events, UnaryOperator<List<Entry>> change) {
        for (long event : partition.replicaReadEvents) {
            if (events.test(event)) {
                ObjectNode log = row(event);
                write(change.apply(PartitionHistory.entries(log.path("records"))), log.putArray("records"));
            }
        }
    }

    private static void write(List<Entry> records, ArrayNode pairs) {
        records.forEach(record -> pairs.addArray().add(record.offset()).add(record.value()));
    }

    /** Changes every end offset, high watermark and log end offset. */
    void mapPositions(LongUnaryOperator function) {
        partition.endOffsets.forEach(end -> setEndOffset(end, function.applyAsLong(end.offset())));
        partition.observerEvents.forEach(event -> JsonHistory.mapFields(row(event), POSITIONS, function));
        for (long event : partition.replicaReadEvents) {
            JsonHistory.mapFields(row(event), POSITIONS, function);
            for (JsonNode start : row(event).path("epochs")) {
                ((ArrayNode) start).set(1, function.applyAsLong(start.path(1).asLong()));
            }
        }
    }

    /** Writes a second copy of a record directly after it, and moves all later offsets up by one. */
    void duplicate(Entry original) {
        LongUnaryOperator moved = offset -> offset > original.offset() ? offset + 1 : offset;
        originalOffset = offset -> offset > original.offset() ? offset - 1 : offset;
        mapPositions(moved);
        for (Send send : partition.sends.values()) {
            send.offset().ifPresent(offset -> setOffset(send, moved.applyAsLong(offset)));
        }
        editReads(
                event -> true,
                records -> records.stream()
                        .<Entry>mapMulti((record, out) -> {
                            out.accept(new Entry(moved.applyAsLong(record.offset()), record.value()));
                            if (record.equals(original)) {
                                out.accept(new Entry(record.offset() + 1, record.value()));
                            }
                        })
                        .toList());
    }

    void setEndOffset(EndOffset end, long offset) {
        ObjectNode event = history.event(end.event());
        event.withObjectProperty("value").put(partition.name, offset);
        if (event.path("leader-epochs").path(partition.name).path(0) instanceof ArrayNode epoch) {
            epoch.set(1, offset);
        }
    }

    /** Changes the offset at which a send was acknowledged. */
    void setOffset(Send send, long offset) {
        ((ArrayNode) history.event(send.event()).path("value").path(0).path(2)).set(0, offset);
    }

    void setAcksAll(Send send) {
        history.event(send.invokeEvent()).put("acks", "all");
    }

    /** Gives a send an unknown outcome. It moves to a new process, because a process ends with such an outcome. */
    void timeOut(Send send) {
        long process = unusedNumbers.getAsLong();
        ObjectNode invocation = history.event(send.invokeEvent()).put("process", process);
        history.event(send.event()).put("process", process).put("type", "info").set("value", invocation.path("value"));
    }

    /** Inserts a send of unknown outcome after an event, and returns its value. */
    long insertTimedOutSend(long afterEvent) {
        long number = unusedNumbers.getAsLong();
        String send = "{\"process\":%d,\"type\":\"%s\",\"f\":\"send\",\"value\":[[\"send\",\"%s\",%d]]}";
        long invokeEvent =
                history.insertAfter(afterEvent, object(send.formatted(number, "invoke", partition.name, number)));
        history.insertAfter(invokeEvent, object(send.formatted(number, "info", partition.name, number)));
        return number;
    }

    /** Changes the partition's state in an event of the observer. */
    void editObservation(long event, Consumer<ObjectNode> change) {
        change.accept(row(event));
    }

    private ObjectNode row(long event) {
        return (ObjectNode) history.event(event).path("value").path(partition.name);
    }
}
