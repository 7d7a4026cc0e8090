package io.sunder.histories.check.impact;

import io.sunder.histories.check.finding.CheckResult.PartitionImpact;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.ReadDelay.Wait;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.SendSlots;
import io.sunder.histories.check.index.SendSlots.Slot;
import io.sunder.histories.check.index.SendWindows;
import io.sunder.histories.check.position.ObservedGroup;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.verdict.FaultImpact.Downtime;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Assigns the outages of one partition, and its failed sends that were written, to the periods of the faults. */
public final class PartitionImpacts {
    private static final long MIN_OUTAGE_MS = 100;

    private final HistoryIndex history;
    private final PartitionIndex partition;
    private final Map<Integer, PartitionImpact> byPeriod = new TreeMap<>();

    private PartitionImpacts(HistoryIndex history, PartitionIndex partition) {
        this.history = history;
        this.partition = partition;
    }

    /** Returns the impacts on the partition with an id. */
    public static List<PartitionImpact> of(HistoryIndex history, int number) {
        PartitionImpacts impacts = new PartitionImpacts(history, history.partition(number));
        impacts.addWriteOutages();
        history.readWaits(number).forEach(impacts::addReadOutage);
        impacts.addWrittenSends();
        return List.copyOf(impacts.byPeriod.values());
    }

    /** Returns the impact of both parts of one period. */
    static PartitionImpact combine(PartitionImpact one, PartitionImpact other) {
        PartitionImpact reads = isLonger(other.readOutage(), one.readOutage()) ? other : one;
        return new PartitionImpact(
                one.period(),
                (isLonger(other.writeOutage(), one.writeOutage()) ? other : one).writeOutage(),
                reads.readOutage(),
                reads.readingGroup(),
                one.writtenAnyway() + other.writtenAnyway());
    }

    private static boolean isLonger(Optional<Downtime> one, Optional<Downtime> other) {
        return one.map(Downtime::ms).orElse(0L) > other.map(Downtime::ms).orElse(0L);
    }

    private void add(PartitionImpact impact) {
        byPeriod.merge(impact.period(), impact, PartitionImpacts::combine);
    }

    /** As for the limit on outages, the time before the first acknowledgement and after a deletion does not count. */
    private void addWriteOutages() {
        long deletion = history.faults().topicDeletionEvent(partition.name());
        long endNanos =
                deletion == EventIndex.NEVER ? Long.MAX_VALUE : history.times().time(deletion);
        List<HarnessPause> pauses = history.faults().notes().harnessPauses();
        LongList bounds = partition.windows().bounds();
        for (int i = 0; i < bounds.size(); i += 2) {
            long fromNanos = Math.max(bounds.getLong(i), history.sendSlots().startNanos());
            long toNanos = Math.min(bounds.getLong(i + 1), endNanos);
            if (fromNanos < toNanos) {
                int period = history.faultPeriods().during(fromNanos, toNanos);
                downtime(fromNanos, toNanos - fromNanos - SendWindows.pausedNanos(fromNanos, toNanos, pauses))
                        .ifPresent(outage -> add(new PartitionImpact(
                                period, Optional.of(outage), Optional.empty(), Optional.empty(), 0)));
            }
        }
    }

    private void addReadOutage(Wait wait) {
        int period = history.faultPeriods().during(wait.fromNanos(), wait.toNanos());
        Optional<String> group = wait.waiter().group().map(ObservedGroup::name);
        downtime(wait.fromNanos(), wait.nanos())
                .ifPresent(outage -> add(new PartitionImpact(period, Optional.empty(), Optional.of(outage), group, 0)));
    }

    private Optional<Downtime> downtime(long fromNanos, long nanos) {
        return Optional.of(TimeUnit.NANOSECONDS.toMillis(nanos))
                .filter(ms -> ms >= MIN_OUTAGE_MS)
                .map(ms ->
                        new Downtime(partition.name(), TimeUnit.NANOSECONDS.toMillis(fromNanos), ms, Optional.empty()));
    }

    /** A consumer that reads uncommitted records also finds those of aborted transactions. */
    private void addWrittenSends() {
        Records records = partition.records();
        SendSlots slots = history.sendSlots();
        EventTimes times = history.times();
        for (int row = 0; row < records.size(); row++) {
            boolean aborted = records.failed(row) && records.inTransaction(row);
            if (!records.acked(row) && records.sent(row) && records.wasRead(row) && !records.isCopy(row) && !aborted) {
                Slot slot = slots.all().get(slots.atEvent(records.invoked(row)));
                long endNanos =
                        records.completed(row) == Records.NONE ? times.lastTime() : times.time(records.completed(row));
                long heldFromNanos = slots.heldFrom(slot, times.time(records.invoked(row)), endNanos);
                int period = SendTotals.Part.ofSend(history.faultPeriods(), slot, heldFromNanos)
                        .period();
                add(new PartitionImpact(period, Optional.empty(), Optional.empty(), Optional.empty(), 1));
            }
        }
    }
}
