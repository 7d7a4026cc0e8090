package io.sunder.harness.proxy.toxic;

import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.TimedStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.concurrent.TimeUnit;

/**
 * Delays the end of the stream.
 *
 * @param delay in milliseconds
 */
record SlowCloseToxic(long delay) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Postponing(flow, meter);
    }

    private final class Postponing extends TimedStage {
        private final ToxicMeter meter;

        Postponing(Flow flow, ToxicMeter meter) {
            super(flow);
            this.meter = meter;
        }

        @Override
        public void end() {
            if (flow.connection().isClosing()) {
                next().end();
                return;
            }
            meter.affectedConnections.increment();
            startTimer(() -> next().end(), Math.max(0, delay), TimeUnit.MILLISECONDS);
        }

        @Override
        public void removed() {
            if (cancelTimer()) {
                next().end();
            }
        }

        @Override
        protected void discard() {
            removed();
        }
    }
}
