package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Hands each chunk of bytes on late, in order.
 *
 * @param latency milliseconds
 * @param jitter the latency varies by up to this many milliseconds in either direction
 */
record LatencyToxic(long latency, long jitter) implements Toxic.Attributes {
    /** What one direction of one connection may have under way; about what a TCP window would let through. */
    static final long CAPACITY_BYTES = 4L << 20;

    private static final long LONGEST_MS = TimeUnit.DAYS.toMillis(365);

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Delaying(flow, meter);
    }

    /** One delay; never negative. */
    long drawNanos(RandomGenerator random) {
        long spread = Math.min(jitter, LONGEST_MS);
        long delayMs = Math.min(latency, LONGEST_MS) + (spread > 0 ? random.nextLong(-spread, spread) : 0);
        return TimeUnit.MILLISECONDS.toNanos(Math.max(0, delayMs));
    }

    private final class Delaying extends HoldingStage {
        private long lastDueNanos;

        Delaying(Flow flow, ToxicMeter meter) {
            super(flow, meter, CAPACITY_BYTES);
            this.lastDueNanos = flow.nowNanos() - TimeUnit.MILLISECONDS.toNanos(LONGEST_MS);
        }

        @Override
        long dueNanos(long arrivedNanos) {
            // A chunk never overtakes the one before it, whatever the jitter.
            lastDueNanos = Math.max(lastDueNanos, arrivedNanos + drawNanos(flow().random()));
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
