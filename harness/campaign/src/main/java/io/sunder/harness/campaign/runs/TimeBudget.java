package io.sunder.harness.campaign.runs;

import java.time.Duration;
import java.util.function.LongSupplier;

/** A limit on elapsed time, counted from the creation of this object. */
public final class TimeBudget {
    /** Longer than any search, and short enough for arithmetic in nanoseconds. */
    public static final Duration UNLIMITED = Duration.ofDays(36_500);

    private final Duration limit;
    private final LongSupplier nanoTime;
    private final long startNanos;

    /** Starts a budget on the system's clock. */
    public TimeBudget(Duration limit) {
        this(limit, System::nanoTime);
    }

    /** Starts a budget on the given monotonic clock. */
    public TimeBudget(Duration limit, LongSupplier nanoTime) {
        this.limit = limit;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    public Duration limit() {
        return limit;
    }

    public Duration elapsed() {
        return Duration.ofNanos(nanoTime.getAsLong() - startNanos);
    }

    /** Returns the remaining time, which is negative after the limit. */
    public Duration remaining() {
        return limit.minus(elapsed());
    }

    public boolean isExhausted() {
        return elapsed().compareTo(limit) >= 0;
    }
}
