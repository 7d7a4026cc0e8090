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

    private DynamicTest deposed(String claim, String kind, String target, String does, String expected) {
        return historyCase(claim, expected, DEPOSED.formatted(kind, target + does, target));
    }

    @TestFactory
    Stream<DynamicTest> anOldLeaderThatHasNotHeardOfItsSuccessor() {
        return Stream.of(
                deposed("it was cut off", "isolate", "101>2", "", ALLOWED),
                deposed("another broker was", "isolate", "101>3", "", STALE),
                deposed("it was paused", "pause", "2", "", ALLOWED),
                deposed("another topic got a new setting", "config", "topic payments", "", STALE),
                deposed("a client's link closed slowly", "slow-close", "client>2", "", STALE),
                deposed("an unknown fault kind", "solar-flare", "2", "", STALE),
                deposed(
                        "the same, and the event declares its effects",
                        "solar-flare",
                        "2",
                        " effects controller-partition=2",
                        ALLOWED),
                deposed("the event declares a different effect", "isolate", "101>2", " effects partition=101>2", STALE),
                deposed("it was shutting down a while ago", "stop", "2", "", ALLOWED),
                deposed("it was dead", "kill", "2", "", STALE));
    }

    /**
     * Leader 2 is isolated from its deposition at 12 s until 20 s. A second fault lasts until 31 s, and then a client
     * sends a request.
     */
    private DynamicTest twoFaults(String claim, String begin, String fault, String beforeQuestion, String expected) {
        return historyCase(claim, expected, """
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
                        begin, fault.split(" ", -1)[0], fault.split(" ", -1)[1], beforeQuestion));
    }

    @TestFactory
    Stream<DynamicTest> faultsThatKeepTheNewsFromItOneAfterTheOther() {
        String killed = "kill controller-101";
        return Stream.of(
                twoFaults("it is paused next", "", "pause 2", "", ALLOWED),
                twoFaults("the controller is paused next", "", "pause controller-101", "", ALLOWED),
                twoFaults("and resumed long ago", "", "pause controller-101", "@40s", STALE),
                twoFaults("the controller still starts", "", killed, "@40s", ALLOWED),
                twoFaults("it has long started", "", killed, "@70s", STALE),
                twoFaults(
                        "the old leader is in sync again",
                        "",
                        killed,
                        "@35s\nobserver: a 3 epoch=5 isr=2,3\n@40s",
                        STALE),
                twoFaults("it has reported that it is a follower", "", killed, "observer: a 2 follower\n@40s", STALE),
                twoFaults("another has", "", killed, "observer: a 1 follower\n@40s", ALLOWED),
                twoFaults("there was time for the metadata in between", "@30s", killed, "", STALE),
                twoFaults("another broker is killed", "", "kill broker-1", "", STALE));
    }

    @TestFactory
    Stream<DynamicTest> anElectionThatTheObserverSeesAfterTheQuestion() {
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
                historyCase("at once, so that it may have been held before", ALLOWED, seenAt.formatted("")),
                historyCase("seconds later", STALE, seenAt.formatted("@14s")));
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
                        "another leads that never had it",
                        "valid legal-loss/allowed*1",
                        BY_LEADER_ALONE.formatted("", 1, 2, "1=12")),
                historyCase(
                        "a client had read it, so the others had it",
                        "invalid vanished-read/violation*1",
                        BY_LEADER_ALONE.formatted("6: read a 0=10 1=11", 1, 2, "1=12")),
                historyCase(
                        "an end offset had covered it, so the others had it",
                        LOST,
                        BY_LEADER_ALONE.formatted("6: end a=2", 1, 2, "1=12")),
                historyCase(
                        "a follower's high watermark had covered it, so the others had it",
                        LOST,
                        BY_LEADER_ALONE.formatted("5: replica 3 a start=0 hw=2 0=10 1=11", 1, 2, "1=12")),
                historyCase(
                        "a later record of the old leader is still there",
                        LOST,
                        BY_LEADER_ALONE.formatted("1: send a 13 @ 2", 3, 4, "2=13 3=12")),
                historyCase(
                        "the leader before it is elected again, with its longer log",
                        "valid legal-loss/allowed*1",
                        """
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
                        "the log ends before it, and its leader has lost its disk",
                        "valid legal-loss/allowed*1",
                        AT_THE_END.formatted("lose-unflushed", 2)),
                historyCase(
                        "the log ends before it, and its leader may still have it",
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
                historyCase("the new leader had left before", "valid legal-loss/allowed*1", elected.formatted("1")),
                historyCase("the new leader was in sync, so it had the record", LOST, elected.formatted("1,2")));
    }

    @TestFactory
    Stream<DynamicTest> retentionTakesTheOldest() {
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
                historyCase("it and what is older", "valid legal-loss/allowed*2", read + "4: read a 2=12"),
                historyCase("it, while something older stays", LOST, read + middle));
    }

    @TestFactory
    Stream<DynamicTest> producersThatNeverSendAgain() {
        String twice = "header idempotence=false retries=%s\n1: send a 10 @ 0\n2: read a 0=10 1=10\n";
        return Stream.of(
                historyCase("a retry may write twice", "unknown duplicate/allowed*1", twice.formatted("true")),
                historyCase(
                        "without retries there is no duplicate",
                        "invalid duplicate/violation*1",
                        twice.formatted("false")));
    }

    @TestFactory
    Stream<DynamicTest> aReplicaThatWasTakenOffThePartition() {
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
                historyCase("its log is recreated", "valid", moved.formatted("a")),
                historyCase(
                        "another partition's was",
                        "invalid high-watermark-regression/violation*1",
                        moved.formatted("b")));
    }

    @TestFactory
    Stream<DynamicTest> aTopicThatIsGone() {
        String gone = "1: send a 10 @ 0\n2: read a 0=10\n@9s\n%s@10s\n";
        return Stream.of(
                historyCase(
                        "it is still missing after the heal", LOST, gone.formatted("observer: a -1 exists=false\n")),
                historyCase("it is there", "valid", gone.formatted("observer: a 1 epoch=1 isr=1\n")));
    }

    @TestFactory
    Stream<DynamicTest> aHistoryWithoutTheProducersSide() {
        String read = "header sends=false\n2: assign a\n2: read a 5=1 6=2 %s\n%s";
        return Stream.of(
                historyCase("the history has no sends: no phantoms", "valid", read.formatted("7=3", "")),
                historyCase("a gap is noted", "valid int-poll-skip/note*1", read.formatted("9=3", "")),
                historyCase(
                        "what another found in it is a skip",
                        "invalid int-poll-skip/violation*1",
                        read.formatted("8=3", "4: assign a\n4: read a 6=2 7=4 8=3\n")),
                historyCase(
                        "backward steps are reported",
                        "invalid nonmonotonic-poll/violation*1",
                        read.formatted("", "2: read a 5=1\n")));
    }

    @TestFactory
    Stream<DynamicTest> whatAGroupCommittedLiesInATopicOfItsOwn() {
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
                historyCase("it lost its end", "valid lost-commit/allowed*1", lost.formatted("__consumer_offsets-0")),
                historyCase("the records' own topic did", "invalid lost-commit/violation*1", lost.formatted("a")));
    }
}
