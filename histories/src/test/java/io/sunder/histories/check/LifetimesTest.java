package io.sunder.histories.check;

import static io.sunder.histories.check.HistoryFragments.fault;
import static io.sunder.histories.verdict.Verdict.Outcome.INVALID;
import static io.sunder.histories.verdict.Verdict.Outcome.VALID;

import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests the rules on what a broker removes by itself: tombstones, old values, producer ids and committed offsets. */
class LifetimesTest extends HistoryCases {
    private static final String DELETED_KEY = """
            header cleanup-policy=compact delete-retention-ms=5000
            1: send a 10 of x @ 0
            1: send a 11 of y @ 1
            1: send a 12 deletes x @ 2
            1: send a 13 of z @ 3
            """;

    private static String finalRead(int endOffset, String records) {
        return "9: end a=" + endOffset + "\n9: assign-beginning a\n9: read a " + records + "\n";
    }

    @TestFactory
    Stream<DynamicTest> tombstones() {
        String cleaned = "@6s\n" + finalRead(4, "1=11 3=13") + "5: replica 1 a start=0 hw=4 1=11 3=13\n";
        return Stream.of(
                historyCase(
                        "a tombstone expires after delete.retention.ms",
                        "valid legal-loss/allowed*2",
                        DELETED_KEY + "@6s\n" + finalRead(4, "1=11 3=13")),
                historyCase(
                        "a tombstone must stay until then",
                        "invalid lost-write/violation*1 legal-loss/allowed*1",
                        DELETED_KEY + "@4s\n" + finalRead(4, "1=11 3=13")),
                historyCase(
                        "a poll returns a deleted value without its tombstone",
                        "invalid lost-write/violation*1",
                        DELETED_KEY + "@6s\n" + finalRead(4, "0=10 1=11 3=13")),
                historyCase(
                        "a replica has a deleted value without its tombstone, which no consumer has read",
                        "invalid replica-divergence/violation*1 legal-loss/allowed*2",
                        DELETED_KEY + cleaned + "6: replica 2 a start=0 hw=4 0=10 1=11 3=13\n"),
                historyCase(
                        "a replica has a deleted value with its tombstone",
                        "valid legal-loss/allowed*2",
                        DELETED_KEY + cleaned + "6: replica 2 a start=0 hw=4 0=10 1=11 2=12 3=13\n"));
    }

    @TestFactory
    Stream<DynamicTest> compactionLag() {
        String history = """
                header cleanup-policy=compact min-compaction-lag-ms=5000
                1: send a 10 of x @ 0
                1: send a 11 of x @ 1
                @%s
                """ + finalRead(2, "1=11");
        return Stream.of(
                historyCase(
                        "an old value is removed after the lag", "valid legal-loss/allowed*1", history.formatted("6s")),
                historyCase("it must stay until then", "invalid lost-write/violation*1", history.formatted("4s")));
    }

    @TestFactory
    Stream<DynamicTest> unseenSuccessors() {
        String unknown = """
                header cleanup-policy=compact
                1: send a 10 of x @ 0
                2: send a 11 %s x
                2: info
                1: send a 12 of y @ %d
                """;
        String retried = """
                header cleanup-policy=compact idempotence=%s
                1: send a 10 deletes x @ 0
                1: send a 11 of x @ 1
                1: send a 12 of y @ 3
                """ + finalRead(4, "3=12");
        return Stream.of(
                historyCase(
                        "a tombstone of unknown outcome may have deleted the key and expired",
                        "valid legal-loss/allowed*1",
                        unknown.formatted("deletes", 2) + finalRead(3, "2=12")),
                historyCase(
                        "but not if the log has no offset for it",
                        "invalid lost-write/violation*1",
                        unknown.formatted("deletes", 1) + finalRead(2, "1=12")),
                historyCase(
                        "a value of unknown outcome would still be there",
                        "invalid lost-write/violation*1",
                        unknown.formatted("of", 2) + finalRead(3, "2=12")),
                historyCase(
                        "unless it was replaced too, even after a consumer missed the first value",
                        "valid legal-loss/allowed*1",
                        unknown.formatted("of", 2) + "4: assign-beginning a\n4: read a 2=12\n1: send a 13 of x @ 3\n"
                                + finalRead(4, "2=12 3=13")),
                historyCase(
                        "a retry without idempotence may repeat a tombstone after a later value",
                        "valid legal-loss/allowed*2",
                        retried.formatted(false)),
                historyCase(
                        "an idempotent retry does not",
                        "invalid lost-write/violation*1 legal-loss/allowed*1",
                        retried.formatted(true)));
    }

