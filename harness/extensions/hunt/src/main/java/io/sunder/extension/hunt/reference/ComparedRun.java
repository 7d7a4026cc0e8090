package io.sunder.extension.hunt.reference;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;

/**
 * One run of a comparison, on either build.
 *
 * @param conclusive false if the run may not have reached a bug, for example because a fault had no effect
 * @param steps the number of steps of its simulation; 0 on real nodes
 */
record ComparedRun(long seed, boolean conclusive, long steps, List<Finding> findings) {

    ComparedRun {
        findings = List.copyOf(findings);
    }

    /** Returns how many violations of an anomaly have a cause. */
    long size(ComparedCause cause, AnomalyKind anomaly) {
        return findings.stream()
                .filter(finding -> finding.cause().equals(cause))
                .mapToLong(finding -> finding.sizes().getOrDefault(anomaly, 0L))
                .sum();
    }
}
