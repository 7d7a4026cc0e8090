package io.sunder.histories.check;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests the replica checkers: the smallest bad histories, near misses, and the cases that a contract allows. */
class ReplicaChecksTest extends HistoryCases {
    /** Two records that a client sent and read, so that only the replica reads decide the verdict. */
    private static final String SENT = """
            1: send a 10 @ 0
            1: send a 11 @ 1
            9: read a 0=10 1=11
            """;

    private static final String UNCLEAN = "header unclean-leader-election=true\n";
    private static final String COMPACT = "header cleanup-policy=compact\n";
    private static final String FINAL = "\n8: end a=2\n7: assign-beginning a\n7: read a 0=10 1=11\n";
    private static final String ISR = "observer: a 2 epoch=4 isr=2\n";
    private static final String INFORMED = "observer: a 3 epoch=5 isr=3 reported-by=[2,3]\n";
    private static final String UNCLEAN_ELECTION = "observer: a 3 epoch=5 isr=3\n";

    @TestFactory
    Stream<DynamicTest> divergence() {
        String other = "5: replica 1 a start=0 hw=2 0=10 1=11\n5: replica 2 a start=0 hw=2 0=10 1=99\n";
        String lacking = "5: replica 1 a start=0 hw=2 0=10 1=11\n5: replica 2 a start=0 hw=2 0=10\n";
        String fault = "nemesis: cut f1 begin 1>2\nnemesis: cut f1 witness reset\n";
        String end = "nemesis: cut f1 end 1>2\n";
        String diverged = "invalid replica-divergence/violation*1";
        return Stream.of(
                historyCase("another value below both high watermarks", diverged, SENT + other),
                historyCase("a record is missing on one replica", diverged, SENT + lacking),
                historyCase(
                        "one divergent replica of three is one finding",
                        diverged,
                        SENT + other + "5: replica 3 a start=0 hw=2 0=10 1=11\n"),
                historyCase(
                        "agreement",
                        "valid",
                        SENT + "5: replica 1 a start=0 hw=2 0=10 1=11\n" + "5: replica 2 a start=0 hw=2 0=10 1=11\n"),
                historyCase(
                        "the logs differ above one replica's high watermark",
                        "valid",
                        SENT + "5: replica 1 a start=0 hw=1 0=10 1=98\n5: replica 2 a start=0 hw=2 0=10 1=11\n"),
                historyCase(
                        "a log that starts later",
                        "valid",
                        SENT + "5: replica 1 a start=1 hw=2 1=11\n5: replica 2 a start=0 hw=2 0=10 1=11\n"),
                historyCase(
                        "a read during a fault is compared with what clients saw",
                        diverged,
                        SENT + fault + other + end),
                historyCase("read after the last fault ended", diverged, SENT + fault + end + other),
                historyCase(
                        "an unclean election that is allowed",
                        "valid replica-divergence/allowed*1",
                        UNCLEAN + ISR + SENT + UNCLEAN_ELECTION + other + FINAL),
                historyCase(
                        "unclean elections are enabled, but none was observed",
                        diverged,
                        UNCLEAN + ISR + SENT + other + FINAL),
                historyCase("compaction cannot remove the newest record", diverged, COMPACT + SENT + lacking + FINAL),
                historyCase(
                        "compaction may remove an older record",
                        "valid",
                        COMPACT + SENT + "1: send a 12 @ 2\n" + lacking + "8: end a=3\n7: assign-beginning a\n"
                                + "7: read a 0=10 1=11 2=12\n"),
                historyCase("compaction cannot change a value", diverged, COMPACT + SENT + other + FINAL),
                historyCase(
                        "a copy was wiped, and the elections are unknown",
                        "unknown replica-divergence/undecided*1",
                        "header min-insync-replicas=1\n" + SENT
                                + "nemesis: wipe f1 begin 2\nnemesis: wipe f1 witness gone\nnemesis: wipe f1 end 2\n"
                                + other + FINAL));
    }

