package io.sunder.histories.check;

import org.junit.jupiter.api.Test;

/** Rules against false alarms: consumer and replica reads. */
class RulesOnReadsTest extends RuleTest {
    private static final String THREE = "1: send a 10 @ 0\n1: send a 11 @ 1\n1: send a 12 @ 2\n";
    private static final String ALL = "9: read a 0=10 1=11 2=12\n";

    @Test
    void rule10OffsetGapsAreNotSkips() {
        expect("valid", """
                1: txn a 10
                1: ok 0
                1: txn a 11
                1: ok 2
                2: txn a 77
                2: fail
                1: send a 12 @ 5
                3: read a 0=10 2=11 5=12
                """);
        expect("invalid int-poll-skip/violation*1", THREE + "3: read a 0=10 2=12\n" + ALL);
    }

    @Test
    void rule13EndOffsetsAreMonotonicOnlyPerClient() {
        expect("valid", THREE + "5: end a=3\n6: end a=3\n2: poll\n2: ok\n" + ALL);
        expect("invalid end-offset-regression/violation*1", THREE + "5: end a=3\n5: end a=2\n" + ALL);
        String deposed = "observer: a 1 epoch=0 isr=1,2,3\nobserver: a 2 epoch=1 isr=2,3\n";
        expect("valid stale-end-offset/allowed*1", deposed + THREE + "5: end a=3\n6: end a=0\n" + ALL);
    }

    @Test
    void rule14ARestartMayDropAnUncommittedTailAndLowerTheHighWatermark() {
        String kill = "nemesis: kill f1 begin 2\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 2\n";
        expect(
                "valid",
                THREE + ALL + "5: replica 2 a start=0 hw=2 0=10 1=11 2=98\n" + kill
                        + "5: replica 2 a start=0 hw=1 end=3 0=10 1=11 2=12\n6: read a 0=10 1=11 2=12");
        expect(
                "invalid high-watermark-regression/violation*1",
                "observer: a 2 epoch=0 isr=1,2,3\n" + THREE + ALL
                        + "5: replica 2 a start=0 hw=2 0=10 1=11 2=98\n5: replica 2 a start=0 hw=1 end=3 0=10 1=11 2=12\n");
    }

    @Test
    void rule15AFollowerMayBeBehindOtherReaders() {
        String follower = "header follower-reads=true\n" + THREE + ALL
                + "2: assign-beginning a\n2: read a 0=10\n2: poll\n2: ok\n";
        expect("valid", follower + "3: end a=3\n4: assign-beginning a\n4: read a 0=10 1=11 2=12\n");
        expect(
                "invalid nonmonotonic-poll/violation*1",
                follower
                        + "2: read a 1=11\n2: read a 0=10\n3: end a=3\n4: assign-beginning a\n4: read a 0=10 1=11 2=12\n");
    }

    @Test
    void rule16AnOldLeaderServesItsPrefix() {
        String isolated = """
                observer: a 2 epoch=4 isr=2,3
                nemesis: isolate f1 begin 2
                nemesis: isolate f1 witness 100 bytes held
                1: send a 10 @ 0
                observer: a 3 epoch=5 isr=3
                1: send a 11 @ 1
                2: read a 0=10
                """;
        expect("valid", isolated + "nemesis: isolate f1 end 2\n3: read a 0=10 1=11\n");
        expect(
                "invalid lost-write/violation*1",
                isolated + "5: send a 99 @ 1\nnemesis: isolate f1 end 2\n" + "3: read a 0=10 1=11\n");
    }

    @Test
    void rule17ARebalanceMovesPositions() {
        String moved = THREE + "2: %s\n2: read a 0=10\n2: read a 2=12\n2: read a 1=11\n" + ALL;
        expect("valid redelivery/note*1", moved.formatted("subscribe t\n5: subscribe t"));
        expect("invalid poll-skip/violation*1 nonmonotonic-poll/violation*1", moved.formatted("subscribe t"));
        expect("invalid poll-skip/violation*1 nonmonotonic-poll/violation*1", moved.formatted("assign a"));
    }

