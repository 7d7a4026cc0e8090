package io.sunder.harness.toxiproxy;

import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A stage with a queue: it hands on what may go, wakes up when more may, and lets the stream's end follow the last byte. */
abstract class QueueingStage extends FlowStage {
    final Flow flow;

    /** Whether the end of the stream waits behind what is in line. */
    boolean ended;

    private boolean pumping;
    private @Nullable ScheduledFuture<?> timer;

    QueueingStage(Flow flow) {
        this.flow = flow;
    }

    abstract boolean isEmpty();

    /** Hands on what may go now; says whether that has to be flushed. */
    abstract boolean handOnWhatIsReady();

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
            // Again after a flush: that may make room, and who is told so meanwhile finds the pump at work.
            while (handOnWhatIsReady()) {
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

    /** Has the flow look again, instead of when it was to; never, for the largest wait that there is. */
    final void wakeAfter(long waitNanos) {
        cancelTimer();
        if (waitNanos != Long.MAX_VALUE) {
            timer = flow.loop().schedule(flow::progressed, waitNanos, TimeUnit.NANOSECONDS);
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
