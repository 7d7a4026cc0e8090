package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.history.FollowerLimit;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.FollowerLimitResult;
import io.sunder.histories.verdict.FollowerText;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Assertions on a checked history. A failure message begins with what happened and why, and ends with the path of the
 * report.
 *
 * <p>{@link #isValid}, {@link #isInvalid} and {@link #isUnknown} tell the automatic check after the test which outcome
 * to expect. The other assertions do not.
 */
public final class HistoryAssert {
    private final History actual;

    HistoryAssert(History history) {
        this.actual = Objects.requireNonNull(history, "the history is null");
    }

    /** Verifies that the run tested enough, every fault took effect, and no guarantee was violated. */
    public HistoryAssert isValid() {
        return hasOutcome(Outcome.VALID);
    }

    /**
     * Verifies that a guarantee was violated, that every fault took effect, and that the run was checked completely.
     */
    public HistoryAssert isInvalid() {
        return hasOutcome(Outcome.INVALID);
    }

    /** Verifies that no violation was found but the run was inconclusive, for example because a fault had no effect. */
    public HistoryAssert isUnknown() {
        return hasOutcome(Outcome.UNKNOWN);
    }

    private HistoryAssert hasOutcome(Outcome outcome) {
        ExpectedVerdict expected = new ExpectedVerdict(outcome, Set.of());
        require(List.of(actual.criterion(expected)));
        actual.outcomeAsserted(expected);
        return this;
    }

    /**
     * Returns a criterion that passes if the test's own clients have written. The verdict does not show that, because
     * Sunder's workload alone can make a run valid.
     */
    Criterion clientWrites() {
        // The verdict decides on writes that it could not check, so a test can expect or waive that.
        boolean decided = !verdict().guarantees().waived().isEmpty()
                || verdict().unknown().stream()
                        .anyMatch(reason -> reason.kind() == UnknownReason.Kind.CLIENTS_NOT_CHECKED);
        boolean wrote = verdict().clients().stream()
                .anyMatch(own ->
                        own.hasCheckedWrites() || (decided && !own.unchecked().isEmpty()));
        return wrote
                ? new Criterion.Check("your clients have written", 1, 0)
                : new Criterion.Untested(
                        "the test has clientTopics, but no acknowledged write of your clients was checked; connect them to cluster.bootstrapServers()");
    }

    /**
     * Verifies that no acknowledged or consumed record was lost, even where the contract allows it. That includes the
     * records of the test's own clients. Also fails if the run was inconclusive, for example because the final read is
     * incomplete, or because those clients used acks=0 or TLS.
     */
    public HistoryAssert hasNoLostWrites() {
        return upholds(Guarantee.DURABILITY);
    }

    /**
     * Verifies that a guarantee was checked completely and held. Fails if it was broken, even where the settings allow
     * that, and if the run was inconclusive.
     */
    public HistoryAssert upholds(Guarantee guarantee) {
        GuaranteeResult result = verdict().guarantees().of(guarantee);
        String expected = "expected " + guarantee.json() + " to hold, but ";
        List<Criterion> criteria = new ArrayList<>(List.of(new Criterion.Check(
                expected + "it is " + result.status().json(),
                result.status() == Status.HELD ? 1 : 0,
                result.isBroken() ? 1 : 0)));
        if (!result.gaps().isEmpty() || !verdict().unknown().isEmpty()) {
            criteria.add(new Criterion.Untested(expected + "the run was inconclusive"));
        }
        require(criteria, guarantee);
        return this;
    }

    /** Verifies that a guarantee was broken, whether that is a violation or allowed. */
    public HistoryAssert breaks(Guarantee guarantee) {
        GuaranteeResult result = verdict().guarantees().of(guarantee);
        String reason = "expected " + guarantee.json() + " to be broken, but it is "
                + result.status().json();
        require(List.of(new Criterion.Check(reason, 1, result.isBroken() ? 0 : 1)), guarantee);
        return this;
    }

    /** Verifies that at least one anomaly of this kind was found, whether it is a violation or allowed. */
    public HistoryAssert has(AnomalyKind kind) {
        boolean found = verdict().count(kind) > 0 || !verdict().breaches(kind).isEmpty();
        require(List.of(new Criterion.Check("expected " + kind.json() + ", but there is none", 1, found ? 0 : 1)));
        return this;
    }

    /**
     * Verifies that no follower lacked a record of its leader for longer than a limit, as {@code max-follower-lag}
     * does. Like the next two assertions, it fails if the evidence does not decide that.
     *
     * @param brokers the ids of the followers that the limit applies to; none for all
     */
    public HistoryAssert hasFollowerLagAtMost(Duration limit, int... brokers) {
        return keeps(FollowerLimit.LAG, limit, brokers);
    }

    /** Verifies that no follower was outside an ISR for longer than a limit in total. With zero, none may leave. */
    public HistoryAssert hasTimeOutOfIsrAtMost(Duration limit, int... brokers) {
        return keeps(FollowerLimit.OUT_OF_ISR, limit, brokers);
    }

    /** Verifies that a follower had caught up and was in the ISR within a limit, after each heal of its faults. */
    public HistoryAssert hasCatchUpAtMost(Duration limit, int... brokers) {
        return keeps(FollowerLimit.CATCH_UP, limit, brokers);
    }

    private HistoryAssert keeps(FollowerLimit limit, Duration time, int[] brokers) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("a limit must not be negative, but is " + time);
        }
        Map<Integer, Long> byBroker = new HashMap<>();
        IntStream.of(brokers).forEach(id -> byBroker.put(id, time.toMillis()));
        Optional<Long> ofAll = byBroker.isEmpty() ? Optional.of(time.toMillis()) : Optional.empty();
        FollowerLimitResult result = FollowerLimitResult.of(verdict().followers(), limit, ofAll, byBroker);
        List<Criterion> criteria = new ArrayList<>(List.of(new Criterion.Check(
                String.join("; ", result.exceeded().values()),
                result.compared(),
                result.exceeded().size())));
        criteria.addAll(
                0, result.unmeasured().stream().map(Criterion.Untested::new).toList());
        require(criteria);
        return this;
    }

    private Verdict verdict() {
        return actual.verdict();
    }

    /** Decides criteria, and fails unless they pass. The message describes the named guarantees even if they held. */
    Decision require(List<Criterion> criteria, Guarantee... named) {
        return Failures.requirePassed(criteria, decision -> details(decision, List.of(named)));
    }

    private List<String> details(Decision decision, List<Guarantee> named) {
        Verdict verdict = verdict();
        List<String> lines = new ArrayList<>();
        if (!decision.sentence().equals(verdict.guarantees().headline())) {
            lines.add("verdict: " + verdict.outcome().json() + ": "
                    + verdict.guarantees().headline());
        }
        Stream.of(
                        verdict.reasons().stream(),
                        actual.clues().stream(),
                        verdict.responsibility().stream(),
                        verdict.clients().flatMap(ClientCoverage::firstLoss).stream(),
                        verdict.unknownMessages().stream())
                .flatMap(Function.identity())
                .distinct()
                .forEach(reason -> lines.add("cause: " + reason));
        verdict.guarantees().results().stream()
                .filter(result ->
                        result.isBroken() || result.status() == Status.UNDECIDED || named.contains(result.guarantee()))
                .forEach(result -> lines.add("  " + result.label() + "  " + result.describe()));
        verdict.violations()
                .forEach(found -> lines.add("  violated: " + found.kind().json() + " " + found.count()));
        FollowerText.brief(verdict.followers()).forEach(line -> lines.add("followers: " + line));
        verdict.guarantees().settings().describe().ifPresent(text -> lines.add("settings: " + text));
        verdict.warnings().forEach(warning -> lines.add("warning: " + warning));
        lines.add("report: " + RunDirectory.of(actual.directory()).report().toAbsolutePath());
        return lines;
    }
}
