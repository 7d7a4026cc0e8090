package io.sunder.histories.check.follower;

import io.sunder.histories.verdict.TimeBounds;
import java.util.Optional;

/**
 * Measures the time from the heal of a follower's fault until it is in the ISR, and has the records that the leader had
 * at the heal. If another fault keeps it from copying, the time starts again at the heal of that one.
 */
final class CatchUp {
    /** What the active faults do to a follower. */
    enum Hindrance {
        NONE,
        /** They affect the follower, its leader or their links. The time counts only if it copies records. */
        POSSIBLE,
        /** They may keep the ISR from changing, or have begun after the heal. */
        DECISIVE
    }

    private Optional<TimeBounds> longest = Optional.empty();
    private boolean open;
    private boolean interrupted;
    private boolean copied;
    private Hindrance hindrance = Hindrance.NONE;
    private long healNanos;
    private long behindNanos;
    private long targetOffset;

    /**
     * Notes the heal of a fault that concerns the follower.
     *
     * @param own whether it was a fault of the follower or its links, and not of its leader or a controller
     */
    void healed(long nanos, boolean own, Hindrance remaining, long leaderEnd) {
        if (open ? !counts() : own) {
            open = true;
            interrupted = false;
            copied = false;
            hindrance = remaining;
            healNanos = nanos;
            behindNanos = nanos;
            targetOffset = leaderEnd;
        }
    }

    /** Notes the begin of a fault that concerns the follower. */
    void faulted(long nanos) {
        if (open && counts()) {
            record(nanos, true);
        }
        interrupted = true;
        hindrance = Hindrance.DECISIVE;
    }

    private boolean counts() {
        return hindrance == Hindrance.NONE || (hindrance == Hindrance.POSSIBLE && copied);
    }

    boolean isOpen() {
        return open;
    }

    void copied() {
        copied = true;
    }

    void leaderTruncated(long offset) {
        targetOffset = Math.min(targetOffset, offset);
    }

    /** Notes that the follower lacked the record at an offset at a time. Outside the ISR, it counts as lacking -1. */
    void lacked(long offset, long nanos) {
        if (open && offset < targetOffset) {
            behindNanos = Math.max(behindNanos, nanos);
        }
    }

    /** Notes that the follower, which has run since {@code activeNanos}, is in the ISR with this end offset. */
    void inSync(long offset, long activeNanos, long nanos) {
        if (open && offset >= targetOffset && activeNanos >= healNanos) {
            if (!interrupted) {
                record(nanos, true);
            }
            open = false;
        }
    }

    /** Ends the measurement. If {@code abandoned}, the follower no longer has to catch up. */
    void end(long nanos, boolean abandoned) {
        if (open) {
            record(interrupted ? behindNanos : nanos, abandoned);
            open = false;
        }
    }

    private void record(long nanos, boolean bounded) {
        TimeBounds time = TimeBounds.ofNanos(behindNanos - healNanos, nanos - healNanos, bounded);
        longest = Optional.of(longest.map(time::max).orElse(time));
    }

    Optional<TimeBounds> longest() {
        return longest;
    }
}