    @TestFactory
    Stream<DynamicTest> highWatermarks() {
        String before = "observer: a 2 epoch=4 isr=2,3\n5: replica 2 a start=0 hw=2 0=10 1=11\n";
        String after = "5: replica 2 a start=0 hw=1 end=2 0=10 1=11\n";
        String kill = "nemesis: kill f1 begin 2\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 2\n";
        String back = "invalid high-watermark-regression/violation*1";
        return Stream.of(
                historyCase("the high watermark decreases", back, SENT + before + after),
                historyCase("one decrease is one finding", back, SENT + before + after + after),
                historyCase("the high watermark increases", "valid", SENT + after + before),
                historyCase("another replica lags", "valid", SENT + before + after.replace("replica 2", "replica 3")),
                historyCase("after a restart of that node", "valid", SENT + before + kill + after + FINAL),
                historyCase(
                        "after a restart of another node", back, SENT + before + kill.replace(" 2\n", " 3\n") + after),
                historyCase("restarted long before", back, SENT + ISR + kill + "@60s\n" + before + after),
                historyCase(
                        "a pause is no restart",
                        back,
                        SENT + before + kill.replace("kill", "pause") + "observer: a 2 epoch=4 isr=2,3\n" + after),
                historyCase(
                        "a new leader lags: a note",
                        "valid high-watermark-regression/note*1",
                        "observer: a 2 epoch=4 isr=2,3\n" + SENT + before + "observer: a 3 epoch=5 isr=2,3\n" + after),
                historyCase(
                        "an unclean election that is allowed",
                        "valid high-watermark-regression/allowed*1",
                        UNCLEAN
                                + ISR
                                + SENT
                                + before.substring(before.indexOf("5: "))
                                + UNCLEAN_ELECTION
                                + after
                                + FINAL));
    }

    @TestFactory
    Stream<DynamicTest> truncations() {
        String before = "5: replica 2 a start=0 hw=2 0=10 1=11\n";
        String lacks = "5: replica 2 a start=0 hw=2 0=10\n";
        String changed = "5: replica 2 a start=0 hw=2 0=10 1=99\n";
        String wipe = "nemesis: wipe f1 begin 2\nnemesis: wipe f1 witness gone\nnemesis: wipe f1 end 2\n";
        String truncated = "invalid committed-truncation/violation*1";
        return Stream.of(
                historyCase("a committed record is missing", truncated, SENT + before + lacks),
                historyCase("a committed record changed", truncated, SENT + before + changed),
                historyCase("a record missing from two reads is one finding", truncated, SENT + before + lacks + lacks),
                historyCase(
                        "a replica that still has the record adds no finding",
                        truncated,
                        SENT + before + lacks + "5: replica 1 a start=0 hw=2 0=10 1=11\n"),
                historyCase(
                        "a restart allows a lower high watermark, but no truncation",
                        truncated,
                        SENT + before
                                + "nemesis: kill f1 begin 2\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 2\n"
                                + "5: replica 2 a start=0 hw=1 end=2 0=10\n"),
                historyCase(
                        "an uncommitted tail is replaced",
                        "valid",
                        SENT + "5: replica 2 a start=0 hw=1 0=10 1=98\n" + before),
                historyCase(
                        "the log start offset advanced", "valid", SENT + before + "5: replica 2 a start=1 hw=2 1=11\n"),
                historyCase(
                        "a shorter read proves nothing about later offsets",
                        "valid",
                        SENT + before
                                + "nemesis: kill f1 begin 2\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 2\n"
                                + "5: replica 2 a start=0 hw=1 0=10\n" + FINAL),
                historyCase(
                        "an unclean election that is allowed",
                        "valid vanished-read/allowed*1 committed-truncation/allowed*1",
                        UNCLEAN + ISR + SENT + before + UNCLEAN_ELECTION + "1: send a 99 @ 1\n" + changed
                                + FINAL.replace("1=11", "1=99")),
                historyCase(
                        "an unclean election that is not allowed",
                        truncated,
                        ISR + SENT + before + UNCLEAN_ELECTION + changed),
                historyCase(
                        "the replica's disk was wiped",
                        "valid committed-truncation/allowed*1",
                        SENT + before + wipe + lacks + FINAL),
                historyCase("a wipe cannot change a value", truncated, SENT + before + wipe + changed),
                historyCase(
                        "compaction cannot remove the newest record",
                        truncated,
                        COMPACT + SENT + before + lacks + FINAL),
                historyCase(
                        "compaction may remove an older record",
                        "valid",
                        COMPACT + SENT + "1: send a 12 @ 2\n" + before + lacks + "8: end a=3\n7: assign-beginning a\n"
                                + "7: read a 0=10 1=11 2=12\n"),
                historyCase("compaction cannot change a value", truncated, COMPACT + SENT + before + changed + FINAL));
    }

