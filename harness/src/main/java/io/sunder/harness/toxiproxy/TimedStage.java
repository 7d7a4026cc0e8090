package io.sunder.harness.toxiproxy;

import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A stage with one timer, which fires on the flow's event loop. */
abstract class TimedStage extends FlowStage {
    final Flow flow;

    /** The most recently started timer, even if it has fired; null once cancelled. */
    @Nullable
    ScheduledFuture<?> timer;

    TimedStage(Flow flow) {
        this.flow = flow;
    }

    /** Starts the timer, cancelling any earlier one. */
    final void startTimer(Runnable action, long delay, TimeUnit unit) {
        cancelTimer();
        timer = flow.loop().schedule(action, delay, unit);
    }

    /** Cancels the timer, and returns whether it was still pending. */
    final boolean cancelTimer() {
        ScheduledFuture<?> pending = timer;
        timer = null;
        return pending != null && pending.cancel(false);
    }

    @Override
    void discard() {
        cancelTimer();
    }
}
