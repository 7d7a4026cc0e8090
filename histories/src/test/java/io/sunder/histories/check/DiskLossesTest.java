package io.sunder.histories.check;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Tests which disk faults allow the loss of a record. The record was on brokers 2 and 3, which were in sync. */
class DiskLossesTest extends LossCases {
    private static final String ALONE = "observer: a 2 epoch=4 isr=2\n";
    private static final String BACK = "observer: a 2 epoch=4 isr=2,3\n";

    private static String lost(String kind, String id, int node) {
        return "nemesis: %1$s %2$s begin %3$s\nnemesis: %1$s %2$s witness gone\nnemesis: %1$s %2$s end %3$s\n"
                .formatted(kind, id, node);
    }

    /** The follower loses its data, and then the leader does. */
    private DynamicTest twoDisks(String claim, String kind, String between, String expected) {
        return loss(
                claim,
                "min-insync-replicas=2",
                lost(kind, "f1", 3) + between + "@18s\n" + lost(kind, "f2", 2),
                expected);
    }

    @TestFactory
    Stream<DynamicTest> oneDisk() {
        String one = "min-insync-replicas=1";
        return Stream.of(
                loss("a broker that never had the record", one, lost("wipe", "f1", 1), LOST),
                loss("the follower's, while the leader keeps its own", one, lost("wipe", "f1", 3), LOST),
                loss("the leader's, while a follower is in sync", one, lost("wipe", "f1", 2), LOST),
                loss("the last one in sync", one, ALONE + lost("wipe", "f1", 2), LEGAL),
                loss(
                        "the last one in sync, while the other is still eligible",
                        "min-insync-replicas=2",
                        ALONE + lost("lose-unflushed", "f1", 2),
                        LOST),
                loss(
                        "the same before there were eligible leader replicas",
                        "min-insync-replicas=2 eligible-leader-replicas=false",
                        ALONE + lost("lose-unflushed", "f1", 2),
                        LEGAL),
                loss(
                        "an optional wipe without a witness",
                        one,
                        ALONE + "nemesis: wipe f1 begin 2 ?\nnemesis: wipe f1 end 2 ?\n",
                        LOST),
                loss(
                        "an optional wipe with a witness",
                        one,
                        ALONE + "nemesis: wipe f1 begin 2 ?\nnemesis: wipe f1 witness gone\nnemesis: wipe f1 end 2 ?\n",
                        LEGAL),
                loss(
                        "that of a leader that alone acknowledged",
                        "acks=1 min-insync-replicas=1",
                        lost("wipe", "f1", 2),
                        LEGAL),
                loss(
                        "the same, but the wipe has no witness",
                        "acks=1 min-insync-replicas=1",
                        "nemesis: wipe f1 begin 2 ?\nnemesis: wipe f1 end 2 ?\n",
                        LOST),
                loss(
                        "that of a new leader from outside the ISR",
                        "unclean-leader-election=true",
                        lost("wipe", "f1", 3) + "@14s\n" + ALONE + "@16s\nobserver: a 3 epoch=5 isr=3\n",
                        LEGAL),
                loss(
                        "the same, refilled in between",
                        "unclean-leader-election=true",
                        lost("wipe", "f1", 3) + ALONE + "@14s\n" + BACK + "@16s\n" + ALONE
                                + "@18s\nobserver: a 3 epoch=5 isr=3\n",
                        LOST));
    }

    /** The ISR shrinks unobserved, as when the other brokers are paused and the controller fences them one by one. */
    @TestFactory
    Stream<DynamicTest> theIsrShrinksWhileNoBrokerAnswers() {
        String one = "min-insync-replicas=1";
        String wiped = lost("wipe", "f1", 3) + "@17s\n";
        String empty = "observer: a -1 epoch=6 isr=\n@18s\n";
        String leads = "observer: a 3 epoch=7 isr=3\n";
        return Stream.of(
                loss("the wiped one was the last, and leads", one, wiped + empty + leads, LEGAL),
                loss("no client saw the empty ISR either", one, wiped + leads, LEGAL),
                loss(
                        "it is left in the ISR, as before Kafka 4.1",
                        one,
                        wiped + "observer: a -1 epoch=5 isr=3\n" + leads,
                        LEGAL),
                loss(
                        "a resumed broker first reports stale metadata",
                        one,
                        wiped + "observer: a 3 epoch=5 isr=2,3\n" + empty + leads,
                        LEGAL),
                loss("another was still eligible", "min-insync-replicas=2", wiped + empty + leads, LOST),
                loss("another was seen to be the last", one, wiped + ALONE + empty + leads, LOST),
                loss("the same, before the disk went", one, ALONE + wiped + empty + leads, LOST),
                loss("one that has its disk leads", one, wiped + empty + "observer: a 2 epoch=7 isr=2\n", LOST),
                loss("it stayed in the ISR, and is elected", one, wiped + "observer: a 3 epoch=7 isr=2,3\n", LOST),
                loss("it stayed until the other went", one, wiped + "observer: a 3 epoch=5 isr=3\n", LOST));
    }

    /** Broker 3 is out of the ISR. It exposes its old log once more, and then follows the wiped leader. */
    @TestFactory
    Stream<DynamicTest> aReplicaHearsOfTheLossLate() {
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
                        "of a record from before",
                        "valid vanished-read/allowed*1 committed-truncation/allowed*1",
                        history.formatted(sent + wiped)),
                historyCase(
                        "of one from afterwards",
                        "invalid vanished-read/violation*1 committed-truncation/violation*1",
                        history.formatted(wiped + sent)));
    }

    @TestFactory
    Stream<DynamicTest> twoDisksOneAfterTheOther() {
        return Stream.of(
                twoDisks("the second when the first was refilled", "wipe", ALONE + BACK, LOST),
                loss(
                        "the first was out of sync before, and refilled",
                        "min-insync-replicas=2",
                        ALONE + "@13s\n" + lost("wipe", "f1", 3) + "@15s\n" + BACK + "@18s\n" + lost("wipe", "f2", 2),
                        LOST),
                twoDisks("the second before the first was refilled", "wipe", ALONE, LEGAL),
                twoDisks("damaged bytes come back into the ISR", "corrupt", ALONE + BACK, LEGAL));
    }

    @TestFactory
    Stream<DynamicTest> whatOutlivedTheDiskWasNotTakenByIt() {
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
                        "a hole in the middle", "invalid lost-write/violation*1", history.formatted(3, "0=10 2=12")),
                historyCase("the end", "valid legal-loss/allowed*2", history.formatted(1, "0=10")));
    }
}
