package io.sunder.harness.run;

import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A clock whose time passes only in {@link #sleep}. */
public final class VirtualClock implements Clock {
    private final Consumer<Duration> afterSleep;
    private Duration elapsed = Duration.ZERO;

    /** {@code afterSleep} receives the time after each sleep. */
    public VirtualClock(Consumer<Duration> afterSleep) {
        this.afterSleep = afterSleep;
    }

    public Duration elapsed() {
        return elapsed;
    }

    @Override
    public long nanoTime() {
        return elapsed.toNanos();
    }

    @Override
    public void sleep(long nanos) {
        elapsed = elapsed.plusNanos(nanos);
        afterSleep.accept(elapsed);
    }

    @Override
    public RandomGenerator random(long seed, int stream) {
        return Clock.system().random(seed, stream);
    }
}
