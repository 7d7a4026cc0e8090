package io.sunder.harness.link.trace;

import io.sunder.harness.proxy.frame.CaptureBatch;
import io.sunder.harness.proxy.frame.CaptureSource;
import io.sunder.harness.proxy.frame.CapturedEvent;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Merges the events of several engines by time. Containers on one host share the kernel's monotonic clock, and an engine
 * reads it before it forwards a frame, so the merged order respects causality. The harness may have another clock; the
 * offset between the two is kept within the bounds that each poll gives. Not thread-safe.
 */
final class CaptureMerger {
    /** Receives the events in order. */
    interface Listener {
        /**
         * Handles an event.
         *
         * @param connection unique among all engines
         * @param timeNanos the time on the harness's clock
         * @param marker a value that the marker had before the event
         */
        void accept(CapturedEvent event, long connection, long timeNanos, long marker);
    }

    /** A value that the marker had before the engines' clock showed this time. */
    private record Sample(long engineNanos, long marker) {}

    private static final class Engine {
        private final CaptureSource source;
        private final ArrayDeque<CapturedEvent> events = new ArrayDeque<>();
        private long batches;

        Engine(CaptureSource source) {
            this.source = source;
        }
    }

    private final List<Engine> engines;
    private final LongSupplier nanoTime;
    private final LongSupplier marker;
    private final Listener listener;
    private final ArrayDeque<Sample> samples = new ArrayDeque<>();
    private long sampledMarker;
    private long offsetNanos;
    private long lastPollNanos = Long.MIN_VALUE;

    CaptureMerger(List<CaptureSource> sources, LongSupplier nanoTime, LongSupplier marker, Listener listener) {
        this.engines = sources.stream().map(Engine::new).toList();
        this.nanoTime = nanoTime;
        this.marker = marker;
        this.listener = listener;
    }

    /** Returns the unique number of a connection of the engine with an index. */
    long connection(int engine, long connection) {
        return connection * engines.size() + engine;
    }

    /** Forgets the values of the marker, because it starts again at 0. */
    void resetMarker() {
        samples.clear();
        sampledMarker = 0;
    }

    /**
     * Polls each engine once, and passes on the events that no engine can precede any more.
     *
     * @return whether all events from before this call were passed on
     * @throws IOException if events are lost. Those before the loss were passed on, and no later one may be
     */
    boolean poll() throws IOException {
        long untilNanos = Long.MAX_VALUE;
        boolean caughtUp = true;
        boolean overflowed = false;
        for (Engine engine : engines) {
            CaptureBatch batch = drain(engine);
            engine.events.addAll(batch.events());
            overflowed |= batch.overflowed();
            caughtUp &= batch.untilNanos() == batch.nowNanos();
            untilNanos = Math.min(untilNanos, batch.overflowed() ? lastNanos(engine) : batch.untilNanos());
        }
        passOn(untilNanos);
        if (overflowed) {
            throw new IOException("the frames in transit exceeded the capture buffer");
        }
        return caughtUp;
    }

    private static long lastNanos(Engine engine) {
        return engine.events.isEmpty()
                ? Long.MIN_VALUE
                : engine.events.getLast().timeNanos();
    }

    private CaptureBatch drain(Engine engine) throws IOException {
        long markerBefore = marker.getAsLong();
        long beforeNanos = nanoTime.getAsLong();
        CaptureBatch batch = engine.source.drain();
        long afterNanos = nanoTime.getAsLong();
        if (batch.number() != engine.batches++) {
            throw new IOException("a response of a link engine was lost");
        } else if (batch.nowNanos() < lastPollNanos) {
            throw new IOException("the link engines do not share a clock");
        }
        lastPollNanos = batch.nowNanos();
        offsetNanos = Math.max(beforeNanos - lastPollNanos, Math.min(afterNanos - lastPollNanos, offsetNanos));
        if (markerBefore
                > (samples.isEmpty() ? sampledMarker : samples.getLast().marker())) {
            samples.add(new Sample(lastPollNanos, markerBefore));
        }
        return batch;
    }

    private void passOn(long untilNanos) {
        for (int next = earliest(untilNanos); next >= 0; next = earliest(untilNanos)) {
            CapturedEvent event = engines.get(next).events.remove();
            while (!samples.isEmpty() && samples.element().engineNanos() < event.timeNanos()) {
                sampledMarker = samples.remove().marker();
            }
            listener.accept(
                    event,
                    connection(next, event.connection()),
                    event.timeNanos() + offsetNanos,
                    Math.max(sampledMarker, event.marker()));
        }
    }

    /** Returns the index of the engine with the earliest event up to the given time, or -1. */
    private int earliest(long untilNanos) {
        int earliest = -1;
        long earliestNanos = untilNanos;
        for (int i = 0; i < engines.size(); i++) {
            CapturedEvent first = engines.get(i).events.peek();
            if (first != null && first.timeNanos() <= earliestNanos) {
                earliest = i;
                earliestNanos = first.timeNanos();
            }
        }
        return earliest;
    }
}
