package io.sunder.histories.check.follower;

import io.sunder.histories.verdict.TimeBounds;
import java.util.Optional;

/**
 * Measures the time from the heal of a follower's fault until it is in the ISR, and has the records that the leader had
 * at the heal. Other faults can block it in that time. The lower bound is then its longest stretch without one, and the
 * upper bound omits only the time in which its fetches had stopped.
 */
final class CatchUp {
    /** What the active faults do to a follower. */
    enum Hindrance {
        NONE,
        /** They affect the follower, its leader or their links. They block it if its fetches stop for half the time. */
        POSSIBLE,
        /** They may keep the ISR from changing, although its fetches are served. */
        DECISIVE
    }

    private Optional<TimeBounds> longest = Optional.empty();
    private boolean open;
    private long targetOffset;
    private long healNanos;
    private long stoppedNanos;

    /** The current stretch without a block: its start, and until when the follower is known to have been behind. */
    private long stretchNanos;

    private long behindNanos;
    private long longestStretchNanos;

    /** The time since the last begin or heal of a fault. */
    private Hindrance hindrance = Hindrance.NONE;

    private long changedNanos;
    private long servedNanos;
    private long longestPauseNanos;

    /** Notes the begin or the heal of a fault that concerns the follower, and what the active ones now do to it. */
    void faultChanged(Hindrance now, long nanos) {
        served(nanos);
        boolean stopped = 2 * longestPauseNanos > nanos - changedNanos;
        if (open && hindrance != Hindrance.NONE && (stopped || hindrance == Hindrance.DECISIVE)) {
            longestStretchNanos = Math.max(longestStretchNanos, Math.min(behindNanos, changedNanos) - stretchNanos);
            stretchNanos = nanos;
            stoppedNanos += stopped ? longestPauseNanos : 0;
        }
        hindrance = now;
        changedNanos = nanos;
        longestPauseNanos = 0;
    }

    /** Starts the time at a heal, unless it is running. */
    void healed(long leaderEnd, long nanos) {
        if (!open) {
            open = true;
            healNanos = nanos;
            stretchNanos = nanos;
            behindNanos = nanos;
            longestStretchNanos = 0;
            stoppedNanos = 0;
        }
        targetOffset = leaderEnd;
    }

    boolean isOpen() {
        return open;
    }

    /** Notes that the leader has answered a fetch without an error, or that the follower's log has grown. */
    void served(long nanos) {
        longestPauseNanos = Math.max(longestPauseNanos, nanos - Math.max(servedNanos, changedNanos));
        servedNanos = Math.max(servedNanos, nanos);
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
        if (offset >= targetOffset && activeNanos >= healNanos) {
            end(nanos, true);
        }
    }

    /** Ends the measurement. It has no upper bound unless the follower is {@code done}. */
    void end(long nanos, boolean done) {
        if (open) {
            faultChanged(hindrance, nanos);
            TimeBounds time = TimeBounds.ofNanos(
                    Math.max(longestStretchNanos, behindNanos - stretchNanos), nanos - healNanos - stoppedNanos, done);
            longest = Optional.of(longest.map(time::max).orElse(time));
            open = false;
        }
    }

    Optional<TimeBounds> longest() {
        return longest;
    }
}
