package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** A request for an unclean election is not a setting: once it has ended, it accounts for one election at most. */
class RequestedElectionsTest extends HistoryCases {
    private static final String BEGIN =
            "nemesis: elect f1 begin a effects unclean-election=a\nnemesis: elect f1 witness seen\n";
    private static final String END = "nemesis: elect f1 end a\n";
    private static final String UNCLEAN = "controller: a 1 epoch=1 isr=1\n";
    private static final String CLEAN = "controller: a 3 epoch=0 isr=1,3\ncontroller: a 3 epoch=0 isr=1,3\n" + UNCLEAN;
    private static final String UNCHANGED = "controller: a 3 epoch=0 isr=3\n";

    /**
     * Broker 1 succeeds broker 3 in {@code before}, and commits a record that the unclean election of broker 2 loses.
     */
    private static String history(String before, String during, String after) {
        return """
                header min-insync-replicas=1
                controller: a 3 epoch=0 isr=3
                1: send a 9 @ 0
                %s
                observer: a 1 epoch=1 isr=1 reported-by=[1,3]
                1: send a 10 @ 1
                controller: a 1 epoch=1 isr=1
                %s
                controller: a 2 epoch=2 isr=2
                %s
                controller: a 2 epoch=2 isr=2
                1: send a 20 @ 1
                """.formatted(before, during, after) + finalRead(2, "0=9 1=20");
    }

    @Test
    void aRequestExcusesNoEarlierElection() {
        expectOutcome(Outcome.VALID, history(UNCLEAN + BEGIN + END, "", ""));
        expectOutcome(Outcome.INVALID, history(UNCLEAN, "", BEGIN + END));
    }

    @Test
    void aRequestThatHasEndedExcusesOnlyTheFirstUncleanElection() {
        expectOutcome(Outcome.VALID, history(BEGIN + UNCLEAN, "", END));
        expectOutcome(Outcome.INVALID, history(BEGIN + UNCLEAN + END, "", ""));
        expectOutcome(Outcome.INVALID, history(BEGIN + UNCHANGED + UNCLEAN + END, "", ""));
    }

    @Test
    void aCleanElectionUsesUpARequestOnlyIfTheRequestEndsBeforeTheNextElection() {
        expectOutcome(Outcome.VALID, history(BEGIN + CLEAN, END, ""));
        expectOutcome(Outcome.INVALID, history(BEGIN + CLEAN + END, "", ""));
    }

    @Test
    void anElectionThatMayPrecedeASecondRequestDoesNotUseItUp() {
        String first = (BEGIN + END).replace("f1", "f0");
        expectOutcome(Outcome.VALID, history(first + BEGIN + UNCLEAN + END, "", ""));
        expectOutcome(Outcome.INVALID, history(first + BEGIN + UNCHANGED + UNCLEAN + END, "", ""));
    }
}
