package io.sunder.testkit.metamorphic;

import static io.sunder.histories.verdict.Verdict.Outcome.INVALID;
import static io.sunder.histories.verdict.Verdict.Outcome.VALID;

import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.testkit.history.JsonHistory;
import java.util.List;

/** Small histories whose verdict depends on faults and elections, mostly in pairs of a legal one and a violation. */
final class FaultHistories {
    record Example(String name, Outcome outcome, String text) {
        JsonHistory history() {
            return JsonHistory.parse(HistoryText.lines(text));
        }
    }

    private static final String START = """
            observer: t-0 1 epoch=0 isr=1,2,3
            1: send t-0 10 @ 0
            """;

    private static final String ACKS_1 = "header acks=1 idempotence=false\n" + START;
    private static final String ACKS_ALL = "header acks=all\n" + START;

    private static final String LEADER_KILLED = """
            nemesis: kill f1 begin broker-1 effects crash=1
            nemesis: kill f1 witness gone
            @2s
            observer: t-0 2 epoch=1 isr=2,3
            nemesis: kill f1 end broker-1
            observer: t-0 2 epoch=1 isr=1,2,3
            """;

    /** Value 11 was acknowledged at offset 1, which value 12 now takes. */
    private static final String REPLACED = "2: send t-0 12 @ 1\n" + finalRead(2, "0=10 1=12");

    private static final String LEADER_CUT_OFF = """
            header acks=all
            observer: t-0 1 epoch=0 isr=1,2,3
            1: send t-0 10 @ 0
            nemesis: cut f1 begin 1>101 effects partition=1>101,controller-partition=1
            nemesis: cut f1 witness cut
            @3s
            observer: t-0 2 epoch=1 isr=2,3
            1: send t-0 11 @ 1
            """;

    private static final String GROUP = """
            header assignment=subscribe
            observer: t-0 1 epoch=0 isr=1,2,3
            observer: __consumer_offsets-0 3 epoch=0 isr=1,2,3
            1: send t-0 10 @ 0
            1: send t-0 11 @ 1
            2: subscribe t
            """;

    private static final String UNCLEAN = "header unclean-leader-election=true min-insync-replicas=1\n" + START;

    private static final String SECOND = "1: send t-0 11 @ 1\n";

