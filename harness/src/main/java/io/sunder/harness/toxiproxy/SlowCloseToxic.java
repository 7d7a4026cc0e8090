package io.sunder.harness.toxiproxy;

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
        void end() {
            if (flow.connection().isClosing()) {
                next().end();
                return;
            }
            meter.affectedConnections.increment();
            startTimer(() -> next().end(), Math.max(0, delay), TimeUnit.MILLISECONDS);
        }

        @Override
        void removed() {
            if (cancelTimer()) {
                next().end();
            }
        }

        @Override
        void discard() {
            removed();
        }
    }
}
