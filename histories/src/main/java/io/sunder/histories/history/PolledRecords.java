package io.sunder.histories.history;

import io.sunder.histories.history.LineBuffer.LongPairs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The records of one poll, grouped by partition in order of first appearance. {@link #clear()} keeps the underlying
 * primitive arrays, so one instance per consumer thread serves a run without allocation. Not thread-safe.
 */
public final class PolledRecords {
    /** The records of one partition. */
    private record Slot(String partition, LongPairs records) {}

    private final Map<String, Slot> slots = new HashMap<>();
    private final List<Slot> used = new ArrayList<>();
    private int count;

    /** Appends a record to those of its partition. */
    public void add(String partition, long offset, long value) {
        Slot slot = used.isEmpty() ? null : used.get(used.size() - 1);
        if (slot == null || !slot.partition.equals(partition)) {
            slot = slots.computeIfAbsent(Objects.requireNonNull(partition), k -> new Slot(k, new LongPairs()));
            if (slot.records.isEmpty()) {
                used.add(slot);
            }
        }
        slot.records.add(offset, value);
        count++;
    }

    /** Returns the total number of records. */
    public int count() {
        return count;
    }

    /** Removes all records but keeps the arrays. */
    public void clear() {
        for (Slot slot : used) {
            slot.records.clear();
        }
        used.clear();
        count = 0;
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
