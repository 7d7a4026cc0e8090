package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a reader found in the log that an unclean election discarded says nothing about the records of the next log. */
class DiscardedLogsTest extends HistoryCases {
    private static final String UNCLEAN_ELECTION = """
            observer: a 3 epoch=5 isr=3
            observer: a 3 epoch=5 isr=2,3
            """;

    /** No consumer reads value 20, and the final read starts beyond it. */
    private static final String HISTORY = """
            header unclean-leader-election=true retention-ms=1000
            observer: a 2 epoch=4 isr=2
            1: send a 10 @ 0
            1: send a 11 @ 1
            1: send a 12 @ 2
            @2s
            2: assign-beginning a
            2: read a %s
            %s
            @4s
            %s
            @%s
            1: send a 21 @ 2
            1: send a 22 @ 3
            4: assign-beginning a
            4: end a=4
            4: read a 2=21 3=22
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            another record had the offset          | 0=10 1=11 2=12 | true  | 6s   | 0
            it was read, and ours has not expired  | 0=10 1=11 2=12 | true  | 4.5s | 1
            it was read, and no log was discarded  | 0=10 1=11 2=12 | false | 6s   | 1
            the offset had expired                 | 2=12           | true  | 6s   | 0
            it had expired, but ours has not       | 2=12           | true  | 4.5s | 1
            """)
    void anUnreadRecordMayExpireAtAReusedOffset(String name, String read, boolean elected, String end, int lost) {
        String history = HISTORY.formatted(read, elected ? UNCLEAN_ELECTION : "", "1: send a 20 @ 1", end);

        assertEquals(lost, verdict(history).count(AnomalyKind.LOST_WRITE, AnomalyClass.VIOLATION), name);
    }

    @ParameterizedTest
    @CsvSource({"commit, 6s, 0", "commit, 4.5s, 1", "doubt, 6s, 0", "doubt, 4.5s, 1"})
    void aSkipInTheDiscardedLogTearsNoLaterTransaction(String outcome, String end, int torn) {
        String transaction = "5: begin a 20 | b 30\n5: " + outcome + " a 20 @ 1 | b 30 @ 0\n6: read b 0=30";
        String history = HISTORY.formatted("2=12", UNCLEAN_ELECTION, transaction, end)
                .replace("header", "header isolation=read_committed");

        assertEquals(torn, verdict(history).count(AnomalyKind.TORN_TXN, AnomalyClass.VIOLATION));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            only the next log has another record there | 5: begin a 20 | 1: send a 12 @ 2 | 0
            the same log has another record there      | 5: begin a 20 | 1: send a 11 @ 1 | 1
            no transaction had begun                   | 2: assign a   | 1: send a 12 @ 2 | 1
            """)
    void aTransactionMayHoldBackTheEndOffsetOfADiscardedLog(String name, String begin, String send, int stale) {
        String history = """
                header unclean-leader-election=true isolation=read_committed
                observer: a 2 epoch=4 isr=2
                1: send a 10 @ 0
                %s
                %s
                3: end a=1
                observer: a 2 epoch=4 isr=2 reported-by=[2,3] as-of=9
                %s
                1: send a 30 @ 0
                1: send a 31 @ 1
                6: whole a 32 @ 2
                4: assign-beginning a
                4: end a=4
                4: read a 0=30 1=31 2=32
                """.formatted(begin, send, UNCLEAN_ELECTION);

        assertEquals(stale, verdict(history).count(AnomalyKind.STALE_END_OFFSET, AnomalyClass.VIOLATION), name);
    }

    @Test
    void aConsumerMayBeResetToTheStartOfALogThatIsThenDiscarded() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                2: assign-beginning a
                %s
                controller: a 1 epoch=0 isr=1
                1: send a 11 @ 1
                1: send a 12 @ 2
                nemesis: delete-records f1 begin a effects record-deletion=a<%d
                nemesis: delete-records f1 witness moved
                nemesis: delete-records f1 end a
                nemesis: kill f2 begin 1 effects crash=1
                nemesis: kill f2 witness killed
                controller: a 2 epoch=1 isr=2
                nemesis: kill f2 end 1
                controller: a 2 epoch=1 isr=1,2
                1: send a 21 @ 1
                1: send a 22 @ 2
                1: send a 23 @ 3
                %s
                2: read a 3=23
                """ + finalRead(4, "0=10 1=21 2=22 3=23");
        String read = "2: read a 0=10";
        expectOutcome(Outcome.VALID, history.formatted(read, 3, ""));
        expectOutcome(Outcome.INVALID, history.formatted(read, 2, ""));
        expectOutcome(Outcome.INVALID, history.formatted("", 3, read));
    }

    @Test
    void aRecordIsLostIfAnUnacknowledgedCopyTookItsOffsetBeforeBothExpired() {
        String history = """
                header idempotence=false unclean-leader-election=true min-insync-replicas=1 retention-ms=1000
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                2: read a 0=10
                3: send a 20
                controller: a 2 epoch=1 isr=2
                4: read a 0=20 1=20
                3: ok 1
                @5s
                1: send a 30 @ 2
                """ + finalRead(3, "2=30");
        assertThat(verdict(history).guarantees().records().lost()).isEqualTo(1);
    }

    @Test
    void anElectionMayLoseTheOffsetsOfATransactionThatCommitsAfterIt() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: __consumer_offsets-0 1 epoch=0 isr=1
                observer: a 3 epoch=0 isr=3
                1: send a 10 @ 0
                2: subscribe a
                2: rebalanced a=0
                %s
                observer: __consumer_offsets-0 2 epoch=1 isr=2
                observer: __consumer_offsets-0 2 epoch=1 isr=1,2
                %s
                2: commit poll a 0=10 consumed a=0..1
                3: subscribe a
                3: rebalanced a=0
                3: read a 0=10
                """ + finalRead(1, "0=10");
        expectOutcome(Outcome.VALID, history.formatted("2: begin poll", ""));
        expectOutcome(Outcome.INVALID, history.formatted("", "2: begin poll"));
    }

    @Test
    void aDiscardedLogHasNoStartOffsetThatRetentionReachesOnlyLater() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1 retention-ms=60000
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                2: assign-beginning a
                2: read a 0=10
                controller: a 1 epoch=0 isr=1
                1: send a 11 @ 1
                %s
                nemesis: kill f2 begin 1 effects crash=1
                nemesis: kill f2 witness killed
                controller: a 2 epoch=1 isr=2
                nemesis: kill f2 end 1
                controller: a 2 epoch=1 isr=1,2
                @300s
                1: send a 21 @ 1
                1: send a 22 @ 2
                2: read a 2=22
                """ + finalRead(3, "0=10 1=21 2=22");
        expectOutcome(Outcome.VALID, history.formatted("@100s"));
        expectOutcome(Outcome.INVALID, history.formatted(""));
    }

    @Test
    void aConsumerCannotReadTheDiscardedLogAfterASeek() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 2 epoch=4 isr=2
                2: assign-beginning a
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: read a 0=10
                %s
                observer: a 2 epoch=5 follower
                %s
                1: send a 21 @ 1
                %s
                """;
        String seek = "2: assign-beginning a\n";
        String reread = "2: read a 0=10 1=11\n";
        String end = HistoryFragments.finalRead(2, "0=10 1=21");
        expectOutcome(Outcome.INVALID, history.formatted(UNCLEAN_ELECTION, seek + reread, end));

        expectOutcome(Outcome.VALID, history.formatted(seek + UNCLEAN_ELECTION, reread, end));
        expectOutcome(Outcome.VALID, history.formatted(seek + UNCLEAN_ELECTION, reread + seek, end));
        expectOutcome(Outcome.VALID, history.formatted(UNCLEAN_ELECTION, "2: assign a\n2: read a 1=11", end));
    }
}
