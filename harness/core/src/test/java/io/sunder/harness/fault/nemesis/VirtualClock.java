package io.sunder.harness.fault.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * A deterministic clock. Exactly one thread runs at a time, initially the test's. When it blocks, the first runnable
 * thread continues; if there is none, the time jumps to the next deadline.
 */
final class VirtualClock extends NemesisClock {
    private record Waiter(BooleanSupplier condition, Duration deadline, Semaphore permit) {}

    private final List<Waiter> waiters = new ArrayList<>();
    private Duration now = Duration.ZERO;

    VirtualClock() {
        super(() -> Duration.ZERO);
    }

    @Override
    Duration now() {
        return now;
    }

    @Override
    void startThread(String name, Runnable task) {
        Waiter waiter = enqueue(() -> true, now);
        super.startThread(name, () -> {
            waiter.permit().acquireUninterruptibly();
            try {
                task.run();
            } finally {
                resumeNext();
            }
        });
    }

    @Override
    boolean await(BooleanSupplier condition, Duration deadline) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (!condition.getAsBoolean()) {
            Waiter waiter = enqueue(condition, deadline);
            resumeNext();
            waiter.permit().acquireUninterruptibly();
        }
        return condition.getAsBoolean();
    }

    /** Blocks the calling thread in virtual time. */
    void sleep(Duration duration) {
        awaitUninterruptibly(() -> false, now.plus(duration));
    }

    /** Runs everything that is due up to and including this time. */
    void runUntilMs(long timeMs) {
        awaitUninterruptibly(() -> false, Duration.ofMillis(timeMs).plusNanos(1));
    }

    private Waiter enqueue(BooleanSupplier condition, Duration deadline) {
        Waiter waiter = new Waiter(condition, deadline, new Semaphore(0));
        waiters.add(waiter);
        return waiter;
    }

    private void resumeNext() {
        Waiter next = waiters.stream().min(Comparator.comparing(this::wakeTime)).orElseThrow();
        now = wakeTime(next);
        waiters.remove(next);
        next.permit().release();
    }

    private Duration wakeTime(Waiter waiter) {
        return waiter.condition().getAsBoolean() || waiter.deadline().compareTo(now) < 0 ? now : waiter.deadline();
    }
}
