package io.sunder.histories.check.follower;

import static io.sunder.histories.check.timeline.BinarySearch.countAtMost;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Bounds the time at which each record of the current leader's log was first appended. Times are in nanoseconds. */
final class LeaderLog {
    static final long NEVER = Long.MAX_VALUE;

    /** The log had reached each of these end offsets by the time at the same position. */
    private final LongArrayList reached = new LongArrayList();

    private final LongArrayList reachedNanos = new LongArrayList();

    /** The log had not passed each of these end offsets at the time at the same position. */
    private final LongArrayList notPassed = new LongArrayList();

    private final LongArrayList notPassedNanos = new LongArrayList();

    /** The batches that were sent to the leader and have no known offset, with their earliest append, by checksum. */
    private final Map<Long, LongSupplier> offered = new HashMap<>();

    private final boolean mayLoseStart;
    private long startOffset;
    private long startKnownNanos;
    private long endOffset;

    /** Creates an empty log, from which retention or a request may or may not delete the oldest records. */
    LeaderLog(boolean mayLoseStart) {
        this.mayLoseStart = mayLoseStart;
    }

    /** Returns the highest end offset that the log is known to have reached. */
    long endOffset() {
        return endOffset;
    }

    /** Returns the end offset that the log is known to have reached by a time. */
    long endOffsetAt(long nanos) {
        int count = countAtMost(reachedNanos, nanos);
        return count == 0 ? 0 : reached.getLong(count - 1);
    }

    boolean mayLoseStart() {
        return mayLoseStart;
    }

    long startOffset() {
        return startOffset;
    }

    /** Notes that the log began at an offset at a time. */
    void startsAt(long offset, long nanos) {
        startOffset = offset;
        startKnownNanos = Math.max(startKnownNanos, nanos);
    }

    /** Returns the latest time, up to a given one, at which the log certainly had the records from its known start. */
    long keptUntil(long nanos) {
        return mayLoseStart ? Math.min(nanos, startKnownNanos) : nanos;
    }

    /** Notes that the leader had the records below an offset at a time. */
    void had(long offset, long nanos) {
        if (offset > endOffset) {
            endOffset = offset;
            reachedNanos.add(reached.isEmpty() ? nanos : Math.max(nanos, reachedNanos.topLong()));
            reached.add(offset);
        }
    }

    /** Notes that the leader lacked the record at an offset until a time, unless it is known to have had it. */
    void lacked(long offset, long nanos) {
        if (provenSince(offset) < nanos) {
            return;
        }
        int count = countAtMost(notPassed, offset);
        long latest = count == 0 ? nanos : Math.max(nanos, notPassedNanos.getLong(count - 1));
        if (count > 0 && notPassed.getLong(count - 1) == offset) {
            notPassedNanos.set(count - 1, latest);
        } else {
            notPassed.add(count, offset);
            notPassedNanos.add(count, latest);
        }
    }

    /** Notes a batch of a Produce request. A retry does not replace the first attempt, which may have been appended. */
    void offered(long checksum, LongSupplier earliestNanos) {
        offered.merge(checksum, earliestNanos, (first, retry) -> first.getAsLong() == NEVER ? retry : first);
    }

    /** Notes the offset of a batch; -1 if the leader has certainly rejected it. */
    void placed(long checksum, long offset) {
        LongSupplier earliest = offered.remove(checksum);
        if (earliest != null && offset >= 0 && earliest.getAsLong() != NEVER) {
            lacked(offset, earliest.getAsLong());
        }
    }

    /** Returns a time by which the leader had the first record that a replica with this end offset lacks, or never. */
    long hadSince(long offset) {
        return provenSince(Math.max(offset, startOffset));
    }

    private long provenSince(long offset) {
        return offset >= endOffset ? NEVER : reachedNanos.getLong(countAtMost(reached, Math.max(0, offset)));
    }

    /** Returns a time until which the leader lacked that record, which is {@link #NEVER} if it still does. */
    long lackedUntil(long offset) {
        long first = Math.max(offset, startOffset);
        if (first < endOffset) {
            return notPassedUntil(first);
        }
        // A batch that the leader has left aside while it appended a later one is lost, or will be sent again.
        long lastAppendNanos = notPassedUntil(endOffset - 1);
        long earliest = offered.values().stream()
                .mapToLong(LongSupplier::getAsLong)
                .filter(nanos -> nanos >= lastAppendNanos)
                .min()
                .orElse(NEVER);
        return Math.max(notPassedUntil(first), earliest);
    }

    private long notPassedUntil(long offset) {
        int count = countAtMost(notPassed, offset);
        return count == 0 ? 0 : notPassedNanos.getLong(count - 1);
    }

    /** Continues with a log of which only the records below an offset are known to be those of this one. */
    void truncate(long offset) {
        offered.clear();
        if (offset < endOffset) {
            int kept = offset == 0 ? 0 : countAtMost(reached, offset - 1) + 1;
            reached.size(kept);
            reachedNanos.size(kept);
            if (kept > 0) {
                reached.set(kept - 1, offset);
            }
            endOffset = offset;
        }
        startOffset = 0;
        startKnownNanos = 0;
        notPassed.size(countAtMost(notPassed, endOffset - 1));
        notPassedNanos.size(notPassed.size());
    }
}
