package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** Compaction removes a record only if it was aborted, or if a later record of its key may be in the log. */
class CompactionTest extends HistoryCases {
    private static final String LEGAL = "valid legal-loss/allowed*1";
    private static final String LOST = "invalid lost-write/violation*1";

    @Test
    void aFailedSendReplacesNothing() {
        String history = """
                header cleanup-policy=compact delete-retention-ms=1000
                1: send a 10 of x @ 0
                2: send a 11 deletes x
                2: %s
                1: send a 12 of y @ 2
                @2s
                """ + finalRead(3, "2=12");
        expect(LEGAL, history.formatted("info"));
        expect(LOST, history.formatted("fail"));
    }

    @Test
    void aSendOfUnknownOutcomeMayReplaceARecordUntilAFinalReadRulesItOut() {
        String history = """
                header cleanup-policy=compact
                1: send a 10 of x @ 0
                1: send a 11 of y @ 1
                2: send a 12 of x
                2: info
                3: assign-beginning a
                3: read a 1=11
                """;
        expectViolations(0, AnomalyKind.LOST_WRITE, history);
        expectViolations(1, AnomalyKind.LOST_WRITE, history + finalRead(2, "1=11"));
    }

    @Test
    void theLastValueOfATransactionStaysIfAReadProvesItsCommit() {
        String history = """
                header cleanup-policy=compact isolation=%s
                1: txn a 10 of x
                1: info
                2: send a 11 of y @ 2
                3: read a 0=10 2=11
                """ + finalRead(3, "2=11");
        expectOutcome(Outcome.INVALID, history.formatted("read_committed"));
        expectOutcome(Outcome.VALID, history.formatted("read_uncommitted"));
        expectOutcome(Outcome.INVALID, history.formatted("read_uncommitted").replace("1: info", "1: ok 0"));
    }

    @Test
    void valuesOfTheFormKeyEqualsValueShowTheirKeys() {
        String history =
                "header cleanup-policy=compact\n1: send a \"x=1\" @ 0\n1: send a %s @ 1\n" + finalRead(2, "1=%1$s");
        expect(LEGAL, history.formatted("\"x=2\""));
        expect(LOST, history.formatted("\"y=2\""));
        expect(LEGAL, history.formatted("\"y\""));
    }

    @Test
    void aTombstoneAtTheEndOfTheLogMayExpire() {
        String history = """
                header cleanup-policy=compact delete-retention-ms=1000
                1: send a 10 of x @ 0
                1: send a 11 deletes y @ 1
                @%s
                """ + finalRead(2, "0=10") + "9: poll\n9: ok\n5: replica 1 a start=0 hw=2 0=10\n";
        expect(LEGAL, history.formatted("2s"));
        expect(LOST, history.formatted("0.5s"));
    }

    @Test
    void aHoleInADiscardedLogNeedsASuccessorOfTheMissingRecord() {
        String history = """
                header cleanup-policy=compact unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: send a 10 of x @ 0
                1: send a 11 of y @ 1
                1: send a 12 of %s @ 2
                1: send a 13 of x @ 3
                3: send a 14 of y
                3: fail
                6: read a 0=10 1=11 2=12 3=13
                2: assign-beginning a
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                2: read a 0=10 2=12 3=13
                """ + finalRead(1, "0=10");
        expectOutcome(Outcome.VALID, history.formatted("y"));
        expectOutcome(Outcome.INVALID, history.formatted("z"));
        String unread = history.replace("6: read a 0=10 1=11 2=12 3=13\n", "");
        expectOutcome(Outcome.VALID, unread.formatted("y"));
        expectOutcome(Outcome.INVALID, unread.formatted("z"));
    }
}
