package io.sunder.workloads.client;

import io.sunder.workloads.time.Clock;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/** A clock that advances only on sleep, and by a fixed step on each read. */
public final class FakeClock implements Clock {

    private final AtomicLong now = new AtomicLong();
    private final long nanosPerRead;

    public FakeClock() {
        this(0);
    }

    public FakeClock(long nanosPerRead) {
        this.nanosPerRead = nanosPerRead;
    }

    public void advance(long nanos) {
        now.addAndGet(nanos);
    }

    @Override
    public long nanoTime() {
        return now.addAndGet(nanosPerRead);
    }

    @Override
    public void sleep(long nanos) {
        now.addAndGet(Math.max(0, nanos));
    }

    @Override
    public RandomGenerator random(long seed, int stream) {
        return Clock.system().random(seed, stream);
    }
}
