package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.history.PartitionName;
import java.util.List;

/**
 * What the reference must show, in the same scenario, before a finding counts as pre-existing. It is narrower than the
 * {@link FindingCause} by which findings are grouped, because an old bug in one place must not excuse a loss in
 * another.
 *
 * @param origin the name of what explains the violations within their own partition
 * @param error the {@linkplain FindingCause#stableWords words} of the origin's whole error, of which its name has only
 *     a few; empty if it has no error, or is a known bug
 * @param topic the topic, or the role of a node
 * @param onlyRequired whether only the requirements forbid the violations
 */
record FailureMode(String origin, List<String> error, String topic, boolean onlyRequired) {

    /**
     * Returns the failure mode of the violations of a group in one of its partitions.
     *
     * @param all the groups of its run, in their order
     */
    static FailureMode of(ViolationGroup group, String partition, List<ViolationGroup> all) {
        List<ViolationGroup> inPartition = all.stream()
                .filter(other -> other.counts().containsKey(partition))
                .toList();
        Signature origin = FindingCause.origin(group, inPartition);
        return new FailureMode(
                FindingCause.nameOf(origin),
                origin.error()
                        .filter(any -> origin.bugs().isEmpty())
                        .map(FindingCause::stableWords)
                        .orElse(List.of()),
                PartitionName.topicOf(partition),
                group.signature().isAllowedBySettings());
    }

    /** Returns whether another differs at most in its topic, and in the details of its error. */
    boolean isLike(FailureMode other) {
        return origin.equals(other.origin) && onlyRequired == other.onlyRequired;
    }
}
