package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Drops all bytes, and closes the connection after an idle timeout.
 *
 * @param timeout in milliseconds; with 0, the connection is closed only when the toxic is removed
 */
record TimeoutToxic(long timeout) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Dropping(flow, meter);
    }

    private final class Dropping extends FlowStage {
        private final Flow flow;
        private final ToxicMeter meter;
        private @Nullable ScheduledFuture<?> timer;
        private boolean closed;

        Dropping(Flow flow, ToxicMeter meter) {
            this.flow = flow;
            this.meter = meter;
            restartTimer();
        }

        @Override
        void data(ByteBuf chunk) {
            meter.entered(chunk.readableBytes());
            chunk.release();
            restartTimer();
        }

        private void restartTimer() {
            cancelTimer();
            if (timeout > 0 && !closed) {
                timer = flow.loop().schedule(this::terminate, timeout, TimeUnit.MILLISECONDS);
            }
        }

        private void cancelTimer() {
            ScheduledFuture<?> pending = timer;
            timer = null;
            if (pending != null) {
                pending.cancel(false);
            }
        }

        private void terminate() {
            if (!closed) {
                closed = true;
                cancelTimer();
                meter.connectionAffected();
                flow.terminate();
                next().end();
            }
        }

        @Override
        void end() {
            if (!closed) {
                closed = true;
                cancelTimer();
                next().end();
            }
        }

        @Override
        boolean accepting() {
            return true;
        }

        @Override
        void removed() {
            // Bytes were dropped, so the stream cannot continue.
            terminate();
        }

        @Override
        void replace(FlowStage previous) {
            if (previous instanceof Dropping timeoutBefore) {
                timeoutBefore.cancelTimer();
                closed = timeoutBefore.closed;
                restartTimer();
            } else {
                previous.removed();
            }
        }

        @Override
        void discard() {
            cancelTimer();
        }
    }
}
