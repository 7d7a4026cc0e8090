package io.sunder.histories.check.follower;

import io.sunder.histories.verdict.TimeBounds;

/**
 * Bounds how much of the leader's log one replica has, and from that its longest lag. Lag grows until the replica gets
 * the record that it lacks, so it is measured just before either bound rises. Times are in nanoseconds.
 */
final class ReplicaLag {
    static final long UNKNOWN = -1;
    static final long UNBOUNDED = Long.MAX_VALUE;

    private final LeaderLog log;
    private final ReplicaListener listener;
    private final CatchUp catchUp;

    /** The replica has the leader's records below the first offset, and lacks the one at the second. */
    private long has = UNKNOWN;

    private long mayHave = UNBOUNDED;
    private boolean following;
    private boolean complete = true;

    /** Whether a fault may have shortened its log since {@link #has} was known. */
    private boolean damaged;

    /** Whether it may have further records, of an earlier leader. */
    private boolean diverged;

    private long atLeastNanos;
    private long atMostNanos;
    private long records;

    ReplicaLag(LeaderLog log, ReplicaListener listener, CatchUp catchUp) {
        this.log = log;
        this.listener = listener;
        this.catchUp = catchUp;
    }

    long has() {
        return has;
    }

    long mayHave() {
        return mayHave;
    }

    void mayHave(long offset) {
        mayHave = offset;
    }

    boolean isFollowing() {
        return following;
    }

    /** Sets whether the replica is assigned, and another one is a running leader. Only then can it lag. */
    void setFollowing(boolean now, long nanos) {
        if (following && !now) {
            measureBeforeChange(nanos);
        }
        following = now;
    }

    /** Measures before the leader's log changes, after which a loss of the replica no longer shows in its lag. */
    void measureBeforeChange(long nanos) {
        measure(nanos);
        boundAbove(damaged ? 0 : has, nanos);
    }

    boolean isDamaged() {
        return damaged;
    }

    void setDamaged(boolean now) {
        damaged = now;
    }

    boolean hasDiverged() {
        return diverged;
    }

    /** Notes that the leader's log has been replaced by one whose end offset lies between two bounds. */
    void leaderChanged(long certain, long possible) {
        mayHave = (diverged && possible == UNBOUNDED) ? UNBOUNDED : mayHave;
        diverged |= mayHave > certain;
        limit(certain, possible);
    }

    /** Notes that the replica, in a fetch, agrees with the leader and ends at an offset. */
    void agreed(long offset, long nanos) {
        had(offset, nanos);
        diverged = false;
    }

    /** Lowers both bounds. */
    void limit(long certain, long possible) {
        has = Math.min(has, certain);
        mayHave = Math.min(mayHave, possible);
    }

    /** Notes that the replica had exactly the records below an offset at a time, as far as that is certain. */
    void had(long offset, long nanos) {
        if (offset > has && has < log.endOffset()) {
            boundAbove(has, nanos);
        }
        if (offset > has && has != UNKNOWN) {
            catchUp.served(nanos);
        }
        has = offset;
        mayHave = Math.max(mayHave, offset);
    }

    /** Notes that the replica lacked the record at an offset at a time. */
    void lacked(long offset, long atNanos) {
        if (!following || offset == UNBOUNDED) {
            return;
        }
        long nanos = log.keptUntil(atNanos);
        long since = log.hadSince(offset);
        long ageNanos = since < nanos ? nanos - since : 0;
        long lacking = since > nanos ? 0 : log.endOffsetAt(nanos) - Math.max(offset, log.startOffset());
        atLeastNanos = Math.max(atLeastNanos, ageNanos);
        records = Math.max(records, lacking);
        catchUp.lacked(Math.max(offset, log.startOffset()), atNanos);
        listener.lagged(nanos, lacking, ageNanos);
    }

    /** Measures both bounds at a time at which they hold. */
    void measure(long nanos) {
        lacked(mayHave, nanos);
        boundAbove(has, nanos);
    }

    private void boundAbove(long offset, long nanos) {
        if (following) {
            atMostNanos = Math.max(atMostNanos, nanos - Math.min(nanos, log.lackedUntil(offset)));
        }
    }

    /** Notes that the evidence may have missed a lag. */
    void mayBeIncomplete() {
        complete = false;
    }

    boolean isBehind() {
        return following && mayHave < log.endOffset();
    }

    long records() {
        return records;
    }

    /** Returns the longest lag. It has no upper bound if the replica may still be behind. */
    TimeBounds longest() {
        return TimeBounds.ofNanos(
                atLeastNanos, atMostNanos, complete && (!following || (has >= log.endOffset() && !damaged)));
    }
}
