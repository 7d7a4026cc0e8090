package io.sunder.histories.check.impact;

import io.sunder.histories.check.finding.CheckResult;
import io.sunder.histories.check.finding.CheckResult.PartitionImpact;
import io.sunder.histories.check.impact.SendTotals.Part;
import io.sunder.histories.check.index.FaultPeriods;
import io.sunder.histories.check.index.FaultPeriods.Period;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.Percentile;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.FaultImpact.Downtime;
import io.sunder.histories.verdict.Outage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Builds the {@link FaultImpact} of the time without faults, followed by that of each period of faults. */
public final class ImpactTable {
    private final HistoryIndex history;
    private final Map<Part, SendTotals> sends;
    private final Map<Integer, PartitionImpact> ofPartitions;
    private final Map<Outage, Outage> explained = new HashMap<>();

    private ImpactTable(HistoryIndex history, CheckResult result) {
        this.history = history;
        this.sends = SendTotals.byPart(history);
        result.outages().forEach(outage -> explained.put(outage.withCauses(List.of()), outage));
        this.ofPartitions = PartitionImpacts.combined(result.partitions());
    }

    /** Returns the rows. There are none unless the history has sends with times, and omits no operation. */
    public static List<FaultImpact> of(HistoryIndex history, CheckResult result) {
        if (!history.expectations().complete()
                || result.partitions().stream()
                        .allMatch(partition -> partition.availability().isEmpty())) {
            return List.of();
        }
        ImpactTable table = new ImpactTable(history, result);
        return IntStream.range(
                        FaultPeriods.WITHOUT_FAULTS,
                        history.faultPeriods().all().size())
                .mapToObj(table::row)
                .toList();
    }

    private FaultImpact row(int position) {
        Optional<Period> period = Optional.of(position)
                .filter(any -> position != FaultPeriods.WITHOUT_FAULTS)
                .map(history.faultPeriods().all()::get);
        SendTotals active = sends.getOrDefault(new Part(position, false), new SendTotals());
        SendTotals recovery = sends.getOrDefault(new Part(position, true), new SendTotals());
        Optional<PartitionImpact> impact = Optional.ofNullable(ofPartitions.get(position));
        return new FaultImpact(
                period.stream()
                        .flatMap(one -> one.faults().stream())
                        .map(RecordedFault::summary)
                        .toList(),
                active.millis(),
                Optional.of(active)
                        .filter(any -> active.timed() > 0)
                        .map(any -> new FaultImpact.Latency(
                                active.latencyMs(Percentile.P50.percent()),
                                active.latencyMs(Percentile.P99.percent()))),
                active.offeredPerSecond(),
                active.acknowledgedPerSecond(),
                active.failed() + recovery.failed(),
                impact.map(PartitionImpact::writtenAnyway).orElse(0L),
                impact.flatMap(PartitionImpact::writeOutage).map(this::downtime),
                impact.flatMap(PartitionImpact::readOutage).map(this::downtime),
                period.flatMap(ImpactTable::isrRecovery));
    }

    private Downtime downtime(Outage outage) {
        return new Downtime(
                outage.partition(),
                outage.fromMs(),
                outage.ms(),
                Optional.ofNullable(explained.get(outage)).map(Outage::reason));
    }

    private static Optional<FaultImpact.IsrRecovery> isrRecovery(Period period) {
        if (period.isrFullNanos().isEmpty() || period.healNanos() == FaultPeriods.NEVER) {
            return Optional.empty();
        }
        return Optional.of(new FaultImpact.IsrRecovery(period.isrFullNanos().stream()
                .filter(nanos -> nanos != FaultPeriods.NEVER)
                .map(nanos -> TimeUnit.NANOSECONDS.toMillis(nanos - period.healNanos()))
                .findAny()));
    }
}
