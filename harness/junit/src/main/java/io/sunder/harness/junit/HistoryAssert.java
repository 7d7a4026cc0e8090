package io.sunder.harness.junit;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.VerdictText;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractAssert;

/** Assertions on a checked history. Every failure shows the verdict and names the run's folder. */
public final class HistoryAssert extends AbstractAssert<HistoryAssert, History> {
    /**
     * What an acknowledged write that is gone can be found as: one that readers had seen is a vanished read, and one whose
     * place another value has taken before their eyes an inconsistent offset.
     */
    private static final Set<AnomalyKind> LOSSES = EnumSet.of(
            AnomalyKind.LOST_WRITE,
            AnomalyKind.LEGAL_LOSS,
            AnomalyKind.UNSEEN,
            AnomalyKind.VANISHED_READ,
            AnomalyKind.INCONSISTENT_OFFSETS);

    HistoryAssert(History history) {
        super(history, HistoryAssert.class);
    }

    /** Enough was seen, every fault took effect, and no promise was broken. */
    public HistoryAssert isValid() {
        return hasOutcome(Outcome.VALID);
    }

    /** A promise was broken. */
    public HistoryAssert isInvalid() {
        return hasOutcome(Outcome.INVALID);
    }

    /** Nothing was seen broken, but too little was seen to say so: too few operations, or a fault that hit nothing. */
    public HistoryAssert isUnknown() {
        return hasOutcome(Outcome.UNKNOWN);
    }

    HistoryAssert hasOutcome(Outcome expected) {
        isNotNull();
        if (verdict().outcome() != expected) {
            fail("expected the history to be " + expected.json() + ", but it is "
                    + verdict().outcome().json());
        }
        return this;
    }

    /**
     * No record that was acknowledged or read was lost, not even one that the contract allows to be lost. Where it can't be told,
     * since the final read is incomplete or a fault hit nothing, this fails too.
     */
    public HistoryAssert hasNoLostWrites() {
        isNotNull();
        String lost = verdict().findings().stream()
                .filter(found -> LOSSES.contains(found.kind()))
                .filter(found -> found.kind() != AnomalyKind.UNSEEN || found.anomalyClass() == AnomalyClass.VIOLATION)
                .map(found -> found.kind().json() + " " + found.count())
                .collect(Collectors.joining(", "));
        if (!lost.isEmpty()) {
            fail("expected no lost writes, but there are: " + lost);
        }
        if (!verdict().unknown().isEmpty()) {
            fail("expected no lost writes, but it can't be told");
        }
        return this;
    }

    /** At least one anomaly of the kind was found, of whatever class. */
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
                        + "\nlook again: sunder check "
                        + actual.directory().resolve(verdict().history()));
    }
}
