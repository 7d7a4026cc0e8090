package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** A truncation may remove the marker of a transaction, but not one that precedes a surviving record. */
class TruncatedMarkersTest extends HistoryCases {
    /**
     * The election may remove everything from the marker at offset 4 on. An early read shows the first transaction
     * closed.
     */
    private static String history(String before, String after) {
        return """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: whole a 10 @ 0
                6: read a 0=10
                1: send a 11 @ 2
                1: whole a 12 @ 3
                1: send a 13 @ 5
                2: assign-beginning a
                2: read a %s
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                3: send a 20 @ 4
                1: whole a 21 @ 5
                3: send a 22 @ 7
                2: read a %s
                """.formatted(before, after) + finalRead(8, "0=10 2=11 3=12 4=20 5=21 7=22");
    }

    @Test
    void aConsumerLosesItsPositionOnlyIfItMayHavePassedARemovedMarker() {
        expectOutcome(Outcome.VALID, history("0=10 2=11 3=12", "7=22"));
        expectOutcome(Outcome.INVALID, history("0=10", "7=22"));
    }

    @Test
    void aResetToTheEndGoesBackOnlyToATransactionThatLostItsMarker() {
        expectOutcome(Outcome.VALID, history("0=10 2=11 3=12 5=13", "3=12"));
        expectOutcome(Outcome.INVALID, history("0=10 2=11 3=12 5=13", "2=11"));
    }

    @Test
    void anAbortedRecordStaysInvisibleIfItsMarkerPrecedesASurvivor() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: begin a 10
                1: abort a 10 @ 0
                %s
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                1: whole a 20 @ %d
                """;
        expectOutcome(Outcome.VALID, history.formatted("", 1) + finalRead(3, "0=10 1=20"));
        expectOutcome(
                Outcome.INVALID, history.formatted("5: end a=2\n3: send a 11 @ 2", 3) + finalRead(5, "0=10 2=11 3=20"));
    }

    @Test
    void aCommittedRecordDisappearsOnlyIfItsMarkerMayHaveBeenRemoved() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: whole a 10 @ 0
                %s
                3: send a 11 @ 2
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                1: begin a 20
                1: abort a 20 @ 3
                3: send a 21 @ 5
                """ + finalRead(6, "2=11 5=21");
        String markerLast = history.replace("1: whole a 10 @ 0", "1: begin a 10")
                .replace("11 @ 2", "11 @ 1\n1: commit a 10 @ 0")
                .replace("20 @ 3", "20 @ 2")
                .replace("21 @ 5", "21 @ 4")
                .replace("a=6", "a=5")
                .replace("2=11 5=21", "1=11 4=21");
        expectOutcome(Outcome.VALID, markerLast.formatted(""));
        expectOutcome(Outcome.INVALID, history.formatted("5: end a=2"));
    }
}
