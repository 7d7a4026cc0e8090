package io.sunder.histories.check;

import io.sunder.histories.check.finding.CheckResult.PartitionSummary;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.WorkloadWitness;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.WitnessCount;
import java.util.Optional;
import java.util.function.Supplier;

/** Counts the {@link WorkloadWitness} that the header names. Without any, the verdict is unknown. */
final class WitnessCheck {
    private final Optional<WorkloadWitness> witness;
    private final FollowerReads followerReads;
    private final Supplier<TraceSummary> reading;

    /**
     * Creates the check. If the witness is in the trace, it is counted during the next read of the trace. A slice is
     * not checked, because it omits most operations.
     */
    WitnessCheck(RunEvidence run) {
        var expectations = run.history().expectations();
        witness = expectations
                .witness()
                .filter(any -> expectations.complete()
                        && run.history().faults().notes().neverReady().isEmpty());
        followerReads = new FollowerReads(run.history().cluster());
        reading = witness.equals(Optional.of(WorkloadWitness.FOLLOWER_READS))
                ? run.trace().readLater(followerReads)
                : run.trace()::summary;
    }

    void check(RunEvidence run, Report report) {
        witness.ifPresent(required -> count(required, run, report).ifPresent(count -> {
            report.add(new WitnessCount(required, count));
            if (count == 0 && !hasStalled(run)) {
                report.add(new UnknownReason(
                        UnknownReason.Kind.WORKLOAD_NOT_EXERCISED,
                        "vacuous: no " + required.noun() + " was " + required.participle() + "; " + required.advice()));
            }
        }));
    }

    /** Returns whether the cluster stopped serving clients. A missing witness is then no defect of the scenario. */
    private static boolean hasStalled(RunEvidence run) {
        return run.partitions().findings().stream()
                .anyMatch(found ->
                        found.kind() == AnomalyKind.NO_PROGRESS && found.anomalyClass() == AnomalyClass.VIOLATION);
    }

    /** Returns empty, and reports why, if the evidence for the count is missing. */
    private Optional<Long> count(WorkloadWitness required, RunEvidence run, Report report) {
        return switch (required) {
            case FOLLOWER_READS -> countFollowerReads(report);
            case COMMITTED_TRANSACTIONS -> Optional.of(run.history().tally().succeeded(OperationKind.TXN));
            case GROUP_DELIVERIES ->
                Optional.of(run.partitions().partitions().stream()
                        .mapToLong(PartitionSummary::groupDeliveries)
                        .sum());
        };
    }

    private Optional<Long> countFollowerReads(Report report) {
        Optional<String> gap = gap();
        if (followerReads.count() > 0 || gap.isEmpty()) {
            return Optional.of(followerReads.count());
        }
        report.add(MissingEvidence.of("reads from followers", gap.get(), Guarantee.MONOTONIC_READS));
        return Optional.empty();
    }

    /** Reads the trace, and returns why it may not show all reads. */
    private Optional<String> gap() {
        try {
            TraceSummary trace = reading.get();
            return trace.status() == TraceSummary.Status.COMPLETE && trace.unreadableConnections() == 0
                    ? Optional.empty()
                    : Optional.of("only the protocol trace shows them (" + trace.describe() + ")");
        } catch (HistoryException e) {
            return Optional.of("the protocol trace cannot be read: " + e.getMessage());
        }
    }
}
