package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.fault;
import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** A cleanup explains a missing record without a known offset only if a removed offset was free for it. */
class UnknownOffsetsTest extends HistoryCases {
    private static final String COMPACTED = "header cleanup-policy=compact\n1: send a 10 of x @ 0\n";
    private static final String SEND = "2: send a 11 of y\n2: ok ?\n";
    private static final String LEGAL = "valid legal-loss/allowed*1";
    private static final String LOST = "invalid lost-write/violation*1";

    @Test
    void itFollowsAllRecordsThatWereAcknowledgedBeforeItsSend() {
        String history = """
                header cleanup-policy=compact
                1: send a 10 of x
                %s
                3: send a 12 of z @ 2
                1: ok 0
                %s
                1: send a 13 of y @ 3
                """ + finalRead(4, "0=10 2=12 3=13");
        expect(LEGAL, history.formatted(SEND, ""));
        expect(LOST, history.formatted("", SEND));
    }

    @Test
    void itPrecedesAllRecordsThatWereSentAfterItsAcknowledgement() {
        String history = COMPACTED + SEND + "1: send a 13 of y\n3: send a 12 of z @ %d\n1: ok 3\n"
                + finalRead(4, "0=10 %1$d=12 3=13");
        expect(LEGAL, history.formatted(2));
        expect(LOST, history.formatted(1));
    }

    @Test
    void itCannotHaveTheOffsetOfAnotherRecord() {
        String history = """
                header
                2: send a 11
                1: send a 10 @ 0
                1: send a 12 @ 1
                2: ok ?
                1: send a 13 @ 3
                """ + fault("delete-records", "f1", "a effects record-deletion=a<%1$d") + finalRead(4, "3=13");
        expect("valid legal-loss/allowed*3", history.formatted(3));
        expect(LOST + " legal-loss/allowed*2", history.formatted(2));
    }

    @Test
    void itMayHaveTheOffsetOfATruncatedRecord() {
        String history = """
                header cleanup-policy=compact min-insync-replicas=1 %s
                controller: a 1 epoch=0 isr=%s
                1: send a 10 of x @ 0
                controller: a 1 epoch=0 isr=%2$s
                controller: a 2 epoch=1 isr=2
                controller: a 2 epoch=1 isr=1,2
                """ + SEND + "1: send a 12 of y @ 1\n" + finalRead(2, "1=12");
        expect("valid legal-loss/allowed*2", history.formatted("unclean-leader-election=true", "1"));
        expect("valid legal-loss/allowed*2", history.formatted("acks=1", "1,2"));
        expectOutcome(Outcome.INVALID, history.formatted("unclean-leader-election=true", "1,2"));
    }

    @Test
    void eachNeedsAnOffsetOfItsOwn() {
        String history = """
                header cleanup-policy=compact acks=%s
                controller: a 1 epoch=0 isr=1,2,3
                2: send a 11 of y
                3: send a 12 of y
                1: send a 10 of x @ 1
                2: ok ?
                3: ok ?
                1: send a 13 of y @ %d
                """;
        for (String acks : new String[] {"all", "1"}) {
            expectOutcome(Outcome.VALID, history.formatted(acks, 3) + finalRead(4, "1=10 3=13"));
            expectOutcome(Outcome.INVALID, history.formatted(acks, 2) + finalRead(3, "1=10 2=13"));
        }
    }

    @Test
    void aSlowSendLeavesTheEarlierOffsetToAFastOne() {
        expect(
                "valid legal-loss/allowed*2",
                COMPACTED + "3: send a 14 of y\n" + SEND + "1: send a 12 of z @ 2\n3: ok ?\n1: send a 13 of y @ 4\n"
                        + finalRead(5, "0=10 2=12 4=13"));
    }

    @Test
    void aTombstoneDeletesOnlyAValueThatMayPrecedeIt() {
        String history = COMPACTED.replace("header", "header delete-retention-ms=1000")
                + "%s%s1: send a 13 of z @ 3\n@2s\n" + finalRead(4, "0=10 3=13");
        String tombstone = "3: send a 12 deletes y\n3: ok ?\n";
        expect("valid legal-loss/allowed*2", history.formatted(SEND, tombstone));
        expect(LOST + " legal-loss/allowed*1", history.formatted(tombstone, SEND));
    }
}
