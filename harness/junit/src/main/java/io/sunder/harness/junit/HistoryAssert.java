package io.sunder.harness.junit;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictText;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractAssert;

/**
 * Assertions on a checked history. A failure message includes the verdict and the run directory.
 *
 * <p>{@link #isValid}, {@link #isInvalid} and {@link #isUnknown} replace the automatic check after the test. The other
 * assertions do not.
 */
public final class HistoryAssert extends AbstractAssert<HistoryAssert, History> {
    /**
     * The anomalies that indicate a lost record. A record that was read before its loss is reported as a vanished read,
     * or as inconsistent offsets if another record took its offset.
     */
    private static final Set<AnomalyKind> LOSSES = EnumSet.of(
            AnomalyKind.LOST_WRITE,
            AnomalyKind.LEGAL_LOSS,
            AnomalyKind.VANISHED_READ,
            AnomalyKind.INCONSISTENT_OFFSETS);

    HistoryAssert(History history) {
        super(history, HistoryAssert.class);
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

    HistoryAssert hasOutcome(Outcome expected) {
        isNotNull();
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
        isNotNull();
        String lost = verdict().findings().stream()
                .filter(found -> LOSSES.contains(found.kind()))
                .map(found -> found.kind().json() + " " + found.count())
                .collect(Collectors.joining(", "));
        if (!lost.isEmpty()) {
            fail("expected no lost writes, but there are: " + lost);
        }
        if (!verdict().unknown().isEmpty()) {
            fail("expected no lost writes, but the run was inconclusive");
        }
        return this;
    }

    /** Verifies that at least one anomaly of this kind was found, whether it is a violation or allowed. */
    public HistoryAssert has(AnomalyKind kind) {
        isNotNull();
        if (verdict().count(kind) == 0) {
            fail("expected " + kind.json() + ", but there is none");
        }
        return this;
    }

    private Verdict verdict() {
        return actual.verdict();
    }

    private void fail(String problem) {
        failWithMessage(
                "%s",
                problem + "\n" + VerdictText.render(verdict(), false).indent(2)
                        + FailureNote.of(actual.directory())
                        + "\nto check it again: sunder check "
                        + actual.directory().resolve(verdict().history()));
    }
}
