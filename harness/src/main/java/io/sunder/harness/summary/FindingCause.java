package io.sunder.harness.summary;

import io.sunder.harness.signature.Fact;
import io.sunder.harness.signature.Signature;
import io.sunder.harness.signature.ViolationGroup;
import io.sunder.harness.trial.TrialResult;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * The key by which new findings are grouped. One bug shows as several anomalies and in many circumstances, so the key
 * is the most specific thing known about its origin.
 *
 * @param anomaly present only if neither a mechanism nor an error is known
 */
record FindingCause(Set<Fact> mechanism, Optional<String> error, Optional<AnomalyKind> anomaly) {
    /**
     * Returns the cause of a group of a run: its mechanism or error; otherwise that of an invariant which the run has
     * broken in the same partition; otherwise its anomaly.
     */
    static FindingCause of(ViolationGroup group, TrialResult run) {
        Signature origin = group.signature().hasCause()
                ? group.signature()
                : run.newFindings().stream()
                        .filter(other -> other.signature().anomaly().isInvariant())
                        .filter(other -> !Collections.disjoint(other.partitions(), group.partitions()))
                        .findFirst()
                        .orElse(group)
                        .signature();
        return new FindingCause(
                origin.mechanism(),
                origin.error(),
                Optional.of(origin.anomaly()).filter(kind -> !origin.hasCause()));
    }
}
