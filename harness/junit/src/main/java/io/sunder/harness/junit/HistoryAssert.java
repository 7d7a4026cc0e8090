package io.sunder.harness.junit;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.GuaranteeResult;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictText;
import org.assertj.core.api.AbstractAssert;

/**
 * Assertions on a checked history. A failure message includes the verdict and the run directory.
 *
 * <p>{@link #isValid}, {@link #isInvalid} and {@link #isUnknown} replace the automatic check after the test. The other
 * assertions do not.
 */
public final class HistoryAssert extends AbstractAssert<HistoryAssert, History> {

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
        return upholds(Guarantee.DURABILITY);
    }

    /**
     * Verifies that a guarantee was checked completely and held. Fails if it was broken, even where the settings allow
     * that, and if the run was inconclusive.
     */
    public HistoryAssert upholds(Guarantee guarantee) {
        isNotNull();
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
        isNotNull();
        GuaranteeResult result = verdict().guarantees().of(guarantee);
        if (!result.isBroken()) {
            fail("expected " + guarantee.json() + " to be broken, but it is "
                    + result.status().json());
        }
        return this;
    }

    /** Verifies that at least one anomaly of this kind was found, whether it is a violation or allowed. */
    public HistoryAssert has(AnomalyKind kind) {
        isNotNull();
        if (verdict().count(kind) == 0 && verdict().breaches(kind).isEmpty()) {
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
                problem + ": " + verdict().guarantees().headline() + "\n"
                        + VerdictText.render(verdict(), false).indent(2)
                        + FailureNote.of(actual.directory())
                        + "\nto check it again: sunder check "
                        + actual.directory().resolve(verdict().history()));
    }
}
