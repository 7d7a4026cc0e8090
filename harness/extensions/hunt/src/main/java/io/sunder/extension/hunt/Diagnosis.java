package io.sunder.extension.hunt;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.RunFindings;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.RunSummary.Status;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.decision.EvidenceGaps;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The meaning of an episode's verdict for a hunt.
 *
 * @param result the episode's result, with the tickets of the baseline
 * @param symptom the name by which findings are grouped: the origin of the first new anomaly, whether an election or a
 *     truncation caused it, and its mechanism; or {@code no-recovery} or {@code never-ready}; or the tickets if all
 *     violations are known; empty if the episode found nothing
 */
record Diagnosis(Verdict verdict, RunSummary result, Optional<String> symptom) {
    /** The symptom of a cluster that never became ready. */
    static final String NEVER_READY = "never-ready";

    /**
     * Diagnoses an episode. Its result is a harness error if Sunder itself failed and no new violation was found.
     *
     * @param comparison prepares a result for the comparison with a reference
     */
    static Diagnosis of(RunKey key, RunResult run, Baseline baseline, UnaryOperator<RunSummary> comparison) {
        Verdict verdict = run.verdict();
        RunSummary result = RunSummary.of(key, ExpectedVerdict.VALID, run).against(baseline);
        if (verdict.unknown().stream().anyMatch(reason -> reason.kind() == UnknownReason.Kind.CLUSTER_NOT_READY)) {
            return new Diagnosis(verdict, result, Optional.of(NEVER_READY));
        }
        List<UnknownReason> gaps = EvidenceGaps.unexplained(verdict.unknown(), run.violations());
        if (gaps.stream().allMatch(reason -> reason.category() == UnknownReason.Category.VACUOUS)) {
            // An episode that reaches a known bug has tested enough, even if some of its faults had no effect.
            result = result.withFindings(
                    new RunFindings(result.findings().groups(), List.of(), Set.of(), verdict.guarantees()));
        }
        result = comparison.apply(result);
        Optional<String> symptom = symptomOf(verdict, result);
        boolean failed = symptom.isEmpty() && verdict.hasUnknown(UnknownReason.Category.HARNESS);
        return new Diagnosis(verdict, failed ? result.withStatus(Status.HARNESS_ERROR) : result, symptom);
    }

    /** Returns whether only known violations were found, and nothing else is wrong. */
    boolean known() {
        return isKnown(result);
    }

    private static boolean isKnown(RunSummary result) {
        return result.hasOnlyKnownFindings() && result.result() == Result.PASSED;
    }

    /** Returns whether there are faults to shrink. A cluster that never became ready has seen none. */
    boolean sawFaults() {
        return !symptom.equals(Optional.of(NEVER_READY));
    }

    /** Returns whether there is no verdict only because the episode tested too little. */
    boolean isVacuous() {
        return verdict.outcome() == Outcome.UNKNOWN && !isInconclusive(verdict);
    }

    /** Returns whether a verdict has an unknown reason other than that the episode tested too little. */
    static boolean isInconclusive(Verdict verdict) {
        return verdict.unknown().stream().anyMatch(reason -> reason.category() != UnknownReason.Category.VACUOUS);
    }

    /** Returns whether a run with this verdict may have left its cluster unfit for another. */
    static boolean mayHaveBrokenCluster(Verdict verdict) {
        return isInconclusive(verdict)
                || verdict.count(AnomalyKind.NO_PROGRESS) > 0
                || verdict.count(AnomalyKind.NODE_EXIT, AnomalyKind.AnomalyClass.VIOLATION) > 0;
    }

    private static Optional<String> symptomOf(Verdict verdict, RunSummary result) {
        if (!result.newFindings().isEmpty()) {
            return Optional.of(name(FindingCause.origin(result.newFindings().get(0), result.newFindings()), verdict));
        }
        if (!result.liveness().recovered()) {
            return Optional.of(Symptom.NO_RECOVERY.toString());
        }
        return isKnown(result) ? Optional.of(knownBugs(result)) : Optional.empty();
    }

    /** A bug that only the reference's release accepts has no ticket. */
    private static String knownBugs(RunSummary result) {
        return result.findings().groups().stream()
                .map(group -> group.ticket()
                        .orElseGet(() -> String.join(" or ", group.signature().bugs())))
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
    }

    private static String name(ViolationGroup group, Verdict verdict) {
        AnomalyKind kind = group.signature().anomaly();
        List<Cause> causes = verdict.findings(kind).get(0).extents().stream()
                .filter(extent -> group.partitions().contains(extent.partition()))
                .findFirst()
                .map(Extent::causes)
                .orElse(List.of());
        return (kind.isAcknowledgedLoss() ? AnomalyKind.LOST_WRITE : kind).json()
                + origin(causes)
                + (group.signature().hasCause() ? " (" + group.signature().describeFacts() + ")" : "");
    }

    /** Distinguishes a new leader that never had the missing records from one that truncated them. */
    private static String origin(List<Cause> causes) {
        boolean byElection = causes.stream()
                .filter(Cause::election)
                .anyMatch(election ->
                        causes.stream().noneMatch(other -> !other.election() && other.broker() == election.broker()));
        return causes.isEmpty() ? "" : byElection ? " by an election" : " by a truncation";
    }
}
