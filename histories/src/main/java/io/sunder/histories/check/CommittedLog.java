package io.sunder.histories.check;

import io.sunder.histories.check.FinalReads.PartitionFinalRead;
import io.sunder.histories.history.Event;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Optional;

/**
 * Tracks when each offset of a partition was known to be committed, and which records survived until the final read. A
 * log is written and replicated in order, so evidence for one offset holds for all lower offsets. The data is computed
 * lazily, because few histories need it.
 */
final class CommittedLog {
    private final PartitionIndex partition;
    private final long finalReadAt;
    private final RisingOffsets reads = new RisingOffsets();
    private final RisingOffsets survivors = new RisingOffsets();
    private boolean computed;

    CommittedLog(PartitionIndex partition, Optional<PartitionFinalRead> finalRead) {
        this.partition = partition;
        this.finalReadAt = finalRead
                .filter(PartitionFinalRead::complete)
                .map(PartitionFinalRead::requestEvent)
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the index of the first event that proves the offset committed: a read at or beyond it, or an end offset
     * above it.
     */
    long committedAt(long offset) {
        compute();
        return Math.min(reads.firstBeyond(offset - 1), partition.endOffsetBeyond(offset));
    }

    /**
     * Like {@link #committedAt}, but also accepts a replica's high watermark, which says nothing about transactions.
     */
    long replicatedAt(long offset) {
        return Math.min(committedAt(offset), partition.replicas().highWatermarkBeyond(offset));
    }

    /**
     * Returns the index of the first event at which the log had a record beyond the offset that survived until the
     * final read. No truncation can have removed the offset after that event.
     */
    long laterRecordSurvivedSince(long offset) {
        compute();
        return survivors.firstBeyond(offset);
    }

    /** Returns whether the final read found the record at the offset, and the record has no duplicate or conflict. */
    boolean keeps(int row, long offset) {
        Records records = partition.records();
        return records.lastRead(row) >= finalReadAt
                && records.offset(row) == offset
                && !records.duplicated(row)
                && !records.conflicting(row);
    }

    /** Indexes the records that were read at exactly one offset. */
    private void compute() {
        if (computed) {
            return;
        }
        computed = true;
        Records records = partition.records();
        RowsByOffset rows = new RowsByOffset(
                records,
                row -> records.wasRead(row)
                        && records.offset(row) != Event.UNKNOWN_OFFSET
                        && !records.duplicated(row)
                        && !records.conflicting(row));
        for (int i = 0; i < rows.size(); i++) {
            int row = rows.row(i);
            reads.addHigher(records.offset(row), records.firstRead(row));
            if (records.lastRead(row) >= finalReadAt) {
                long acked = records.ackedWithOffset(row) ? records.completed(row) : Long.MAX_VALUE;
                survivors.addHigher(records.offset(row), Math.min(acked, records.firstRead(row)));
            }
        }
    }

    /** A sequence of increasing offsets, each with the first event that reported at least that offset. */
    static final class RisingOffsets {
        private final LongArrayList offsets = new LongArrayList(0);
        private final LongArrayList events = new LongArrayList(0);

        /** Adds an entry in event order. An offset that is not higher than all previous ones is ignored. */
        void add(long offset, long event) {
            if (offsets.isEmpty() || offset > offsets.topLong()) {
                offsets.add(offset);
                events.add(event);
            }
        }

        /** Adds an entry in offset order, and drops the smaller offsets that were not reported by an earlier event. */
        void addHigher(long offset, long event) {
            while (!events.isEmpty() && events.topLong() >= event) {
                offsets.popLong();
                events.popLong();
            }
            offsets.add(offset);
            events.add(event);
        }

        /**
         * Returns the index of the first event that reported a higher offset, or {@link Long#MAX_VALUE} if there is
         * none.
         */
        long firstBeyond(long offset) {
            int low = 0;
            int high = offsets.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (offsets.getLong(middle) <= offset) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low == offsets.size() ? Long.MAX_VALUE : events.getLong(low);
        }
    }
}
