package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.AnomalyEvidence;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The output of one checker for one partition: its findings, and the records that they cover. */
public final class PartitionFindings {
    private final PartitionCheck partition;
    private final Report report;
    private final ReportedRecords reportedRecords = new ReportedRecords();
    private final List<MissingRecord> missing = new ArrayList<>(0);

    /** Creates an empty result with its own report. */
    public PartitionFindings(PartitionCheck partition) {
        this(partition, partition.scope().reports().get());
    }

    /** Creates a result that adds its findings to a shared report. */
    public PartitionFindings(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.report = report;
    }

    PartitionCheck partition() {
        return partition;
    }

    public Report report() {
        return report;
    }

    /** Returns the records that need no further finding. */
    public ReportedRecords reportedRecords() {
        return reportedRecords;
    }

    /** Returns the missing records of transactions that had other records read. */
    public List<MissingRecord> missing() {
        return missing;
    }

    /**
     * Builds evidence from events, omitting duplicates and {@link Records#NONE}.
     *
     * @param row the affected record, or {@link Records#NONE}
     */
    AnomalyEvidence evidence(long offset, int row, String explanation, long... proof) {
        List<Long> events = LongStream.of(proof)
                .filter(event -> event != Records.NONE)
                .sorted()
                .distinct()
                .boxed()
                .toList();
        long from = events.isEmpty() ? 0 : events.get(0);
        long to = events.isEmpty() ? 0 : events.get(events.size() - 1);
        OptionalLong value = row == Records.NONE
                ? OptionalLong.empty()
                : OptionalLong.of(partition.records().value(row));
        return new AnomalyEvidence(offset, value, events, from, to, explanation, offset);
    }

    /** Adds an anomaly, whose class follows from the ruling. */
    void addAnomaly(AnomalyKind kind, Ruling ruling, Supplier<AnomalyEvidence> evidence) {
        add(kind, ruling.anomalyClass(), ruling.clause(), evidence);
    }

    /** Marks a record as missing. It was deleted if the cleanup policy explains that, and otherwise lost. */
    void markMissing(int row, Ruling deletion, Ruling ruling) {
        reportedRecords.addMissing(row, !deletion.isForbidden());
        reportedRecords.add(row, ruling.anomalyClass());
    }

    /** Adds an informational finding. */
    void note(AnomalyKind kind, Optional<String> reason, Supplier<AnomalyEvidence> evidence) {
        add(kind, AnomalyClass.NOTE, reason, evidence);
    }

    private void add(
            AnomalyKind kind, AnomalyClass anomalyClass, Optional<String> clause, Supplier<AnomalyEvidence> evidence) {
        report.add(kind, anomalyClass, partition.name(), () -> example(clause, evidence.get()));
        report.addLocation(kind, anomalyClass, partition.name(), evidence);
    }

    private AnomalyExample example(Optional<String> clause, AnomalyEvidence evidence) {
        Optional<RecordValue> value = evidence.value().isPresent()
                ? Optional.of(partition.text(evidence.value().getAsLong()))
                : Optional.empty();
        return new AnomalyExample(
                partition.name(),
                evidence.offset() == Event.UNKNOWN_OFFSET ? OptionalLong.empty() : OptionalLong.of(evidence.offset()),
                value,
                evidence.events(),
                evidence.explanation(),
                clause,
                partition.scope().context().describe(partition.name(), evidence.contextFrom(), evidence.contextTo()));
    }
}
