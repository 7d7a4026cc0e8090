package io.sunder.histories.check.impact;

import io.sunder.histories.check.finding.CheckResult.PartitionImpact;
import io.sunder.histories.check.finding.CheckResult.PartitionSummary;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.ReadDelay.Wait;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.SendSlots;
import io.sunder.histories.check.index.SendSlots.Slot;
import io.sunder.histories.check.index.SendWindows;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.verdict.Outage;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Assigns the outages of one partition, and its failed sends that were written, to the periods of the faults. */
public final class PartitionImpacts {
    private static final long MIN_OUTAGE_MS = 100;

    private final HistoryIndex history;
    private final PartitionIndex partition;
    private final Map<Integer, PartitionImpact> byPeriod = new TreeMap<>();
    private final List<Outage> longWrites = new ArrayList<>();

    /** By their start. Several consumers, and several records, wait during one outage; the longest wait counts. */
    private final NavigableMap<Long, Outage> longReads = new TreeMap<>();

    private PartitionImpacts(HistoryIndex history, PartitionIndex partition) {
        this.history = history;
        this.partition = partition;
    }

    /** Returns the impacts on the partition with an id. */
    public static PartitionImpacts of(HistoryIndex history, int number) {
        PartitionImpacts impacts = new PartitionImpacts(history, history.partition(number));
        impacts.addWriteOutages();
        history.readWaits(number).forEach(impacts::addReadOutage);
        impacts.addWrittenSends();
        return impacts;
    }

    /** Returns one impact for each period with an outage or a failed send that was written. */
    public List<PartitionImpact> byPeriod() {
        return List.copyOf(byPeriod.values());
    }

    /** Returns the outages that exceed the limit of the history. */
    public List<Outage> outages() {
        return Stream.concat(longWrites.stream(), longReads.values().stream()).toList();
    }

    /** Returns the impact on all partitions together, by period. */
    public static Map<Integer, PartitionImpact> combined(List<PartitionSummary> partitions) {
        Map<Integer, PartitionImpact> all = new TreeMap<>();
        partitions.stream()
                .flatMap(partition -> partition.impacts().stream())
                .forEach(impact -> all.merge(impact.period(), impact, PartitionImpacts::combine));
        return all;
    }

    /** Returns the impact of both parts of one period. */
    private static PartitionImpact combine(PartitionImpact one, PartitionImpact other) {
        return new PartitionImpact(
                one.period(),
                (isLonger(other.writeOutage(), one.writeOutage()) ? other : one).writeOutage(),
                (isLonger(other.readOutage(), one.readOutage()) ? other : one).readOutage(),
                one.writtenAnyway() + other.writtenAnyway());
    }

    private static boolean isLonger(Optional<Outage> one, Optional<Outage> other) {
        return one.map(Outage::ms).orElse(0L) > other.map(Outage::ms).orElse(0L);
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
            long nanos = toNanos - fromNanos - SendWindows.pausedNanos(fromNanos, toNanos, pauses);
            Outage outage = outage(Outage.Kind.WRITES, fromNanos, toNanos, nanos, OptionalLong.empty());
            if (outage.ms() >= MIN_OUTAGE_MS) {
                int period = history.faultPeriods().during(fromNanos, toNanos);
                add(new PartitionImpact(period, Optional.of(outage), Optional.empty(), 0));
            }
            if (outage.ms() > history.unavailableLimitMs()) {
                longWrites.add(outage);
            }
        }
    }

    /** The waits must come longest first. */
    private void addReadOutage(Wait wait) {
        long offset = partition.records().offset(wait.row());
        OptionalLong awaited = offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
        Outage outage = outage(Outage.Kind.READS, wait.fromNanos(), wait.toNanos(), wait.nanos(), awaited);
        if (outage.ms() >= MIN_OUTAGE_MS) {
            int period = history.faultPeriods().during(wait.fromNanos(), wait.toNanos());
            add(new PartitionImpact(period, Optional.empty(), Optional.of(outage), 0));
        }
        Map.Entry<Long, Outage> before = longReads.lowerEntry(outage.toMs());
        if (outage.ms() > history.unavailableLimitMs()
                && (before == null || before.getValue().toMs() <= outage.fromMs())) {
            longReads.put(outage.fromMs(), outage);
        }
    }

    private Outage outage(Outage.Kind kind, long fromNanos, long toNanos, long nanos, OptionalLong offset) {
        return new Outage(
                kind,
                partition.name(),
                TimeUnit.NANOSECONDS.toMillis(fromNanos),
                TimeUnit.NANOSECONDS.toMillis(toNanos),
                TimeUnit.NANOSECONDS.toMillis(nanos),
                offset,
                List.of());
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
                add(new PartitionImpact(period, Optional.empty(), Optional.empty(), 1));
            }
        }
    }
}
