package io.sunder.harness.toxiproxy;

import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A stage with a queue. It forwards bytes when they are due, and the end of the stream after the last byte. */
abstract class QueueingStage extends FlowStage {
    final Flow flow;

    /** Whether the end of the stream is pending behind the queued bytes. */
    boolean ended;

    private boolean pumping;
    private @Nullable ScheduledFuture<?> timer;

    QueueingStage(Flow flow) {
        this.flow = flow;
    }

    abstract boolean isEmpty();

    /** Forwards the bytes that are due, and returns whether a flush is needed. */
    abstract boolean forwardReady();

    @Override
    void end() {
        ended = true;
        pump();
    }

    @Override
    void pump() {
        if (pumping) {
            return;
        }
        pumping = true;
        try {
            // Repeat after a flush: it may free capacity, and the resulting reentrant call returns early.
            while (forwardReady()) {
                next().flush();
            }
        } finally {
            pumping = false;
        }
        endIfDue();
    }

    final void endIfDue() {
        if (ended && isEmpty()) {
            ended = false;
            next().end();
        }
    }

    /** Schedules the next pump, replacing any earlier timer. {@code Long.MAX_VALUE} means never. */
    final void wakeAfter(long waitNanos) {
        cancelTimer();
        if (waitNanos != Long.MAX_VALUE) {
            timer = flow.loop().schedule(flow::advance, waitNanos, TimeUnit.NANOSECONDS);
        }
    }

    final void cancelTimer() {
        ScheduledFuture<?> pending = timer;
        timer = null;
        if (pending != null) {
            pending.cancel(false);
        }
    }
}
