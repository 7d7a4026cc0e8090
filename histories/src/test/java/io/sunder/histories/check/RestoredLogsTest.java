package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** An election may bring back a log that an earlier one discarded, but only from a replica that never truncated it. */
class RestoredLogsTest extends HistoryCases {
    private static final String UNCLEAN = "unclean-leader-election=true";
    private static final String REJOINED = "controller: a 2 epoch=1 isr=1,2\ncontroller: a 2 epoch=1 isr=2";

    /** Broker 2 replaces value 11 with value 21, and broker 1 then leads again with value 11. */
    private static String history(String header, String isr, String first, String second) {
        return """
                header min-insync-replicas=1 %s
                controller: a 1 epoch=0 isr=%s
                1: send a 10 @ 0
                %s
                controller: a 1 epoch=0 isr=%2$s
                controller: a 2 epoch=1 isr=2
                observer: a 2 epoch=1 isr=2 reported-by=[1,2]
                3: send a 21 @ 1
                %s
                controller: a 2 epoch=1 isr=2
                controller: a 1 epoch=2 isr=1
                """.formatted(header, isr, first, second);
    }

    @Test
    void aReplicaThatHasRejoinedCannotRestoreItsOldLog() {
        String read = finalRead(2, "0=10 1=11");
        expectOutcome(Outcome.VALID, history(UNCLEAN, "1", "1: send a 11 @ 1", "") + read);
        expectOutcome(Outcome.INVALID, history(UNCLEAN, "1", "1: send a 11 @ 1", REJOINED) + read);
    }

    @Test
    void aRestorationExcusesNoLossOfALaterRecord() {
        String history = history(UNCLEAN + " acks=1", "1,2", "1: send a 11 @ 1", "") + """
                controller: a 1 epoch=2 isr=1,2
                1: send a 30 @ 2
                4: read a 0=10 1=11 2=30
                """;
        expectOutcome(Outcome.VALID, history + finalRead(3, "0=10 1=11 2=30"));
        expectOutcome(Outcome.INVALID, history + "3: send a 31 @ 2\n" + finalRead(3, "0=10 1=11 2=31"));
    }

    @Test
    void aConsumerGoesBackToARecordOnlyAfterItsRestoration() {
        String history = history(
                        UNCLEAN,
                        "1",
                        "1: send a 11 @ 1\n1: send a 12 @ 2",
                        "3: send a 22 @ 2\n2: assign-beginning a\n2: read a 0=10 1=21 2=22\n%s")
                + "%s\n" + finalRead(3, "0=10 1=11 2=12");
        expectOutcome(Outcome.VALID, history.formatted("", "2: read a 1=11"));
        expectOutcome(Outcome.INVALID, history.formatted("2: read a 1=11", ""));
    }

    @Test
    void aConsumerDoesNotGoBackIntoTheLogThatARestorationDiscarded() {
        String history = history(UNCLEAN, "1", "1: send a 11 @ 1\n1: send a 12 @ 2", "2: assign-beginning a\n%s")
                + "observer: a 1 epoch=2 isr=1 reported-by=[1,2]\n%s\n" + finalRead(3, "0=10 1=11 2=12");
        String read = "2: read a 0=10 1=11 2=12";
        expectOutcome(Outcome.VALID, history.formatted(read, "2: read a 1=21"));
        expectOutcome(Outcome.INVALID, history.formatted("", read + "\n2: read a 1=21"));
    }

    /**
     * Broker 1 never fetches from broker 2, and so keeps its uncommitted record. Compaction removes that in the end.
     */
    @Test
    void aRestoredRecordNeedNotStayUntilTheFinalRead() {
        String history = """
                header acks=%s idempotence=false cleanup-policy=compact
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 of x @ 0
                controller: a 1 epoch=0 isr=1,2
                controller: a 2 epoch=1 isr=1,2
                3: send a 20 of y @ 0
                controller: a 2 epoch=1 isr=1,2
                controller: a 1 epoch=2 isr=1,2
                2: assign-beginning a
                2: read a 0=10
                1: send a 11 of x @ 1
                """ + finalRead(2, "1=11");
        expectOutcome(Outcome.VALID, history.formatted("1"));
        expectOutcome(Outcome.INVALID, history.formatted("all"));
    }

    @Test
    void aRestorationDoesNotHideThatACleanElectionLostACommittedRecord() {
        String read = finalRead(2, "0=10 1=11");
        expectOutcome(Outcome.VALID, history(UNCLEAN, "1", "1: send a 11 @ 1", "2: read a 0=10 1=21") + read);
        expectOutcome(Outcome.INVALID, history(UNCLEAN, "1,2", "1: send a 11 @ 1", "2: read a 0=10 1=21") + read);
    }

    @Test
    void aSendWithoutAcknowledgementsMayBeWrittenAfterAnElectionThatFollowsItsCompletion() {
        expectOutcome(Outcome.VALID, """
                header acks=0 idempotence=false min-insync-replicas=1 unclean-leader-election=true
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ ?
                2: read a 0=10
                1: send a 20 @ ?
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                """ + finalRead(1, "0=20"));
    }
}
