package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * A fault allows an anomaly only if it affected the relevant leader or replicas at the relevant time. Each allowed case
 * is paired with a similar violation.
 */
class FaultAllowancesTest extends HistoryCases {

    private static final String LOST = "invalid lost-write/violation*1";

    /** Value 11 is acknowledged with acks=1 and then lost. The leader changes at 12 s. */
    private static final String BY_LEADER_ALONE = """
            header acks=1 idempotence=false
            observer: a 2 epoch=4 isr=2,3
            1: send a 10 @ 0
            1: send a 11 @ 1
            %s
            @12s
            observer: a 3 epoch=5 isr=3
            @20s
            1: send a 12 @ %s
            @30s
            3: end a=%s
            4: assign-beginning a
            4: read a 0=10 %s
            """;

    @TestFactory
    Stream<DynamicTest> acknowledgedByTheLeaderAlone() {
        return Stream.of(
                historyCase(
                        "the new leader never had the record",
                        "valid legal-loss/allowed*1",
                        BY_LEADER_ALONE.formatted("", 1, 2, "1=12")),
                historyCase(
                        "a client read the record, so it was replicated",
                        "invalid vanished-read/violation*1",
                        BY_LEADER_ALONE.formatted("6: read a 0=10 1=11", 1, 2, "1=12")),
                historyCase(
                        "an end offset included the record, so it was replicated",
                        LOST,
                        BY_LEADER_ALONE.formatted("6: end a=2", 1, 2, "1=12")),
                historyCase(
                        "a follower's high watermark included the record, so it was replicated",
                        LOST,
                        BY_LEADER_ALONE.formatted("5: replica 3 a start=0 hw=2 0=10 1=11", 1, 2, "1=12")),
                historyCase(
                        "a later record of the old leader survived",
                        LOST,
                        BY_LEADER_ALONE.formatted("1: send a 13 @ 2", 3, 4, "2=13 3=12")),
                historyCase("the previous leader is re-elected with its longer log", "valid legal-loss/allowed*1", """
                        header acks=1 idempotence=false
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        @10s
                        observer: a 3 epoch=5 isr=2,3
                        2: send a 13 @ 1
                        @12s
                        observer: a 2 epoch=6 isr=2,3
                        @30s
                        3: end a=3
                        4: assign-beginning a
                        4: read a 0=10 1=11 2=12
                        """),
                historyCase(
                        "the log ends before the record, and the leader lost data",
                        "valid legal-loss/allowed*1",
                        AT_THE_END.formatted("lose-unflushed", 2)),
                historyCase(
                        "the log ends before the record, but the leader may still have it",
                        "unknown unseen/note*1",
                        AT_THE_END.formatted("lose-unflushed", 3)));
    }

    private static final String AT_THE_END = """
            header acks=1 idempotence=false
            observer: a 2 epoch=4 isr=2,3
            1: send a 10 @ 0
            1: send a 11 @ 1
            @12s
            nemesis: %1$s f1 begin %2$s
            nemesis: %1$s f1 witness seen
            nemesis: %1$s f1 end %2$s
            @30s
            3: end a=1
            4: assign-beginning a
            4: read a 0=10
            """;

    @TestFactory
    Stream<DynamicTest> anUncleanElection() {
        String elected = """
                header unclean-leader-election=true min-insync-replicas=1
                observer: a 1 epoch=4 isr=%1$s
                @10s
                1: send a 10 @ 0
                1: send a 11 @ 1
                @15s
                observer: a 1 epoch=4 isr=%1$s
                @20s
                observer: a 1 epoch=4 isr=1
                @30s
                observer: a 2 epoch=5 isr=2
                @40s
                1: send a 12 @ 1
                @50s
                3: end a=2
                4: assign-beginning a
                4: read a 0=10 1=12
                """;
        return Stream.of(
                historyCase(
                        "the new leader had left the ISR before the send",
                        "valid legal-loss/allowed*1",
                        elected.formatted("1")),
                historyCase("the new leader was in sync, so it had the record", LOST, elected.formatted("1,2")));
    }

