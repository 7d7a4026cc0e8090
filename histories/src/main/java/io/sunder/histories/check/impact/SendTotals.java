package io.sunder.histories.check.impact;

import io.sunder.histories.check.index.FaultPeriods;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.SendSlots;
import io.sunder.histories.check.index.SendSlots.SendResults;
import io.sunder.histories.check.index.SendSlots.Slot;
import io.sunder.histories.check.index.SendWindows;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.IntCountsHistogram;

/** The sends of the slots in one part of a run. */
final class SendTotals {
    private final IntCountsHistogram latencies = SendSlots.newHistogram();
    private final List<Interval> measured = new ArrayList<>();
    private long nanos;
    private long offered;
    private long acknowledged;
    private long failed;
    private long unacknowledged;
    private long due;
    private int slots;
    private boolean suspended;

    /** A part of a run: the active time of a fault's period or its recovery, or the time without faults. */
    record Part(int period, boolean recovery) {
        static Part at(FaultPeriods periods, long nanos) {
            int period = periods.at(nanos);
            return new Part(
                    period,
                    period != FaultPeriods.WITHOUT_FAULTS
                            && nanos >= periods.all().get(period).activeUntilNanos());
        }

        /** Returns the part for the result of a slot's send. A fault that had no effect has not held it. */
        static Part ofSend(FaultPeriods periods, Slot slot, long heldFromNanos) {
            Part held = at(periods, heldFromNanos);
            return held.period == FaultPeriods.WITHOUT_FAULTS ? at(periods, slot.fromNanos()) : held;
        }
    }

    /** A time from {@code fromNanos} until just before {@code toNanos}, both since the start of the history. */
    record Interval(long fromNanos, long toNanos) {}

    /**
     * Returns the totals of each part. The rates and latencies omit the start of the clients, the end of the run, and
     * each slot in which the harness was suspended. Failures count everywhere. A send that a later fault has held
     * counts for that fault.
     */
    static Map<Part, SendTotals> byPart(HistoryIndex history) {
        Map<Part, SendTotals> totals = new LinkedHashMap<>();
        SendSlots sends = history.sendSlots();
        FaultPeriods periods = history.faultPeriods();
        List<HarnessPause> pauses = history.faults().notes().harnessPauses();
        List<Slot> slots = sends.all();
        for (int i = 0; i < slots.size(); i++) {
            Slot slot = slots.get(i);
            long fromNanos = slot.fromNanos();
            long toNanos = Math.min(
                    sends.endNanos(), i + 1 < slots.size() ? slots.get(i + 1).fromNanos() : Long.MAX_VALUE);
            Part own = Part.at(periods, fromNanos);
            SendTotals part = totals.computeIfAbsent(own, _ -> new SendTotals());
            boolean starting = fromNanos < sends.startNanos() && own.period == FaultPeriods.WITHOUT_FAULTS;
            boolean measured = !starting && fromNanos < toNanos;
            boolean suspended = measured && SendWindows.pausedNanos(fromNanos, toNanos, pauses) > 0;
            slot.results()
                    .forEach((heldFromNanos, results) -> totals.computeIfAbsent(
                                    Part.ofSend(periods, slot, heldFromNanos), _ -> new SendTotals())
                            .add(results, measured && !suspended));
            if (suspended) {
                part.suspended = true;
            } else if (measured) {
                part.slots++;
                part.measured.add(new Interval(fromNanos, toNanos));
                part.due += slot.due();
                part.nanos += toNanos - fromNanos;
                part.offered += slot.offered();
                part.acknowledged += slot.acknowledged();
            }
        }
        return totals;
    }

    private void add(SendResults results, boolean isMeasured) {
        failed += results.failed();
        if (isMeasured) {
            unacknowledged += results.unacknowledged();
            latencies.add(results.latencies());
        }
    }

    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    /** Returns the measured time that is outside all of some intervals, which may overlap. */
    long nanosOutside(List<Interval> excluded) {
        List<Interval> sorted = excluded.stream()
                .sorted(Comparator.comparingLong(Interval::fromNanos))
                .toList();
        long outside = nanos;
        for (Interval slot : measured) {
            long counted = slot.fromNanos;
            for (Interval one : sorted) {
                long end = Math.min(slot.toNanos, one.toNanos);
                outside -= Math.max(0, end - Math.max(counted, one.fromNanos));
                counted = Math.max(counted, end);
            }
        }
        return outside;
    }

    long offered() {
        return offered;
    }

    double offeredPerSecond() {
        return nanos == 0 ? 0 : offered * 1e9 / nanos;
    }

    double acknowledgedPerSecond() {
        return nanos == 0 ? 0 : acknowledged * 1e9 / nanos;
    }

    long failed() {
        return failed;
    }

    /** Returns the number of sends that were due in the measured time, and failed or have an unknown outcome. */
    long unacknowledged() {
        return unacknowledged;
    }

    /** Returns the number of sends that a rate has made due, but that were never invoked. Each slot rounds by one. */
    long neverInvoked(long rate) {
        return Math.max(0, (long) (rate * (nanos / 1e9)) - due - slots);
    }

    /** Returns whether some of the time was not measured, because the harness was suspended. */
    boolean wasSuspended() {
        return suspended;
    }

    /** Returns the number of acknowledged sends with a latency. */
    long timed() {
        return latencies.getTotalCount();
    }

    /** Returns a percentile, from 0 to 100, of those latencies in milliseconds. */
    double latencyMs(double percent) {
        return latencies.lowestEquivalentValue(latencies.getValueAtPercentile(percent)) / 1e3;
    }
}
