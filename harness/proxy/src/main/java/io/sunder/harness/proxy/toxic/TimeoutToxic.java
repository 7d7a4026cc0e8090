package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.TimedStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.concurrent.TimeUnit;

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

    private final class Dropping extends TimedStage {
        private final ToxicMeter meter;
        private boolean closed;

        Dropping(Flow flow, ToxicMeter meter) {
            super(flow);
            this.meter = meter;
            restartTimer();
        }

        @Override
        public void data(ByteBuf chunk) {
            meter.entered.add(chunk.readableBytes());
            flow.tap().discardingAll();
            chunk.release();
            restartTimer();
        }

        private void restartTimer() {
            if (timeout > 0 && !closed) {
                startTimer(this::terminate, timeout, TimeUnit.MILLISECONDS);
            } else {
                cancelTimer();
            }
        }

        private void terminate() {
            if (!closed) {
                meter.affectedConnections.increment();
                flow.terminate();
                end();
            }
        }

        @Override
        public void end() {
            if (!closed) {
                closed = true;
                cancelTimer();
                next().end();
            }
        }

        @Override
        public boolean accepting() {
            return true;
        }

        @Override
        public void removed() {
            // Bytes were dropped, so the stream cannot continue.
            terminate();
        }

        @Override
        protected void replace(FlowStage previous) {
            if (previous instanceof Dropping timeoutBefore) {
                timeoutBefore.cancelTimer();
                closed = timeoutBefore.closed;
                restartTimer();
            } else {
                previous.removed();
            }
        }
    }
}
