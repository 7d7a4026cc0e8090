package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Delays each chunk, preserving order.
 *
 * @param latency in milliseconds
 * @param jitter the maximum deviation from the latency, in milliseconds
 */
record LatencyToxic(long latency, long jitter) implements Toxic.Attributes {
    /** The maximum bytes in flight per direction and connection, roughly a TCP window. */
    static final long CAPACITY_BYTES = 4L << 20;

    private static final long MAX_DELAY_MS = TimeUnit.DAYS.toMillis(365);

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Delaying(flow, meter);
    }

    /** Draws a random delay, which is never negative. */
    long drawNanos(RandomGenerator random) {
        long spread = Math.min(jitter, MAX_DELAY_MS);
        long delayMs = Math.min(latency, MAX_DELAY_MS) + (spread > 0 ? random.nextLong(-spread, spread) : 0);
        return TimeUnit.MILLISECONDS.toNanos(Math.max(0, delayMs));
    }

    private final class Delaying extends HoldingStage {
        private long lastDueNanos;

        Delaying(Flow flow, ToxicMeter meter) {
            super(flow, meter, CAPACITY_BYTES);
            this.lastDueNanos = flow.nowNanos() - TimeUnit.MILLISECONDS.toNanos(MAX_DELAY_MS);
        }

        @Override
        long dueNanos(long arrivedNanos) {
            // Jitter must not reorder chunks.
            lastDueNanos = Math.max(lastDueNanos, arrivedNanos + drawNanos(flow.random()));
            return lastDueNanos;
        }

        @Override
        long readyNanos(Held oldest, long nowNanos) {
            return oldest.dueNanos();
        }

        @Override
        int pieceBytes(ByteBuf oldest) {
            return oldest.readableBytes();
        }
    }
}
