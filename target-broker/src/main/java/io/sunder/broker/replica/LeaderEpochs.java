package io.sunder.broker.replica;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The leader epoch cache of a log: each epoch and its start offset, both increasing. A leader uses it to look up the
 * end offset of an epoch, and a follower to find the prefix that both logs share (KIP-101, KIP-279).
 *
 * <p>This class does no I/O. It passes every change to a checkpoint callback before returning, because an epoch must be
 * durable before its first record is. Thread-safe.
 */
public final class LeaderEpochs {
    /** An epoch and its start offset, which is the log end offset at the start of the epoch. */
    public record EpochEntry(int epoch, long startOffset) {
        /** Rejects negative numbers. */
        public EpochEntry {
            if (epoch < 0 || startOffset < 0) {
                throw new IllegalArgumentException(
                        "epoch " + epoch + " at offset " + startOffset + " must not be negative");
            }
        }
    }

    /** An epoch and the offset after its last record. Each is -1 if unknown. */
    public record EpochEnd(int epoch, long endOffset) {
        /** The value for an unknown epoch and end offset. */
        public static final EpochEnd UNDEFINED = new EpochEnd(-1, -1);

        /** Returns whether the end offset is known. */
        public boolean defined() {
            return endOffset >= 0;
        }
    }

    /**
     * The point to which a follower truncates.
     *
     * @param offset the new log end offset
     * @param complete false if the follower does not have the leader's epoch. It then truncates to the end of its next
     *     smaller epoch and must send another request, because the leader may not have that epoch either
     */
    public record Truncation(long offset, boolean complete) {}

    private final TreeMap<Integer, Long> starts = new TreeMap<>();
    private final Consumer<List<EpochEntry>> checkpoint;

    /** Creates an empty in-memory cache. */
    public LeaderEpochs() {
        this(List.of(), changed -> {});
    }

    /**
     * Creates the cache of an existing log.
     *
     * @param checkpoint called with all entries after each change, to make them durable
     * @throws IllegalArgumentException if epochs or offsets are out of order
     */
    public LeaderEpochs(List<EpochEntry> initial, Consumer<List<EpochEntry>> checkpoint) {
        this.checkpoint = checkpoint;
        for (EpochEntry entry : initial) {
            Map.Entry<Integer, Long> last = starts.lastEntry();
            if (last != null && (last.getKey() >= entry.epoch() || last.getValue() > entry.startOffset())) {
                throw new IllegalArgumentException(
                        entry + " follows epoch " + last.getKey() + " at offset " + last.getValue());
            }
            starts.put(entry.epoch(), entry.startOffset());
        }
    }

    /**
     * Records the start offset of an epoch. Does nothing if it is already the latest epoch and starts at or before this
     * offset. Removes conflicting entries: those with a larger epoch, or a start offset at or after the new one.
     */
    public synchronized void assign(int epoch, long startOffset) {
        Map.Entry<Integer, Long> last = starts.lastEntry();
        if (last != null && last.getKey() == epoch && last.getValue() <= startOffset) {
            return;
        }
        starts.entrySet().removeIf(e -> e.getKey() >= epoch || e.getValue() >= startOffset);
        starts.put(epoch, startOffset);
        checkpoint.accept(entries());
    }

    /** Removes the epochs that start at or after the new log end offset. */
    public synchronized void truncateFromEnd(long endOffset) {
        if (starts.values().removeIf(start -> start >= endOffset)) {
            checkpoint.accept(entries());
        }
    }

    /** Removes the epochs that end before the new log start offset. The first remaining epoch then starts there. */
    public synchronized void truncateFromStart(long startOffset) {
        OptionalInt covering = epochForOffset(startOffset);
        if (covering.isEmpty()) {
            return;
        }
        int epoch = covering.getAsInt();
        boolean unchanged = starts.firstKey() == epoch && Objects.requireNonNull(starts.get(epoch)) == startOffset;
        if (!unchanged) {
            starts.headMap(epoch).clear();
            starts.put(epoch, startOffset);
            checkpoint.accept(entries());
        }
    }

    /** Removes all epochs. */
    public void clear() {
        truncateFromEnd(0);
    }

    /** Returns the latest epoch, if any. */
    public synchronized OptionalInt latest() {
        return starts.isEmpty() ? OptionalInt.empty() : OptionalInt.of(starts.lastKey());
    }

    /** Returns the epoch of the record at an offset, if known. */
    public synchronized OptionalInt epochForOffset(long offset) {
        return starts.descendingMap().entrySet().stream()
                .filter(e -> e.getValue() <= offset)
                .mapToInt(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns all entries in ascending order. */
    public synchronized List<EpochEntry> entries() {
        return starts.entrySet().stream()
                .map(e -> new EpochEntry(e.getKey(), e.getValue()))
                .toList();
    }

    /**
     * Returns the largest epoch less than or equal to the requested one, and its end offset: the start offset of the
     * next epoch, or the log end offset for the latest epoch. An epoch before the first entry ends where that entry
     * starts. An epoch after the latest is undefined.
     */
    public synchronized EpochEnd endOffsetFor(int epoch, long logEndOffset) {
        if (epoch < 0 || starts.isEmpty() || epoch > starts.lastKey()) {
            return EpochEnd.UNDEFINED;
        }
        if (epoch == starts.lastKey()) {
            return new EpochEnd(epoch, logEndOffset);
        }
        Integer floor = starts.floorKey(epoch);
        return new EpochEnd(
                floor == null ? epoch : floor, starts.higherEntry(epoch).getValue());
    }

    /**
     * Computes a follower's truncation point from the leader's response.
     *
     * @param leaderEnd the leader's largest epoch up to the requested one, and its end offset
     * @param highWatermark the follower's high watermark, used if the leader's epoch is undefined
     */
    public synchronized Truncation truncation(EpochEnd leaderEnd, long logEndOffset, long highWatermark) {
        if (!leaderEnd.defined()) {
            return new Truncation(Math.min(highWatermark, logEndOffset), true);
        }
        EpochEnd local = endOffsetFor(leaderEnd.epoch(), logEndOffset);
        if (!local.defined()) {
            // The latest local epoch is older than the one in the response, so only the leader's end offset applies.
            return new Truncation(Math.min(leaderEnd.endOffset(), logEndOffset), true);
        }
        if (local.epoch() != leaderEnd.epoch()) {
            return new Truncation(Math.min(local.endOffset(), logEndOffset), false);
        }
        return new Truncation(Math.min(local.endOffset(), Math.min(leaderEnd.endOffset(), logEndOffset)), true);
    }
}