    @TestFactory
    Stream<DynamicTest> openTransactions() {
        String history = """
                header cleanup-policy=compact
                1: send a 10 of x @ 0
                1: send a 11 of y @ 1
                2: txn a 12 of x
                4: assign-beginning a
                4: read a 1=11
                2: commit[%d] a 12 @ 2
                """ + finalRead(4, "1=11 2=12");
        return Stream.of(
                historyCase(
                        "an open transaction replaces no value",
                        "invalid lost-write/violation*1",
                        history.formatted(9)),
                historyCase("one that is being committed may", "valid legal-loss/allowed*1", history.formatted(5)));
    }

    @TestFactory
    Stream<DynamicTest> retention() {
        String sends = "header retention-ms=1000\n1: send a 10 @ 0\n1: send a 11 @ 1\n1: send a 12 @ 2\n";
        String emptyRead = "@2s\n9: end a=3\n9: assign-beginning a\n9: poll\n9: ok\n";
        return Stream.of(
                historyCase(
                        "the final read of a log that retention has emptied is complete",
                        "valid legal-loss/allowed*3",
                        sends + emptyRead + "5: replica 1 a start=3 hw=3\n"),
                historyCase(
                        "it is incomplete if the log has records",
                        "unknown unseen/note*3",
                        sends + emptyRead + "5: replica 1 a start=2 hw=3 2=12\n"));
    }

    @TestFactory
    Stream<DynamicTest> retentionOfAnOpenTransaction() {
        String history = """
                header retention-ms=1000
                observer: a 1 epoch=0 isr=1,2
                1: begin a 10 | a 11
                2: send a 12 @ 2
                @%s
                3: end a=1
                observer: a %s isr=1,2
                3: end a=%d
                1: commit[9] a 10 @ 0 | a 11 @ 1
                @3s
                """ + finalRead(4, "1=11 2=12");
        return Stream.of(
                outcomeCase(
                        "the last stable offset follows the log start offset",
                        VALID,
                        history.formatted("2s", "1 epoch=0", 1)),
                outcomeCase("but not before retention.ms", INVALID, history.formatted("0.5s", "1 epoch=0", 1)),
                outcomeCase("a new leader may have deleted less", VALID, history.formatted("2s", "2 epoch=1", 0)),
                outcomeCase("the same leader has not", INVALID, history.formatted("2s", "1 epoch=0", 0)));
    }

    private DynamicTest outcomeCase(String title, Outcome expected, String history) {
        return DynamicTest.dynamicTest(title, () -> expectOutcome(expected, history));
    }

    @TestFactory
    Stream<DynamicTest> producerIds() {
        String history =
                "header producer-id-expiration-ms=5000\n1: send a 10 by 1\n@%s\n1: ok 1\n" + finalRead(2, "0=10 1=10");
        return Stream.of(
                historyCase(
                        "a retry after the expiry is written again",
                        "valid duplicate/allowed*1",
                        history.formatted("6s")),
                historyCase("an earlier retry is not", "invalid duplicate/violation*1", history.formatted("4s")));
    }

    /** Value 11 is written twice, two seconds after it was sent. */
    @TestFactory
    Stream<DynamicTest> producerIdsWithoutAnAcknowledgement() {
        String history = """
                header producer-id-expiration-ms=5000
                1: send a 10 by %d
                @4s
                2: send a 11 by 1
                @6s
                1: ok 0
                2: ok 2
                """;
        String read = finalRead(4, "0=10 1=11 2=11 3=12");
        String later = "3: send a 12 by 1\n3: ok 3\n";
        return Stream.of(
                historyCase(
                        "the id may expire by an earlier send that is still in flight",
                        "valid duplicate/allowed*1",
                        history.formatted(1) + later + read),
                historyCase(
                        "but not by that of another producer",
                        "invalid duplicate/violation*1",
                        history.formatted(2) + later + read));
    }

