package io.sunder.testkit.history;

import io.sunder.histories.history.Contract.Isolation;
import io.sunder.testkit.history.GeneratedEvent.ReplicaView;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates one partition, with records, transaction markers and a high watermark. Consumers see the records below the
 * high watermark. With read_committed they see no aborted records, and nothing from the first open transaction on.
 */
final class SimulatedPartition {
    /** One copy of a write. A write that was retried without idempotence has two. */
    private record Entry(long offset, RecordWrite write) {}

    private final String name;
    private final List<Entry> entries = new ArrayList<>();
    private long start;
    private long highWatermark;
    private long end;
    private final List<Long> truncations = new ArrayList<>();
    private final List<ReplicaView.LeaderEpoch> epochs = new ArrayList<>();

    SimulatedPartition(String name, long firstOffset) {
        this.name = name;
        this.start = firstOffset;
        this.highWatermark = firstOffset;
        this.end = firstOffset;
        epochs.add(new ReplicaView.LeaderEpoch(0, firstOffset));
    }

    String name() {
        return name;
    }

    long start() {
        return start;
    }

    long end() {
        return end;
    }

    long highWatermark() {
        return highWatermark;
    }

    void append(RecordWrite write) {
        if (!write.written()) {
            write.writtenAt(end);
        }
        entries.add(new Entry(end++, write));
    }

    /** Appends a transaction marker, whose offset no consumer sees. */
    void mark() {
        end++;
    }

    boolean committed(RecordWrite write) {
        return write.written() && write.offset() < highWatermark;
    }

    void replicate(long upTo) {
        highWatermark = Math.max(highWatermark, Math.min(upTo, end));
    }

    /** Truncates the log to the new leader's log end offset. */
    void truncate(long newEnd) {
        entries.removeIf(entry -> {
            boolean removed = entry.offset >= newEnd;
            if (removed && entry.write.offset() == entry.offset) {
                entry.write.truncated();
            }
            return removed;
        });
        truncations.add(newEnd);
        end = newEnd;
        highWatermark = Math.min(highWatermark, newEnd);
    }

    /** Starts a leader epoch at the log end offset. Epochs without records are removed. */
    void startEpoch(int epoch) {
        epochs.removeIf(earlier -> earlier.start() >= end);
        epochs.add(new ReplicaView.LeaderEpoch(epoch, end));
    }

    /** Returns the log of a fully caught-up replica that has the given high watermark. */
    ReplicaView view(long knownHighWatermark) {
        List<ReplicaView.LeaderEpoch> retainedEpochs = new ArrayList<>();
        for (int i = 0; i < epochs.size(); i++) {
            boolean removed = i + 1 < epochs.size() && epochs.get(i + 1).start() <= start;
            if (!removed && epochs.get(i).start() < end) {
                retainedEpochs.add(new ReplicaView.LeaderEpoch(
                        epochs.get(i).epoch(), Math.max(start, epochs.get(i).start())));
            }
        }
        List<MicroOp.Polled> records = entries.stream()
                .map(entry -> new MicroOp.Polled(entry.offset, entry.write.value()))
                .toList();
        return new ReplicaView(start, knownHighWatermark, end, records, retainedEpochs);
    }

    /** Returns the number of truncations so far. */
    int truncations() {
        return truncations.size();
    }

    /** Returns a consumer's position after the truncations that followed the first {@code known} ones. */
    long positionAfter(int known, long position) {
        return truncations.subList(known, truncations.size()).stream().reduce(position, Math::min);
    }

    /** Deletes all records below an offset, as retention does. */
    void deleteBefore(long offset) {
        start = Math.max(start, offset);
        entries.removeIf(entry -> entry.offset < start);
    }

    /** Removes one record, as compaction does. */
    void compactAway(long offset) {
        entries.removeIf(entry -> entry.offset == offset);
    }

    /** Returns the high watermark or, with read_committed, the last stable offset. */
    long visibleEnd(Isolation isolation) {
        if (isolation == Isolation.READ_UNCOMMITTED) {
            return highWatermark;
        }
        return entries.stream()
                .filter(entry -> entry.write.undecided())
                .mapToLong(Entry::offset)
                .reduce(highWatermark, Math::min);
    }

    /** Returns the records from an offset on that are visible to a consumer. */
    List<MicroOp.Polled> visible(long from, Isolation isolation) {
        long limit = visibleEnd(isolation);
        return entries.stream()
                .filter(entry -> entry.offset >= from && entry.offset < limit)
                .filter(entry -> isolation == Isolation.READ_UNCOMMITTED || !entry.write.aborted())
                .map(entry -> new MicroOp.Polled(entry.offset, entry.write.value()))
                .toList();
    }

    /** A record that a client sends, and its current offset in the log. */
    static final class RecordWrite {
        private static final long NOWHERE = -1;

        private final String name;
        private final long value;
        private final boolean inTransaction;
        private long offset = NOWHERE;
        private boolean decided;
        private boolean aborted;

        RecordWrite(String name, long value, boolean inTransaction) {
            this.name = name;
            this.value = value;
            this.inTransaction = inTransaction;
        }

        String name() {
            return name;
        }

        long value() {
            return value;
        }

        long offset() {
            return offset;
        }

        boolean written() {
            return offset != NOWHERE;
        }

        void writtenAt(long found) {
            offset = found;
        }

        /** Marks the record as truncated by an election. */
        void truncated() {
            offset = NOWHERE;
        }

        /** Marks that the transaction's marker has been written to the record's partition. */
        void decide(boolean abort) {
            decided = true;
            aborted = abort;
        }

        boolean undecided() {
            return inTransaction && !decided;
        }

        boolean aborted() {
            return aborted;
        }
    }
}
