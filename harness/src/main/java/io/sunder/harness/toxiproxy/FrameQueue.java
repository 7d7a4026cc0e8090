package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps frames whose gate is shut, and whatever comes after them, in order. What it keeps is bounded as in a
 * {@link HoldingStage}: beyond it the flow stops reading.
 */
final class FrameQueue extends QueueingStage {
    private static final long CAPACITY_BYTES = 4L << 20;
    private static final int MIN_COST = 256;

    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
    private long cost;

    /**
     * What a chosen frame waits for: a moment, or the removal of the toxic that chose it. All its bytes share one
     * gate, also those that are still to come.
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
            rule.meter().waits(this);
        }

        FrameRule rule() {
            return rule;
        }

        /** How long the frame has waited. */
        long waitedNanos() {
            return flow.nowNanos() - sinceNanos;
        }

        /** How long it has still to wait; 0 or less if not at all. */
        long leftNanos() {
            return open ? 0 : waitNanos == NEVER ? NEVER : waitNanos - waitedNanos();
        }

        void open() {
            open = true;
        }

        /** Some of the frame's bytes go on their way. */
        void passed() {
            open = true;
            rule.meter().waitsNoMore(this, true);
        }

        /** Nobody is left to receive the frame. */
        void abandoned() {
            rule.meter().waitsNoMore(this, false);
        }
    }

    /** Bytes in line, and the gate of their frame if it has one. */
    private record Waiting(ByteBuf bytes, Optional<Gate> gate) {
        long cost() {
            return Math.max(MIN_COST, bytes.capacity());
        }
    }

    FrameQueue(Flow flow) {
        super(flow);
    }

    @Override
    boolean isEmpty() {
        return queue.isEmpty();
    }

    @Override
    void data(ByteBuf chunk) {
        add(chunk, Optional.empty());
    }

    /** Takes bytes of a frame; they go on at once if nothing is in line and no gate keeps them. */
    void add(ByteBuf chunk, Optional<Gate> gate) {
        if (queue.isEmpty() && (gate.isEmpty() || gate.get().leftNanos() <= 0)) {
            gate.ifPresent(Gate::passed);
            next().data(chunk);
            return;
        }
        gate.ifPresent(shut -> {
            shut.rule().meter().entered(chunk.readableBytes());
            shut.rule().meter().held(chunk.readableBytes());
        });
        Waiting last = new Waiting(flow.copyOf(chunk), gate);
        queue.add(last);
        cost += last.cost();
        pump();
    }

    /** Also while something is in line: what came before it has to leave. */
    @Override
    void flush() {
        next().flush();
    }

    @Override
    boolean accepting() {
        return cost < CAPACITY_BYTES && (!queue.isEmpty() || next().accepting());
    }

    @Override
    boolean handOnWhatIsReady() {
        boolean any = false;
        while (!queue.isEmpty() && next().accepting()) {
            Waiting oldest = queue.element();
            long left = oldest.gate().map(Gate::leftNanos).orElse(0L);
            if (left > 0) {
                wakeAfter(left);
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
        oldest.gate().ifPresent(gate -> gate.rule().meter().held(-oldest.bytes().readableBytes()));
        return oldest;
    }

    /** Opens the gates of those rules. What becomes free goes with the next {@link #pump}. */
    void open(Predicate<FrameRule> gone) {
        for (Waiting each : queue) {
            each.gate().filter(gate -> gone.test(gate.rule())).ifPresent(Gate::open);
        }
    }

    @Override
    void discard() {
        cancelTimer();
        while (!queue.isEmpty()) {
            Waiting lost = takeOldest();
            lost.gate().ifPresent(Gate::abandoned);
            lost.bytes().release();
        }
        endIfDue();
    }
}
