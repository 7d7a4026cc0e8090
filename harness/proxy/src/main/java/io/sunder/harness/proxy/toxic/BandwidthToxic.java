package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;

/**
 * Limits the bandwidth.
 *
 * @param rate kilobytes (1000 bytes) per second; at 0 or less, no bytes pass, whereas Toxiproxy then sets no limit
 */
record BandwidthToxic(long rate) implements Toxic.Attributes {
    private static final long CAPACITY_BYTES = 64L << 10;
    private static final long PIECE_MS = 100;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final long NEVER_NANOS = 365L * 24 * 3600 * 1_000_000_000L;

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Throttling(flow, meter);
    }

    private final class Throttling extends HoldingStage {
        private final long bytesPerMs = rate;
        private long busyUntilNanos;

        Throttling(Flow flow, ToxicMeter meter) {
            super(flow, meter, CAPACITY_BYTES);
            this.busyUntilNanos = flow.nowNanos();
        }

        @Override
        long dueNanos(long arrivedNanos) {
            if (isEmpty()) {
                // Idle time earns no credit. A late timer does, or the actual rate would be too low.
                busyUntilNanos = Math.max(busyUntilNanos, arrivedNanos);
            }
            return arrivedNanos;
        }

        @Override
        long readyNanos(Held oldest, long nowNanos) {
            return bytesPerMs <= 0 ? nowNanos + NEVER_NANOS : busyUntilNanos + costNanos(pieceBytes(oldest.bytes()));
        }

        @Override
        int pieceBytes(ByteBuf oldest) {
            long maxBytes = bytesPerMs > Integer.MAX_VALUE / PIECE_MS ? Integer.MAX_VALUE : bytesPerMs * PIECE_MS;
            return (int) Math.min(oldest.readableBytes(), Math.max(1, maxBytes));
        }

        @Override
        void onForwarded(int bytes, long nowNanos) {
            busyUntilNanos += costNanos(bytes);
        }

        private long costNanos(int bytes) {
            return bytes * NANOS_PER_MS / bytesPerMs;
        }
    }
}
