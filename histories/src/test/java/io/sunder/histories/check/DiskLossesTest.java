package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.finalRead;

import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests which disk faults allow the loss of a record. The record was on brokers 2 and 3, which were in sync. */
class DiskLossesTest extends LossCases {
    private static final String ONLY_LEADER_IN_ISR = "observer: a 2 epoch=4 isr=2\n";
    private static final String FULL_ISR = "observer: a 2 epoch=4 isr=2,3\n";

    private static String lost(String kind, String id, int node) {
        return "nemesis: %1$s %2$s begin %3$s\nnemesis: %1$s %2$s witness gone\nnemesis: %1$s %2$s end %3$s\n"
                .formatted(kind, id, node);
    }

    /** The follower loses its data, and then the leader does. */
    private DynamicTest twoDisks(String title, String kind, String between, String expected) {
        return loss(
                title,
                "min-insync-replicas=2",
                lost(kind, "f1", 3) + between + "@18s\n" + lost(kind, "f2", 2),
                expected);
    }

    @TestFactory
    Stream<DynamicTest> oneDisk() {
        String one = "min-insync-replicas=1";
        return Stream.of(
                loss("a broker that never had the record is wiped", one, lost("wipe", "f1", 1), LOST),
                loss("only the follower is wiped", one, lost("wipe", "f1", 3), LOST),
                loss("the leader is wiped while a follower is in sync", one, lost("wipe", "f1", 2), LOST),
                loss("the last ISR member is wiped", one, ONLY_LEADER_IN_ISR + lost("wipe", "f1", 2), LEGAL),
                loss(
                        "the last ISR member loses data while another replica is eligible",
                        "min-insync-replicas=2",
                        ONLY_LEADER_IN_ISR + lost("lose-unflushed", "f1", 2),
                        LOST),
                loss(
                        "the last ISR member loses data, without eligible leader replicas",
                        "min-insync-replicas=2 eligible-leader-replicas=false",
                        ONLY_LEADER_IN_ISR + lost("lose-unflushed", "f1", 2),
                        LEGAL),
                loss(
                        "an optional wipe without a witness",
                        one,
                        ONLY_LEADER_IN_ISR + "nemesis: wipe f1 begin 2 ?\nnemesis: wipe f1 end 2 ?\n",
                        LOST),
                loss(
                        "an optional wipe with a witness",
                        one,
                        ONLY_LEADER_IN_ISR
                                + "nemesis: wipe f1 begin 2 ?\nnemesis: wipe f1 witness gone\nnemesis: wipe f1 end 2 ?\n",
                        LEGAL),
                loss("acks=1, the leader is wiped", "acks=1 min-insync-replicas=1", lost("wipe", "f1", 2), LEGAL),
                loss(
                        "acks=1, the leader's wipe has no witness",
                        "acks=1 min-insync-replicas=1",
                        "nemesis: wipe f1 begin 2 ?\nnemesis: wipe f1 end 2 ?\n",
                        LOST),
                loss(
                        "a wiped broker outside the ISR is elected",
                        "unclean-leader-election=true",
                        lost("wipe", "f1", 3) + "@14s\n" + ONLY_LEADER_IN_ISR + "@16s\nobserver: a 3 epoch=5 isr=3\n",
                        LEGAL),
                loss(
                        "a wiped broker catches up before its unclean election",
                        "unclean-leader-election=true",
                        lost("wipe", "f1", 3) + ONLY_LEADER_IN_ISR + "@14s\n" + FULL_ISR + "@16s\n" + ONLY_LEADER_IN_ISR
                                + "@18s\nobserver: a 3 epoch=5 isr=3\n",
                        LOST));
    }

    /** The ISR shrinks unobserved, as when the other brokers are paused and the controller fences them one by one. */
    @TestFactory
    Stream<DynamicTest> isrShrinksUnobserved() {
        String one = "min-insync-replicas=1";
        String wiped = lost("wipe", "f1", 3) + "@17s\n";
        String empty = "observer: a -1 epoch=6 isr=\n@18s\n";
        String leads = "observer: a 3 epoch=7 isr=3\n";
        return Stream.of(
                loss("the wiped broker was the last ISR member, and is elected", one, wiped + empty + leads, LEGAL),
                loss("the empty ISR is not observed either", one, wiped + leads, LEGAL),
                loss(
                        "the wiped broker remains in the ISR, as before Kafka 4.1",
                        one,
                        wiped + "observer: a -1 epoch=5 isr=3\n" + leads,
                        LEGAL),
                loss(
                        "a resumed broker first reports stale metadata",
                        one,
                        wiped + "observer: a 3 epoch=5 isr=2,3\n" + empty + leads,
                        LEGAL),
                loss("another replica was still eligible", "min-insync-replicas=2", wiped + empty + leads, LOST),
                loss(
                        "another broker was observed as the last ISR member",
                        one,
                        wiped + ONLY_LEADER_IN_ISR + empty + leads,
                        LOST),
                loss(
                        "another broker was the last ISR member before the wipe",
                        one,
                        ONLY_LEADER_IN_ISR + wiped + empty + leads,
                        LOST),
                loss(
                        "an intact broker is elected, but the wiped one may have led before",
                        one,
                        wiped + empty + "observer: a 2 epoch=7 isr=2\n",
                        "unknown lost-write/undecided*1"),
                loss(
                        "the wiped broker stays in the ISR and is elected",
                        one,
                        wiped + "observer: a 3 epoch=7 isr=2,3\n",
                        LOST),
                loss(
                        "the wiped broker stays in the ISR until the leader leaves",
                        one,
                        wiped + "observer: a 3 epoch=5 isr=3\n",
                        LOST));
    }

