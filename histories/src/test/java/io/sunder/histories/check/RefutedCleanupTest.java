package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * A removal explains a missing record only on a replica that can have served the read, and that did not keep the
 * record.
 */
class RefutedCleanupTest extends HistoryCases {
    private static final String SENDS = """
            controller: a 1 epoch=0 isr=1,2,3
            1: send a 10 of x @ 0
            1: send a 11 of y @ 1
            1: send a 12 of y @ 2
            """;
    private static final String COMPACTED = "header cleanup-policy=compact\n" + SENDS;
    private static final String EXPIRED = "header retention-ms=1000\n" + SENDS + "@2s\n";
    private static final String SKIP = "2: assign a\n2: read a 0=10\n2: read a 2=12\n";
    private static final String ALL = "0=10 1=11 2=12";
    private static final String SKIPPED = "invalid poll-skip/violation*1";
    private static final String EXCUSED = "valid poll-skip/allowed*1";

    private static String finalRead(String records) {
        return "9: end a=3\n9: assign-beginning a\n9: read a " + records + "\n";
    }

    private static String elected(int from, int to, int epoch) {
        return "controller: a %d epoch=%d isr=1,2,3\ncontroller: a %d epoch=%d isr=1,2,3\nobserver: a %3$d epoch=%4$d isr=1,2,3 reported-by=[1,2,3]\n"
                .formatted(from, epoch - 1, to, epoch);
    }

    private static String replica(int node, int start, String records) {
        return "5: replica %d a start=%d hw=3 %s\n".formatted(node, start, records);
    }

    private static String fault(String kind, int node) {
        return "nemesis: %s f1 begin %d\nnemesis: %1$s f1 witness seen\nnemesis: %1$s f1 end %2$d\ncontroller: a 1 epoch=0 isr=1,2,3\n"
                .formatted(kind, node);
    }

    @TestFactory
    Stream<DynamicTest> laterConsumers() {
        return Stream.of(COMPACTED, EXPIRED)
                .flatMap(log -> Stream.of(
                        historyCase("the same leader returns the record", SKIPPED, log + SKIP + finalRead(ALL)),
                        historyCase("another leader may", EXCUSED, log + SKIP + elected(1, 2, 1) + finalRead(ALL)),
                        historyCase(
                                "an election before both reads changes nothing",
                                SKIPPED,
                                log + elected(1, 2, 1) + SKIP + finalRead(ALL)),
                        historyCase(
                                "nor does one that is reversed in between",
                                SKIPPED,
                                log + SKIP + elected(1, 2, 1) + elected(2, 1, 2) + finalRead(ALL)),
                        historyCase(
                                "nor does the restart of a follower",
                                SKIPPED,
                                log + SKIP + fault("kill", 3) + finalRead(ALL)),
                        historyCase(
                                "a follower may",
                                EXCUSED,
                                log.replace("header", "header follower-reads=true") + SKIP + finalRead(ALL)),
                        historyCase(
                                "any new consumer refutes it", SKIPPED, log + SKIP + "3: assign a\n3: read a 1=11\n"),
                        historyCase(
                                "an older one may have fetched the record before",
                                EXCUSED,
                                log.replace("header", "header sends=true") + "3: assign a\n" + SKIP
                                        + "3: read a 1=11\n")));
    }

    @TestFactory
    Stream<DynamicTest> laterReplicaReads() {
        String all = replica(1, 0, ALL) + replica(2, 0, ALL) + replica(3, 0, ALL);
        String gone = "invalid poll-skip/violation*1 legal-loss/allowed*1";
        String followerReads = COMPACTED.replace("header", "header follower-reads=true") + SKIP;
        String end = finalRead("0=10 2=12");
        return Stream.of(
                historyCase("the leader still has the record", gone, COMPACTED + SKIP + replica(1, 0, ALL) + end),
                historyCase(
                        "only a follower has",
                        "valid legal-loss/allowed*1",
                        COMPACTED + SKIP + replica(2, 0, ALL) + end),
                historyCase(
                        "the leader had it before",
                        "valid legal-loss/allowed*1",
                        COMPACTED + replica(1, 0, ALL) + SKIP + end),
                historyCase("with follower reads, every replica must have it", gone, followerReads + all + end),
                historyCase(
                        "two of three do not suffice",
                        "valid legal-loss/allowed*1",
                        followerReads + replica(1, 0, ALL) + replica(2, 0, ALL) + end),
                historyCase(
                        "the leader's log still starts below the record",
                        "invalid lost-write/violation*1",
                        EXPIRED + SKIP + replica(1, 0, "0=10").replace("hw=3", "hw=1")));
    }

    @Test
    void aSkippedRecordThatExpiresLaterIsNotLost() {
        String history = EXPIRED + SKIP + replica(1, 0, ALL) + finalRead("2=12");

        expect("invalid vanished-read/allowed*1 poll-skip/violation*1 legal-loss/allowed*1", history);
        assertEquals(0, lost(history));
    }

