package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.HdrHistogram.IntCountsHistogram;

/**
 * Counts the sends of all partitions in consecutive slots of time, in memory that grows only with the number of faults.
 * A slot starts with the first acknowledgement, whenever a fault begins or ends, and when the cluster has recovered.
 * How long a recovery takes is known only afterwards, so further slots start at doubling intervals after each heal.
 * A send that spends most of its wait after the start of a later fault was <i>held</i> by that fault.
 */
public final class SendSlots {
    private static final long FIRST_INTERVAL_NANOS = 250_000_000;
    private static final int SIGNIFICANT_DIGITS = 2;

    private final List<Slot> slots = new ArrayList<>(List.of(new Slot(0, 0)));
    private final NavigableSet<Long> faultStarts = new TreeSet<>();
    private Slot current = slots.get(0);
    private long healNanos;
    private long nextSlotNanos = Long.MAX_VALUE;
    private long startNanos = Long.MAX_VALUE;
    private long recoveredNanos = Long.MAX_VALUE;
    private long lastSendNanos;
    private long lastAckNanos;

    /** What became of some sends. */
    public static final class SendResults {
        private final IntCountsHistogram latencies = newHistogram();
        private long failed;
        private long unacknowledged;

        /** Returns the microseconds until the acknowledgement of each send that was due in the slot. */
        public IntCountsHistogram latencies() {
            return latencies;
        }

        /** Returns the number of sends that were invoked in the slot, and failed or have an unknown outcome. */
        public long failed() {
            return failed;
        }

        /** Like {@link #failed}, for the sends that were due in the slot. */
        public long unacknowledged() {
            return unacknowledged;
        }
    }

    /** The sends of one slot. */
    public static final class Slot {
        private final long fromNanos;
        private final long fromEvent;
        private final SendResults own = new SendResults();
        private final Map<Long, SendResults> results = new TreeMap<>();
        private long offered;
        private long acknowledged;
        private long due;
        private long silenceFromNanos;
        private long silenceToNanos;

        private Slot(long fromNanos, long fromEvent) {
            this.fromNanos = fromNanos;
            this.fromEvent = fromEvent;
            results.put(fromNanos, own);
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

        /** Returns the results of its sends by the start of the fault that held them, or else by its own start. */
        public Map<Long, SendResults> results() {
            return Collections.unmodifiableMap(results);
        }

        /** Returns the number of sends that were invoked in the slot. */
        public long offered() {
            return offered;
        }

        /** Returns the number of acknowledgements that arrived in the slot. */
        public long acknowledged() {
            return acknowledged;
        }

        /** Returns the number of sends that were due in the slot, and were invoked then or later. */
        public long due() {
            return due;
        }
    }

    /** Returns an empty histogram, whose values are accurate to one percent. */
    public static IntCountsHistogram newHistogram() {
        return new IntCountsHistogram(SIGNIFICANT_DIGITS);
    }

    void faultChanged(Event event, boolean healed) {
        advance(event);
        start(event.time(), event.index());
        if (!healed) {
            faultStarts.add(event.time());
        }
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
            countDue(operation, event.time()).latencies.recordValueWithCount(micros, operation.notes());
        } else if (isAbortedAfterItsSends(event, operation)) {
            countDue(operation, event.time());
        } else {
            failed(operation, event.time());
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

    /** Counts sends in the slot in which they were due, and returns where their result belongs. */
    private SendResults countDue(OpenOperation operation, long endNanos) {
        Slot slot = operation.dueNanos() >= current.fromNanos ? current : slots.get(atTime(operation.dueNanos()));
        slot.due += operation.notes();
        return results(slot, operation.dueNanos(), endNanos);
    }

    void failed(OpenOperation operation, long endNanos) {
        Slot invoked = slots.get(atEvent(operation.invokeIndex()));
        results(invoked, operation.invokeTime(), endNanos).failed += operation.notes();
        countDue(operation, endNanos).unacknowledged += operation.notes();
    }

    private SendResults results(Slot slot, long fromNanos, long toNanos) {
        return slot == current
                ? slot.own
                : slot.results.computeIfAbsent(heldFrom(slot, fromNanos, toNanos), _ -> new SendResults());
    }

    /** Returns the start of the fault that held a send of a slot between two times, or else that of the slot. */
    public long heldFrom(Slot slot, long fromNanos, long toNanos) {
        Long faultNanos = faultStarts.floor(fromNanos + (toNanos - fromNanos) / 2);
        return faultNanos == null ? slot.fromNanos : Math.max(slot.fromNanos, faultNanos);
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
