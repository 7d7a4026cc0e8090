package io.sunder.harness.campaign.parallel;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.FindingStatus;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason.Category;
import io.sunder.histories.verdict.UnknownReason.Kind;
import java.util.List;
import java.util.Set;

/** What the machine has done to a run on real nodes, and which of its findings that can explain. */
enum Interference {
    NONE,
    /** Other runs ran beside it. That may keep it from testing what it should, but excuses nothing in the cluster. */
    SHARED,
    /** Threads waited long for a core. That also explains findings about time and progress. */
    STARVED;

    private static final Set<AnomalyKind> TIME_ANOMALIES = Set.of(
            AnomalyKind.UNAVAILABLE,
            AnomalyKind.SLOW_SENDS,
            AnomalyKind.FOLLOWER_LAG,
            AnomalyKind.OUT_OF_ISR,
            AnomalyKind.SLOW_CATCH_UP,
            AnomalyKind.NO_PROGRESS,
            AnomalyKind.HANGING_TRANSACTION,
            AnomalyKind.STALLED_HIGH_WATERMARK,
            AnomalyKind.STALLED_METADATA,
            AnomalyKind.STALLED_MOVE,
            AnomalyKind.STALLED_REASSIGNMENT,
            AnomalyKind.APPLICATION_STALL);

    /** The reasons that mean that some wait has reached its limit, or that follow from one. */
    private static final Set<Kind> TIME_REASONS = Set.of(
            Kind.CLUSTER_NOT_READY,
            Kind.NOT_RECOVERED,
            Kind.STILL_RECOVERING,
            Kind.MISSED_HEARTBEATS,
            Kind.STALLED,
            Kind.TOO_FEW_ACKNOWLEDGED,
            Kind.NO_SUCCESSFUL_POLL,
            Kind.NO_FINAL_READ,
            Kind.INCOMPLETE_FINAL_READ,
            Kind.UNREAD_RECORDS,
            Kind.NOT_READ_AFTER_FAULT,
            Kind.APPLICATION_NOT_CAUGHT_UP,
            Kind.LIMIT_NOT_MEASURED,
            Kind.FAULT_FAILED,
            Kind.FAULT_NOT_HEALED);

    /** Returns the interference in a run. Leaders that were fenced without a fault show starvation by themselves. */
    static Interference of(boolean shared, boolean delayed, List<Kind> unknown) {
        if (delayed || unknown.contains(Kind.MISSED_HEARTBEATS)) {
            return STARVED;
        }
        return shared ? SHARED : NONE;
    }

    /**
     * Returns whether a run has not passed, and this explains all that it has found. So a run with a safety violation
     * is never void, unless its scenario asks for that violation.
     *
     * @param unknown the reasons that its verdict lists
     */
    boolean voids(RunSummary result, List<Kind> unknown) {
        if (this == NONE || result.result() == Result.PASSED) {
            return false;
        }
        if (!result.hasVerdict()) {
            return this == STARVED;
        }
        List<ViolationGroup> groups = result.findings().groups();
        // Whatever is not known in detail stands.
        return groups.isEmpty() == result.violations().isEmpty()
                && (result.findings().gaps().isEmpty() || !unknown.isEmpty())
                && unknown.stream().allMatch(this::explains)
                && groups.stream()
                        .allMatch(group -> result.statusOf(group) == FindingStatus.EXPECTED || explains(group));
    }

    boolean explains(ViolationGroup group) {
        return this == STARVED && TIME_ANOMALIES.contains(group.signature().anomaly());
    }

    boolean explains(Kind reason) {
        return (this != NONE && reason.category() == Category.VACUOUS)
                || (this == STARVED && TIME_REASONS.contains(reason));
    }
}
