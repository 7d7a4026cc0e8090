package io.sunder.harness.proxy.flow;

import java.util.concurrent.TimeUnit;

/** A stage with a queue. It forwards bytes when they are due, and the end of the stream after the last byte. */
public abstract class QueueingStage extends TimedStage {

    /** Whether the end of the stream is pending behind the queued bytes. */
    public boolean ended;

    private boolean pumping;

    protected QueueingStage(Flow flow) {
        super(flow);
    }

    protected abstract boolean isEmpty();

    /** Forwards the bytes that are due, and returns whether a flush is needed. */
    protected abstract boolean forwardReady();

    @Override
    public void end() {
        ended = true;
        pump();
    }

    @Override
    protected void pump() {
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

    protected final void endIfDue() {
        if (ended && isEmpty()) {
            ended = false;
            next().end();
        }
    }

    /** Schedules the next pump, replacing any earlier timer. {@code Long.MAX_VALUE} means never. */
    protected final void wakeAfter(long waitNanos) {
        if (waitNanos == Long.MAX_VALUE) {
            cancelTimer();
        } else {
            startTimer(flow::advance, waitNanos, TimeUnit.NANOSECONDS);
        }
    }
}
