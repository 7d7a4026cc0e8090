package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.HdrHistogram.IntCountsHistogram;

/**
 * Counts the sends of all partitions in consecutive slots of time, in memory that grows only with the number of faults.
 * A slot starts with the first acknowledgement, whenever a fault begins or ends, and when the cluster has recovered.
 * How long a recovery takes is known only afterwards, so further slots start at doubling intervals after each heal.
 */
public final class SendSlots {
    private static final long FIRST_INTERVAL_NANOS = 250_000_000;
    private static final int SIGNIFICANT_DIGITS = 2;

    private final List<Slot> slots = new ArrayList<>(List.of(new Slot(0, 0)));
    private Slot current = slots.get(0);
    private long healNanos;
    private long nextSlotNanos = Long.MAX_VALUE;
    private long startNanos = Long.MAX_VALUE;
    private long recoveredNanos = Long.MAX_VALUE;
    private long lastSendNanos;
    private long lastAckNanos;

    /** The sends of one slot. */
    public static final class Slot {
        private final long fromNanos;
        private final long fromEvent;
        private final IntCountsHistogram latencies = newHistogram();
        private long offered;
        private long acknowledged;
        private long failed;
        private long unacknowledged;
        private long aborted;
        private long silenceFromNanos;
        private long silenceToNanos;

        private Slot(long fromNanos, long fromEvent) {
            this.fromNanos = fromNanos;
            this.fromEvent = fromEvent;
        }

        public long fromNanos() {
            return fromNanos;
        }

        /** Returns the start of the longest time in the slot in which no partition acknowledged a send. */
        public long silenceFromNanos() {
            return silenceFromNanos;
        }

        /** Returns the end of that time. */
        public long silenceToNanos() {
            return silenceToNanos;
        }

        /** Returns the microseconds until the acknowledgement of each send that was due in the slot. */
        public IntCountsHistogram latencies() {
            return latencies;
        }

        /** Returns the number of sends that were invoked in the slot. */
        public long offered() {
            return offered;
        }

        /** Returns the number of acknowledgements that arrived in the slot. */
        public long acknowledged() {
            return acknowledged;
        }

        /** Returns the number of offered sends that failed, or whose outcome is unknown. */
        public long failed() {
            return failed;
        }

        /** Like {@link #failed}, for the sends that were due in the slot. */
        public long unacknowledged() {
            return unacknowledged;
        }

        /** Returns the number of sends that were due in the slot, and were invoked then or later. */
        public long due() {
            return latencies.getTotalCount() + unacknowledged + aborted;
        }
    }

    /** Returns an empty histogram, whose values are accurate to one percent. */
    public static IntCountsHistogram newHistogram() {
        return new IntCountsHistogram(SIGNIFICANT_DIGITS);
    }

    void faultChanged(Event event, boolean healed) {
        advance(event);
        start(event.time(), event.index());
        healNanos = event.time();
        nextSlotNanos = healed ? healNanos + FIRST_INTERVAL_NANOS : Long.MAX_VALUE;
    }

    /** Ends the measurement: after the final recovery, the producers send beyond their rate. */
    void recovered(Event event) {
        advance(event);
        start(event.time(), event.index());
        // The producers may have been paused since the last heal.
        recoveredNanos = Math.max(lastSendNanos + 1, healNanos);
    }

    void invoked(Event event) {
        advance(event);
        current.offered += event.sends();
        lastSendNanos = event.time();
    }

    void completed(Event event, OpenOperation operation) {
        advance(event);
        if (event.type() == EventType.OK) {
            if (startNanos == Long.MAX_VALUE) {
                start(event.time(), event.index());
                startNanos = event.time();
            }
            endSilence(event.time());
            lastAckNanos = event.time();
            long micros = Math.max(0, event.time() - operation.dueNanos()) / 1000;
            current.acknowledged += operation.notes();
            due(operation).latencies.recordValueWithCount(micros, operation.notes());
        } else if (isAbortedAfterItsSends(event, operation)) {
            due(operation).aborted += operation.notes();
        } else {
            failed(operation);
        }
    }

    /** Returns whether a transaction was given up, as workloads do on purpose, although each send has its offset. */
    private static boolean isAbortedAfterItsSends(Event event, OpenOperation operation) {
        return event.type() == EventType.FAIL
                && operation.kind() == OperationKind.TXN
                && event.commitInvoked() == Event.UNKNOWN_COMMIT
                && event.sends() == operation.notes()
                && IntStream.range(0, event.sends()).allMatch(send -> event.sendOffset(send) != Event.UNKNOWN_OFFSET);
    }

    private Slot due(OpenOperation operation) {
        return operation.dueNanos() >= current.fromNanos ? current : slots.get(atTime(operation.dueNanos()));
    }

    void failed(OpenOperation operation) {
        slots.get(atEvent(operation.invokeIndex())).failed += operation.notes();
        due(operation).unacknowledged += operation.notes();
    }

    private void advance(Event event) {
        while (event.time() >= nextSlotNanos && nextSlotNanos < Long.MAX_VALUE / 2) {
            start(nextSlotNanos, event.index());
            nextSlotNanos += nextSlotNanos - healNanos;
        }
    }

    private void endSilence(long nanos) {
        long fromNanos = Math.max(lastAckNanos, current.fromNanos);
        if (nanos - fromNanos > current.silenceToNanos - current.silenceFromNanos) {
            current.silenceFromNanos = fromNanos;
            current.silenceToNanos = nanos;
        }
    }

    private void start(long nanos, long event) {
        endSilence(nanos);
        current = new Slot(Math.max(nanos, current.fromNanos), event);
        slots.add(current);
    }

    public List<Slot> all() {
        return Collections.unmodifiableList(slots);
    }

    /** Returns the position of the slot that contains a time. */
    public int atTime(long nanos) {
        return last(slot -> slot.fromNanos <= nanos);
    }

    /** Returns the position of the slot that contains an event. */
    public int atEvent(long event) {
        return last(slot -> slot.fromEvent <= event);
    }

    private int last(Predicate<Slot> hasStarted) {
        return Math.max(0, BinarySearch.countWhile(slots.size(), i -> hasStarted.test(slots.get(i))) - 1);
    }

    /** Returns the time of the first acknowledgement, before which the clients were starting. */
    public long startNanos() {
        return startNanos;
    }

    /** Returns the time of the last send or heal before the final recovery or, without one, of the last send. */
    public long endNanos() {
        return recoveredNanos == Long.MAX_VALUE ? lastSendNanos + 1 : recoveredNanos;
    }
}
