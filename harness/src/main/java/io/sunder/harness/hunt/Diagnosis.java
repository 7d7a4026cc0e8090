package io.sunder.harness.hunt;

import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.trial.Symptom;
import io.sunder.harness.trial.TrialKey;
import io.sunder.harness.trial.TrialResult;
import io.sunder.harness.trial.TrialResult.Liveness;
import io.sunder.harness.trial.TrialResult.Status;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The meaning of an episode's verdict for a hunt.
 *
 * @param verdict the verdict without the known anomalies, so that they hide nothing; with them if nothing else is wrong
 * @param symptom the name by which findings are grouped: the first anomaly, and whether an election or a truncation
 *     caused it; or {@code no-recovery} or {@code never-ready}; empty if the episode found nothing
 * @param known whether only known anomalies were found
 */
record Diagnosis(Verdict verdict, Optional<String> symptom, boolean known) {
    /** The symptom of a cluster that never became ready. */
    static final String NEVER_READY = "never-ready";

    static Diagnosis of(Verdict verdict, Set<AnomalyKind> knownAnomalies) {
        Verdict rest = verdict.without(knownAnomalies);
        return symptomOf(rest).isEmpty()
                        && !isInconclusive(rest)
                        && symptomOf(verdict).isPresent()
                ? new Diagnosis(verdict, symptomOf(verdict).map(name -> name + " (known)"), true)
                : new Diagnosis(rest, symptomOf(rest), false);
    }

    /** Returns the episode's result. It is a harness error if Sunder itself failed and no violation was found. */
    TrialResult result(TrialKey key, RunDirectory directory) {
        TrialResult result = TrialResult.of(key, known ? Status.INVALID : Status.VALID, verdict, directory);
        return symptom.isEmpty() && verdict.hasUnknown(UnknownReason.Category.HARNESS)
                ? result.withStatus(Status.HARNESS_ERROR)
                : result;
    }

    /** Returns whether there is no verdict only because the episode tested too little. */
    boolean isVacuous() {
        return verdict.outcome() == Outcome.UNKNOWN && !isInconclusive(verdict);
    }

    /** Returns whether a verdict has an unknown reason other than that the episode tested too little. */
    static boolean isInconclusive(Verdict verdict) {
        return verdict.unknown().stream().anyMatch(reason -> reason.category() != UnknownReason.Category.VACUOUS);
    }

    private static Optional<String> symptomOf(Verdict verdict) {
        return verdict.violations().stream()
                .findFirst()
                .map(found -> (found.kind().isAcknowledgedLoss() ? AnomalyKind.LOST_WRITE : found.kind()).json()
                        + origin(found.extents().get(0).causes()))
                .or(() -> Liveness.of(verdict).recovered()
                        ? Optional.empty()
                        : Optional.of(Symptom.NO_RECOVERY.toString()));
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
