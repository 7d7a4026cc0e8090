package io.sunder.histories.check;

import io.sunder.histories.check.FinalReads.KeyFinalRead;
import io.sunder.histories.history.Event;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Optional;

/**
 * How far a key's log was committed at which event, and what of it outlived everything. A log is written and copied in order:
 * what readers or end offsets show of one offset holds for all below it. Computed when it is first asked for, which few
 * histories do.
 */
final class CommittedLog {
    private final KeyIndex key;
    private final long finalReadAt;
    private final RisingOffsets reads = new RisingOffsets();
    private final RisingOffsets kept = new RisingOffsets();
    private boolean computed;

    CommittedLog(KeyIndex key, Optional<KeyFinalRead> finalRead) {
        this.key = key;
        this.finalReadAt = finalRead
                .filter(KeyFinalRead::complete)
                .map(KeyFinalRead::askedAt)
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Index of the first event that shows the offset to be committed: it or what lies beyond was read, or is below an
     * end offset.
     */
    long committedAt(long offset) {
        compute();
        return Math.min(reads.firstBeyond(offset - 1), key.endOffsetBeyond(offset));
    }

    /** The same, also if only a replica's high watermark shows it, which says nothing of transactions. */
    long replicatedAt(long offset) {
        return Math.min(committedAt(offset), key.replicas().highWatermarkBeyond(offset));
    }

    /**
     * Index of the event by which a record beyond the offset was in the log that the final read still found there. Whatever takes
     * the end of a log, as elections do, cannot have taken the offset after that event.
     */
    long outlivedSince(long offset) {
        compute();
        return kept.firstBeyond(offset);
    }

    /** Whether the final read found a record at an offset, and nobody found it elsewhere or another one there. */
    boolean keeps(int row, long offset) {
        Records records = key.records();
        return records.lastRead(row) >= finalReadAt
                && records.offset(row) == offset
                && !records.duplicated(row)
                && !records.conflicting(row);
    }

    /** Only records count that were read at one offset and nowhere else. */
    private void compute() {
        if (computed) {
            return;
        }
        computed = true;
        Records records = key.records();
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
                kept.addHigher(records.offset(row), Math.min(acked, records.firstRead(row)));
            }
        }
    }

    /** How far something had come by when: offsets that rise, each with the first event that told it or more. */
    static final class RisingOffsets {
        private final LongArrayList offsets = new LongArrayList(0);
        private final LongArrayList events = new LongArrayList(0);

        /** Events come in their order; an offset that is no higher than one before it tells nothing new. */
        void add(long offset, long event) {
            if (offsets.isEmpty() || offset > offsets.topLong()) {
                offsets.add(offset);
                events.add(event);
            }
        }

        /** Offsets come in their order; whatever no earlier event told of smaller ones is nothing new any more. */
        void addHigher(long offset, long event) {
            while (!events.isEmpty() && events.topLong() >= event) {
                offsets.popLong();
                events.popLong();
            }
            offsets.add(offset);
            events.add(event);
        }

        /** Index of the first event that told more than an offset; {@link Long#MAX_VALUE} if none did. */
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
