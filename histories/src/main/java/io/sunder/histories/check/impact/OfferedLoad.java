package io.sunder.histories.check.impact;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.impact.SendTotals.Interval;
import io.sunder.histories.check.impact.SendTotals.Part;
import io.sunder.histories.check.index.FaultPeriods;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader.Load;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Warning;
import io.sunder.histories.verdict.Warning.Advice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Compares the offered sends with the rate, during each fault and in the time without faults. A closed loop is meant to
 * slow down during a fault, so only its time without faults counts.
 */
public final class OfferedLoad {
    /** Below this share of a written rate in the time without faults, the run has not tested the requested load. */
    private static final double FULL_SHARE = 0.9;

    /** The same during a fault, which may block the producers for a part of its time. */
    private static final double SHARE_DURING_FAULT = 0.5;

    /** The same for a rate that is only an upper limit, which says nothing about the time of a fault. */
    private static final double SHARE_OF_UPPER_LIMIT = 0.25;

    /** The shortest time over which a rate is checked, since a rate is a number of sends per second. */
    private static final double MIN_SECONDS = 1;

    private OfferedLoad() {}

    /** Returns a warning about the row with the fewest offered sends, if they clearly fall short of the rate. */
    public static Optional<Warning> warning(HistoryIndex history, List<FaultImpact> rows) {
        return history.expectations()
                .load()
                .filter(Load::openLoop)
                .flatMap(load -> rows.stream()
                        .filter(row -> fallsShort(
                                row.offeredPerSecond() * seconds(row), FULL_SHARE * (double) load.rate(), seconds(row)))
                        .min(Comparator.comparingDouble(FaultImpact::offeredPerSecond))
                        .map(row -> Advice.OBSERVATION.of(
                                describe(row, load) + "; the producers were blocked, or the machine is too slow")));
    }

    /** Makes the verdict unknown if a written rate was not offered, not counting the time of outages. */
    public static void check(RunEvidence run, Report report) {
        HistoryIndex history = run.history();
        Optional<Load> load = history.expectations().load().filter(Load::written);
        if (load.isEmpty()) {
            return;
        }
        boolean open = load.get().openLoop();
        boolean upperLimit = load.get().upperLimit();
        double withoutFaults = upperLimit ? SHARE_OF_UPPER_LIMIT : FULL_SHARE;
        List<FaultImpact> rows = ImpactTable.of(history, run.partitions());
        Map<Part, SendTotals> parts = SendTotals.byPart(history);
        // The time without faults may be only the first seconds, in which new JVMs answer slowly.
        if (upperLimit
                && reaches(parts.values(), withoutFaults * (double) load.get().rate())) {
            return;
        }
        for (int i = 0; i < rows.size(); i++) {
            FaultImpact row = rows.get(i);
            double required = (row.faults().isEmpty() ? withoutFaults : SHARE_DURING_FAULT)
                    * (double) load.get().rate();
            SendTotals sends = parts.getOrDefault(new Part(FaultPeriods.WITHOUT_FAULTS + i, false), new SendTotals());
            if (((open && !upperLimit) || row.faults().isEmpty())
                    && fallsShort((double) sends.offered(), required, seconds(row))
                    && fallsShort((double) sends.offered(), required, nanosWithoutOutage(run, rows, sends) / 1e9)) {
                report.add(
                        new UnknownReason(
                                UnknownReason.Kind.RATE_NOT_OFFERED,
                                "vacuous: " + describe(row, load.get())
                                        + (open ? ", and no outage explains that" : "; raise or remove 'in-flight'")
                                        + (upperLimit
                                                ? ""
                                                : "; if the rate is only an upper limit, list 'rate' in 'unchecked-settings'")));
                return;
            }
        }
    }

    /** Only acknowledgements count, because sends that fail at once are offered at any rate. */
    private static boolean reaches(Collection<SendTotals> parts, double perSecond) {
        return parts.stream()
                .anyMatch(part -> part.millis() / 1e3 >= MIN_SECONDS && part.acknowledgedPerSecond() >= perSecond);
    }

    private static double seconds(FaultImpact row) {
        return row.measuredMs() / 1e3;
    }