    /** Broker 2 has been deposed. It exposes its old log once more, and then follows the new leader. */
    @TestFactory
    Stream<DynamicTest> delayedTruncationAfterAnUncleanElection() {
        String history = ISR + """
                1: send a 10 @ 0
                %s
                5: replica 2 a start=0 hw=2 0=10 1=11
                9: read a 0=10 1=11
                1: send a 12 @ 1
                5: replica 2 a start=0 hw=1 end=2 0=10 1=12
                8: end a=2
                7: assign-beginning a
                7: read a 0=10 1=12
                """;
        String sent = "1: send a 11 @ 1\n";
        String elected = "@10s\n" + UNCLEAN_ELECTION + "@20s\n";
        String found = "vanished-read/X*1 high-watermark-regression/X*1 committed-truncation/X*1";
        String invalid = "invalid " + found.replace("X", "violation");
        return Stream.of(
                historyCase(
                        "the record was sent before the election",
                        "valid " + found.replace("X", "allowed"),
                        UNCLEAN + history.formatted(sent + elected)),
                historyCase(
                        "the replica has truncated but not yet fetched",
                        "valid vanished-read/allowed*1 high-watermark-regression/allowed*1",
                        UNCLEAN + history.formatted(sent + elected).replace("hw=1 end=2 0=10 1=12", "hw=1 0=10")),
                historyCase(
                        "the record survived the election, and the new leader's high watermark lags",
                        "valid high-watermark-regression/allowed*1",
                        UNCLEAN + ISR + SENT + elected
                                + "5: replica 2 a start=0 hw=2 0=10 1=11\n5: replica 2 a start=0 hw=1 0=10" + FINAL),
                historyCase(
                        "the record survived the election, but the replica replaces it",
                        "invalid committed-truncation/violation*1",
                        UNCLEAN + ISR + SENT + elected
                                + "5: replica 2 a start=0 hw=2 0=10 1=11\n5: replica 2 a start=0 hw=2 0=10 1=99"
                                + FINAL),
                historyCase(
                        "the record was sent after the old leader knew",
                        "invalid vanished-read/violation*1 high-watermark-regression/allowed*1 committed-truncation/violation*1",
                        UNCLEAN + history.formatted(INFORMED + sent)),
                historyCase(
                        "unclean elections are not allowed",
                        invalid.replace("regression/violation", "regression/note"),
                        history.formatted(sent + elected)));
    }

    /**
     * A consumer reads from the deposed broker. The new leader's log ends below its position, so the consumer resets.
     */
    @TestFactory
    Stream<DynamicTest> consumerReadsFromADeposedLeader() {
        String history = ISR + """
                1: send a 10 @ 0
                %s
                9: read a 0=10 1=11
                9: read a 0=10
                %s
                """;
        String sent = "1: send a 11 @ 1\n";
        String elected = "@10s\n" + UNCLEAN_ELECTION + "@20s\n";
        String lost = "8: end a=1\n7: assign-beginning a\n7: read a 0=10";
        String found = "vanished-read/X*1 nonmonotonic-poll/X*1";
        String allowed = "valid " + found.replace("X", "allowed");
        String invalid = "invalid " + found.replace("X", "violation");
        return Stream.of(
                historyCase(
                        "the record was sent before the election",
                        allowed,
                        UNCLEAN + history.formatted(sent + elected, lost)),
                historyCase(
                        "the consumer is a group member",
                        allowed,
                        UNCLEAN + history.formatted(sent + elected + "9: subscribe t\n", lost)),
                historyCase(
                        "the record survived the election",
                        "invalid nonmonotonic-poll/violation*1",
                        UNCLEAN + history.formatted(sent + elected, FINAL)),
                historyCase(
                        "the record was sent after the old leader knew",
                        invalid,
                        UNCLEAN + history.formatted(INFORMED + sent, lost)),
                historyCase("unclean elections are not allowed", invalid, history.formatted(sent + elected, lost)));
    }

