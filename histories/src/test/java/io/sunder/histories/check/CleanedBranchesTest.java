package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** Retention and compaction act on each log by itself, also on one that an unclean election discards. */
class CleanedBranchesTest extends HistoryCases {
    private static final String UNCLEAN = "header unclean-leader-election=true min-insync-replicas=1 ";

    @Test
    void aReaderOfADeposedLeaderDoesNotShowThatARecordOfItsSuccessorIsMissing() {
        String history = UNCLEAN + """
                retention-ms=1000
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                @2s
                1: send a 12 @ 2
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                %s
                3: send a 21 @ 1
                3: send a 22 @ 2
                2: assign-beginning a
                2: read a 2=%d
                @4s
                3: send a 23 @ 3
                """;
        String rest = finalRead(4, "3=23");
        expectOutcome(Outcome.VALID, history.formatted("", 12) + rest);
        expectOutcome(Outcome.INVALID, history.formatted("observer: a 2 epoch=1 isr=2 reported-by=[1,2]", 22) + rest);
    }

    @Test
    void retentionMayHaveRemovedAnUnseenRecordFromTheOffsetOfALaterOne() {
        String history = UNCLEAN + """
                retention-ms=1000
                controller: a 1 epoch=0 isr=1
                4: send a 10
                4: info
                @%s
                1: send a 11 @ 1
                2: assign-beginning a
                2: read a 1=11
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                3: send a 20 @ 0
                """ + finalRead(1, "0=20");
        expectOutcome(Outcome.VALID, history.formatted("2s"));
        expectOutcome(Outcome.INVALID, history.formatted("0.5s"));
    }

    @Test
    void retentionMayHaveEmptiedTheRestoredLogAtTheOffsetOfAYoungRecord() {
        String history = UNCLEAN + """
                retention-ms=1000
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                @%s
                3: send a 20 @ 0
                2: assign-beginning a
                2: read a 0=20
                controller: a 2 epoch=1 isr=2
                controller: a 1 epoch=2 isr=1
                1: send a 11 @ 1
                4: assign-beginning a
                4: read a 1=11
                @4s
                1: send a 12 @ 2
                """ + finalRead(3, "2=12");
        expectOutcome(Outcome.VALID, history.formatted("2s"));
        expectOutcome(Outcome.INVALID, history.formatted("0.5s"));
    }

    @Test
    void aRecordAboveThePointOfDivergenceIsLostAlthoughItsKeyHasALaterValue() {
        String history = UNCLEAN + """
                cleanup-policy=compact
                controller: a 1 epoch=0 isr=1
                1: send a 10 of x @ 0
                1: send a 11 of y @ 1
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                3: send a 20 of x @ 0
                4: send a 21 of y
                4: info
                3: send a 22 of y @ 2
                """ + finalRead(3, "0=20 2=22");

        assertThat(verdict(history).guarantees().records().lost()).isEqualTo(2);
    }

    @Test
    void aReplicaMayHaveEmptiedTheOldLogUntilItRejoins() {
        String history = UNCLEAN + """
                retention-ms=1000
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                @2s
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=%s
                3: send a 20 @ 0
                5: replica 1 a start=1 hw=1
                """ + finalRead(1, "0=20");
        expectOutcome(Outcome.VALID, history.formatted("2"));
        expectOutcome(Outcome.INVALID, history.formatted("2\ncontroller: a 2 epoch=1 isr=1,2"));
    }

    @Test
    void anEmptyReadAtAHighWatermarkThatHasFallenShowsNoDeletion() {
        String history = """
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                1: send a 11 @ 1
                5: replica 2 a start=0 hw=2 0=10 1=11
                nemesis: kill f1 begin 2
                nemesis: kill f1 witness seen
                nemesis: kill f1 end 2
                5: replica 2 a start=%1$d hw=%1$d
                controller: a 1 epoch=0 isr=1,2
                """ + finalRead(2, "0=10 1=11");
        expectOutcome(Outcome.VALID, history.formatted(1));
        expectOutcome(Outcome.INVALID, history.formatted(2));
    }
}