    @TestFactory
    Stream<DynamicTest> producerIdsWithALateReader() {
        String history = """
                header producer-id-expiration-ms=5000
                1: send a 10 by 1
                1: ok 0
                @%s
                1: send a 11 by 1
                1: ok 1
                @%s
                2: send a 12 by 2
                2: ok 3
                @20s
                """ + finalRead(4, "0=10 1=11 2=11 3=12");
        return Stream.of(
                historyCase(
                        "a later acknowledgement shows that the copy was written before the expiry",
                        "invalid duplicate/violation*1",
                        history.formatted("1s", "2s")),
                historyCase(
                        "the first copy renews the producer",
                        "invalid duplicate/violation*1",
                        history.formatted("4s", "8s")),
                historyCase(
                        "the producer may have expired between the copies",
                        "valid duplicate/allowed*1",
                        history.formatted("1s", "7s")),
                historyCase(
                        "the producer may have expired before the first copy",
                        "valid duplicate/allowed*1",
                        history.formatted("6s", "7s")));
    }

    /** Value 12 is written twice, more than the expiration time after the first record of its producer. */
    @TestFactory
    Stream<DynamicTest> producerIdsThatAreRenewed() {
        String history = """
                header producer-id-expiration-ms=5000
                1: send a 10 by 1 @ 0
                @4s
                2: send a 11 by %d
                %s
                @6s
                1: send a 12 by 1 @ 2
                %s
                """ + finalRead(4, "0=10 1=11 2=12 3=12");
        return Stream.of(
                outcomeCase("an acknowledged record renews its producer", INVALID, history.formatted(1, "2: ok 1", "")),
                outcomeCase("but no other producer", VALID, history.formatted(2, "2: ok 1", "")),
                outcomeCase("a record in flight may arrive too late", VALID, history.formatted(1, "", "2: ok 1")),
                outcomeCase("so may one of unknown outcome", VALID, history.formatted(1, "2: info", "")));
    }

    @TestFactory
    Stream<DynamicTest> retentionBySize() {
        String sends = "header retention-bytes=%d max-record-bytes=100\n1: send a 10 @ 0\n1: send a 11 @ 1\n";
        String early = sends + "4: assign-beginning a\n4: read a 1=11\n1: send a 12 @ 2\n" + finalRead(3, "1=11 2=12");
        String aborted = sends + "2: begin a 12\n2: abort\n" + finalRead(2, "1=11");
        return Stream.of(
                outcomeCase("each earlier send counts", VALID, early.formatted(100)),
                outcomeCase("the next send does not", INVALID, early.formatted(101)),
                outcomeCase("a transaction may have added a record and a marker", VALID, aborted.formatted(300)),
                outcomeCase("and no more", INVALID, aborted.formatted(301)));
    }

    @TestFactory
    Stream<DynamicTest> committedOffsets() {
        String history = """
                header assignment=subscribe offsets-retention-ms=60000
                1: send a 10 @ 0
                1: send a 11 @ 1
                1: send a 12 @ 2
                2: subscribe t
                2: rebalanced a=0
                2: read a 0=10 1=11 2=12
                2: commits a=3
                2: crash
                @%s
                3: subscribe t
                3: poll
                3: rebalanced a=%d
                3: ok
                """ + finalRead(3, "0=10 1=11 2=12");
        return Stream.of(
                historyCase(
                        "a group starts again after its offsets expired",
                        "valid lost-commit/allowed*1",
                        history.formatted("61s", 0)),
                historyCase(
                        "they must stay until then", "invalid lost-commit/violation*1", history.formatted("59s", 0)),
                historyCase(
                        "expiry explains only a reset",
                        "invalid lost-commit/violation*1",
                        history.formatted("61s", 1)));
    }

    @Test
    void onlyAnEarlierClockSkewLeavesTheAgeOfARecordUndecided() {
        String history =
                "header retention-ms=5000\n1: send a 10 @ 0\n1: send a 11 @ 1\n%s" + finalRead(2, "1=11") + "%s";
        String skew = fault("clock-skew", "f1", "1 effects clock-skew=1");
        expect("unknown lost-write/undecided*1", history.formatted(skew, ""));
        expect("invalid lost-write/violation*1", history.formatted("", skew));
        expect("invalid lost-write/violation*1", history.formatted(fault("kill", "f1", "1"), ""));
    }
}
