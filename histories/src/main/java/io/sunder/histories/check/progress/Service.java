package io.sunder.histories.check.progress;

/**
 * The latest period in which some kind of request kept succeeding. It shows that the machine and the cluster were
 * working while one client or partition stalled.
 */
final class Service {
    /** Successes may be this fraction of the stall limit apart, because the peers may have had stalls of their own. */
    private static final int GAPS_PER_LIMIT = 3;

    private final QuietPeriod period;
    private long firstNanos;
    private long lastNanos;

    Service(QuietPeriod period) {
        this.period = period;
    }

    void succeeded(long nanos) {
        if (nanos - lastNanos > maxGapNanos()) {
            firstNanos = nanos;
        }
        lastNanos = nanos;
    }

    /** Returns whether requests kept succeeding for most of the stall limit between two times. */
    boolean covers(long fromNanos, long toNanos) {
        return Math.min(lastNanos, toNanos) - Math.max(firstNanos, fromNanos) >= period.limitNanos() - maxGapNanos();
    }

    private long maxGapNanos() {
        return period.limitNanos() / GAPS_PER_LIMIT;
    }
}
