package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.concurrent.TimeUnit;

/**
 * Shows the loss of packets as TCP shows it to a program: all bytes arrive in order, but a lost segment holds up the
 * stream until it is retransmitted. The timeout is Linux's minimum, and doubles with each further loss of the segment
 * (RFC 6298). If three later segments of the chunk arrive, the first retransmission needs no timeout (RFC 5681, fast
 * retransmit).
 *
 * @param percent the probability that a transmission is lost, from 0 to 99
 */
record PacketLossToxic(long percent) implements Toxic.Attributes {
    private static final int SEGMENT_BYTES = 1460;
    private static final int DUPLICATE_ACKS = 3;
    private static final long FIRST_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MAX_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);

    /** Linux's {@code tcp_retries2}. The last retransmission always arrives, because a reset is a fault of its own. */
    private static final int MAX_RETRANSMISSIONS = 15;

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Retransmitting(flow, meter);
    }

    private final class Retransmitting extends HoldingStage {
        private final ToxicMeter meter;
        private int chunkBytes = 1;
        private boolean affected;

        Retransmitting(Flow flow, ToxicMeter meter) {
            super(flow, meter, LatencyToxic.CAPACITY_BYTES);
            this.meter = meter;
        }

        @Override
        public void data(ByteBuf chunk) {
            chunkBytes = chunk.readableBytes();
            super.data(chunk);
        }

        @Override
        long dueNanos(long arrivedNanos) {
            long delayNanos = 0;
            for (int later = (chunkBytes - 1) / SEGMENT_BYTES; later >= 0; later--) {
                delayNanos = Math.max(delayNanos, drawDelayNanos(later >= DUPLICATE_ACKS));
            }
            if (delayNanos > 0 && !affected) {
                affected = true;
                meter.affectedConnections.increment();
            }
            return arrivedNanos + delayNanos;
        }

        private long drawDelayNanos(boolean fastRetransmit) {
            long delayNanos = 0;
            long timeoutNanos = fastRetransmit ? 0 : FIRST_TIMEOUT_NANOS;
            for (int i = 0; i < MAX_RETRANSMISSIONS && flow.random().nextInt(100) < percent; i++) {
                delayNanos += timeoutNanos;
                timeoutNanos = Math.max(FIRST_TIMEOUT_NANOS, Math.min(MAX_TIMEOUT_NANOS, 2 * timeoutNanos));
            }
            return delayNanos;
        }
    }
}
