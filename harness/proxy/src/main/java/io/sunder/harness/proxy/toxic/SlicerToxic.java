package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.concurrent.TimeUnit;

/**
 * Forwards bytes in small segments, with a pause after each.
 *
 * @param averageSize the average segment size in bytes
 * @param sizeVariation the maximum deviation from the average, in bytes
 * @param delay the pause in microseconds
 */
record SlicerToxic(long averageSize, long sizeVariation, long delay) implements Toxic.Attributes {
    private static final long CAPACITY_BYTES = 64L << 10;

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Slicing(flow, meter);
    }

    private static int clamp(long value, int min) {
        return (int) Math.max(min, Math.min(value, 1 << 30));
    }

    private final class Slicing extends HoldingStage {
        private final int averageBytes = clamp(averageSize, 1);
        private final int variationBytes = clamp(sizeVariation, 0);
        private final long pauseNanos = TimeUnit.MICROSECONDS.toNanos(Math.max(0, delay));
        private long readyNanos;

        Slicing(Flow flow, ToxicMeter meter) {
            super(flow, meter, CAPACITY_BYTES);
            this.readyNanos = flow.nowNanos();
        }

        @Override
        long readyNanos(Held oldest, long nowNanos) {
            return readyNanos;
        }

        @Override
        int pieceBytes(ByteBuf oldest) {
            if (variationBytes == 0) {
                return averageBytes;
            }
            return Math.max(1, averageBytes + flow.random().nextInt(-variationBytes, variationBytes + 1));
        }

        @Override
        void onForwarded(int bytes, long nowNanos) {
            readyNanos = nowNanos + pauseNanos;
        }

        @Override
        boolean flushesEachPiece() {
            return true;
        }
    }
}
