package io.sunder.histories.check.follower;

import io.sunder.histories.verdict.TimeBounds;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the time for which a replica is outside the ISR, or an ISR is below its minimum. */
final class IsrAbsences {
    private static final long PRESENT = -1;

    private final Map<Integer, Integer> byLeader = new TreeMap<>();
    private long sinceNanos = PRESENT;
    private long totalNanos;
    private long uncertainNanos;
    private boolean complete = true;

    boolean isAbsent() {
        return sinceNanos != PRESENT;
    }

    void set(boolean absent, long nanos) {
        set(absent, nanos, nanos);
    }

    /** Notes a state that began at some time from {@code earliestNanos} until {@code nanos}. */
    void set(boolean absent, long earliestNanos, long nanos) {
        if (absent && !isAbsent()) {
            sinceNanos = nanos;
            uncertainNanos += nanos - earliestNanos;
        } else if (!absent && isAbsent()) {
            long certain = Math.max(0, earliestNanos - sinceNanos);
            totalNanos += certain;
            uncertainNanos += nanos - sinceNanos - certain;
            sinceNanos = PRESENT;
        }
    }

    void countExit(int leader) {
        byLeader.merge(leader, 1, Integer::sum);
    }

    /** Notes that the evidence may have missed an absence. */
    void mayBeIncomplete() {
        complete = false;
    }

    Map<Integer, Integer> exitsByLeader() {
        return byLeader;
    }

    /** Returns the total until a time. An absence that has not ended by then leaves it without an upper bound. */
    TimeBounds total(long nanos) {
        long all = totalNanos + (isAbsent() ? nanos - sinceNanos : 0);
        return TimeBounds.ofNanos(all, all + uncertainNanos, complete && !isAbsent());
    }
}
