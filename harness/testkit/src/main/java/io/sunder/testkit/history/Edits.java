package io.sunder.testkit.history;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.Mutator.Place;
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

/** A copy of a history that is being damaged: small changes of its rows, each consistent with the rest. */
final class Edits {
    private final DrawnHistory history;
    private final List<Row> rows;
    private final SendsAndReads found;
    private final Random random;

    Edits(DrawnHistory history, Random random) {
        this.history = history;
        this.rows = new ArrayList<>(history.rows());
        this.found = new SendsAndReads(history.rows());
        this.random = random;
    }

    DrawnHistory done() {
        return new DrawnHistory(history.header(), rows);
    }

    /** What was sent and read before any change. */
    SendsAndReads found() {
        return found;
    }

    Random random() {
        return random;
    }

    <T> T any(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }

    /** Does something at one of some places that chance chooses; nothing if there are none. */
    <T> Optional<Place> atAny(List<T> candidates, Function<T, Place> change) {
        return candidates.isEmpty() ? Optional.empty() : Optional.of(change.apply(any(candidates)));
    }

    List<Row> rows() {
        return Collections.unmodifiableList(rows);
    }

    Row row(int at) {
        return rows.get(at);
    }

    void replace(int at, Row row) {
        rows.set(at, row);
    }

    /** Inserts rows before a position. */
    void insert(int at, List<Row> added) {
        rows.addAll(at, added);
    }

    /** Changes what polls returned of a key, in the rows that are chosen by position. */
    void polled(String key, IntPredicate chosen, UnaryOperator<List<MicroOp.Polled>> change) {
        for (int i = 0; i < rows.size(); i++) {
            if (chosen.test(i) && rows.get(i) instanceof Row.Records row) {
                rows.set(i, each(row, op -> polled(op, key, change)));
            }
        }
    }

    private static Row each(Row.Records row, UnaryOperator<MicroOp> change) {
        return row.with(row.ops().stream().map(change).toList());
    }

    private static MicroOp polled(MicroOp op, String key, UnaryOperator<List<MicroOp.Polled>> change) {
        if (!(op instanceof MicroOp.Poll poll) || !poll.records().containsKey(key)) {
            return op;
        }
        Map<String, List<MicroOp.Polled>> records = new LinkedHashMap<>(poll.records());
        List<MicroOp.Polled> changed = change.apply(records.get(key));
        if (changed.isEmpty()) {
            records.remove(key);
        } else {
            records.put(key, changed);
        }
        return new MicroOp.Poll(records);
    }

    /** Takes a record out of the polls that are chosen by position. */
    void unread(String key, long value, IntPredicate chosen) {
        polled(key, chosen, all -> all.stream().filter(r -> r.value() != value).toList());
    }

    /** Takes a record out of everybody's polls. */
    Place lose(SendsAndReads.Send send) {
        unread(send.key(), send.value(), i -> true);
        return send.place();
    }

    /** Puts records behind another in every poll that returned it. */
    void readBehind(String key, long offset, List<MicroOp.Polled> added) {
        polled(key, i -> true, all -> {
            List<MicroOp.Polled> changed = new ArrayList<>();
            for (MicroOp.Polled record : all) {
                changed.add(record);
                if (record.offset() == offset) {
                    changed.addAll(added);
                }
            }
            return changed;
        });
    }

    /**
     * Frees offsets: whatever is at {@code from} or beyond moves up. An end offset that is just {@code from} moves if it
     * was asked at or after a row, as if the new offsets had been taken then.
     */
    void makeRoom(String key, long from, int offsets, int since) {
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            if (row instanceof Row.Records records) {
                rows.set(i, each(records, op -> moved(op, key, from, offsets)));
            } else if (row instanceof Row.EndOffsets answer && answer.offsets().containsKey(key)) {
                long end = answer.offsets().get(key);
                if (end > from || (end == from && found.invocationOf(i) >= since)) {
                    rows.set(i, answer.answering(key, end + offsets));
                }
            } else if (row instanceof Row.Commit commit) {
                Map<String, Long> moved = moved(commit.offsets(), key, from, offsets);
                rows.set(i, new Row.Commit(commit.time(), commit.process(), commit.type(), moved));
            } else if (row instanceof Row.Rebalance given) {
                Map<String, Long> moved = moved(given.assigned(), key, from, offsets);
                rows.set(i, new Row.Rebalance(given.time(), given.process(), moved, given.revoked()));
            } else if (row instanceof Row.ReplicaRead read && read.logs().containsKey(key)) {
                rows.set(i, read.showing(key, read.logs().get(key).moved(from, offsets)));
            }
        }
    }

    /** Who had read up to the new offsets has read them, too. */
    private static Map<String, Long> moved(Map<String, Long> positions, String key, long from, int offsets) {
        Map<String, Long> moved = new LinkedHashMap<>(positions);
        moved.computeIfPresent(key, (k, position) -> position >= from ? position + offsets : position);
        return moved;
    }

    private static MicroOp moved(MicroOp op, String key, long from, int offsets) {
        if (op instanceof MicroOp.Send send) {
            boolean moves = send.key().equals(key)
                    && send.offset().isPresent()
                    && send.offset().getAsLong() >= from;
            return moves ? send.at(send.offset().getAsLong() + offsets) : send;
        }
        return polled(
                op, key, all -> all.stream().map(r -> r.moved(from, offsets)).toList());
    }

    /** The time that rows inserted before a position take. */
    long timeAt(int at) {
        return rows.get(Math.min(at, rows.size() - 1)).time();
    }

    /** A send with its completion; the offset is empty unless it is acknowledged. */
    List<Row> send(int at, int process, String key, long value, EventType type, OptionalLong offset) {
        return both(
                at,
                process,
                OperationKind.SEND,
                new MicroOp.Send(key, value),
                type,
                new MicroOp.Send(key, offset, value));
    }

    /** A poll that returns one record. */
    List<Row> poll(int at, int process, String key, long offset, long value) {
        MicroOp polled = new MicroOp.Poll(Map.of(key, List.of(new MicroOp.Polled(offset, value))));
        return both(at, process, OperationKind.POLL, new MicroOp.Poll(), EventType.OK, polled);
    }

    private List<Row> both(
            int at, int process, OperationKind kind, MicroOp invoked, EventType type, MicroOp completed) {
        long time = timeAt(at);
        return List.of(
                new Row.Records(time, process, EventType.INVOKE, kind, List.of(invoked)),
                new Row.Records(time, process, type, kind, List.of(completed)));
    }

    /** A question for the end offset of a key with its answer. */
    List<Row> question(int at, int process, String key, long answer) {
        long time = timeAt(at);
        return List.of(
                new Row.EndOffsets(time, process, EventType.INVOKE, List.of(key), Map.of()),
                new Row.EndOffsets(time, process, EventType.OK, List.of(key), Map.of(key, answer)));
    }
}
