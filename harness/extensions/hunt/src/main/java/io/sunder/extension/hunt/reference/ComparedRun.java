package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One run of a comparison, on either build.
 *
 * @param conclusive false if the run may not have reached a bug, for example because a fault had no effect
 * @param steps the number of steps of its simulation; 0 on real nodes
 * @param outageMs see {@link LongOutage#outageMs}
 */
record ComparedRun(long seed, boolean conclusive, long steps, List<Finding> findings, Optional<Long> outageMs) {

    ComparedRun {
        findings = List.copyOf(findings);
    }

    static boolean isConclusive(RunSummary run) {
        return run.hasVerdict(Outcome.INVALID)
                || (run.hasVerdict(Outcome.VALID) && run.liveness().exercised());
    }

    /** Returns how many violations of an anomaly have one of some failure modes. */
    long size(Predicate<FailureMode> counted, AnomalyKind anomaly) {
        return findings.stream()
                .filter(finding -> counted.test(finding.failureMode()))
                .mapToLong(finding -> finding.sizes().getOrDefault(anomaly, 0L))
                .sum();
    }
}
