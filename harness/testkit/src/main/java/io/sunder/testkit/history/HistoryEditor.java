package io.sunder.testkit.history;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.Mutator.Location;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;

/** A mutable copy of a history, with small edits that each keep the remaining events consistent. */
final class HistoryEditor {
    private final GeneratedHistory history;
    private final List<GeneratedEvent> events;
    private final SendsAndReads index;
    private final Random random;

    HistoryEditor(GeneratedHistory history, Random random) {
        this.history = history;
        this.events = new ArrayList<>(history.events());
        this.index = new SendsAndReads(history.events());
        this.random = random;
    }

    GeneratedHistory toHistory() {
        return new GeneratedHistory(history.header(), events);
    }

    /** Returns the sends and reads of the original history. */
    SendsAndReads index() {
        return index;
    }

    Random random() {
        return random;
    }

    <T> T any(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }

    /** Applies a change to a random candidate. Returns empty if there are no candidates. */
    <T> Optional<Location> atAny(List<T> candidates, Function<T, Location> change) {
        return candidates.isEmpty() ? Optional.empty() : Optional.of(change.apply(any(candidates)));
    }

    List<GeneratedEvent> events() {
        return Collections.unmodifiableList(events);
    }

    GeneratedEvent event(int position) {
        return events.get(position);
    }

    void replace(int position, GeneratedEvent event) {
        events.set(position, event);
    }

    /** Inserts events before a position. */
    void insert(int position, List<GeneratedEvent> added) {
        events.addAll(position, added);
    }

    /** Changes the polled records of a partition in the events at the selected positions. */
    void polled(String partition, IntPredicate chosen, UnaryOperator<List<MicroOp.Polled>> change) {
        for (int i = 0; i < events.size(); i++) {
            if (chosen.test(i) && events.get(i) instanceof GeneratedEvent.Records event) {
                events.set(i, each(event, op -> polled(op, partition, change)));
            }
        }
    }

    private static GeneratedEvent each(GeneratedEvent.Records event, UnaryOperator<MicroOp> change) {
        return event.with(event.ops().stream().map(change).toList());
    }

    private static MicroOp polled(MicroOp op, String partition, UnaryOperator<List<MicroOp.Polled>> change) {
        if (!(op instanceof MicroOp.Poll poll) || !poll.records().containsKey(partition)) {
            return op;
        }
        Map<String, List<MicroOp.Polled>> records = new LinkedHashMap<>(poll.records());
        List<MicroOp.Polled> changed = change.apply(records.get(partition));
        if (changed.isEmpty()) {
            records.remove(partition);
        } else {
            records.put(partition, changed);
        }
        return new MicroOp.Poll(records);
    }

    /** Removes a record from the polls at the selected positions. */
    void removeRead(String partition, long value, IntPredicate chosen) {
        polled(
                partition,
                chosen,
                all -> all.stream().filter(r -> r.value() != value).toList());
    }

    /** Removes a record from all polls. */
    Location lose(SendsAndReads.Send send) {
        removeRead(send.partition(), send.value(), i -> true);
        return send.location();
    }

