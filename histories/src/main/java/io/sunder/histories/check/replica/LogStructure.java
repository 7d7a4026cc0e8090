package io.sunder.histories.check.replica;

import io.sunder.histories.check.anomaly.PartitionCheck;
import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.DumpCoverage;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.ObservedLog;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks the batches of dumped replicas against the rules of a Kafka log: offsets rise without gaps, the batches of
 * each producer follow {@link ProducerRules its rules}, and all replicas end at the same offset. What several replicas
 * have in common is reported once.
 */
public final class LogStructure {
    private static final Set<AnomalyKind> COUNTED_BY_RECORD =
            Set.of(AnomalyKind.DUPLICATE, AnomalyKind.INCONSISTENT_OFFSETS);

    private final PartitionCheck partition;
    private final Report report;
    private final Set<Place> reported = new HashSet<>();

    private record Place(AnomalyKind kind, long offset) {}

    private LogStructure(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.report = report;
    }

    public static void check(PartitionCheck partition, Report report) {
        List<ObservedLog> logs = partition.index().replicas().dumpedLogs();
        LogStructure structure = new LogStructure(partition, report);
        for (ObservedLog log : logs) {
            ProducerRules.check(partition.name(), partition.contract(), structure.checkOffsets(log))
                    .forEach(breach -> structure.add(log, breach));
        }
        logs.stream()
                .max(Comparator.comparingLong(LogStructure::endOffset))
                .ifPresent(longest -> logs.forEach(log -> structure.checkEnd(log, longest)));
    }

    /** Returns the batches whose offsets rise. */
    private List<LogBatch> checkOffsets(ObservedLog log) {
        List<LogBatch> rising = new ArrayList<>();
        long nextOffset = log.start();
        for (LogBatch batch : log.batches()) {
            if (batch.firstOffset() < nextOffset) {
                String text = "the offsets go back: a batch at offset " + batch.firstOffset() + " follows offset "
                        + (nextOffset - 1);
                add(
                        log,
                        Anomaly.of(AnomalyKind.INCONSISTENT_OFFSETS, Ruling.FORBIDDEN, partition.name(), () -> text)
                                .at(batch.firstOffset(), Math.min(batch.lastOffset(), nextOffset - 1)));
            } else {
                checkGap(log, nextOffset, batch.firstOffset());
                rising.add(batch);
            }
            nextOffset = Math.max(nextOffset, batch.lastOffset() + 1);
        }
        checkGap(log, nextOffset, log.highWatermark());
        return rising;
    }

    /** A log does not show its cleanup policy, which may also have been another one before. */
    private void checkGap(ObservedLog log, long fromOffset, long toOffset) {
        if (fromOffset < toOffset && partition.contract().cleanupPolicy() != CleanupPolicy.COMPACT) {
            OffsetRange gap = new OffsetRange(fromOffset, toOffset - 1);
            String text = "no batch has " + DumpCoverage.describe(List.of(gap));
            Ruling ruling = Ruling.undecided(text + " of " + partition.name()
                    + ", which is legal only if the topic is or was compacted (cleanup.policy=compact)");
            add(
                    log,
                    Anomaly.of(AnomalyKind.COMMITTED_TRUNCATION, ruling, partition.name(), () -> text)
                            .at(gap.first(), gap.last()));
        }
    }

    /** A dump shows neither the ISR nor the high watermark, and may lack the last segments. */
    private void checkEnd(ObservedLog log, ObservedLog longest) {
        if (endOffset(log) == endOffset(longest)) {
            return;
        }
        OffsetRange lacking = new OffsetRange(endOffset(log), endOffset(longest) - 1);
        String text = "replica " + log.replica() + " of " + partition.name() + " ends before "
                + DumpCoverage.describe(List.of(lacking)) + ", which replica " + longest.replica() + " reaches";
        report.add(partition
                .anomaly(
                        AnomalyKind.INCOMPLETE_ISR_MEMBER,
                        Ruling.undecided(
                                text + "; it may have lost them, may lag, or may not have been dumped completely"),
                        lacking.first(),
                        Records.NONE,
                        () -> text,
                        log.event(),
                        longest.event())
                .upTo(lacking.last()));
    }

    /** A dump may end within the records of a batch. */
    private static long endOffset(ObservedLog log) {
        List<LogBatch> batches = log.batches();
        return Math.max(
                log.highWatermark(),
                batches.isEmpty() ? 0 : batches.get(batches.size() - 1).lastOffset() + 1);
    }

    /** Adds a finding. Two kinds count records, of which the comparison with the clients may have reported some. */
    private void add(ObservedLog log, Anomaly breach) {
        OffsetRange all = breach.offsets().orElseThrow();
        int from = log.atOrBeyond(all.first());
        int to = log.atOrBeyond(all.last() + 1);
        if (from == to || !COUNTED_BY_RECORD.contains(breach.kind())) {
            add(log, breach, all);
            return;
        }
        IntStream.range(from, to)
                .mapToLong(log::offset)
                .filter(offset -> partition.records().rowsAt(offset).intStream().noneMatch(partition::hasViolation))
                .forEach(offset -> add(log, breach, new OffsetRange(offset, offset)));
    }

    private void add(ObservedLog log, Anomaly breach, OffsetRange offsets) {
        if (reported.add(new Place(breach.kind(), offsets.first()))) {
            String text = "in the log of replica " + log.replica() + " of " + partition.name() + ", "
                    + breach.text().get();
            report.add(partition
                    .anomaly(breach.kind(), breach.ruling(), offsets.first(), Records.NONE, () -> text, log.event())
                    .upTo(offsets.last()));
        }
    }
}
