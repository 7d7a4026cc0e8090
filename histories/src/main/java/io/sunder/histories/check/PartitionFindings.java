package io.sunder.histories.check;

import io.sunder.histories.check.TornTransactions.Missing;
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
final class PartitionFindings {
    private final PartitionCheck partition;
    private final Report report;
    private final ReportedRecords reportedRecords = new ReportedRecords();
    private final List<Missing> missing = new ArrayList<>(0);

    /** Creates an empty result with its own report. */
    PartitionFindings(PartitionCheck partition) {
        this(partition, partition.newReport());
    }

    /** Creates a result that adds its findings to a shared report. */
    PartitionFindings(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.report = report;
    }

    /**
     * The evidence for a finding.
     *
     * @param offset the affected offset, or {@link Event#UNKNOWN_OFFSET}
     * @param value the id of the affected value, if any
     * @param events the indexes of the events that prove the finding, ascending
     * @param contextFrom with {@code contextTo}, the range of events for which faults and elections are reported
     * @param explanation one sentence
     * @param lastOffset the last affected offset; equal to {@code offset} if there is only one
     */
    record AnomalyEvidence(
            long offset,
            OptionalLong value,
            List<Long> events,
            long contextFrom,
            long contextTo,
            String explanation,
            long lastOffset) {
        AnomalyEvidence {
            events = List.copyOf(events);
        }

        AnomalyEvidence withContext(long from, long to) {
            return new AnomalyEvidence(offset, value, events, from, to, explanation, lastOffset);
        }

        AnomalyEvidence upTo(long last) {
            return new AnomalyEvidence(offset, value, events, contextFrom, contextTo, explanation, last);
        }

        /** Returns a copy for a value that was observed on a replica, and that may not be in {@link Records}. */
        AnomalyEvidence ofValue(OptionalLong observedValue) {
            return new AnomalyEvidence(offset, observedValue, events, contextFrom, contextTo, explanation, lastOffset);
        }
    }

    PartitionCheck partition() {
        return partition;
    }

    Report report() {
        return report;
    }

    /** Returns the records that need no further finding. */
    ReportedRecords reportedRecords() {
        return reportedRecords;
    }

    /** Returns the missing records of transactions that had other records read. */
    List<Missing> missing() {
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

    /** Adds an anomaly: allowed if there is a clause, and otherwise a violation. */
    void addAnomaly(AnomalyKind kind, Optional<String> clause, Supplier<AnomalyEvidence> evidence) {
        add(kind, clause.isPresent() ? AnomalyClass.ALLOWED : AnomalyClass.VIOLATION, clause, evidence);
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
        Optional<RecordValue> value =
                evidence.value.isPresent() ? Optional.of(partition.text(evidence.value.getAsLong())) : Optional.empty();
        return new AnomalyExample(
                partition.name(),
                evidence.offset == Event.UNKNOWN_OFFSET ? OptionalLong.empty() : OptionalLong.of(evidence.offset),
                value,
                evidence.events,
                evidence.explanation,
                clause,
                partition.cluster().context(partition.name(), evidence.contextFrom, evidence.contextTo));
    }
}
