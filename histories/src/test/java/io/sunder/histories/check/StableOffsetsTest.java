package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.fault;
import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/**
 * The last stable offset stops only at the first record of a transaction that may be open, or at the log start offset.
 */
class StableOffsetsTest extends HistoryCases {
    private static final String HEADER = "header\ncontroller: a 1 epoch=0 isr=1,2,3\n";

    @Test
    void itDoesNotStopWithinATransaction() {
        String history = HEADER + "1: whole a 10 @ 0 | a 11 @ 1\n5: end a=%d\n" + finalRead(3, "0=10 1=11");
        expectOutcome(Outcome.VALID, history.formatted(0));
        expectOutcome(Outcome.INVALID, history.formatted(1));
    }

    @Test
    void itStopsAtTheLogStartOffsetOnlyForATransactionBelowIt() {
        String history = HEADER + "1: %s a 10 @ 0\n2: send a 11 @ 1\n3: whole a 12 @ 3\n"
                + fault("delete-records", "f1", "a effects record-deletion=a<1") + "5: end a=1\n"
                + finalRead(5, "1=11 3=12");
        expectOutcome(Outcome.VALID, history.formatted("txn"));
        expectOutcome(Outcome.INVALID, history.formatted("send"));
    }

    @Test
    void onlyAFollowerServesBeyondATransactionWhoseRecordsWereDeleted() {
        String history = "1: txn a 10 @ 0\n2: send a 11 @ 1\n"
                + fault("delete-records", "f1", "a effects record-deletion=a<1") + "4: read a 1=11\n5: end a=1\n"
                + finalRead(3, "1=11");
        expectOutcome(Outcome.VALID, HEADER.replaceFirst("\n", " follower-reads=true\n") + history);
        expectOutcome(Outcome.INVALID, HEADER.replaceFirst("\n", " follower-reads=false\n") + history);
    }

    @Test
    void aTransactionWithUnknownOffsetsStartsBeforeTheRecordsThatFollowItsEnd() {
        String history = HEADER + """
                2: begin a 8
                3: begin a 9
                3: abort
                %s
                1: send a 10 @ 2
                %s
                1: send a 11 @ 5
                5: end a=3
                """ + finalRead(6, "2=10 5=11");
        expectOutcome(Outcome.VALID, history.formatted("", "2: abort"));
        expectOutcome(Outcome.INVALID, history.formatted("2: abort", ""));
    }
}
