package io.sunder.histories.explain;

import io.sunder.histories.history.OpenOperation;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.List;

/** The contents of a slice: events by index, and records by partition and value. */
final class Selection {
    private final LongOpenHashSet events = new LongOpenHashSet();
    private final Int2ObjectOpenHashMap<LongOpenHashSet> records = new Int2ObjectOpenHashMap<>();

    void keepEvent(long index) {
        events.add(index);
    }

    void keepRecord(int partition, long value) {
        records.computeIfAbsent(partition, k -> new LongOpenHashSet()).add(value);
    }

    /** Adds the records of another selection. */
    void keepRecords(Selection other) {
        other.records.forEach((partition, values) ->
                records.computeIfAbsent(partition, k -> new LongOpenHashSet()).addAll(values));
    }

    /** Adds operations and the records that they send. */
    void keep(List<SliceOperation> operations) {
        for (SliceOperation operation : operations) {
            events.add(operation.invoke());
            if (operation.complete() != SliceOperation.NEVER) {
                events.add(operation.complete());
            }
            for (int i = 0; i < operation.sends(); i++) {
                keepRecord(operation.partition(i), operation.value(i));
            }
        }
    }

    boolean keepsEvent(long index) {
        return events.contains(index);
    }

    boolean keepsRecord(int partition, long value) {
        LongOpenHashSet values = records.get(partition);
        return values != null && values.contains(value);
    }

    /** An operation that a slice may include, with the records that it sends. */
    static final class SliceOperation {
        /** The completion index of an operation that never completed. */
        static final long NEVER = -1;

        private final long invoke;
        private final long complete;
        private final int[] partitions;
        private final long[] values;

        /**
         * Copies an operation whose notes hold the partitions of its sends, with the values as marks.
         *
         * @param complete index of the completion, or {@link #NEVER}
         */
        SliceOperation(OpenOperation open, long complete) {
            this.invoke = open.invokeIndex();
            this.complete = complete;
            this.partitions = new int[open.notes()];
            this.values = new long[open.notes()];
            for (int note = 0; note < partitions.length; note++) {
                partitions[note] = open.partition(note);
                values[note] = open.mark(note);
            }
        }

        /** Returns the index of the invocation. */
        long invoke() {
            return invoke;
        }

        /** Returns the index of the completion, or {@link #NEVER}. */
        long complete() {
            return complete;
        }

        /** Returns the number of records that the operation sends. */
        int sends() {
            return partitions.length;
        }

        int partition(int send) {
            return partitions[send];
        }

        long value(int send) {
            return values[send];
        }
    }
}