    /** Broker 3 is out of the ISR. It exposes its old log once more, and then follows the wiped leader. */
    @TestFactory
    Stream<DynamicTest> delayedTruncationAfterAWipe() {
        String history = """
                header min-insync-replicas=1
                observer: a 2 epoch=4 isr=2
                %s
                5: replica 3 a start=0 hw=1 0=10
                9: read a 0=10
                1: send a 11 @ 0
                5: replica 3 a start=0 hw=1 0=11
                8: end a=1
                7: assign-beginning a
                7: read a 0=11
                """;
        String sent = "1: send a 10 @ 0\n";
        String wiped = "@10s\n" + lost("wipe", "f1", 2) + "@20s\n";
        return Stream.of(
                historyCase(
                        "the record was sent before the wipe",
                        "valid vanished-read/allowed*1 committed-truncation/allowed*1",
                        history.formatted(sent + wiped)),
                historyCase(
                        "the record was sent after the wipe",
                        "invalid vanished-read/violation*1 committed-truncation/violation*1",
                        history.formatted(wiped + sent)));
    }

    @TestFactory
    Stream<DynamicTest> consecutiveDiskFaults() {
        return Stream.of(
                twoDisks(
                        "the second wipe occurs after the first broker caught up",
                        "wipe",
                        ONLY_LEADER_IN_ISR + FULL_ISR,
                        LOST),
                loss(
                        "the first broker was wiped outside the ISR, and caught up",
                        "min-insync-replicas=2",
                        ONLY_LEADER_IN_ISR + "@13s\n" + lost("wipe", "f1", 3) + "@15s\n" + FULL_ISR + "@18s\n"
                                + lost("wipe", "f2", 2),
                        LOST),
                twoDisks("the second wipe occurs before the first broker caught up", "wipe", ONLY_LEADER_IN_ISR, LEGAL),
                twoDisks(
                        "a broker cuts off its corrupted data, and catches up",
                        "corrupt",
                        ONLY_LEADER_IN_ISR + FULL_ISR,
                        LOST));
    }

    @TestFactory
    Stream<DynamicTest> aWipeExplainsOnlyALostSuffix() {
        String history = """
                header min-insync-replicas=1
                observer: a 2 epoch=4 isr=2
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                @10s
                """ + lost("wipe", "f1", 2) + """
                @30s
                3: end a=%s
                4: assign-beginning a
                4: read a %s
                """;
        return Stream.of(
                historyCase(
                        "a gap in the middle of the log",
                        "invalid lost-write/violation*1",
                        history.formatted(3, "0=10 2=12")),
                historyCase(
                        "the end of the log is missing", "valid legal-loss/allowed*2", history.formatted(1, "0=10")));
    }

    @Test
    void aCrashCutsOffACorruptSegmentOnlyIfNoReadHasShownItIntact() {
        String history = """
                header replication-factor=1 min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                %s
                controller: a -1 epoch=1 isr=1
                controller: a 1 epoch=2 isr=1
                observer: a 1 epoch=2 isr=1
                1: send a 11 @ 1
                %s
                controller: a 1 epoch=2 isr=1
                nemesis: kill f2 begin 1
                nemesis: kill f2 witness gone
                controller: a -1 epoch=3 isr=1
                nemesis: kill f2 end 1
                controller: a 1 epoch=4 isr=1
                1: send a 20 @ 0
                """ + finalRead(1, "0=20");
        String corrupted = lost("corrupt", "f1", 1);
        expectOutcome(Outcome.VALID, history.formatted(corrupted, ""));
        expectOutcome(Outcome.INVALID, history.formatted(corrupted, "5: replica 1 a start=0 hw=2 end=2 0=10 1=11"));
        expectOutcome(Outcome.INVALID, history.formatted("", "") + corrupted);
    }
}
