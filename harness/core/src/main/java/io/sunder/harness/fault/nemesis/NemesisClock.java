package io.sunder.harness.fault.nemesis;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The source of time, threads and waits for the nemesis. Tests override it to use virtual time. */
class NemesisClock {
    /** A deadline that no run reaches. */
    static final Duration NO_DEADLINE = Duration.ofDays(36_500);

    private final Supplier<Duration> elapsed;

    NemesisClock(Supplier<Duration> elapsed) {
        this.elapsed = elapsed;
    }

    Duration now() {
        return elapsed.get();
    }

    void startThread(String name, Runnable task) {
        Thread.ofPlatform().daemon().name(name).start(task);
    }

    /** Runs a task at a time. Until then, its thread does not compete with the others for this monitor. */
    void startAt(Duration time, Runnable task) {
        startThread("timer-of-nemesis", () -> {
            while (now().compareTo(time) < 0) {
                LockSupport.parkNanos(time.minus(now()).toNanos());
            }
            task.run();
        });
    }

    /** Makes all waiting threads evaluate their conditions again. */
    void signal() {
        synchronized (this) {
            notifyAll();
        }
    }

    /**
     * Blocks until the condition holds or {@link #now} reaches the deadline.
     *
     * @param condition must not block or take locks; a thread that changes its value must call {@link #signal}
     * @return whether the condition holds
     */
    boolean await(BooleanSupplier condition, Duration deadline) throws InterruptedException {
        synchronized (this) {
            while (!condition.getAsBoolean()) {
                long remainingNanos = deadline.minus(now()).toNanos();
                if (remainingNanos <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
            }
            return true;
        }
    }

    /** Like {@link #await}, but defers an interrupt until the wait is over, because healing must always complete. */
    final boolean awaitUninterruptibly(BooleanSupplier condition, Duration deadline) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return await(condition, deadline);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
