package io.sunder.harness.cluster;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A deadline on the monotonic clock, unaffected by changes to the wall clock. */
public final class Deadline {
    private final long endNanos;
    private final Duration timeout;

    private Deadline(long endNanos, Duration timeout) {
        this.endNanos = endNanos;
        this.timeout = timeout;
    }

    public static Deadline after(Duration duration) {
        return new Deadline(System.nanoTime() + duration.toNanos(), duration);
    }

    /** Returns the original timeout, for messages. */
    public Duration timeout() {
        return timeout;
    }

    /** Returns the remaining time, or zero if the deadline has passed. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
    }

    public boolean passed() {
        return System.nanoTime() - endNanos >= 0;
    }

    /**
     * Polls until the condition holds or the deadline passes, and checks once more after the deadline.
     *
     * @return whether the condition held
     */
    public boolean await(BooleanSupplier condition, Duration pollInterval) throws InterruptedException {
        while (!passed()) {
            if (condition.getAsBoolean()) {
                return true;
            }
            Thread.sleep(Math.min(pollInterval.toMillis(), remaining().toMillis() + 1));
        }
        return condition.getAsBoolean();
    }
}
