package io.sunder.harness.proxy.flow;

import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A stage with one timer, which fires on the flow's event loop. */
public abstract class TimedStage extends FlowStage {
    public static final long MAX_DELAY_MS = TimeUnit.DAYS.toMillis(365);

    protected final Flow flow;

    /** The most recently started timer, even if it has fired; null once cancelled. */
    public @Nullable ScheduledFuture<?> timer;

    protected TimedStage(Flow flow) {
        this.flow = flow;
    }

    /** Starts the timer, cancelling any earlier one. */
    protected final void startTimer(Runnable action, long delay, TimeUnit unit) {
        cancelTimer();
        timer = flow.loop().schedule(action, delay, unit);
    }

    /** Cancels the timer, and returns whether it was still pending. */
    public final boolean cancelTimer() {
        ScheduledFuture<?> pending = timer;
        timer = null;
        return pending != null && pending.cancel(false);
    }

    @Override
    protected void discard() {
        cancelTimer();
    }

    /** Draws a random delay, which is never negative. */
    public static long drawDelayNanos(long latencyMs, long jitterMs, RandomGenerator random) {
        long spread = Math.min(jitterMs, MAX_DELAY_MS);
        long delayMs = Math.min(latencyMs, MAX_DELAY_MS) + (spread > 0 ? random.nextLong(-spread, spread) : 0);
        return TimeUnit.MILLISECONDS.toNanos(Math.max(0, delayMs));
    }
}
