package io.sunder.harness.decision;

import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Category;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the reasons for an unknown verdict that keep a run from passing even if all its findings are accepted. */
public final class EvidenceGaps {
    /** The anomalies with which consumers cannot reach the end of a partition. */
    private static final Set<AnomalyKind> STALLS = Set.of(AnomalyKind.NO_PROGRESS, AnomalyKind.HANGING_TRANSACTION);

    private EvidenceGaps() {}

    /**
     * Returns the reasons that no violation explains. A recognized bug that has stalled a partition explains the
     * incomplete read of that partition, and of no other. The exit of a node explains that there is no final read.
     */
    public static List<UnknownReason> unexplained(List<UnknownReason> reasons, List<ViolationGroup> violations) {
        if (endedWithExit(reasons, violations)) {
            return reasons.stream().filter(reason -> !isMissingRead(reason)).toList();
        }
        Set<String> stalled = violations.stream()
                .filter(group -> !group.signature().bugs().isEmpty()
                        && STALLS.contains(group.signature().anomaly()))
                .flatMap(group -> group.partitions().stream())
                .collect(Collectors.toSet());
        return reasons.stream()
                .filter(reason ->
                        reason.unreadPartitions().isEmpty() || !stalled.containsAll(reason.unreadPartitions()))
                .toList();
    }

    /**
     * Returns whether the exit of a node is the only reason why the final read is missing. If a partition has stalled
     * for another cause, the checker has added a reason for it.
     */
    private static boolean endedWithExit(List<UnknownReason> reasons, List<ViolationGroup> violations) {
        return violations.stream().anyMatch(group -> group.signature().anomaly() == AnomalyKind.NODE_EXIT)
                && reasons.stream().anyMatch(reason -> reason.kind() == Kind.NO_FINAL_READ)
                && reasons.stream().allMatch(reason -> isMissingRead(reason) || reason.category() == Category.VACUOUS);
    }

    private static boolean isMissingRead(UnknownReason reason) {
        return reason.kind() == Kind.NO_FINAL_READ || reason.kind() == Kind.UNREAD_RECORDS;
    }

    /**
     * Returns the messages of the {@link #unexplained} reasons. A scenario that expects an unknown verdict accepts
     * those that it can cause, but not an interrupt or a failure of the harness.
     */
    public static List<String> messages(Verdict verdict, ExpectedVerdict expected, List<ViolationGroup> violations) {
        return unexplained(verdict.unknown(), violations).stream()
                .filter(reason -> expected.outcome() != Outcome.UNKNOWN
                        || reason.kind() == Kind.STOPPED_EARLY
                        || reason.category() == Category.HARNESS)
                .map(UnknownReason::message)
                .toList();
    }
}