    @Test
    void aRestartMayLowerTheLogStartOffsetButRestoresNoCompactedRecord() {
        expect(EXCUSED, EXPIRED + SKIP + fault("kill", 1) + finalRead(ALL));
        expect(SKIPPED, COMPACTED + SKIP + fault("kill", 1) + finalRead(ALL));
        expect(EXCUSED, COMPACTED + SKIP + fault("wipe", 1) + finalRead(ALL));
    }

    @Test
    void aDeposedLeaderMustHaveBeenEntitledWhileItServed() {
        String history = "header retention-ms=1000\n" + SENDS + "2: assign a\n@%s\n" + elected(1, 2, 1)
                + "@3s\n2: read a 0=10\n2: read a 2=12\n" + finalRead(ALL);

        expect(EXCUSED, history.formatted("2s"));
        expect(SKIPPED, history.formatted("0.5s"));
    }

    @Test
    void aRequestedDeletionIsNotUndone() {
        String deleted = "header\n" + SENDS + """
                nemesis: delete-records f1 begin a effects record-deletion=a<2
                nemesis: delete-records f1 witness moved
                nemesis: delete-records f1 end a
                """ + SKIP;

        expect(SKIPPED, deleted + finalRead(ALL));
        expect(EXCUSED, deleted + elected(1, 2, 1) + finalRead(ALL));
    }

    @Test
    void anElectionThatWasNotObservedLeavesItUndecided() {
        String unobserved = (COMPACTED + SKIP + "%s" + finalRead(ALL)).replaceAll("controller.*\n", "");

        expect(SKIPPED, unobserved.formatted(""));
        expect(
                "unknown poll-skip/undecided*1",
                unobserved.formatted(fault("kill", 1).replaceAll("controller.*\n", "")));
    }

    @Test
    void aGroupMustNotSkipARecordBeforeItExpires() {
        String history = "header assignment=subscribe retention-ms=1000\n" + SENDS
                + "2: subscribe t\n2: read a 0=10\n@%s\n2: read a 2=12\n@3s\n" + finalRead("2=12");

        expect("valid vanished-read/allowed*1 legal-loss/allowed*1", history.formatted("2s"));
        expect(
                "invalid vanished-read/allowed*1 group-skip/violation*1 legal-loss/allowed*1",
                history.formatted("0.5s"));
    }

    @TestFactory
    Stream<DynamicTest> emptiedLogs() {
        String read =
                SENDS + "2: assign a\n2: read a " + ALL + "\n@2s\n9: end a=3\n9: assign-beginning a\n9: poll\n9: ok\n";
        String lost = "invalid vanished-read/violation*3";
        String emptied = replica(1, 3, "");
        return Stream.of(
                historyCase(
                        "all records have expired",
                        "valid vanished-read/allowed*3",
                        "header retention-ms=1000\n" + read + emptied),
                historyCase("none has", lost, "header retention-ms=9000\n" + read + emptied),
                historyCase(
                        "they expire only after the read",
                        lost,
                        "header retention-ms=9000\n" + read + emptied + "@20s\n3: end a=3\n"),
                historyCase("retention is unlimited", lost, "header\n" + read + emptied),
                historyCase(
                        "compaction keeps the last values",
                        "invalid vanished-read/violation*2 vanished-read/allowed*1",
                        "header cleanup-policy=compact\n" + read + emptied),
                historyCase(
                        "the log start offset has not moved",
                        lost,
                        "header retention-ms=1000\n" + read + replica(1, 0, "")),
                historyCase(
                        "the leader has the records, so the read is incomplete",
                        "unknown",
                        "header retention-ms=1000\n" + read + replica(1, 0, ALL) + replica(2, 3, "")));
    }

    @Test
    void recordsThatNothingWasEntitledToDeleteAreLost() {
        String history = "header retention-ms=%d\n" + SENDS + "@2s\n9: end a=3\n9: assign-beginning a\n9: poll\n9: ok\n"
                + replica(1, 3, "");

        assertEquals(0, lost(history.formatted(1000)));
        assertEquals(3, lost(history.formatted(9000)));
    }

    @TestFactory
    Stream<DynamicTest> recordsWithoutOffsets() {
        String history = """
                header %s
                1: send a 10 of x @ 0
                1: send a 11 of %s
                1: ok ?
                1: send a 12 of y @ %3$d
                9: end a=%4$d
                9: assign-beginning a
                9: read a %5$s%3$d=12
                """;
        String compact = "cleanup-policy=compact";
        String lost = "invalid lost-write/violation*1";
        String legal = "valid legal-loss/allowed*1";
        String two = history.formatted(compact, "y", 2, 3, "0=10 ")
                .replace("1: ok ?", "1: ok ?\n1: send a 13 of y\n1: ok ?");
        return Stream.of(
                historyCase("it fits a compacted offset", legal, history.formatted(compact, "y", 2, 3, "0=10 ")),
                historyCase("the log has no gap", lost, history.formatted(compact, "y", 1, 2, "0=10 ")),
                historyCase("it is the last value of its key", lost, history.formatted(compact, "z", 2, 3, "0=10 ")),
                historyCase("two records need two offsets", lost + " legal-loss/allowed*1", two),
                historyCase(
                        "also after an earlier unclean election",
                        lost + " legal-loss/allowed*1",
                        two.replace("header", "header unclean-leader-election=true")
                                .replace(
                                        "1: send a 10",
                                        "controller: a 1 epoch=0 isr=1\ncontroller: a 2 epoch=1 isr=2\ncontroller: a 2 epoch=1 isr=1,2\n1: send a 10")),
                historyCase(
                        "it fits below the log start offset",
                        "valid legal-loss/allowed*2",
                        history.formatted("retention=limited", "y", 2, 3, "")),
                historyCase(
                        "but not between adjacent records",
                        lost + " legal-loss/allowed*1",
                        history.formatted("retention=limited", "y", 1, 2, "")),
                historyCase(
                        "retention leaves no hole", lost, history.formatted("retention=limited", "y", 2, 3, "0=10 ")));
    }

