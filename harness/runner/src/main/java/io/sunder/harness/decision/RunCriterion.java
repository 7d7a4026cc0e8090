package io.sunder.harness.decision;

import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A run that has a verdict.
 *
 * @param name such as {@code stale-az seed 3}; empty for a job's only run, whose first line is that of its verdict
 * @param findings all violations of an invalid run; none if they are not available, so that none can be accepted
 * @param gaps the reasons for an unknown verdict that {@linkplain EvidenceGaps count}
 * @param guarantees what the verdict says has happened
 */
public record RunCriterion(
        Optional<String> name,
        Outcome outcome,
        ExpectedVerdict expected,
        List<Finding> findings,
        List<String> gaps,
        Guarantees guarantees)
        implements Criterion {

    /** The anomalies that fail a job while they are pending. */
    private static final Set<AnomalyKind> LOSSES = Set.of(
            AnomalyKind.LOST_WRITE,
            AnomalyKind.VANISHED_READ,
            AnomalyKind.COMMITTED_TRUNCATION,
            AnomalyKind.LOST_PROCESSING,
            AnomalyKind.LOST_RESULT,
            AnomalyKind.NONMONOTONIC_POLL,
            AnomalyKind.INT_NONMONOTONIC_POLL);

    /**
     * Some violations of the run, and how they count.
     *
     * @param regression their cause, such as {@code premature-commit}, if a reference has shown that the
     *     build under test has introduced it
     */
    public record Finding(ViolationGroup group, FindingStatus status, Optional<String> regression) {
        boolean isLoss() {
            return group.signature().anomaly().isLoss();
        }
    }

    public RunCriterion {
        findings = List.copyOf(findings);
        gaps = List.copyOf(gaps);
    }

    /** Returns the criterion of a job's only run, for which nothing is expected or known. */
    public static RunCriterion of(Verdict verdict) {
        return of(verdict, ExpectedVerdict.VALID, List.of());
    }

    /**
     * Returns the criterion of a job's only run, without a reference.
     *
     * @param violations all of its violations, with the tickets of the baseline if there is one
     */
    public static RunCriterion of(Verdict verdict, ExpectedVerdict expected, List<ViolationGroup> violations) {
        List<Finding> findings = violations.stream()
                .map(group -> new Finding(group, FindingStatus.of(group, expected, Optional.empty()), Optional.empty()))
                .toList();
        return new RunCriterion(
                Optional.empty(),
                verdict.outcome(),
                expected,
                findings,
                EvidenceGaps.messages(verdict, expected, violations),
                verdict.guarantees());
    }

    /** Returns whether any finding counts in this way. */
    public boolean has(FindingStatus status) {
        return findings.stream().anyMatch(finding -> finding.status == status);
    }

    @Override
    public Result result() {
        if (hasNewFinding() || lacksExpectedVerdict() || hasPendingLoss()) {
            return Result.FAILED;
        }
        // An accepted finding does not hide what else went wrong, such as a failed heal.
        if (!gaps.isEmpty() || (outcome == Outcome.UNKNOWN) != (expected.outcome() == Outcome.UNKNOWN)) {
            return Result.UNKNOWN;
        }
        return has(FindingStatus.PENDING) ? Result.PENDING : Result.PASSED;
    }

    /** Returns whether a finding is pending, and no other one fails the run whatever the reference shows. */
    public boolean awaitsReference() {
        return has(FindingStatus.PENDING) && !hasNewFinding() && !lacksExpectedVerdict();
    }

    /** Returns whether a loss, or a read that goes back, is pending. It is proven, and only the blame is open. */
    public boolean hasPendingLoss() {
        return findings.stream()
                .filter(finding -> finding.status == FindingStatus.PENDING)
                .anyMatch(finding -> LOSSES.contains(finding.group.signature().anomaly()) || hasLossWithinAnother());
    }

    /** Returns whether a forbidden loss is part of another anomaly, such as a torn transaction. */
    boolean hasLossWithinAnother() {
        return guarantees.records().forbidden() > 0 && findings.stream().noneMatch(Finding::isLoss);
    }

    private boolean hasNewFinding() {
        return has(FindingStatus.NEW) || (outcome == Outcome.INVALID && findings.isEmpty() && !expected.acceptsAll());
    }

    /** Returns whether the verdict contradicts the expectation. An unknown verdict never does. */
    private boolean lacksExpectedVerdict() {
        return switch (expected.outcome()) {
            case VALID -> false;
            case UNKNOWN -> outcome == Outcome.VALID;
            case INVALID ->
                outcome == Outcome.VALID
                        || (outcome == Outcome.INVALID && !expected.acceptsAll() && !has(FindingStatus.EXPECTED));
        };
    }

    /** Returns whether this is a job's only run, and neither an expectation nor a baseline changes its result. */
    boolean isPlainVerdict() {
        return name.isEmpty()
                && expected.outcome() == Outcome.VALID
                && findings.stream().allMatch(finding -> finding.status == FindingStatus.NEW);
    }

    @Override
    public String reason() {
        Result result = result();
        if (isPlainVerdict() || (name.isEmpty() && result == Result.PASSED)) {
            return guarantees.headline();
        }
        String run = name.orElse("the run");
        if (hasNewFinding()) {
            return findings.stream()
                    .flatMap(finding -> finding.regression.stream())
                    .findFirst()
                    .map(cause -> run + " shows a regression: " + cause)
                    .orElse(run + " " + describe(FindingStatus.NEW));
        }
        if (awaitsReference() && result == Result.FAILED) {
            return run + " " + describe(FindingStatus.PENDING) + ", and the reference has not been shown to do so too";
        }
        return switch (result) {
            case FAILED ->
                run + (outcome == Outcome.VALID ? " is valid" : " has only other violations")
                        + ", but its scenario expects " + expected.describe();
            case PENDING ->
                run + " " + describe(FindingStatus.PENDING) + ", and the reference may or may not do so too";
            case UNKNOWN, ERROR ->
                run + (outcome == Outcome.UNKNOWN ? " has an unknown verdict" : " was not checked completely");
            case PASSED -> run + " is " + outcome.json();
        };
    }

    /**
     * Describes the findings of one status. A loss is given in records, because the number of its anomalies depends
     * on who observed them.
     */
    private String describe(FindingStatus status) {
        List<Finding> selected =
                findings.stream().filter(finding -> finding.status == status).toList();
        if (lost() > 0 && (findings.isEmpty() || selected.stream().anyMatch(Finding::isLoss))) {
            return "lost " + guarantees.records().describe(lost());
        }
        return selected.isEmpty()
                ? "is invalid"
                : "has " + selected.get(0).group.describe();
    }

    long lost() {
        return guarantees.records().lost();
    }
}
