package io.sunder.harness.run.recovery;

import io.sunder.histories.history.event.NemesisEvent.PendingClient;
import io.sunder.workloads.client.ClientProgress;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.commons.lang3.ObjectUtils;

/**
 * Gives the clients time to advance after the cluster has recovered. The wait ends as soon as all have advanced, which
 * takes a few requests in a healthy run. Otherwise it ends once no further client has advanced for long enough that
 * the checker can judge the stall. Each advance restarts that time, so a slow run is not cut short.
 */
public final class ProgressWait {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** The time beyond the stall limit in which the checker sees the first and the last failed attempt. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    /** Caps the wait for clients with very long timeouts, unless the scenario's recovery limit is longer. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    private final Duration stallTimeout;
    private final Duration recoveryLimit;
    private final Clock clock;
    private final BooleanSupplier stopRequested;

    public ProgressWait(Duration stallLimit, Duration recoveryLimit, Clock clock, BooleanSupplier stopRequested) {
        this.stallTimeout = ObjectUtils.min(stallLimit.plus(MARGIN), ObjectUtils.max(recoveryLimit, MAX_WAIT));
        this.recoveryLimit = recoveryLimit;
        this.clock = clock;
        this.stopRequested = stopRequested;
    }

    /** Waits, and returns the clients that have not advanced. */
    public List<PendingClient> await(ClientProgress progress) throws InterruptedException {
        int completed = 0;
        long lastAdvanceNanos = clock.nanoTime();
        while (true) {
            List<PendingClient> pending = progress.pending();
            if (progress.completed() > completed) {
                completed = progress.completed();
                lastAdvanceNanos = clock.nanoTime();
            }
            // If no client is served, no stall can be a violation, and only the recovery limit applies.
            Duration timeout = completed == 0 ? recoveryLimit : stallTimeout;
            if (pending.isEmpty()
                    || stopRequested.getAsBoolean()
                    || clock.nanoTime() - lastAdvanceNanos >= timeout.toNanos()) {
                return pending;
            }
            clock.sleep(POLL_INTERVAL.toNanos());
        }
    }
}
