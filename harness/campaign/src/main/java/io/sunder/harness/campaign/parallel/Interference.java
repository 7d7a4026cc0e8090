package io.sunder.harness.campaign.parallel;

import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.decision.FindingStatus;
import io.sunder.harness.decision.Result;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.UnknownReason.Category;
import io.sunder.histories.verdict.UnknownReason.Kind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;

/** What the machine has done to a run on real nodes, and which of its findings that can explain. */
enum Interference {
    NONE,
    /** Other runs ran beside it. That may keep it from testing what it should, but excuses nothing in the cluster. */
    SHARED,
    /** Threads waited long for a core. That also explains findings about time and progress. */
    STARVED;

    /** The anomalies that only a clock proves. A log or a trace can prove the other stalls. */
    private static final Set<AnomalyKind> TIME_ANOMALIES = Set.of(
            AnomalyKind.UNAVAILABLE,
            AnomalyKind.SLOW_SENDS,
            AnomalyKind.FOLLOWER_LAG,
            AnomalyKind.OUT_OF_ISR,
            AnomalyKind.SLOW_CATCH_UP,
            AnomalyKind.NO_PROGRESS,
            AnomalyKind.STALLED_METADATA,
            AnomalyKind.STALLED_MOVE,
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

    /**
     * Returns whether this explains all that keeps a run from passing, or all with which it has met its
     * scenario's expectation. So a run with a safety violation is never void, unless that is expected or known.
     *
     * @param unknown the reasons that its verdict lists
     */
    boolean voids(RunSummary result, List<Kind> unknown) {
        if (this == NONE) {
            return false;
        }
        if (!result.hasVerdict()) {
            // The history of an aborted run may contain anything.
            return this == STARVED && result.directory().stream().noneMatch(run -> Files.exists(run.history()));
        }
        List<ViolationGroup> groups = result.findings().groups();
        // Whatever is not known in detail stands.
        if (!result.findings().cover(result.violations())
                || (unknown.isEmpty() && !result.findings().gaps().isEmpty())
                || !unknown.stream().allMatch(this::explains)) {
            return false;
        }
        if (result.result() == Result.PASSED) {
            return result.hasVerdict(Outcome.UNKNOWN) || meetsExpectation(result);
        }
        List<ViolationGroup> others =
                groups.stream().filter(group -> !explains(group)).toList();
        // A verdict does not list the consequences of a permitted anomaly beside a violation, but its guarantees do.
        boolean hasUnlisted = result.guarantees().results().stream()
                .filter(one -> one.guarantee() != Guarantee.AVAILABILITY)
                .anyMatch(one -> one.status() == Status.VIOLATED
                        || (one.status() == Status.UNDECIDED
                                && !result.findings().gaps().contains(one.summary())));
        return others.isEmpty()
                ? !hasUnlisted
                : others.stream().allMatch(group -> result.statusOf(group) == FindingStatus.EXPECTED);
    }

    /** Returns whether a run has violations that its scenario expects, and this explains all of them. */
    boolean meetsExpectation(RunSummary result) {
        List<ViolationGroup> expected = result.findings().groups().stream()
                .filter(group -> result.statusOf(group) == FindingStatus.EXPECTED)
                .toList();
        return !expected.isEmpty() && expected.stream().allMatch(this::explains);
    }

    boolean explains(ViolationGroup group) {
        return this == STARVED && TIME_ANOMALIES.contains(group.signature().anomaly());
    }

    boolean explains(Kind reason) {
        return (this != NONE && reason.category() == Category.VACUOUS)
                || (this == STARVED && TIME_REASONS.contains(reason));
    }
}
