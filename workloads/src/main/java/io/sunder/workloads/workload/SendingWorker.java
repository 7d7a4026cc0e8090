package io.sunder.workloads.workload;

import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.errors.InterruptException;

/** Sends unique values at a rate shared by all senders. When stopped, it has until a deadline to finish. */
abstract class SendingWorker implements Runnable {
    static final Duration REOPEN_BACKOFF = Duration.ofMillis(250);

    static final Duration STOP_CHECK_INTERVAL = Duration.ofMillis(50);

    final RandomGenerator random;
    final Clock clock;
    private final Pacer pacer;
    private final AtomicLong nextValue;
    private volatile boolean stopping;
    private volatile long stopDeadline;
    private long lateNanos;

    /** {@code stream} identifies the worker's random stream. */
    SendingWorker(Workload.Context run, int stream) {
        this.random = run.clock().random(run.seed(), stream);
        this.clock = run.clock();
        this.pacer = run.pacer();
        this.nextValue = run.nextValue();
    }

    /** Starts no further sends. Those in flight have until {@code deadline}, in the clock's nanoseconds. */
    final void stop(long deadline) {
        stopDeadline = deadline;
        stopping = true;
    }

    final boolean stopping() {
        return stopping;
    }

    /** Returns the time until the stop deadline. Valid only while stopping. */
    final Duration untilDeadline() {
        return Duration.ofNanos(Math.max(0, stopDeadline - clock.nanoTime()));
    }

    /** Returns whether the worker is still running or its stop deadline has not passed. */
    final boolean timeLeft() {
        return !stopping || !untilDeadline().isZero();
    }

    @Override
    public final void run() {
        try {
            work();
        } catch (InterruptedException | InterruptException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends until the worker is stopped. */
    abstract void work() throws InterruptedException;

    /** Reserves {@code count} consecutive values, and returns the first. */
    final long nextValues(int count) {
        return nextValue.getAndAdd(count);
    }

    /** Waits for permits to send. Returns false if the worker is stopped or the session breaks first. */
    final boolean awaitPermits(int permits, BooleanSupplier broken) throws InterruptedException {
        int taken = 0;
        while (!stopping && !broken.getAsBoolean()) {
            if (taken == permits) {
                return true;
            }
            long wait = pacer.tryTake();
            if (wait <= 0) {
                lateNanos = -wait;
                taken++;
            } else {
                clock.sleep(Math.min(wait, STOP_CHECK_INTERVAL.toNanos()));
            }
        }
        return false;
    }

    /** Returns how long after it was due the last permit was taken. */
    final long lateNanos() {
        return lateNanos;
    }
}