    @Test
    void rule18AnAbortDoesNotRewindTheConsumer() {
        String history = THREE + "2: read a 0=10\n2: begin %s\n2: abort\n2: read a 2=12\n" + ALL;
        expect("valid", history.formatted("poll | a 77").replace("abort", "abort poll a 1=11 | a 77"));
        expect("invalid poll-skip/violation*1", history.formatted("poll | a 77"));
        expect("invalid poll-skip/violation*1", history.formatted("a 77"));
    }

    @Test
    void rule19AReaderThatStartsAtTheEndSkipsNothing() {
        String history = THREE + "2: %s a\n2: read a 2=12\n" + ALL;
        expect("valid", history.formatted("assign"));
        expect("invalid poll-skip/violation*1", history.formatted("assign-beginning"));
    }

    @Test
    void rule20AfterACrashTheNextMemberGetsRecordsAgain() {
        expect(
                "valid",
                THREE + "2: subscribe t\n2: read a 0=10 1=11\n2: crash\n3: subscribe t\n3: read a 0=10 1=11\n" + ALL);
    }

    @Test
    void rule21TransactionsMayInterleaveInALog() {
        expect("valid", "1: txn a 10\n2: txn a 11\n2: ok 0\n1: ok 1\n3: read a 0=11 1=10\n");
        String aborted = """
                header isolation=%s
                1: txn a 10
                1: fail
                1: send a 11 @ 2
                3: end a=3
                4: assign-beginning a
                4: read a 0=10 2=11
                """;
        expect("valid G1a/allowed*1", aborted.formatted("read_uncommitted"));
        expect("invalid G1a/violation*1", aborted.formatted("read_committed"));
    }

    @Test
    void rule29ARecreatedTopicRestartsItsEpochs() {
        String history = "observer: a 2 epoch=0 isr=2,3%s\n" + THREE + ALL + "observer: a 3 epoch=0 isr=2,3%s\n";
        // Nobody has asked for that, so the broker does not pass by reporting another id.
        expect("unknown", history.formatted(" topic-id=x", " topic-id=y"));
        expect("invalid epoch-fork/violation*1", history.formatted(" topic-id=x", " topic-id=x"));
    }

    @Test
    void rule30AnEmptyPollProvesNothing() {
        expect(
                "valid",
                THREE + "2: assign a\n2: read a 0=10\n2: poll\n2: ok\n2: poll\n2: fail\n2: read a 1=11\n" + ALL);
    }

    @Test
    void aRereadThatReceivesNothingFromAnAssignedPartitionIsIncomplete() {
        String history = """
                1: send a 10 @ 0
                2: read a 0=10
                3: end a=1
                3: assign-beginning %s
                3: poll
                3: ok
                """;
        expect("unknown", history.formatted("a"));
        expect("valid", history.formatted("b"));
        expect("unknown", history.formatted("a").replace("3: end a=1\n", ""));
        expect("valid", history.formatted("a") + "4: read a 0=10\n");
    }

    @Test
    void aCompleteFinalReadExcusesOnlyEarlierShortRereads() {
        String sends = "1: send a 10 @ 0\n1: send a 11 @ 1\n";
        String complete = "2: end a=2\n2: assign-beginning a\n2: read a 0=10 1=11\n";
        String partial = "3: end a=2\n3: assign-beginning a\n3: read a 0=10\n3: poll\n3: ok\n";

        expect("unknown", sends + complete + partial);
        expect("valid", sends + partial + complete);
        expect("valid", sends + complete + partial.replace("3: end a=2\n", ""));
        expect("valid", "header retention=limited\n" + sends + complete + partial.replace("3: read a 0=10\n", ""));
    }

    @Test
    void withoutProducersEmptyPollsTestNothing() {
        String history = "header sends=false\n2: end a=%d\n2: assign-beginning a\n2: poll\n2: ok%s\n";

        expect("unknown", history.formatted(0, ""));
        expect("valid", history.formatted(1, " a 0=10\n3: read a 0=10"));
    }
}