    /** Returns whether fewer sends were offered than a rate demands. One may fall just outside the measured time. */
    private static boolean fallsShort(double offered, double perSecond, double seconds) {
        return seconds >= MIN_SECONDS && offered + 1 < perSecond * seconds;
    }

    private static String describe(FaultImpact row, Load load) {
        return String.format(
                Locale.ROOT,
                "only %,.0f of the requested %,d sends per second were offered %s",
                row.offeredPerSecond(),
                load.rate(),
                row.faults().isEmpty() ? "without faults" : "during " + row.label());
    }

    /**
     * Returns the measured time in which no outage can have blocked a producer. A slow link has nothing but gaps
     * between acknowledgements, so only the longest gap counts: that of one partition or, since a blocked producer
     * attempts no sends to the others, that of all partitions together.
     */
    private static long nanosWithoutOutage(RunEvidence run, List<FaultImpact> rows, SendTotals sends) {
        List<Interval> withGapsOfOne = recordedOutages(run);
        List<Interval> withGapsOfAll = new ArrayList<>(withGapsOfOne);
        rows.stream()
                .flatMap(row -> row.writeOutage().stream())
                .forEach(gap -> withGapsOfOne.add(new Interval(
                        TimeUnit.MILLISECONDS.toNanos(gap.fromMs()),
                        TimeUnit.MILLISECONDS.toNanos(gap.fromMs() + gap.ms()))));
        run.history()
                .sendSlots()
                .all()
                .forEach(slot -> withGapsOfAll.add(new Interval(slot.silenceFromNanos(), slot.silenceToNanos())));
        return Math.min(sends.nanosOutside(withGapsOfOne), sends.nanosOutside(withGapsOfAll));
    }

    /**
     * Returns the times in which the clients were starting, or the observer or a fault shows why they could not write.
     */
    private static List<Interval> recordedOutages(RunEvidence run) {
        HistoryIndex history = run.history();
        List<Interval> outages = new ArrayList<>();
        outages.add(new Interval(0, history.sendSlots().startNanos()));
        // Sunder closes its clients while it recreates a topic.
        history.faults().all().stream()
                .filter(fault -> fault.effects().any(Effect.TOPIC_DELETION))
                .forEach(fault -> outages.add(activeTime(fault)));
        run.partitions().partitions().stream()
                .filter(partition -> partition.availability().isPresent())
                .forEach(partition -> addUnwritable(history, partition.name(), outages));
        return outages;
    }

    /**
     * Adds the times in which a partition had no leader, too few replicas in sync, or a leader that was not running.
     */
    private static void addUnwritable(HistoryIndex history, String partition, List<Interval> outages) {
        Contract contract = history.contract(partition);
        int minIsr = contract.acks() == Contract.Acks.ALL ? contract.effectiveMinIsr() : 0;
        long deletion = history.faults().topicDeletionEvent(partition);
        long endNanos = deletion == EventIndex.NEVER
                ? FaultPeriods.NEVER
                : history.times().time(deletion);
        List<Phase> phases = history.cluster().partition(partition).phases();
        for (int i = 0; i < phases.size(); i++) {
            ObservedState state = phases.get(i).state();
            long fromNanos = phases.get(i).observedNanos();
            long toNanos =
                    Math.min(endNanos, i + 1 < phases.size() ? phases.get(i + 1).observedNanos() : FaultPeriods.NEVER);
            if (!state.hasLeader() || (!state.isr().isEmpty() && state.isr().size() < minIsr)) {
                outages.add(new Interval(fromNanos, toNanos));
                continue;
            }
            for (RecordedFault fault : history.faults().all()) {
                if (fault.tookEffect()
                        && fault.activeBetween(fromNanos, toNanos)
                        && fault.effects().on(state.leader(), Effect.CRASH, Effect.SHUTDOWN, Effect.PAUSE)) {
                    Interval active = activeTime(fault);
                    outages.add(
                            new Interval(Math.max(fromNanos, active.fromNanos()), Math.min(toNanos, active.toNanos())));
                }
            }
        }
    }

    private static Interval activeTime(RecordedFault fault) {
        return new Interval(fault.beginTime(), fault.endTime().orElse(FaultPeriods.NEVER));
    }
}
