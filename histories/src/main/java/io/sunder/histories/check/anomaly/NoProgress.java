package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.ReadDelay.Wait;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.progress.StalledService;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Verdict.Availability;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Checks liveness. {@code no-progress}: a client or partition stalled after the last heal while its peers were served.
 * {@code unavailable}: a partition acknowledged no send, or a consumer waited for an acknowledged record, for
 * longer than the header permits.
 */
public final class NoProgress {
    private NoProgress() {}

    public static void check(PartitionCheck partition, Report report) {
        for (StalledService stall : partition.history().stalls(partition.number())) {
            if (stall.isViolation()) {
                report.add(partition.anomaly(
                        AnomalyKind.NO_PROGRESS,
                        ruling(partition, stall),
                        Event.UNKNOWN_OFFSET,
                        Records.NONE,
                        () -> stall.describe(partition.history().times()),
                        stall.firstEvent(),
                        stall.lastEvent()));
            }
        }
        OptionalLong limitMs = partition.history().expectations().progress().unavailableMs();
        if (limitMs.isPresent()) {
            unavailable(partition, report, limitMs.getAsLong());
            delayedReads(partition, report, limitMs.getAsLong());
        } else if (partition.history().requirements().has(Guarantee.AVAILABILITY)) {
            report.untested(Guarantee.AVAILABILITY, "outages", "there is no limit; set max-unavailable");
        }
        countComparison(partition, limitMs, report);
    }

    /** A partition counts if it was written until after the last heal. Without a limit, any outage is legal. */
    private static void countComparison(PartitionCheck partition, OptionalLong limitMs, Report report) {
        HistoryIndex history = partition.history();
        long acknowledgedEvent = partition.index().lastAcknowledgementEvent();
        OptionalLong healEvent = history.faults().lastEnd();
        if (acknowledgedEvent <= healEvent.orElse(Records.NONE)
                || !history.times().advances()) {
            return;
        }
        if (limitMs.isPresent()) {
            String limit = Extent.seconds(TimeUnit.MILLISECONDS.toNanos(limitMs.getAsLong()));
            report.compared(Guarantee.AVAILABILITY, 1, "partition", "%s within the limit of " + limit);
        } else if (history.requiresProgress()) {
            String what = healEvent.isPresent() ? "recovery" : "progress";
            report.compared(Guarantee.AVAILABILITY, 1, "partition", "only the " + what + " of %s was checked");
        }
    }

    /** A group cannot start from offsets that a hanging transaction has committed. */
    private static Ruling ruling(PartitionCheck partition, StalledService stall) {
        boolean blocked = stall.ofGroup()
                && partition
                        .history()
                        .progress()
                        .stableOffsets()
                        .orphanedOffsetsPartition()
                        .isPresent();
        return (blocked ? partition.rules().commits().lossOfMarker(stall.lastEvent()) : ofOutage(partition.history()))
                .or(() -> partition.losses().ofRemoteSegment(EventIndex.NONE, stall.lastEvent()))
                .or(() -> partition.abandonedFetches().ofClient(partition.name(), stall.lastEvent()));
    }

    private static Ruling ofOutage(HistoryIndex history) {
        return history.cluster()
                .incarnations()
                .outOfMemory()
                .map(Ruling::undecided)
                .orElse(Ruling.FORBIDDEN);
    }

    /**
     * The time before the run's first acknowledgement does not count, because it includes the start of the clients.
     * Nor does the time after a fault has deleted the topic.
     */
    private static void unavailable(PartitionCheck partition, Report report, long limitMs) {
        HistoryIndex history = partition.history();
        long startMs = TimeUnit.NANOSECONDS.toMillis(history.progress().firstAcknowledgementNanos());
        long deletion = history.faults().topicDeletionEvent(partition.name());
        long endMs = deletion == EventIndex.NEVER
                ? Long.MAX_VALUE
                : TimeUnit.NANOSECONDS.toMillis(history.times().time(deletion));
        Availability availability = partition
                .index()
                .windows()
                .availability(limitMs, history.faults().notes().harnessPauses());
        for (Availability.Window window : availability.windows()) {
            long fromMs = Math.max(window.fromMs(), startMs);
            long toMs = Math.min(window.toMs(), endMs);
            if (toMs - fromMs > limitMs) {
                String text = String.format(
                        Locale.ROOT,
                        "%s acknowledged no send from %.1f s to %.1f s, although the limit is %,d ms",
                        partition.name(),
                        fromMs / 1e3,
                        toMs / 1e3,
                        limitMs);
                report.add(partition.anomaly(
                        AnomalyKind.UNAVAILABLE,
                        ofOutage(partition.history()),
                        Event.UNKNOWN_OFFSET,
                        Records.NONE,
                        () -> text,
                        sendsOf(partition, window)));
            }
        }
    }

    private static void delayedReads(PartitionCheck partition, Report report, long limitMs) {
        Records records = partition.records();
        for (Wait wait : partition.history().readDelays(partition.number())) {
            if (wait.millis() > limitMs) {
                String text = String.format(
                        Locale.ROOT,
                        "%s waited %.1f s for an acknowledged record of %s, from %.1f s to %.1f s, although the limit is %,d ms",
                        wait.consumer(),
                        wait.nanos() / 1e9,
                        partition.name(),
                        wait.fromNanos() / 1e9,
                        wait.toNanos() / 1e9,
                        limitMs);
                int row = wait.row();
                report.add(partition.anomaly(
                        AnomalyKind.UNAVAILABLE,
                        ofOutage(partition.history()),
                        records.offset(row),
                        row,
                        () -> text,
                        records.completed(row),
                        wait.pollEvent()));
            }
        }
    }

    /** Returns the invocation and the completion of the first send that was open during a window. */
    private static long[] sendsOf(PartitionCheck partition, Availability.Window window) {
        Records records = partition.records();
        return IntStream.range(0, records.size())
                .filter(row -> records.sent(row)
                        && (records.completed(row) == Records.NONE
                                || TimeUnit.NANOSECONDS.toMillis(
                                                partition.history().times().time(records.completed(row)))
                                        > window.fromMs()))
                .limit(1)
                .mapToObj(row -> new long[] {records.invoked(row), records.completed(row)})
                .findFirst()
                .orElseGet(() -> new long[0]);
    }
}