    @TestFactory
    Stream<DynamicTest> retentionDeletesTheOldestRecords() {
        String read = """
                header retention=limited
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                @9s
                3: end a=3
                4: assign-beginning a
                """;
        String middle = """
                4: read a 0=10
                4: read a 2=12
                @12s
                6: assign-beginning a
                6: read a 0=10
                6: read a 2=12
                """;
        return Stream.of(
                historyCase(
                        "the record and all older ones are missing",
                        "valid legal-loss/allowed*2",
                        read + "4: read a 2=12"),
                historyCase("the record is missing, but an older one remains", LOST, read + middle));
    }

    @TestFactory
    Stream<DynamicTest> producersWithoutRetries() {
        String twice = "header idempotence=false retries=%s\n1: send a 10 @ 0\n2: read a 0=10 1=10\n";
        return Stream.of(
                historyCase("a retry may write twice", "unknown duplicate/allowed*1", twice.formatted("true")),
                historyCase(
                        "without retries there is no duplicate",
                        "invalid duplicate/violation*1",
                        twice.formatted("false")));
    }

    @TestFactory
    Stream<DynamicTest> reassignedReplica() {
        String moved = """
                observer: a 2 epoch=4 isr=2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                5: replica 3 a start=0 hw=2 0=10 1=11
                nemesis: reassign f1 begin %1$s
                nemesis: reassign f1 witness moved
                nemesis: reassign f1 end %1$s
                @9s
                5: replica 3 a start=0 hw=0 end=0
                @20s
                3: end a=2
                4: assign-beginning a
                4: read a 0=10 1=11
                """;
        return Stream.of(
                historyCase("the replica's log is recreated", "valid", moved.formatted("a")),
                historyCase(
                        "another partition was reassigned",
                        "invalid high-watermark-regression/violation*1 incomplete-isr-member/violation*1",
                        moved.formatted("b")));
    }

    @TestFactory
    Stream<DynamicTest> deletedTopic() {
        String history = "1: send a 10 @ 0\n2: read a 0=10\n@9s\n%s@10s\n";
        return Stream.of(
                historyCase(
                        "the topic is still missing after the heal",
                        LOST,
                        history.formatted("observer: a -1 exists=false\n")),
                historyCase("the topic exists", "valid", history.formatted("observer: a 1 epoch=1 isr=1\n")));
    }

    @TestFactory
    Stream<DynamicTest> historyWithoutSends() {
        String read = "header sends=false\n2: assign a\n2: read a 5=1 6=2 %s\n%s";
        return Stream.of(
                historyCase(
                        "the history has no sends: no phantoms",
                        "valid",
                        read.formatted("7=3", "4: assign a\n4: read a 7=3")),
                historyCase("a gap is undecided", "unknown int-poll-skip/undecided*1", read.formatted("9=3", "")),
                historyCase(
                        "a gap in which another reader found a record is a skip",
                        "invalid int-poll-skip/violation*1",
                        read.formatted("8=3", "4: assign a\n4: read a 6=2 7=4 8=3\n")),
                historyCase(
                        "backward steps are reported",
                        "invalid nonmonotonic-poll/violation*1",
                        read.formatted("", "2: read a 5=1\n")));
    }

    @TestFactory
    Stream<DynamicTest> commitsDependOnTheOffsetsTopic() {
        String lost = """
                header unclean-leader-election=true
                observer: a 2 epoch=4 isr=2,3
                observer: __consumer_offsets-0 2 epoch=4 isr=2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: subscribe t
                2: read a 0=10 1=11
                2: commits a=2
                @10s
                observer: %s 1 epoch=5 isr=1
                @20s
                3: subscribe t
                3: read a 0=10 1=11
                9: end a=2
                9: assign-beginning a
                9: read a 0=10 1=11
                """;
        return Stream.of(
                historyCase(
                        "the offsets topic had an unclean election",
                        "valid lost-commit/allowed*1",
                        lost.formatted("__consumer_offsets-0")),
                historyCase(
                        "only the data topic had an unclean election",
                        "invalid lost-commit/violation*1",
                        lost.formatted("a")));
    }
}
