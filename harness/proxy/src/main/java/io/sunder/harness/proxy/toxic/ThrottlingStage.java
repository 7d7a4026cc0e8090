package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.SharedWires;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.List;

/** Forwards each piece once it has had its time on the connection, and on all {@link SharedWires} that it passes. */
final class ThrottlingStage extends HoldingStage {
    private static final long CAPACITY_BYTES = 64L << 10;
    private static final long PIECE_MS = 100;
    private static final long NANOS_PER_MS = 1_000_000;
    private static final long NEVER_NANOS = 365L * 24 * 3600 * 1_000_000_000L;

    private final long bytesPerMs;
    private final List<String> wires;
    private long busyUntilNanos;

    /** Whether {@link #busyUntilNanos} includes the next piece. */
    private boolean reserved;

    ThrottlingStage(Flow flow, ToxicMeter meter, long bytesPerMs, List<String> wires) {
        super(flow, meter, CAPACITY_BYTES);
        this.bytesPerMs = bytesPerMs;
        this.wires = wires;
        this.busyUntilNanos = flow.nowNanos();
    }

    @Override
    long readyNanos(Held oldest, long nowNanos) {
        if (bytesPerMs <= 0) {
            return nowNanos + NEVER_NANOS;
        }
        if (!reserved) {
            reserved = true;
            // Idle time earns no credit. A late timer does, or the actual rate would be too low.
            long startNanos = Math.max(busyUntilNanos, oldest.arrivedNanos());
            long costNanos = pieceBytes(oldest.bytes()) * NANOS_PER_MS / bytesPerMs;
            busyUntilNanos = startNanos + costNanos;
            SharedWires shared = flow.connection().route().wires();
            for (String wire : wires) {
                busyUntilNanos = Math.max(busyUntilNanos, shared.reserve(wire, startNanos, costNanos));
            }
        }
        return busyUntilNanos;
    }

    @Override
    int pieceBytes(ByteBuf oldest) {
        long maxBytes = bytesPerMs > Integer.MAX_VALUE / PIECE_MS ? Integer.MAX_VALUE : bytesPerMs * PIECE_MS;
        return (int) Math.min(oldest.readableBytes(), Math.max(1, maxBytes));
    }

    @Override
    void onForwarded(int bytes, long nowNanos) {
        reserved = false;
    }
}
