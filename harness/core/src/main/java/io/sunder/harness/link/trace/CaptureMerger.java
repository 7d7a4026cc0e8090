package io.sunder.harness.link.trace;

import io.sunder.harness.proxy.frame.CaptureBatch;
import io.sunder.harness.proxy.frame.CaptureSource;
import io.sunder.harness.proxy.frame.CapturedEvent;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Merges the events of several engines by time. Containers on one host share the kernel's monotonic clock, and an
 * engine reads it before it forwards a frame, so the merged order respects causality. The harness may have another
 * clock; the offset between the two is kept within the bounds that each poll gives.
 *
 * <p>The events of an engine in the harness are converted with that offset. Its error is at most the time that the
 * fastest poll took in one direction, and a message between the two kinds of engine travels the same way. Not
 * thread-safe.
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
        /** Whether the engine has the harness's clock, while others may not. */
        private final boolean converted;

        private long batches;
        private long untilNanos;

        Engine(CaptureSource source, boolean converted) {
            this.source = source;
            this.converted = converted;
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
        this.engines = sources.stream()
                .map(source -> new Engine(source, source.isInProcess() && sources.size() > 1))
                .toList();
        this.nanoTime = nanoTime;
        this.marker = marker;
        this.listener = listener;
    }

    /** Returns the unique number of a connection of the engine with an index. */
    long connection(int engine, long connection) {
        return connection * engines.size() + engine;
    }

    /** Lets the links continue without a reader. */
    void abandon() {
        engines.forEach(engine -> engine.source.abandon());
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
        boolean caughtUp = true;
        boolean overflowed = false;
        for (Engine engine : engines) {
            CaptureBatch batch = drain(engine);
            engine.events.addAll(batch.events());
            overflowed |= batch.overflowed();
            caughtUp &= batch.untilNanos() == batch.nowNanos();
            engine.untilNanos = batch.overflowed() ? lastNanos(engine) : batch.untilNanos();
        }
        passOn(engines.stream()
                .mapToLong(engine -> commonNanos(engine, engine.untilNanos))
                .min()
                .orElseThrow());
        if (overflowed) {
            throw new IOException("the frames of a link engine were not read in time");
        }
        return caughtUp;
    }

    /** Converts a time of an engine to the clock by which events are merged. */
    private long commonNanos(Engine engine, long nanos) {
        return engine.converted && nanos != Long.MIN_VALUE ? nanos - offsetNanos : nanos;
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
        } else if (engine.converted) {
            return batch;
        } else if (batch.nowNanos() < lastPollNanos) {
            throw new IOException("the link engines do not share a clock");
        }
        if (lastPollNanos == Long.MIN_VALUE && batch.nowNanos() > afterNanos) {
            // With the lower bound, a response in the harness never precedes its cause in a container.
            offsetNanos = beforeNanos - batch.nowNanos();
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
            Engine engine = engines.get(next);
            CapturedEvent event = engine.events.remove();
            long nanos = commonNanos(engine, event.timeNanos());
            while (!samples.isEmpty() && samples.element().engineNanos() < nanos) {
                sampledMarker = samples.remove().marker();
            }
            listener.accept(
                    event,
                    connection(next, event.connection()),
                    nanos + offsetNanos,
                    engine.converted ? event.marker() : Math.max(sampledMarker, event.marker()));
        }
    }

    /** Returns the index of the engine with the earliest event up to the given time, or -1. */
    private int earliest(long untilNanos) {
        int earliest = -1;
        long earliestNanos = untilNanos;
        for (int i = 0; i < engines.size(); i++) {
            CapturedEvent first = engines.get(i).events.peek();
            if (first != null && commonNanos(engines.get(i), first.timeNanos()) <= earliestNanos) {
                earliest = i;
                earliestNanos = commonNanos(engines.get(i), first.timeNanos());
            }
        }
        return earliest;
    }
}
