package io.sunder.harness.toxiproxy;

import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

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

    private final class Postponing extends FlowStage {
        private final Flow flow;
        private final ToxicMeter meter;
        private @Nullable ScheduledFuture<?> pending;

        Postponing(Flow flow, ToxicMeter meter) {
            this.flow = flow;
            this.meter = meter;
        }

        @Override
        void end() {
            if (flow.connection().isClosing()) {
                next().end();
                return;
            }
            meter.connectionAffected();
            pending = flow.loop().schedule(this::passEnd, Math.max(0, delay), TimeUnit.MILLISECONDS);
        }

        private void passEnd() {
            pending = null;
            next().end();
        }

        @Override
        void removed() {
            ScheduledFuture<?> late = pending;
            if (late != null && late.cancel(false)) {
                passEnd();
            }
        }

        @Override
        void discard() {
            removed();
        }
    }
}
