package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.fault;
import static io.sunder.histories.check.HistoryFragments.finalRead;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** The offsets that the observer has from the replicas bound what an election can have removed. */
class ReplicaReportsTest extends HistoryCases {
    private static final String UNCLEAN = "header unclean-leader-election=true min-insync-replicas=1";
    private static final String ACKS_1 = "header acks=1 idempotence=false";

    /** Offsets 1 and 2 are lost in the election of broker 2. */
    private static String history(String header, String isr, String before, String after) {
        return """
                %s
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                controller: a 1 epoch=0 isr=%s
                1: send a 11 @ 1
                1: send a 12 @ 2
                %s
                controller: a 1 epoch=0 isr=%s
                controller: a 2 epoch=1 isr=2
                %s
                controller: a 2 epoch=1 isr=1,2
                8: end a=1
                8: assign-beginning a
                8: read a 0=10
                """.formatted(header, isr, before, isr, after);
    }

    @Test
    void aRecordBelowAReportedHighWatermarkIsCommitted() {
        expectOutcome(Outcome.VALID, history(ACKS_1, "1,2", "observer: a 1 leo=3 hw=1", ""));
        expectOutcome(Outcome.INVALID, history(ACKS_1, "1,2", "observer: a 1 leo=3 hw=2", ""));
    }

    @Test
    void anElectedFollowerKeepsWhatItHadFetched() {
        expectOutcome(Outcome.VALID, history(UNCLEAN, "1", "observer: a 2 leo=1 hw=1", ""));
        expectOutcome(Outcome.INVALID, history(UNCLEAN, "1", "observer: a 2 leo=2 hw=1", ""));
        String replaced = history(ACKS_1, "1,2", "observer: a 2 leo=LEO hw=1", "1: send a 21 @ 1")
                .replace("a=1", "a=2")
                .replace("0=10", "0=10 1=21");
        expectOutcome(Outcome.VALID, replaced.replace("LEO", "1"));
        expectOutcome(Outcome.INVALID, replaced.replace("LEO", "2"));
    }

    @Test
    void aLeaderKeepsTheLogWithWhichItBeganItsEpoch() {
        expectOutcome(Outcome.VALID, history(UNCLEAN, "1", "", "observer: a 2 leo=1 hw=1 epoch=1 leader"));
        expectOutcome(Outcome.INVALID, history(UNCLEAN, "1", "", "observer: a 2 leo=2 hw=1 epoch=1 leader"));
    }

    @Test
    void aLeaderKeepsWhatItHasCommittedInItsEpoch() {
        expectOutcome(Outcome.VALID, history(UNCLEAN, "1", "", "observer: a 2 leo=1 hw=1 epoch=1"));
        expectOutcome(Outcome.INVALID, history(UNCLEAN, "1", "", "observer: a 2 leo=3 hw=3 epoch=1"));
        expectOutcome(Outcome.VALID, history(UNCLEAN, "1", "", "observer: a 1 leo=3 hw=3 epoch=1"));
    }

    @Test
    void anElectedFollowerKeepsWhatWasReadFromIt() {
        expectOutcome(Outcome.VALID, history(UNCLEAN, "1", "5: replica 2 a start=0 hw=1 0=10", ""));
        expectOutcome(Outcome.INVALID, history(UNCLEAN, "1", "5: replica 2 a start=0 hw=1 end=2 0=10 1=11", ""));
    }

    @Test
    void aReportSaysNothingAboutALogThatAFaultHasShortenedSince() {
        String shortened = """
                observer: a 2 leo=3 hw=3
                nemesis: lose-unflushed f1 begin 2 effects crash=2,data-loss=2
                nemesis: lose-unflushed f1 witness gone
                nemesis: lose-unflushed f1 end 2""";
        expectOutcome(Outcome.VALID, history(UNCLEAN, "1", shortened, ""));
    }

    @Test
    void nothingIsHeldBackBeyondTheLogEndOfTheLastLeader() {
        String history = history(UNCLEAN, "1", "", "observer: a 2 leo=LEO hw=1 epoch=1")
                .replace("1: send a 11 @ 1", "1: whole a 11 @ 1");
        assertEquals(
                new RecordCounts(3, 2, 0, 0, 0),
                verdict(history.replace("LEO", "1")).guarantees().records());
        assertEquals(
                new RecordCounts(3, 0, 0, 0, 2),
                verdict(history.replace("LEO", "3")).guarantees().records());
    }

    @Test
    void anUnreplicatedRecordMustStillBeInTheLogOfItsLeader() {
        String history = ACKS_1 + """

        controller: a 1 epoch=0 isr=1,2
        1: send a 10 @ 0
        1: send a 11 @ 1
        observer: a 1 leo=%d hw=1 epoch=0
        8: end a=1
        8: assign-beginning a
        8: read a 0=10
        """;
        expectOutcome(Outcome.UNKNOWN, history.formatted(2));
        expectOutcome(Outcome.INVALID, history.formatted(1));
    }

    @Test
    void aCleanElectionBeforeOrAfterDoesNotWidenATruncation() {
        String first = "controller: a 1 epoch=0 isr=1,2";
        String last = "controller: a 2 epoch=1 isr=1,2";
        String history = history(UNCLEAN, "1", "observer: a 2 leo=LEO hw=1", "");
        String later = history.replace(last, last + "\ncontroller: a 1 epoch=2 isr=1,2");
        String earlier = history.replace(first, "EARLIER\n" + first)
                .replace("epoch=1", "epoch=2")
                .replace("epoch=0", "epoch=1")
                .replace("EARLIER", "controller: a 3 epoch=0 isr=1,3\ncontroller: a 1 epoch=1 isr=1");
        for (String twoElections : new String[] {later, earlier}) {
            expectOutcome(Outcome.VALID, twoElections.replace("LEO", "1"));
            expectOutcome(Outcome.INVALID, twoElections.replace("LEO", "2"));
        }
    }

    @Test
    void aReplicaThatMissedAnEpochKeepsWhatWasBelowItsHighWatermark() {
        String history = UNCLEAN + "\n" + """
                controller: a 3 epoch=0 isr=1,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                %s
                controller: a 3 epoch=0 isr=1,3
                controller: a 1 epoch=1 isr=1
                controller: a 2 epoch=2 isr=2
                """ + finalRead(1, "0=10");
        expectOutcome(Outcome.INVALID, history.formatted("observer: a 2 leo=2 hw=2"));
        expectOutcome(Outcome.VALID, history.formatted("observer: a 2 leo=1 hw=1"));
        expectOutcome(Outcome.VALID, history.formatted("observer: a 3 leo=2 hw=2"));
    }

    @Test
    void whatALeaderHasWrittenSinceItsElectionDoesNotBoundTheTruncation() {
        String history = history(UNCLEAN, "1", "", "1: send a 21 @ 1\n%s")
                .replace("a=1", "a=2")
                .replace("0=10", "0=10 1=21");
        expectOutcome(Outcome.VALID, history.formatted("5: replica 2 a start=0 hw=2 end=2 0=10 1=21"));
        expectOutcome(
                Outcome.VALID, history.formatted(fault("kill", "f1", "2") + "observer: a 2 leo=2 hw=1 epoch=1 leader"));
    }
}