    @Test
    void aRequestDeletesNoRecordThatFollowsItsOffset() {
        String history = """
                header
                1: send a 10 @ 0
                1: send a 11
                1: ok ?
                1: send a 12 @ 2
                nemesis: delete-records f1 begin a effects record-deletion=a<%d
                nemesis: delete-records f1 witness moved
                nemesis: delete-records f1 end a
                """ + finalRead("2=12");

        assertEquals(0, lost(history.formatted(2)));
        assertEquals(1, lost(history.formatted(1)));
    }

    @Test
    void aSkipOfExpiredRecordsIsNoSkipOfThoseThatTakeTheirOffsetsLater() {
        String history = """
                header assignment=subscribe unclean-leader-election=true min-insync-replicas=1 retention-ms=1000
                controller: a 1 epoch=0 isr=1,2
                1: send a 10 @ 0
                controller: a 1 epoch=0 isr=1
                1: send a 11 @ 1
                2: subscribe t
                2: read a 0=10
                @%s
                1: send a 12 @ 2
                2: read a 2=12
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                1: send a 21 @ 1
                @9s
                1: send a 22 @ 2
                """ + finalRead("2=22");
        expectOutcome(Outcome.VALID, history.formatted("2s"));
        expectOutcome(Outcome.INVALID, history.formatted("0.5s"));
    }

    @Test
    void everyReplicaMustBeEntitledToEmptyItsLog() {
        String history = "header retention-ms=%d\n" + SENDS + "@2s\n" + finalRead(ALL) + replica(3, 3, "");
        expect("valid", history.formatted(1000));
        expect("invalid committed-truncation/violation*1 incomplete-isr-member/violation*1", history.formatted(9000));
        expect("valid", history.formatted(9000).replace("start=3 hw=3", "log-start=0 start=2 hw=3 2=12"));
    }

    @Test
    void aCompletedDeletionDoesNotCoverTheRecordsThatReuseItsOffsets() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                nemesis: delete-records f1 begin a effects record-deletion=a<2
                %s
                controller: a 2 epoch=1 isr=2
                controller: a 2 epoch=1 isr=1,2
                1: send a 20 @ 0
                1: send a 21 @ 1
                1: send a 22 @ 2
                %s
                """ + finalRead("2=22");
        String witness = "nemesis: delete-records f1 witness moved\n";
        String end = "nemesis: delete-records f1 end a";
        expectOutcome(Outcome.INVALID, history.formatted(witness, end));
        expectOutcome(Outcome.VALID, history.formatted("", witness + end));
    }

    private long lost(String history) {
        return verdict(history).guarantees().records().lost();
    }

    @Test
    void aReplicaRegainsACompactedRecordOnlyIfItFetchesItsLogAgain() {
        String history = COMPACTED + SKIP + "%s" + replica(1, 0, ALL) + finalRead("0=10 2=12");
        String moved = fault("move", 1).replace("begin 1", "begin 1 effects log-dir-move=1");
        expectOutcome(Outcome.VALID, history.formatted(fault("wipe", 1)));
        expectOutcome(Outcome.VALID, history.formatted(moved));
        expectOutcome(Outcome.INVALID, history.formatted("") + moved);
    }

    @Test
    void anUncleanElectionRestoresADeletedOffsetOnlyIfItTruncatesBelowItLater() {
        String header = "header unclean-leader-election=true min-insync-replicas=1 retention-ms=1000\n";
        String sends = SENDS.replace("epoch=0 isr=1,2,3", "epoch=1 isr=1") + "@2s\n";
        String earlier =
                "controller: a 2 epoch=0 isr=2\ncontroller: a 1 epoch=1 isr=1\ncontroller: a 1 epoch=1 isr=1,2\n";
        String later = "controller: a 1 epoch=1 isr=1\ncontroller: a 2 epoch=2 isr=2\n";
        String rewritten = "0=10 1=21 2=22";
        expectOutcome(
                Outcome.VALID,
                header + sends + SKIP + later + "1: send a 21 of y @ 1\n1: send a 22 of y @ 2\n"
                        + replica(1, 0, rewritten) + finalRead(rewritten));
        expectOutcome(Outcome.INVALID, header + sends + SKIP + later + replica(1, 0, ALL) + finalRead(ALL));
        expectOutcome(Outcome.INVALID, header + earlier + sends + SKIP + finalRead(ALL));
    }
}
