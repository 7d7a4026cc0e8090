package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.fault;
import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** A committed offset is a record of the offsets topic, and only an election in that topic can lose or hide it. */
class OffsetsTopicTest extends HistoryCases {
    private static final String COMMIT = "2: commits a=2\n";

    /** The coordinator returns offset 1 after {@code events}, which include the commit of offset 2. */
    private static String history(String header, String events) {
        return """
                header assignment=subscribe min-insync-replicas=1 %s
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: subscribe t
                2: rebalanced a=0
                2: read a 0=10 1=11
                2: commits a=1
                %s2: committed a=1
                controller: a 1 epoch=0 isr=1,2,3
                """.formatted(header, events) + finalRead(2, "0=10 1=11");
    }

    private static String state(int leader, int epoch, String isr) {
        return "controller: __consumer_offsets-0 %d epoch=%d isr=%s\n".formatted(leader, epoch, isr);
    }

    @Test
    void anUncleanElectionLosesOnlyACommitThatItsWinnerMissed() {
        String unclean = "unclean-leader-election=true";
        String both = state(1, 0, "1,2");
        String alone = state(1, 0, "1");
        String elected = state(2, 1, "2") + state(2, 1, "1,2");
        expectOutcome(Outcome.VALID, history(unclean, both + alone + COMMIT + alone + elected));
        expectOutcome(Outcome.INVALID, history(unclean, both + COMMIT + both + alone + elected));
        expectOutcome(Outcome.INVALID, history(unclean, both + alone + elected + COMMIT));
        expectOutcome(Outcome.INVALID, history(unclean, both + alone + COMMIT) + alone + elected);
    }

    @Test
    void anUnobservedChangeOfCoordinatorNeedsAnEarlierFault() {
        String pause = fault("pause", "f1", "3");
        expectOutcome(Outcome.UNKNOWN, history("", pause + COMMIT));
        expectOutcome(Outcome.INVALID, history("", COMMIT + pause));
    }
}
