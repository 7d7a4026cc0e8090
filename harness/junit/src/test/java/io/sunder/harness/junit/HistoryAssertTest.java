package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HistoryAssertTest {
    private static final Path EXAMPLES = Path.of("../../histories/examples").toAbsolutePath();

    @Test
    void aHealedPartitionIsValidAndLostNothing() {
        assertThat(history("healed-partition")).isValid().hasNoLostWrites();
        assertThrows(
                AssertionError.class,
                () -> assertThat(history("healed-partition")).isInvalid());
    }

    @Test
    void aLostWriteFailsWithVerdictAndDirectory() {
        assertThat(history("lost-write")).isInvalid().has(AnomalyKind.LOST_WRITE);
        for (Runnable assertion : new Runnable[] {
            () -> assertThat(history("lost-write")).isValid(),
            () -> assertThat(history("lost-write")).hasNoLostWrites()
        }) {
            String message = assertThrows(AssertionError.class, assertion::run).getMessage();
            assertTrue(message.contains("lost-write"), message);
            assertTrue(message.matches("(?s)1 of \\d+ acknowledged records? was lost[^\\n]*\\ncause: .*"), message);
            assertTrue(
                    message.endsWith(
                            "report: " + EXAMPLES.resolve("report.html").normalize()),
                    message);
        }
    }

    @Test
    void aLossThatTheContractAllowsStillCountsAsALoss() {
        assertThat(history("legal-loss-acks-1"))
                .isValid()
                .breaks(Guarantee.DURABILITY)
                .upholds(Guarantee.ORDER);
        assertThrows(
                AssertionError.class,
                () -> assertThat(history("legal-loss-acks-1")).breaks(Guarantee.ORDER));
        assertThrows(
                AssertionError.class,
                () -> assertThat(history("legal-loss-acks-1")).upholds(Guarantee.REPLICATION));
        assertThrows(
                AssertionError.class,
                () -> assertThat(history("legal-loss-acks-1")).hasNoLostWrites());
    }

    @Test
    void aRecordThatIsServedAgainAtTheEndIsNotLost() {
        assertThat(history("two-values-at-one-offset")).hasNoLostWrites().breaks(Guarantee.CONSISTENT_READS);
    }

    /** A fast consumer has read nearly every record before it is lost. */
    @Test
    void aRecordThatWasReadAndThenDisappearedIsALoss() {
        for (String name : new String[] {"vanished-read", "unclean-election"}) {
            String message = assertThrows(
                            AssertionError.class,
                            () -> assertThat(history(name)).hasNoLostWrites(),
                            name)
                    .getMessage();
            assertTrue(message.contains("\nexpected durability to hold, but it is "), message);
        }
    }

    @Test
    void anInconclusiveRunIsNeitherValidNorFreeOfLoss() {
        for (String name : new String[] {"vacuous-fault", "incomplete-final-read"}) {
            assertThat(history(name)).isUnknown();
            assertThrows(AssertionError.class, () -> assertThat(history(name)).isValid());
            assertThrows(AssertionError.class, () -> assertThat(history(name)).hasNoLostWrites());
        }
    }

    @Test
    void onlyAnAssertionOnTheOutcomeReplacesTheAutomaticCheck() {
        AtomicBoolean asserted = new AtomicBoolean();
        History duplicates = new History(
                EXAMPLES, HistoryCheck.check(EXAMPLES.resolve("duplicate.jsonl")), () -> asserted.set(true));
        assertEquals(Outcome.INVALID, duplicates.verdict().outcome());
        assertThat(duplicates).upholds(Guarantee.CONSISTENT_READS).has(AnomalyKind.DUPLICATE);
        assertFalse(asserted.get());
        assertThat(duplicates).isInvalid();
        assertTrue(asserted.get());
    }

    @Test
    void anExpectedViolationAcceptsNoOther() {
        ExpectedVerdict expected = new ExpectedVerdict("invalid", Set.of(AnomalyKind.DUPLICATE));

        assertThat(history("duplicate")).matches(expected);
        assertThrows(
                AssertionError.class, () -> assertThat(history("lost-write")).matches(expected));
    }

    private static History history(String name) {
        return new History(EXAMPLES, HistoryCheck.check(EXAMPLES.resolve(name + ".jsonl")), () -> {});
    }
}