    static final List<Example> ALL = List.of(
            new Example("acks=1, tail lost in an election", VALID, ACKS_1 + SECOND + LEADER_KILLED + REPLACED),
            new Example("acks=all, tail lost in an election", INVALID, ACKS_ALL + SECOND + LEADER_KILLED + REPLACED),
            new Example("acks=1, tail lost without an election", INVALID, ACKS_1 + SECOND + REPLACED),
            new Example(
                    "acks=1, lost after an end offset covered it",
                    INVALID,
                    ACKS_1 + SECOND + "3: end t-0=2\n" + LEADER_KILLED + REPLACED),
            new Example(
                    "acks=1, hole just before an election",
                    INVALID,
                    ACKS_1 + SECOND + "1: send t-0 12 @ 2\n" + LEADER_KILLED + finalRead(3, "0=10 2=12")),
            new Example(
                    "stale end offset of a deposed leader", VALID, LEADER_CUT_OFF + """
                    @60s
                    3: end t-0=1
                    nemesis: cut f1 end 1>101
                    """ + finalRead(2, "0=10 1=11")),
            new Example(
                    "stale end offset after the deposed leader followed",
                    INVALID,
                    LEADER_CUT_OFF + """
                    nemesis: cut f1 end 1>101
                    observer: t-0 1 follower
                    observer: t-0 2 epoch=1 isr=1,2,3
                    1: send t-0 12 @ 2
                    3: end t-0=1
                    """ + finalRead(3, "0=10 1=11 2=12")),
            new Example(
                    "stale end offset while the deposed leader is paused",
                    INVALID,
                    ACKS_ALL + """
                    nemesis: pause f1 begin broker-1 effects pause=1
                    nemesis: pause f1 witness paused
                    observer: t-0 2 epoch=1 isr=2,3
                    1: send t-0 11 @ 1
                    3: end t-0=1
                    @9s
                    nemesis: pause f1 end broker-1
                    """ + finalRead(2, "0=10 1=11")),
            new Example(
                    "stale end offset while a controller is down", VALID, ACKS_ALL + """
                    observer: t-0 2 epoch=1 isr=2,3
                    nemesis: kill f1 begin controller-101 effects crash=101
                    nemesis: kill f1 witness gone
                    1: send t-0 11 @ 1
                    @5s
                    3: end t-0=1
                    nemesis: kill f1 end controller-101
                    """ + finalRead(2, "0=10 1=11")),
            new Example(
                    "unclean election of a replica that lacks the record",
                    VALID,
                    UNCLEAN + """
                    observer: t-0 1 epoch=0 isr=1
                    """ + SECOND + LEADER_KILLED + REPLACED),
            new Example(
                    "unclean election of a replica that had the record",
                    INVALID,
                    UNCLEAN + SECOND + """
                    observer: t-0 1 epoch=0 isr=1,2
                    observer: t-0 1 epoch=0 isr=1
                    """ + LEADER_KILLED + REPLACED),
            new Example(
                    "all disks wiped",
                    VALID,
                    ACKS_ALL + wipe("crash=1,crash=2,crash=3,data-loss=1,data-loss=2,data-loss=3", 2)),
            new Example("the disk of the old leader wiped", INVALID, ACKS_ALL + wipe("crash=1,data-loss=1", 2)),
            new Example("the disk of a follower wiped", INVALID, ACKS_ALL + wipe("crash=3,data-loss=3", 1)),
            new Example(
                    "replicas differ after an unclean election",
                    INVALID,
                    UNCLEAN + """
                    observer: t-0 1 epoch=0 isr=1
                    """ + SECOND + LEADER_KILLED + REPLACED + """
                    5: replica 1 t-0 start=0 hw=2 0=10 1=11
                    6: replica 2 t-0 start=0 hw=2 0=10 1=12
                    """),
            new Example(
                    "a member that is cut off from its coordinator goes back",
                    VALID,
                    GROUP + """
                    2: read t-0 0=10 1=11
                    nemesis: cut f1 begin client>3 effects partition=client>3
                    nemesis: cut f1 witness cut
                    @50s
                    nemesis: cut f1 end client>3
                    2: read t-0 0=10 1=11
                    """ + finalRead(2, "0=10 1=11")),
            new Example("the only member goes back without a fault", INVALID, GROUP + """
                    2: read t-0 0=10 1=11
                    2: read t-0 0=10 1=11
                    """ + finalRead(2, "0=10 1=11")),
            new Example("a commit is lost in a clean election", INVALID, GROUP + """
                    2: rebalanced t-0=0
                    2: read t-0 0=10 1=11
                    2: commits t-0=2
                    2: rebalanced -t-0
                    observer: __consumer_offsets-0 2 epoch=1 isr=1,2,3
                    2: rebalanced t-0=0
                    2: read t-0 0=10 1=11
                    """ + finalRead(2, "0=10 1=11")));

    private FaultHistories() {}

    /** Returns the events of a wipe after which the log starts again at offset 0. */
    private static String wipe(String effects, int newLeader) {
        return """
                nemesis: wipe f1 begin brokers effects %s
                nemesis: wipe f1 witness empty
                @4s
                nemesis: wipe f1 end brokers
                observer: t-0 %d epoch=1 isr=%2$d
                observer: t-0 %2$d epoch=1 isr=1,2,3
                2: send t-0 12 @ 0
                """.formatted(effects, newLeader) + finalRead(1, "0=12");
    }

    private static String finalRead(long endOffset, String records) {
        return "9: assign-beginning t-0\n9: end t-0=" + endOffset + "\n9: read t-0 " + records + "\n";
    }
}
