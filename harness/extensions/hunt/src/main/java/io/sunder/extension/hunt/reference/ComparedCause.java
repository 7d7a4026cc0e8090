package io.sunder.extension.hunt.reference;

import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.history.PartitionName;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What makes two findings the same, on either build and in any scenario.
 *
 * @param origin the known bug, the mechanism or the error of the violations; or else the first invariant that was
 *     broken in their partition; or else the most severe anomaly there
 * @param topic the topic, or the role of a node
 * @param onlyRequired whether only the requirements forbid the violations
 */
record ComparedCause(String origin, String topic, boolean onlyRequired) {

    /**
     * Returns the cause of the violations of a group in one of its partitions.
     *
     * @param all the groups of its run, in their order
     */
    static ComparedCause of(
            ViolationGroup group, String partition, List<ViolationGroup> all, UnaryOperator<String> topicName) {
        // A known bug explains only what its recognizer covers, and a permitted loss explains no forbidden one.
        List<ViolationGroup> related = all.stream()
                .filter(other -> other.counts().containsKey(partition)
                        && other.signature().bugs().isEmpty())
                .filter(other -> other.signature().isAllowedBySettings()
                        == group.signature().isAllowedBySettings())
                .toList();
        Signature origin = FindingCause.origin(group, related).signature();
        return new ComparedCause(
                origin.hasCause()
                        ? origin.describeFacts()
                        : Finding.unified(origin.anomaly()).json(),
                topicName.apply(PartitionName.topicOf(partition)),
                group.signature().isAllowedBySettings());
    }

    /** Returns a text such as {@code premature-commit in orders}. */
    @Override
    public String toString() {
        return origin + " in " + topic + (onlyRequired ? ", against a required guarantee" : "");
    }
}
