package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Acts like a firewall that has forgotten connections: it drops their bytes and the end of their stream, while other
 * connections work. Removing the toxic closes the forgotten connections.
 *
 * @param idle the milliseconds without bytes after which a connection is forgotten. They count from the creation of the
 *     toxic at the earliest, and bytes count in each direction that has such a toxic. With 0, exactly the connections
 *     that are open at the creation are forgotten
 */
record SilenceToxic(long idle) implements Toxic.Attributes {
    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return (idle <= 0 && flow.connection().isOpening()) ? new FlowStage() : new Forgetting(flow, meter);
    }

    private final class Forgetting extends FlowStage {
        private final Flow flow;
        private final ToxicMeter meter;

        /** When bytes last passed, in either direction. It stands still once the connection is forgotten. */
        private final AtomicLong passedNanos;

        Forgetting(Flow flow, ToxicMeter meter) {
            this.flow = flow;
            this.meter = meter;
            this.passedNanos = flow.connection()
                    .sharedTimes()
                    .computeIfAbsent(SilenceToxic.this, any -> new AtomicLong(flow.nowNanos()));
        }

        private boolean isForgotten() {
            return flow.nowNanos() - passedNanos.get() >= TimeUnit.MILLISECONDS.toNanos(idle);
        }

        @Override
        public void data(ByteBuf chunk) {
            if (!isForgotten()) {
                passedNanos.set(flow.nowNanos());
                next().data(chunk);
                return;
            }
            meter.entered.add(chunk.readableBytes());
            flow.tap().discardingAll();
            chunk.release();
        }

        @Override
        public void end() {
            if (!isForgotten()) {
                next().end();
            }
        }

        @Override
        public boolean accepting() {
            return isForgotten() || next().accepting();
        }

        @Override
        public void removed() {
            flow.connection().sharedTimes().remove(SilenceToxic.this);
            if (isForgotten()) {
                flow.terminate();
                next().end();
            }
        }
    }
}
