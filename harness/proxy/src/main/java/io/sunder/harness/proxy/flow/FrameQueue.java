package io.sunder.harness.proxy.flow;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Queues frames whose gate is closed, and all bytes behind them, in order. As in {@code HoldingStage}, the flow stops
 * reading when the queue is full.
 */
final class FrameQueue extends QueueingStage {
    private static final long CAPACITY_BYTES = 4L << 20;
    private static final int MIN_COST = 256;

    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
    private long cost;

    /**
     * The release condition of a selected frame: a delay, or the removal of the toxic. All bytes of the frame share one
     * gate, including those not yet received.
     */
    static final class Gate {
        static final long NEVER = Long.MAX_VALUE;

        private final Flow flow;
        private final FrameRule rule;
        private final long sinceNanos;
        private final long waitNanos;
        private boolean open;

        Gate(Flow flow, FrameRule rule, long waitNanos) {
            this.flow = flow;
            this.rule = rule;
            this.sinceNanos = flow.nowNanos();
            this.waitNanos = waitNanos;
            rule.meter().startWait(this);
        }

        FrameRule rule() {
            return rule;
        }

        long waitedNanos() {
            return flow.nowNanos() - sinceNanos;
        }

        /** Returns the remaining wait; 0 or less if the gate is open. */
        long remainingNanos() {
            return open ? 0 : waitNanos == NEVER ? NEVER : waitNanos - waitedNanos();
        }

        void open() {
            open = true;
        }

        /** Called when bytes of the frame are forwarded. */
        void passed() {
            open = true;
            rule.meter().endWait(this, true);
        }

        /** Called when the receiver disconnects before delivery. */
        void abandoned() {
            rule.meter().endWait(this, false);
        }
    }

    /** Queued bytes, and their frame's gate if it has one. */
    private record Waiting(ByteBuf bytes, Optional<Gate> gate) {
        long cost() {
            return Math.max(MIN_COST, bytes.capacity());
        }
    }

    FrameQueue(Flow flow) {
        super(flow);
    }

    @Override
    protected boolean isEmpty() {
        return queue.isEmpty();
    }

    @Override
    public void data(ByteBuf chunk) {
        add(chunk, Optional.empty());
    }

    /** Adds bytes of a frame. Forwards them immediately if the queue is empty and no gate is closed. */
    void add(ByteBuf chunk, Optional<Gate> gate) {
        if (queue.isEmpty() && (gate.isEmpty() || gate.get().remainingNanos() <= 0)) {
            gate.ifPresent(Gate::passed);
            next().data(chunk);
            return;
        }
        gate.ifPresent(closed -> {
            closed.rule().meter().entered.add(chunk.readableBytes());
            closed.rule().meter().held.add(chunk.readableBytes());
        });
        Waiting last = new Waiting(flow.copyOf(chunk), gate);
        queue.add(last);
        cost += last.cost();
        pump();
    }

    /** Flushes even if the queue is not empty, because earlier bytes must still be sent. */
    @Override
    public void flush() {
        next().flush();
    }

    @Override
    public boolean accepting() {
        return cost < CAPACITY_BYTES && (!queue.isEmpty() || next().accepting());
    }

    @Override
    protected boolean forwardReady() {
        boolean any = false;
        while (!queue.isEmpty() && next().accepting()) {
            Waiting oldest = queue.element();
            long remainingNanos = oldest.gate().map(Gate::remainingNanos).orElse(0L);
            if (remainingNanos > 0) {
                wakeAfter(remainingNanos);
                break;
            }
            oldest.gate().ifPresent(Gate::passed);
            next().data(takeOldest().bytes());
            any = true;
        }
        return any;
    }

    private Waiting takeOldest() {
        Waiting oldest = queue.remove();
        cost -= oldest.cost();
        oldest.gate()
                .ifPresent(gate -> gate.rule().meter().held.add(-oldest.bytes().readableBytes()));
        return oldest;
    }

    /** Opens the gates of the matching rules. The next {@link #pump} forwards the released bytes. */
    void open(Predicate<FrameRule> removed) {
        for (Waiting each : queue) {
            each.gate().filter(gate -> removed.test(gate.rule())).ifPresent(Gate::open);
        }
    }

    @Override
    protected void discard() {
        cancelTimer();
        while (!queue.isEmpty()) {
            Waiting lost = takeOldest();
            lost.gate().ifPresent(Gate::abandoned);
            lost.bytes().release();
        }
        endIfDue();
    }
}
