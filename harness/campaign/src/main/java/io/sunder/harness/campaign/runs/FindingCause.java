package io.sunder.harness.campaign.runs;

import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The key by which new findings are grouped. One bug shows as several anomalies and in many circumstances, so the key
 * is the most specific thing known about its origin.
 *
 * @param anomaly present only if no cause is known
 */
public record FindingCause(
        Set<Fact> mechanism, List<String> bugs, Optional<String> error, Optional<AnomalyKind> anomaly) {
    /** Returns the cause of a group of a run, which is that of its {@linkplain #origin origin}. */
    public static FindingCause of(ViolationGroup group, RunSummary run) {
        Signature origin = origin(group, run.newFindings()).signature();
        return new FindingCause(
                origin.mechanism(),
                origin.bugs(),
                origin.error(),
                Optional.of(origin.anomaly()).filter(kind -> !origin.hasCause()));
    }

    /**
     * Returns the finding of a run that best explains one of them. That is the finding itself if it has a mechanism
     * or an error. Otherwise it is the first invariant that was broken in the same partition. Otherwise it is the most
     * severe unexplained finding there: one lost range shows as many anomalies, and two unknown bugs rarely meet in a
     * partition.
     */
    public static ViolationGroup origin(ViolationGroup group, List<ViolationGroup> findings) {
        if (group.signature().hasCause()) {
            return group;
        }
        List<ViolationGroup> related = findings.stream()
                .filter(other -> !Collections.disjoint(other.partitions(), group.partitions()))
                .toList();
        return related.stream()
                .filter(other -> other.signature().anomaly().isInvariant())
                .findFirst()
                .or(() -> related.stream()
                        .filter(other -> !other.signature().hasCause())
                        .findFirst())
                .orElse(group);
    }
}
