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
        measure(nanos);
        following = now;
    }

    /** Lowers both bounds. */
    void limit(long certain, long possible) {
        has = Math.min(has, certain);
        mayHave = Math.min(mayHave, possible);
    }

    /** Notes that the replica had exactly the records below an offset at a time, as far as that is certain. */
    void had(long offset, long nanos) {
        if (offset > has && has < log.endOffset()) {
            boundAbove(nanos);
        }
        if (offset > has && has != UNKNOWN) {
            catchUp.copied();
        }
        has = offset;
        mayHave = Math.max(mayHave, offset);
    }

    /** Notes that the replica lacked the record at an offset at a time. */
    void lacked(long offset, long nanos) {
        if (!following || offset == UNBOUNDED) {
            return;
        }
        long since = log.hadSince(offset);
        long ageNanos = since < nanos ? nanos - since : 0;
        long lacking = since > nanos ? 0 : log.endOffsetAt(nanos) - Math.max(offset, log.startOffset());
        atLeastNanos = Math.max(atLeastNanos, ageNanos);
        records = Math.max(records, lacking);
        catchUp.lacked(Math.max(offset, log.startOffset()), nanos);
        listener.lagged(nanos, lacking, ageNanos);
    }

    /** Measures both bounds at a time at which they hold. */
    void measure(long nanos) {
        lacked(mayHave, nanos);
        boundAbove(nanos);
    }

    private void boundAbove(long nanos) {
        if (following) {
            atMostNanos = Math.max(atMostNanos, nanos - Math.min(nanos, log.lackedUntil(has)));
        }
    }

    long records() {
        return records;
    }

    /** Returns the longest lag. It has no upper bound if the replica may still be behind. */
    TimeBounds longest() {
        return TimeBounds.ofNanos(atLeastNanos, atMostNanos, !following || has >= log.endOffset());
    }
}
