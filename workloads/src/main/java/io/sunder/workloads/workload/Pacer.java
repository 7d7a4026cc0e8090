package io.sunder.workloads.workload;

import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The schedule on which the senders of a run take their permits. Thread-safe.
 *
 * <p>In an open loop, the n-th permit is due at n / rate, however late the earlier ones were taken. A send counts its
 * latency from then, which avoids coordinated omission (Gil Tene, "How NOT to Measure Latency"; wrk2). In a closed
 * loop, unused permits expire, so that a recovering cluster sees the configured rate rather than a burst.
 */
final class Pacer {
    /** The period for which the permits of a closed loop accumulate. It compensates for coarse sleep times. */
    static final Duration CATCH_UP = Duration.ofMillis(100);

    private final Clock clock;
    private final long intervalNanos;
    private final boolean openLoop;
    private final AtomicLong nextPermitNanos = new AtomicLong();
    private volatile boolean started;
    private volatile boolean paused;

    /** {@code rate} is in permits per second; 0 means unlimited. The schedule starts with the first permit. */
    Pacer(int rate, boolean openLoop, Clock clock) {
        this.clock = clock;
        this.openLoop = openLoop;
        this.intervalNanos = rate == 0 ? 0 : Math.max(1, 1_000_000_000L / rate);
    }

    /** Sets whether permits are withheld. None becomes due meanwhile. */
    void setPaused(boolean withheld) {
        if (paused && !withheld) {
            restart();
        }
        paused = withheld;
    }

    /** Drops the permits that are overdue, because the senders were not meant to take them. */
    void restart() {
        nextPermitNanos.set(clock.nanoTime());
        started = true;
    }

    /**
     * Takes a permit if one is due.
     *
     * @return the nanoseconds until the next permit if there is none. Otherwise zero or, in an open loop, the negated
     *     time since the permit was due
     */
    long tryTake() {
        if (paused) {
            return SendingWorker.STOP_CHECK_INTERVAL.toNanos();
        } else if (intervalNanos == 0) {
            return 0;
        } else if (!started) {
            restart();
        }
        while (true) {
            long now = clock.nanoTime();
            long due = nextPermitNanos.get();
            if (due - now > 0) {
                return due - now;
            }
            long oldest = now - CATCH_UP.toNanos();
            long granted = !openLoop && due - oldest < 0 ? oldest : due;
            if (nextPermitNanos.compareAndSet(due, granted + intervalNanos)) {
                return openLoop ? due - now : 0;
            }
        }
    }
}
