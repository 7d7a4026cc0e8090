package io.sunder.extension.hunt.reference;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import java.util.function.Predicate;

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

    /** Returns how many violations of an anomaly have one of some manifestations. */
    long size(Predicate<Manifestation> counted, AnomalyKind anomaly) {
        return findings.stream()
                .filter(finding -> counted.test(finding.manifestation()))
                .mapToLong(finding -> finding.sizes().getOrDefault(anomaly, 0L))
                .sum();
    }
}
