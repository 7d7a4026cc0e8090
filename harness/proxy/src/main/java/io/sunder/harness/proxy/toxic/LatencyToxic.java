package io.sunder.harness.proxy.toxic;

import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.TimedStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.concurrent.TimeUnit;

/**
 * Delays each chunk, preserving order.
 *
 * @param latency in milliseconds
 * @param jitter the maximum deviation from the latency, in milliseconds
 */
record LatencyToxic(long latency, long jitter) implements Toxic.Attributes {
    /** Bounds the memory for each direction and connection. */
    static final long CAPACITY_BYTES = 4L << 20;

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Delaying(flow, meter);
    }

    private final class Delaying extends HoldingStage {
        private long lastDueNanos;

        Delaying(Flow flow, ToxicMeter meter) {
            super(flow, meter, CAPACITY_BYTES);
            this.lastDueNanos = flow.nowNanos() - TimeUnit.MILLISECONDS.toNanos(TimedStage.MAX_DELAY_MS);
        }

        @Override
        long dueNanos(long arrivedNanos) {
            // Jitter must not reorder chunks.
            lastDueNanos =
                    Math.max(lastDueNanos, arrivedNanos + TimedStage.drawDelayNanos(latency, jitter, flow.random()));
            return lastDueNanos;
        }
    }
}
