package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.Stream;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Bounds the bytes in flight, as TCP's window does: forwarded bytes count until their acknowledgement would return. It
 * adds no latency itself. The round trips of several such toxics add up.
 *
 * @param roundTrip in milliseconds
 * @param upstreamBytes the window of the client's bytes
 * @param downstreamBytes the window of the server's bytes
 */
record WindowToxic(long roundTrip, long upstreamBytes, long downstreamBytes) implements Toxic.Attributes {
    /** Ten segments, which Linux sends without pacing. */
    private static final int UNPACED_BYTES = 14_600;

    /**
     * The share of a round trip over which a burst leaves. Linux takes up to 0.3 with CUBIC, and 0.6 with
     * BBR.
     */
    private static final double PACING = 0.4;

    private static final int PIECES_PER_BURST = 16;

    @Override
    public FlowStage stage(Flow flow, ToxicMeter meter) {
        return new Sending(flow, meter);
    }

    private record Sent(int bytes, long nanos) {}

    private final class Sending extends HoldingStage {
        private final ToxicMeter meter;
        private final long windowBytes;
        private final ArrayDeque<Sent> unacknowledged = new ArrayDeque<>();
        private long inFlightBytes;
        private long dueNanos;
        private boolean limited;

        Sending(Flow flow, ToxicMeter meter) {
            super(flow, meter, LatencyToxic.CAPACITY_BYTES);
            this.meter = meter;
            this.windowBytes = Math.max(1, flow.direction() == Stream.UPSTREAM ? upstreamBytes : downstreamBytes);
        }

        @Override
        long readyNanos(Held oldest, long nowNanos) {
            long roundTripNanos = roundTripNanos();
            while (!unacknowledged.isEmpty() && unacknowledged.element().nanos() + roundTripNanos - nowNanos <= 0) {
                inFlightBytes -= unacknowledged.remove().bytes();
            }
            if (inFlightBytes >= windowBytes) {
                if (!limited) {
                    limited = true;
                    meter.affectedConnections.increment();
                }
                dueNanos = unacknowledged.element().nanos() + roundTripNanos;
            } else if (inFlightBytes < UNPACED_BYTES) {
                dueNanos = nowNanos;
            } else {
                Sent last = unacknowledged.getLast();
                long pacedNanos = last.nanos() + (long) (PACING * roundTripNanos * last.bytes() / burstBytes());
                dueNanos = Math.max(pacedNanos, oldest.arrivedNanos());
            }
            return dueNanos;
        }

        private long roundTripNanos() {
            long millis = 0;
            for (Toxic toxic : flow.connection().route().toxics()) {
                if (toxic.direction() == flow.direction() && toxic.attributes() instanceof WindowToxic window) {
                    millis += Math.min(window.roundTrip(), MAX_DELAY_MS);
                }
            }
            return TimeUnit.MILLISECONDS.toNanos(millis);
        }

        private long burstBytes() {
            return Math.min(windowBytes, inFlightBytes + queuedBytes());
        }

        @Override
        int pieceBytes(ByteBuf oldest) {
            long pacedBytes = Math.max(UNPACED_BYTES, burstBytes() / PIECES_PER_BURST);
            return (int) Math.min(oldest.readableBytes(), Math.min(pacedBytes, windowBytes - inFlightBytes));
        }

        @Override
        void onForwarded(int bytes, long nowNanos) {
            // Timers have a resolution of a millisecond, which must not slow the pace.
            unacknowledged.add(new Sent(bytes, Math.max(dueNanos, nowNanos - 1_000_000)));
            inFlightBytes += bytes;
        }
    }
}
