package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Drops incoming bytes, and resets both sides (TCP RST) a fixed time after the first bytes or the end of the stream.
 * While the toxic is active, any other close also sends a reset.
 *
 * @param timeout in milliseconds
 */
record ResetPeerToxic(long timeout) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Resetting(flow, meter);
    }

    private final class Resetting extends FlowStage {
        private final Flow flow;
        private final ToxicMeter meter;
        private @Nullable ScheduledFuture<?> pending;

        Resetting(Flow flow, ToxicMeter meter) {
            this.flow = flow;
            this.meter = meter;
            flow.connection().armReset(true);
        }

        @Override
        void data(ByteBuf chunk) {
            meter.entered(chunk.readableBytes());
            chunk.release();
            scheduleReset();
        }

        @Override
        void end() {
            scheduleReset();
        }

        private void scheduleReset() {
            if (pending == null) {
                if (flow.connection().claimReset()) {
                    meter.connectionAffected();
                }
                if (timeout <= 0) {
                    flow.connection().abort();
                } else {
                    pending = flow.loop().schedule(flow.connection()::abort, timeout, TimeUnit.MILLISECONDS);
                }
            }
        }

        @Override
        boolean accepting() {
            return true;
        }

        @Override
        void removed() {
            ScheduledFuture<?> reset = pending;
            if (reset == null) {
                flow.connection().armReset(false);
            } else {
                // Bytes were already dropped, so reset immediately.
                reset.cancel(false);
                flow.connection().abort();
            }
        }

        @Override
        void replace(FlowStage previous) {
            if (previous instanceof Resetting reset) {
                // A scheduled reset keeps its original delay.
                pending = reset.pending;
            } else {
                previous.removed();
            }
        }

        @Override
        void discard() {
            ScheduledFuture<?> reset = pending;
            if (reset != null) {
                reset.cancel(false);
            }
        }
    }
}
