package io.sunder.testkit.metamorphic;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The violations and the undecided findings of a verdict, without those about progress, which depend on time. */
record SafetyVerdict(List<Count> counts) {
    private static final Set<AnomalyKind> PROGRESS = EnumSet.of(
            AnomalyKind.NO_PROGRESS,
            AnomalyKind.HANGING_TRANSACTION,
            AnomalyKind.UNAVAILABLE,
            AnomalyKind.SLOW_SENDS,
            AnomalyKind.FOLLOWER_LAG,
            AnomalyKind.OUT_OF_ISR,
            AnomalyKind.SLOW_CATCH_UP);

    /** The numbers of anomalies in the affected partitions, sorted because a partition may be renamed. */
    record Count(AnomalyKind kind, AnomalyClass anomalyClass, List<Long> byPartition) {
        static Count of(Findings findings) {
            return new Count(
                    findings.kind(),
                    findings.anomalyClass(),
                    findings.byPartition().values().stream().sorted().toList());
        }
    }

    static SafetyVerdict of(Verdict verdict) {
        return without(verdict, Set.of());
    }

    static SafetyVerdict without(Verdict verdict, Set<AnomalyKind> ignored) {
        return new SafetyVerdict(verdict.findings().stream()
                .filter(findings -> !PROGRESS.contains(findings.kind()) && !ignored.contains(findings.kind()))
                .filter(findings -> findings.anomalyClass() == AnomalyClass.VIOLATION
                        || findings.anomalyClass() == AnomalyClass.UNDECIDED)
                .map(Count::of)
                .toList());
    }

    boolean hasViolation() {
        return counts.stream().anyMatch(count -> count.anomalyClass() == AnomalyClass.VIOLATION);
    }
}
