package io.sunder.harness.hunt;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What an episode's verdict means to a hunt.
 *
 * @param verdict without the known anomalies, unless they are all that is wrong: they must not hide a new one
 * @param known whether they are all that is wrong
 */
record Diagnosis(Verdict verdict, boolean known) {
    /** A symptom that is no anomaly: the cluster is not whole, or can't be read, long after everything was healed. */
    static final String NO_RECOVERY = "no-recovery";

    static Diagnosis of(Verdict verdict, Set<AnomalyKind> known) {
        Verdict rest = verdict.without(known);
        boolean onlyKnown = symptomOf(rest).isEmpty() && symptomOf(verdict).isPresent();
        return new Diagnosis(onlyKnown ? verdict : rest, onlyKnown);
    }

    /** What tells a finding from others: its first anomaly, and whether a new leader had truncated what is missing or never had it. */
    Optional<String> symptom() {
        return symptomOf(verdict).map(name -> known ? name + " (known)" : name);
    }

    private static Optional<String> symptomOf(Verdict verdict) {
        return verdict.findings().stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .findFirst()
                .map(found -> (found.kind().losesAcknowledged() ? AnomalyKind.LOST_WRITE : found.kind()).json()
                        + origin(found.extents().get(0).causes()))
                .or(() -> Optional.of(NO_RECOVERY).filter(name -> isBroken(verdict)));
    }

    private static String origin(List<Cause> causes) {
        boolean byElection = causes.stream()
                .filter(Cause::election)
                .anyMatch(election ->
                        causes.stream().noneMatch(other -> !other.election() && other.broker() == election.broker()));
        return causes.isEmpty() ? "" : byElection ? " by an election" : " by a truncation";
    }

    /** An episode that is unknown for more than faults that missed. */
    static boolean isBroken(Verdict verdict) {
        return verdict.unknown().stream().anyMatch(reason -> !reason.startsWith("vacuous:"));
    }
}
