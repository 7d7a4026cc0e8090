package io.sunder.histories.verdict;

import java.util.OptionalLong;

/**
 * A duration as far as the evidence shows it, in milliseconds.
 *
 * @param atMostMs empty if the evidence does not bound it
 */
public record TimeBounds(long atLeastMs, OptionalLong atMostMs) {
    /** Exactly zero. */
    public static final TimeBounds ZERO = new TimeBounds(0, OptionalLong.of(0));

    /** Bounds count as one figure if they differ by this much, or by a tenth. */
    private static final long TOLERANCE_MS = 100;

    private static final long NANOS_PER_MS = 1_000_000;

    /** Rounds both bounds outwards, and drops the upper one unless it is {@code bounded}. */
    public static TimeBounds ofNanos(long atLeast, long atMost, boolean bounded) {
        long atMostMs = Math.ceilDiv(Math.max(atLeast, atMost), NANOS_PER_MS);
        return new TimeBounds(atLeast / NANOS_PER_MS, bounded ? OptionalLong.of(atMostMs) : OptionalLong.empty());
    }

    /** Returns the bounds of the longer of two durations. */
    public TimeBounds max(TimeBounds other) {
        return new TimeBounds(
                Math.max(atLeastMs, other.atLeastMs),
                atMostMs.isPresent() && other.atMostMs.isPresent()
                        ? OptionalLong.of(Math.max(atMostMs.getAsLong(), other.atMostMs.getAsLong()))
                        : OptionalLong.empty());
    }

    /** Returns whether the duration is certainly no longer than a limit. */
    public boolean isWithin(long limitMs) {
        return atMostMs.isPresent() && atMostMs.getAsLong() <= limitMs;
    }

    /** Returns whether the bounds are so close that the lower one stands for both. */
    public boolean isExact() {
        return isWithin(atLeastMs + Math.max(TOLERANCE_MS, atLeastMs / 10));
    }

    /** Returns a text such as {@code 4.2 s}, {@code at least 4.2 s} or {@code not known}. */
    public String describe() {
        String time = FaultImpact.time((double) atLeastMs);
        return isExact() ? time : atLeastMs == 0 ? "not known" : "at least " + time;
    }
}
