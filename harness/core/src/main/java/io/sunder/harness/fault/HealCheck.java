package io.sunder.harness.fault;

import io.sunder.harness.cluster.Deadline;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Verifies a heal: a request that succeeded does not prove that the fault has ended. If the check fails, the heal
 * fails, and the scheduler retries it.
 *
 * @param timeout the maximum time for the heal to take effect
 */
public record HealCheck(Duration timeout) {
    static final HealCheck DEFAULT = new HealCheck(Duration.ofSeconds(10));

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * Waits until a fault is no longer observed. Returns false if it still is after the timeout.
     *
     * @throws AdminException if the last observation failed
     */
    public boolean awaitEnd(BooleanSupplier isActive) {
        BooleanSupplier hasEnded = () -> {
            try {
                return !isActive.getAsBoolean();
            } catch (AdminException e) {
                return false;
            }
        };
        return Deadline.after(timeout).await(hasEnded, POLL_INTERVAL, "verifying a heal") || !isActive.getAsBoolean();
    }
}
