package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A deadline on the monotonic clock, unaffected by changes to the wall clock. */
public final class Deadline {
    private final long endNanos;

    private Deadline(long endNanos) {
        this.endNanos = endNanos;
    }

    public static Deadline after(Duration duration) {
        return new Deadline(System.nanoTime() + duration.toNanos());
    }

    /** Returns the remaining time, or zero if the deadline has passed. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
    }

    public boolean passed() {
        return System.nanoTime() - endNanos >= 0;
    }

    /** Polls until the condition holds or the deadline passes, then checks once more. Returns whether it held. */
    public boolean await(BooleanSupplier condition, Duration pollInterval) throws InterruptedException {
        while (!passed()) {
            if (condition.getAsBoolean()) {
                return true;
            }
            Thread.sleep(Math.min(pollInterval.toMillis(), remaining().toMillis() + 1));
        }
        return condition.getAsBoolean();
    }

    /** Like {@link #await(BooleanSupplier, Duration)}, but an interrupt causes {@link ClusterException#interrupted}. */
    public boolean await(BooleanSupplier condition, Duration pollInterval, String activity) {
        try {
            return await(condition, pollInterval);
        } catch (InterruptedException e) {
            throw ClusterException.interrupted(activity, e);
        }
    }
}
