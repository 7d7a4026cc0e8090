package io.sunder.histories.history.write;

import io.sunder.histories.history.LineBuffer;
import io.sunder.histories.history.LineBuffer.LongPairs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The records of one poll, grouped by partition in order of first appearance. {@link #clear()} keeps the underlying
 * primitive arrays, so one instance per consumer thread serves a run without allocation. Not thread-safe.
 */
public final class PolledRecords {
    /** The records of one partition, and the leader epochs that start at them. */
    private record Slot(String partition, LongPairs records, LongPairs epochs) {}

    private final Map<String, Slot> slots = new HashMap<>();
    private final List<Slot> used = new ArrayList<>();
    /** The leader epoch of the last record of each partition, including earlier polls. */
    private final Map<String, Integer> lastEpochs = new HashMap<>();

    /** The position in each partition in which the consumer advanced without returning a record. */
    private final Map<String, Long> positions = new TreeMap<>();

    private int count;
    private boolean hasEpochs;

    /** Appends a record to those of its partition. */
    public void add(String partition, long offset, long value) {
        slot(partition).records.add(offset, value);
        count++;
    }

    /** Appends a record and the leader epoch of its batch. The epoch is recorded only if it changes. */
    public void add(String partition, long offset, long value, int leaderEpoch) {
        Slot slot = slot(partition);
        Integer before = lastEpochs.put(partition, leaderEpoch);
        if (before == null || before != leaderEpoch) {
            slot.epochs.add(leaderEpoch, offset);
            hasEpochs = true;
        }
        slot.records.add(offset, value);
        count++;
    }

    /** Records that the consumer passed offsets without a record for it, such as markers and aborted records. */
    public void advancedTo(String partition, long position) {
        positions.put(partition, position);
    }

    /** Makes the next record of each partition record its leader epoch. Call it when partitions are assigned. */
    public void resetLeaderEpochs() {
        lastEpochs.clear();
    }

    private Slot slot(String partition) {
        Slot slot = used.isEmpty() ? null : used.get(used.size() - 1);
        if (slot == null || !slot.partition.equals(partition)) {
            slot = slots.computeIfAbsent(
                    Objects.requireNonNull(partition), k -> new Slot(k, new LongPairs(), new LongPairs()));
            if (slot.records.isEmpty()) {
                used.add(slot);
            }
        }
        return slot;
    }

    /** Returns the total number of records. */
    public int count() {
        return count;
    }

    /** Removes all records but keeps the arrays. */
    public void clear() {
        for (Slot slot : used) {
            slot.records.clear();
            slot.epochs.clear();
        }
        used.clear();
        positions.clear();
        count = 0;
        hasEpochs = false;
    }

    /** Writes the event's fields {@code positions} and {@code leader-epochs}, unless they would be empty. */
    void writeFields(LineBuffer line, Function<String, byte[]> encoded) {
        if (!positions.isEmpty()) {
            line.put(',').putString("positions").put(':').put('{');
            positions.forEach((partition, position) ->
                    line.next().put(encoded.apply(partition)).put(':').put((long) position));
            line.put('}');
        }
        if (hasEpochs) {
            line.put(',').putString("leader-epochs").put(':').put('{');
            for (Slot slot : used) {
                if (!slot.epochs.isEmpty()) {
                    slot.epochs.write(
                            line.next().put(encoded.apply(slot.partition)).put(':'));
                }
            }
            line.put('}');
        }
    }

    /** Writes the map from partition to records. */
    void write(LineBuffer line, Function<String, byte[]> encoded) {
        line.put('{');
        for (Slot slot : used) {
            slot.records.write(line.next().put(encoded.apply(slot.partition)).put(':'));
        }
        line.put('}');
    }
}
