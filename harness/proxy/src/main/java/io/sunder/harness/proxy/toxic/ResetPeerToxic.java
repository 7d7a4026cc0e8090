package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.TimedStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.concurrent.TimeUnit;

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

    private final class Resetting extends TimedStage {
        private final ToxicMeter meter;

        Resetting(Flow flow, ToxicMeter meter) {
            super(flow);
            this.meter = meter;
            flow.connection().armReset(true);
        }

        @Override
        public void data(ByteBuf chunk) {
            meter.entered.add(chunk.readableBytes());
            flow.tap().discardingAll();
            chunk.release();
            scheduleReset();
        }

        @Override
        public void end() {
            scheduleReset();
        }

        private void scheduleReset() {
            if (timer == null) {
                if (flow.connection().claimReset()) {
                    meter.affectedConnections.increment();
                }
                if (timeout <= 0) {
                    flow.connection().abort();
                } else {
                    startTimer(flow.connection()::abort, timeout, TimeUnit.MILLISECONDS);
                }
            }
        }

        @Override
        public boolean accepting() {
            return true;
        }

        @Override
        public void removed() {
            if (timer == null) {
                flow.connection().armReset(false);
            } else {
                // Bytes were already dropped, so reset immediately.
                cancelTimer();
                flow.connection().abort();
            }
        }

        @Override
        protected void replace(FlowStage previous) {
            if (previous instanceof Resetting reset) {
                // A scheduled reset keeps its original delay.
                timer = reset.timer;
            } else {
                previous.removed();
            }
        }

        @Override
        protected void discard() {
            // Keep the timer, so that later bytes do not schedule another reset.
            if (timer != null) {
                timer.cancel(false);
            }
        }
    }
}
