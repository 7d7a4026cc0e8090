package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.flow.Flow;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.flow.QueueingStage;
import io.sunder.harness.proxy.flow.ToxicMeter;
import java.util.ArrayDeque;

/**
 * A stage that holds bytes temporarily and forwards them in order. Beyond {@code capacityBytes} the flow stops reading,
 * so the sender experiences backpressure as on a slow network.
 */
abstract class HoldingStage extends QueueingStage {
    /** The minimum memory charged for a chunk, to account for its buffer and queue entry. */
    private static final int MIN_CHUNK_COST = 256;

    private final ToxicMeter meter;
    private final long capacityBytes;
    private final ArrayDeque<Held> queue = new ArrayDeque<>();
    private long cost;
    private long queuedBytes;

    /** A queued chunk, with its arrival time and earliest departure time. */
    record Held(ByteBuf bytes, long arrivedNanos, long dueNanos) {
        long cost() {
            return Math.max(MIN_CHUNK_COST, bytes.capacity());
        }
    }

    HoldingStage(Flow flow, ToxicMeter meter, long capacityBytes) {
        super(flow);
        this.meter = meter;
        this.capacityBytes = capacityBytes;
    }

    /** Returns the earliest departure time of a chunk that arrived at the given time. */
    long dueNanos(long arrivedNanos) {
        return arrivedNanos;
    }

    /** Returns when the next piece of the oldest chunk may be forwarded; at most {@code nowNanos} means immediately. */
    long readyNanos(Held oldest, long nowNanos) {
        return oldest.dueNanos();
    }

    /** Returns the size of the next piece of the oldest chunk; at least 1. By default it is the whole chunk. */
    int pieceBytes(ByteBuf oldest) {
        return oldest.readableBytes();
    }

    /** Called after a piece has been forwarded. */
    void onForwarded(int bytes, long nowNanos) {}

    /** Returns whether each piece is sent as a separate segment. */
    boolean flushesEachPiece() {
        return false;
    }

    @Override
    protected final boolean isEmpty() {
        return queue.isEmpty();
    }

    @Override
    public void data(ByteBuf chunk) {
        int bytes = chunk.readableBytes();
        meter.entered.add(bytes);
        meter.held.add(bytes);
        long now = flow.nowNanos();
        enqueue(new Held(flow.compact(chunk), now, dueNanos(now)));
        pump();
    }

    private void enqueue(Held held) {
        queue.add(held);
        cost += held.cost();
        queuedBytes += held.bytes().readableBytes();
    }

    final long queuedBytes() {
        return queuedBytes;
    }

    @Override
    public boolean accepting() {
        return cost < capacityBytes;
    }

    @Override
    public void flush() {
        // This stage flushes when it forwards bytes.
    }

    @Override
    protected boolean forwardReady() {
        boolean any = false;
        while (!queue.isEmpty() && next().accepting()) {
            long now = flow.nowNanos();
            Held oldest = queue.element();
            long wait = readyNanos(oldest, now) - now;
            if (wait > 0) {
                wakeAfter(wait);
                break;
            }
            int bytes = Math.min(pieceBytes(oldest.bytes()), oldest.bytes().readableBytes());
            ByteBuf piece = take(oldest, bytes);
            meter.held.add(-bytes);
            next().data(piece);
            onForwarded(bytes, now);
            if (flushesEachPiece()) {
                next().flush();
            }
            any = true;
        }
        return any && !flushesEachPiece();
    }

    private ByteBuf take(Held oldest, int bytes) {
        queuedBytes -= bytes;
        if (bytes < oldest.bytes().readableBytes()) {
            return oldest.bytes().readRetainedSlice(bytes);
        }
        queue.remove();
        cost -= oldest.cost();
        return oldest.bytes();
    }

    @Override
    public void removed() {
        cancelTimer();
        boolean any = !queue.isEmpty();
        for (Held held = queue.poll(); held != null; held = queue.poll()) {
            cost -= held.cost();
            meter.held.add(-held.bytes().readableBytes());
            next().data(held.bytes());
        }
        if (any) {
            next().flush();
        }
        endIfDue();
    }

    @Override
    protected void replace(FlowStage previous) {
        if (previous instanceof HoldingStage holding) {
            takeOver(holding);
        } else {
            previous.removed();
        }
    }

    private void takeOver(HoldingStage previous) {
        previous.cancelTimer();
        for (Held held = previous.queue.poll(); held != null; held = previous.queue.poll()) {
            enqueue(new Held(held.bytes(), held.arrivedNanos(), dueNanos(held.arrivedNanos())));
        }
        previous.cost = 0;
        ended = previous.ended;
        previous.ended = false;
        pump();
    }

    @Override
    protected void discard() {
        cancelTimer();
        for (Held held = queue.poll(); held != null; held = queue.poll()) {
            meter.held.add(-held.bytes().readableBytes());
            held.bytes().release();
        }
        cost = 0;
        endIfDue();
    }
}
