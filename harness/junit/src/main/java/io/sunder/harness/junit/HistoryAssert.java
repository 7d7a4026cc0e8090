package io.sunder.harness.junit;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.ClientCoverage;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/**
 * Assertions on a checked history. A failure message begins with what happened and why, and ends with the path of the
 * report.
 *
 * <p>{@link #isValid}, {@link #isInvalid} and {@link #isUnknown} replace the automatic check after the test. The other
 * assertions do not.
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

    /** Verifies that a guarantee was violated. */
    public HistoryAssert isInvalid() {
        return hasOutcome(Outcome.INVALID);
    }

    /** Verifies that no violation was found but the run was inconclusive, for example because a fault had no effect. */
    public HistoryAssert isUnknown() {
        return hasOutcome(Outcome.UNKNOWN);
    }

    /** As in a campaign, an expected violation hides neither another one nor an inconclusive run. */
    void matches(ExpectedVerdict expected) {
        hasOutcome(Outcome.valueOf(expected.verdict().toUpperCase(Locale.ROOT)));
        for (Findings found : verdict().violations()) {
            if (!expected.anomalies().isEmpty()
                    && expected.anomalies().stream().noneMatch(one -> one.includes(found.kind()))) {
                fail("the scenario does not expect " + found.kind().json());
            }
        }
        if (verdict().outcome() == Outcome.INVALID && !verdict().unknown().isEmpty()) {
            fail("the run has the expected violations, but was otherwise inconclusive");
        }
    }

    /** Sunder's own workload makes a run valid even if the test's clients never reached the cluster. */
    void hasClientWrites() {
        if (verdict().clients().stream()
                .allMatch(own -> own.checked().isEmpty() && own.unchecked().isEmpty())) {
            fail(
                    "the test has clientTopics, but no client of yours had a write acknowledged; connect them to cluster.bootstrapServers()");
        }
    }

    private HistoryAssert hasOutcome(Outcome expected) {
        actual.outcomeAsserted();
        if (verdict().outcome() != expected) {
            fail("expected the history to be " + expected.json() + ", but it is "
                    + verdict().outcome().json());
        }
        return this;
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
        if (result.status() != Status.HELD) {
            fail("expected " + guarantee.json() + " to hold, but it is "
                    + result.status().json());
        } else if (!result.gaps().isEmpty() || !verdict().unknown().isEmpty()) {
            fail("expected " + guarantee.json() + " to hold, but the run was inconclusive");
        }
        return this;
    }

    /** Verifies that a guarantee was broken, whether that is a violation or allowed. */
    public HistoryAssert breaks(Guarantee guarantee) {

        GuaranteeResult result = verdict().guarantees().of(guarantee);
        if (!result.isBroken()) {
            fail("expected " + guarantee.json() + " to be broken, but it is "
                    + result.status().json());
        }
        return this;
    }

    /** Verifies that at least one anomaly of this kind was found, whether it is a violation or allowed. */
    public HistoryAssert has(AnomalyKind kind) {

        if (verdict().count(kind) == 0 && verdict().breaches(kind).isEmpty()) {
            fail("expected " + kind.json() + ", but there is none");
        }
        return this;
    }

    private Verdict verdict() {
        return actual.verdict();
    }

    private void fail(String problem) {
        Verdict verdict = verdict();
        List<String> lines = new ArrayList<>(List.of(verdict.guarantees().headline()));
        Stream.of(
                        verdict.reasons().stream(),
                        verdict.clients().flatMap(ClientCoverage::firstLoss).stream(),
                        verdict.unknownMessages().stream())
                .flatMap(Function.identity())
                .distinct()
                .forEach(reason -> lines.add("cause: " + reason));
        lines.add(problem);
        verdict.guarantees().results().stream()
                .filter(result -> result.isBroken()
                        || result.status() == Status.UNDECIDED
                        || problem.contains(result.guarantee().json()))
                .forEach(result -> lines.add("  " + result.label() + "  " + result.describe()));
        verdict.violations()
                .forEach(found -> lines.add("  violated: " + found.kind().json() + " " + found.count()));
        verdict.guarantees().settings().describe().ifPresent(text -> lines.add("settings: " + text));
        verdict.warnings().forEach(warning -> lines.add("warning: " + warning));
        lines.add("report: " + RunDirectory.of(actual.directory()).report().toAbsolutePath());
        throw new AssertionFailedError(lines.stream().map(Printable::line).collect(Collectors.joining("\n")));
    }
}