    /** Inserts records after the record at an offset, in every poll and replica read that returned that record. */
    void insertReadsAfter(String partition, long offset, List<MicroOp.Polled> added) {
        UnaryOperator<List<MicroOp.Polled>> insert = all -> {
            List<MicroOp.Polled> changed = new ArrayList<>();
            for (MicroOp.Polled record : all) {
                changed.add(record);
                if (record.offset() == offset) {
                    changed.addAll(added);
                }
            }
            return changed;
        };
        polled(partition, i -> true, insert);
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i) instanceof GeneratedEvent.ReplicaRead read
                    && read.logs().containsKey(partition)) {
                GeneratedEvent.ReplicaView log = read.logs().get(partition);
                events.set(i, read.withLog(partition, log.withRecords(insert.apply(log.records()))));
            }
        }
    }

    /**
     * Frees {@code offsets} offsets by shifting everything at or above {@code from}. An end offset equal to
     * {@code from} is shifted only if it was requested at or after position {@code since}, as if the new offsets were
     * written then.
     */
    void makeRoom(String partition, long from, int offsets, int since) {
        for (int i = 0; i < events.size(); i++) {
            GeneratedEvent event = events.get(i);
            if (event instanceof GeneratedEvent.Records records) {
                events.set(i, each(records, op -> moved(op, partition, from, offsets)));
            } else if (event instanceof GeneratedEvent.EndOffsets response
                    && response.offsets().containsKey(partition)) {
                long end = response.offsets().get(partition);
                if (end > from || (end == from && index.invocationOf(i) >= since)) {
                    events.set(i, response.withEndOffset(partition, end + offsets));
                }
            } else if (event instanceof GeneratedEvent.Commit commit) {
                Map<String, Long> moved = moved(commit.offsets(), partition, from, offsets);
                events.set(i, new GeneratedEvent.Commit(commit.time(), commit.process(), commit.type(), moved));
            } else if (event instanceof GeneratedEvent.Rebalance rebalance) {
                Map<String, Long> moved = moved(rebalance.assigned(), partition, from, offsets);
                events.set(
                        i,
                        new GeneratedEvent.Rebalance(
                                rebalance.time(), rebalance.process(), moved, rebalance.revoked()));
            } else if (event instanceof GeneratedEvent.ReplicaRead read
                    && read.logs().containsKey(partition)) {
                events.set(i, read.withLog(partition, read.logs().get(partition).moved(from, offsets)));
            }
        }
    }

    /** A consumer that had reached the new offsets has also read them. */
    private static Map<String, Long> moved(Map<String, Long> positions, String partition, long from, int offsets) {
        Map<String, Long> moved = new LinkedHashMap<>(positions);
        moved.computeIfPresent(partition, (k, position) -> position >= from ? position + offsets : position);
        return moved;
    }

    private static MicroOp moved(MicroOp op, String partition, long from, int offsets) {
        if (op instanceof MicroOp.Send send) {
            boolean moves = send.partition().equals(partition)
                    && send.offset().isPresent()
                    && send.offset().getAsLong() >= from;
            return moves ? send.at(send.offset().getAsLong() + offsets) : send;
        }
        return polled(
                op,
                partition,
                all -> all.stream().map(r -> r.moved(from, offsets)).toList());
    }

    /** Returns the time for events that are inserted before a position. */
    long timeAt(int position) {
        return events.get(Math.min(position, events.size() - 1)).time();
    }

    /** Returns the invocation and completion of a send. The offset is empty unless the send is acknowledged. */
    List<GeneratedEvent> send(
            int position, int process, String partition, long value, EventType type, OptionalLong offset) {
        return invocationAndCompletion(
                position,
                process,
                OperationKind.SEND,
                new MicroOp.Send(partition, value),
                type,
                new MicroOp.Send(partition, offset, value));
    }

    /** Returns the invocation and completion of a poll that returns one record. */
    List<GeneratedEvent> poll(int position, int process, String partition, long offset, long value) {
        MicroOp polled = new MicroOp.Poll(Map.of(partition, List.of(new MicroOp.Polled(offset, value))));
        return invocationAndCompletion(position, process, OperationKind.POLL, new MicroOp.Poll(), EventType.OK, polled);
    }

    private List<GeneratedEvent> invocationAndCompletion(
            int position, int process, OperationKind kind, MicroOp invoked, EventType type, MicroOp completed) {
        long time = timeAt(position);
        return List.of(
                new GeneratedEvent.Records(time, process, EventType.INVOKE, kind, List.of(invoked)),
                new GeneratedEvent.Records(time, process, type, kind, List.of(completed)));
    }

    /** Returns an end offset request for a partition, and its response. */
    List<GeneratedEvent> endOffsetRequest(int position, int process, String partition, long endOffset) {
        long time = timeAt(position);
        return List.of(
                new GeneratedEvent.EndOffsets(time, process, EventType.INVOKE, List.of(partition), Map.of()),
                new GeneratedEvent.EndOffsets(
                        time, process, EventType.OK, List.of(partition), Map.of(partition, endOffset)));
    }
}