    @TestFactory
    Stream<DynamicTest> epochs() {
        String log = "5: replica %d a start=%d hw=2 epochs=%s 0=10 1=11\n";
        String fork = "invalid epoch-fork/violation*1";
        return Stream.of(
                historyCase(
                        "epochs decrease",
                        "invalid epoch-regression/violation*1",
                        SENT + log.formatted(1, 0, "5@0+4@1") + log.formatted(1, 0, "5@0+4@1")),
                historyCase("epochs increase with gaps", "valid", SENT + log.formatted(1, 0, "2@0+5@1")),
                historyCase(
                        "two start offsets for one epoch",
                        fork,
                        SENT + log.formatted(1, 0, "4@0+5@1") + log.formatted(2, 0, "4@0+5@2")),
                historyCase(
                        "an epoch that starts later because earlier records are missing",
                        "invalid replica-divergence/violation*1",
                        SENT + log.formatted(1, 0, "4@0+5@1") + "5: replica 2 a start=0 hw=2 epochs=4@0+5@2\n"),
                historyCase(
                        "two start offsets at or above the high watermark",
                        "valid",
                        SENT + log.formatted(1, 0, "4@0+5@2") + log.formatted(2, 0, "4@0+5@3")),
                historyCase(
                        "an epoch without records on one replica",
                        "valid",
                        SENT + log.formatted(1, 0, "3@0+4@0+5@1") + log.formatted(2, 0, "4@0+5@1")),
                historyCase(
                        "an epoch whose first records were deleted",
                        "valid",
                        SENT + "5: replica 1 a start=1 hw=2 epochs=4@1 1=11\n" + log.formatted(2, 0, "4@0")),
                historyCase(
                        "one epoch, two leaders",
                        fork,
                        "observer: a 2 epoch=5 isr=2\n" + SENT + "observer: a 3 epoch=5 isr=3\n"),
                historyCase(
                        "one epoch, two leaders, in a partition without traffic",
                        fork,
                        "observer: z 2 epoch=5 isr=2\n" + SENT + "observer: z 3 epoch=5 isr=3\n"),
                historyCase(
                        "one epoch without a leader in between",
                        "valid",
                        "observer: a 2 epoch=5 isr=2\n" + SENT + "observer: a -1 epoch=5 isr=2\n"),
                historyCase(
                        "a stale broker reports an old epoch",
                        "valid",
                        "observer: a 2 epoch=5 isr=2\nobserver: a 3 epoch=6 isr=3\n" + SENT
                                + "observer: a 2 epoch=5 isr=2\n"));
    }

    @Test
    void anIsrMemberMustBeEntitledToItsLogStartOffset() {
        String deleted = """
                controller: a 1 epoch=0 isr=1,2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                """ + HistoryFragments.fault("delete-records", "f", "a effects record-deletion=a<1");
        String tail = "5: replica 3 a start=2 hw=3 2=12\ncontroller: a 1 epoch=0 isr=1,2,3\n";
        String full = "5: replica 3 a start=1 hw=3 1=11 2=12\n";
        AnomalyKind kind = AnomalyKind.INCOMPLETE_ISR_MEMBER;
        expectViolations(1, kind, deleted + tail);
        expectViolations(1, kind, deleted + full + tail.replace("hw=", "log-start=2 hw="));
        expectViolations(1, kind, "header retention-ms=60000\n" + deleted + tail);

        expectViolations(0, kind, "header retention-ms=60000\n" + deleted + "@70s\n" + tail);
        expectViolations(0, kind, deleted.replace("a<1", "a<2") + tail);
        expectViolations(0, kind, (deleted + tail).replace("1,2,3", "1,2"));
        expectViolations(0, kind, deleted + HistoryFragments.fault("wipe", "w", "3") + tail);
        expectViolations(0, kind, deleted + tail.replace("hw=", "log-start=1 hw="));
        expectViolations(0, kind, deleted + full + tail);
        expectViolations(0, kind, deleted + tail + full);
    }

    @Test
    void aLogStartOffsetIsNotJudgedByTheRecordsOfALaterLog() {
        String history = """
                header unclean-leader-election=true min-insync-replicas=1
                controller: a 1 epoch=0 isr=1
                1: send a 10 @ 0
                1: send a 11 @ 1
                """ + HistoryFragments.fault("delete-records", "f", "a effects record-deletion=a<1") + """
                5: replica 1 a start=1 log-start=1 hw=2 1=11
                controller: a 1 epoch=0 isr=1
                controller: a 2 epoch=1 isr=2
                observer: a 2 epoch=1 isr=2 reported-by=[1,2]
                1: send a 12 @ 0
                1: send a 13 @ 1
                controller: a 2 epoch=1 isr=1,2
                5: replica 1 a %s hw=2 %s
                controller: a 2 epoch=1 isr=1,2
                9: end a=2
                9: assign-beginning a
                9: read a 0=12 1=13
                """;
        AnomalyKind kind = AnomalyKind.INCOMPLETE_ISR_MEMBER;

        expectViolations(0, kind, history.formatted("start=0", "0=12 1=13"));
        expectViolations(1, kind, history.formatted("start=1 log-start=1", "1=13"));
    }
}
