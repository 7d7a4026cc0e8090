package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * A fault allows an anomaly only if it affected the relevant leader or replicas at the relevant time. Each allowed case
 * is paired with a similar violation.
 */
class FaultAllowancesTest extends HistoryCases {
    private static final String STALE = "invalid stale-end-offset/violation*1";
    private static final String ALLOWED = "valid stale-end-offset/allowed*1";
    private static final String LOST = "invalid lost-write/violation*1";

    /**
     * Leader 2 is deposed at 12 s during a fault. At 14 s, a client receives an end offset below a record of the new
     * leader.
     */
    private static final String DEPOSED = """
            observer: a 2 epoch=4 isr=2,3
            1: send a 10 @ 0
            @11s
            nemesis: %1$s f1 begin %2$s
            nemesis: %1$s f1 witness seen
            @12s
            observer: a 3 epoch=5 isr=3
            @14s
            1: send a 11 @ 1
            5: end a=1
            @20s
            nemesis: %1$s f1 end %3$s
            @30s
            4: assign-beginning a
            4: read a 0=10 1=11
            """;

    private DynamicTest deposed(String title, String kind, String target, String effects, String expected) {
        return historyCase(title, expected, DEPOSED.formatted(kind, target + effects, target));
    }

    @TestFactory
    Stream<DynamicTest> deposedLeaderWithStaleMetadata() {
        return Stream.of(
                deposed("the old leader is isolated", "isolate", "101>2", "", ALLOWED),
                deposed("another broker is isolated", "isolate", "101>3", "", STALE),
                deposed("the old leader is paused", "pause", "2", "", ALLOWED),
                deposed("another topic is reconfigured", "config", "topic payments", "", STALE),
                deposed("a client link closes slowly", "slow-close", "client>2", "", STALE),
                deposed("an unknown fault kind", "solar-flare", "2", "", STALE),
                deposed(
                        "an unknown fault kind that declares its effects",
                        "solar-flare",
                        "2",
                        " effects controller-partition=2",
                        ALLOWED),
                deposed("the event declares a different effect", "isolate", "101>2", " effects partition=101>2", STALE),
                deposed("the old leader is shutting down", "stop", "2", "", ALLOWED),
                deposed("the old leader is dead", "kill", "2", "", STALE));
    }

    /**
     * Leader 2 is isolated from its deposition at 12 s until 20 s. A second fault lasts until 31 s, and then a client
     * sends a request.
     */
    private DynamicTest twoFaults(
            String title, String betweenFaults, String fault, String beforeRequest, String expected) {
        return historyCase(title, expected, """
                observer: a 2 epoch=4 isr=2,3
                1: send a 10 @ 0
                @11s
                nemesis: isolate f1 begin 101>2
                nemesis: isolate f1 witness seen
                @12s
                observer: a 3 epoch=5 isr=3
                @14s
                1: send a 11 @ 1
                @20s
                nemesis: isolate f1 end 101>2
                %1$s
                nemesis: %2$s f2 begin %3$s
                nemesis: %2$s f2 witness seen
                @31s
                nemesis: %2$s f2 end %3$s
                %4$s
                5: end a=1
                @90s
                4: assign-beginning a
                4: read a 0=10 1=11
                """.formatted(
                        betweenFaults, fault.split(" ", -1)[0], fault.split(" ", -1)[1], beforeRequest));
    }

    @TestFactory
    Stream<DynamicTest> consecutiveFaultsDelayTheMetadata() {
        String killed = "kill controller-101";
        return Stream.of(
                twoFaults("the old leader is paused next", "", "pause 2", "", ALLOWED),
                twoFaults("the controller is paused next", "", "pause controller-101", "", ALLOWED),
                twoFaults("the controller was resumed long ago", "", "pause controller-101", "@40s", STALE),
                twoFaults("the controller is still starting", "", killed, "@40s", ALLOWED),
                twoFaults("the controller was restarted long ago", "", killed, "@70s", STALE),
                twoFaults(
                        "the old leader is in sync again",
                        "",
                        killed,
                        "@35s\nobserver: a 3 epoch=5 isr=2,3\n@40s",
                        STALE),
                twoFaults(
                        "the old leader has reported that it is a follower",
                        "",
                        killed,
                        "observer: a 2 follower\n@40s",
                        STALE),
                twoFaults(
                        "another broker has reported that it is a follower",
                        "",
                        killed,
                        "observer: a 1 follower\n@40s",
                        ALLOWED),
                twoFaults("the metadata could propagate between the faults", "@30s", killed, "", STALE),
                twoFaults("another broker is killed", "", "kill broker-1", "", STALE));
    }

    @TestFactory
    Stream<DynamicTest> electionObservedAfterTheRequest() {
        String seenAt = """
                observer: a 2 epoch=4 isr=2,3
                1: send a 10 @ 0
                @12s
                1: send a 11 @ 1
                5: end a=1
                %s
                observer: a 3 epoch=5 isr=3
                @30s
                4: assign-beginning a
                4: read a 0=10 1=11
                """;
        return Stream.of(
                historyCase("observed immediately, so it may precede the request", ALLOWED, seenAt.formatted("")),
                historyCase("observed seconds later", STALE, seenAt.formatted("@14s")));
    }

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
                        "invalid high-watermark-regression/violation*1",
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
                historyCase("the history has no sends: no phantoms", "valid", read.formatted("7=3", "")),
                historyCase("a gap is noted", "valid int-poll-skip/note*1", read.formatted("9=3", "")),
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
