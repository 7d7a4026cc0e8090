package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.AnomalyEvidence;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Findings.RecordValue;
import io.sunder.histories.verdict.Findings.Role;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Adds the findings of a checker in one partition to a report, and marks the records that they cover. */
public final class PartitionFindings {
    private final PartitionCheck partition;
    private final Report report;

    public PartitionFindings(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.report = report;
    }

    public PartitionCheck partition() {
        return partition;
    }

    /** Returns the records that this checker has reported, and that need no further finding. */
    public ReportedRecords reportedRecords() {
        return partition.newlyReported();
    }

    /**
     * Builds evidence from events, omitting duplicates and {@link Records#NONE}.
     *
     * @param row the affected record, or {@link Records#NONE}
     */
    public AnomalyEvidence evidence(long offset, int row, String explanation, long... proof) {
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
    public void addAnomaly(AnomalyKind kind, Ruling ruling, Supplier<AnomalyEvidence> evidence) {
        add(kind, ruling.anomalyClass(), ruling.role(), ruling.clause(), evidence);
    }

    /** Adds an anomaly that follows from another one. It is not listed beside that, but still breaks its guarantee. */
    void addConsequence(AnomalyKind kind, Ruling ruling, Supplier<AnomalyEvidence> evidence) {
        if (ruling.role() == Role.BREACH) {
            add(kind, ruling.anomalyClass(), Role.CONSEQUENCE, ruling.clause(), evidence);
        }
    }

    /** Adds an anomaly, as a consequence if another finding stands for it. */
    public void add(AnomalyKind kind, Ruling ruling, boolean consequence, Supplier<AnomalyEvidence> evidence) {
        if (consequence) {
            addConsequence(kind, ruling, evidence);
        } else {
            addAnomaly(kind, ruling, evidence);
        }
    }

    /**
     * Adds an anomaly that says that a record is missing. Unless that is forbidden or normal, it is held back until
     * {@link Durability} has decided whether the record was lost.
     */
    void addLoss(AnomalyKind kind, int row, Ruling ruling, boolean consequence, Supplier<AnomalyEvidence> evidence) {
        if (ruling.isForbidden() || ruling.role() == Role.NORMAL) {
            add(kind, ruling, consequence, evidence);
        } else {
            partition.possibleLosses().add(new PossibleLoss(kind, row, ruling, consequence, evidence));
        }
    }

    /**
     * Adds an anomaly that was held back. The default requirements forbid it only if its record is known to be lost.
     */
    void add(PossibleLoss loss, boolean proven) {
        if (proven && loss.ruling().isPermitted()) {
            report.addAllowedLoss(
                    loss.kind(),
                    loss.consequence() ? Role.CONSEQUENCE : Role.BREACH,
                    partition.name(),
                    () -> example(loss.ruling().clause(), loss.evidence().get()),
                    loss.evidence());
        } else {
            add(loss.kind(), loss.ruling(), loss.consequence(), loss.evidence());
        }
    }

    /** Marks a record as missing. It was deleted if the cleanup policy explains that, and otherwise lost. */
    void markMissing(int row, Ruling deletion, Ruling ruling) {
        reportedRecords().addMissing(row, deletion.anomalyClass());
        reportedRecords().add(row, ruling.anomalyClass());
    }

    /** Adds an informational finding. */
    public void note(AnomalyKind kind, Optional<String> reason, Supplier<AnomalyEvidence> evidence) {
        add(kind, AnomalyClass.NOTE, Role.NORMAL, reason, evidence);
    }

    private void add(
            AnomalyKind kind,
            AnomalyClass anomalyClass,
            Role role,
            Optional<String> clause,
            Supplier<AnomalyEvidence> evidence) {
        report.add(kind, anomalyClass, role, partition.name(), () -> example(clause, evidence.get()), evidence);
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
