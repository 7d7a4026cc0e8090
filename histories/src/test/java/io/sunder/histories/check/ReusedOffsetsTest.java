package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tests reused offsets and deposed leaders under different contracts. */
class ReusedOffsetsTest extends HistoryCases {
    @TestFactory
    Stream<DynamicTest> reusedOffsets() {
        return Stream.of(
                historyCase(
                        "acks=1: a record of the new leader replaces an acknowledged record",
                        "valid legal-loss/allowed*1",
                        """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        observer: a 3 epoch=5 isr=3
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("acks=1 without an election: a violation", "invalid lost-write/violation*1", """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase(
                        "acks=1: a record that was read must survive an election",
                        "invalid vanished-read/violation*1",
                        """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        observer: a 3 epoch=5 isr=3
                        1: send a 12 @ 2
                        3: end a=3
                        4: assign-beginning a
                        4: read a 0=10 2=12
                        """),
                historyCase(
                        "a record may be read and lost before its acknowledgement",
                        "unknown inconsistent-offsets/allowed*1",
                        """
                        header unclean-leader-election=true
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10
                        2: read a 0=10
                        observer: a 1 epoch=5 isr=1
                        1: ok 0
                        3: send a 11 @ 0
                        4: read a 0=11
                        """),
                historyCase(
                        "an unclean election may lose a record that was read", "valid vanished-read/allowed*1", """
                        header unclean-leader-election=true
                        observer: a 2 epoch=4 isr=2
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        observer: a 3 epoch=5 isr=3
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase(
                        "an unclean election may lower end offsets",
                        "valid vanished-read/allowed*1 end-offset-regression/allowed*1 stale-end-offset/allowed*1",
                        """
                        header unclean-leader-election=true
                        observer: a 2 epoch=4 isr=2
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        7: send a 13
                        5: end a=4
                        2: read a 0=10 1=11
                        observer: a 3 epoch=5 isr=3
                        7: info
                        5: end a=3
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase(
                        "acks=1: a smaller offset after an election",
                        "unknown realtime-reorder/allowed*1 unseen/note*1",
                        """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 5
                        observer: a 3 epoch=5 isr=3
                        2: send a 11 @ 3
                        6: read a 3=11
                        """),
                historyCase(
                        "sequential sends keep their order even without idempotence",
                        "invalid nonmonotonic-send/violation*1",
                        """
                        header idempotence=false
                        1: send a 10 @ 1
                        1: send a 11 @ 0
                        2: read a 0=11 1=10
                        """),
                historyCase(
                        "an isolated old leader may return a stale response", "valid stale-end-offset/allowed*1", """
                        header min=1
                        observer: a 2 epoch=4 isr=2,3
                        nemesis: isolate f1 begin 2
                        nemesis: isolate f1 witness 100 bytes held
                        observer: a 3 epoch=5 isr=3
                        1: send a 10 @ 0
                        5: end a=0
                        nemesis: isolate f1 end 2
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """));
    }

    /**
     * The ISR change that completes a reassignment can also elect a leader, from which the new member has not fetched.
     */
    @TestFactory
    Stream<DynamicTest> membersThatJoinWithAnElection() {
        String history = """
                header acks=1
                observer: a 3 epoch=0 isr=1,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                observer: a 1 epoch=1 isr=%s
                observer: a 1 epoch=1 isr=1,3,4
                1: send a 12 @ 1
                observer: a 1 epoch=1 isr=1,3,4
                observer: a 4 epoch=2 isr=1,3,4
                3: end a=2
                4: assign-beginning a
                4: read a 0=10 1=11
                """;
        return Stream.of(
                historyCase(
                        "the member may still have the old log",
                        "valid legal-loss/allowed*1",
                        history.formatted("1,4")),
                historyCase(
                        "a member that joined later has truncated that log",
                        "invalid lost-write/violation*1",
                        history.formatted("1")));
    }

    @TestFactory
    Stream<DynamicTest> killedOldLeaders() {
        String history = """
                header min=1
                observer: a 2 epoch=4 isr=2,3
                @5s
                nemesis: isolate f1 begin 2
                nemesis: isolate f1 witness 100 bytes held
                @10s
                observer: a 3 epoch=5 isr=3
                1: send a 10 @ 0
                @%s
                5: end a=0
                @10.5s
                nemesis: kill f2 begin 2
                nemesis: kill f2 witness dead
                @%s
                nemesis: kill f2 end 2
                nemesis: isolate f1 end 2
                3: end a=1
                4: assign-beginning a
                4: read a 0=10
                """;
        String after = history.replace("@10.5s\nnemesis: kill f2 begin 2\nnemesis: kill f2 witness dead\n", "")
                .replace("@%s\n5: end", "@10.2s\nnemesis: kill f2 begin 2\nnemesis: kill f2 witness dead\n@%s\n5: end");
        return Stream.of(
                historyCase(
                        "an old leader may respond before it is killed",
                        "valid stale-end-offset/allowed*1",
                        history.formatted("10.2s", "12s")),
                historyCase(
                        "an old leader that was killed before the request cannot respond",
                        "invalid stale-end-offset/violation*1",
                        after.formatted("11.6s", "12s")));
    }
}
