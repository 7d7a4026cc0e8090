package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.notation.HistoryText;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each transaction checker with its smallest bad history and with valid near misses. */
class TransactionCheckersTest extends HistoryCases {
    private static final String UNCOMMITTED = "header isolation=read_uncommitted\n";
    /** The final read of partitions a and b, with placeholders for the end offsets and records. */
    private static final String FINAL = """
            @60s
            9: end a=%d b=%d
            9: assign-beginning a b
            9: read %s
            """;

    @TestFactory
    Stream<DynamicTest> precommittedReads() {
        return Stream.of(
                historyCase("a transaction reads its own value", "invalid precommitted-read/violation*1", """
                        1: whole a 10 @ 0 | poll a 0=10
                        2: read a 0=10
                        """),
                historyCase(
                        "a transaction reads what it sends after the poll",
                        "invalid precommitted-read/violation*1",
                        """
                        1: whole poll a 0=10 | a 10 @ 0
                        2: read a 0=10
                        """),
                historyCase(
                        "its own value under read_uncommitted",
                        "valid precommitted-read/allowed*1",
                        UNCOMMITTED + "1: whole a 10 @ 0 | poll a 0=10\n" + FINAL.formatted(2, 0, "a 0=10")),
                historyCase(
                        "a poll completes before the commit is requested",
                        "invalid precommitted-read/violation*1",
                        """
                        1: begin a 10
                        2: read a 0=10
                        1: commit[3] a 10 @ 0
                        """),
                historyCase("a poll completes after the commit is requested", "valid", """
                        1: begin a 10
                        2: read a 0=10
                        1: commit[2] a 10 @ 0
                        """),
                historyCase("the time of the commit request is not recorded", "valid", """
                        1: begin a 10
                        2: read a 0=10
                        1: commit a 10 @ 0
                        """),
                historyCase(
                        "the reading transaction requests its commit first",
                        "invalid precommitted-read/violation*1",
                        """
                        1: begin a 10
                        2: begin poll
                        3: poll
                        3: ok
                        2: commit[2] poll a 0=10
                        1: commit[4] a 10 @ 0
                        """),
                historyCase("the reading transaction requests its commit later", "valid", """
                        1: begin a 10
                        2: begin poll
                        3: poll
                        3: ok
                        2: commit[4] poll a 0=10
                        1: commit[3] a 10 @ 0
                        """),
                historyCase(
                        "a read before the transaction started is only a phantom", "invalid phantom/violation*1", """
                        2: read a 0=10
                        1: begin a 10
                        1: commit[3] a 10 @ 0
                        """),
                historyCase("an early read of an aborted value is only G1a", "invalid G1a/violation*1", """
                        1: send a 9 @ 0
                        1: begin a 10
                        2: read a 0=9 1=10
                        1: abort
                        """),
                historyCase("a transaction reads another transaction's committed value", "valid", """
                        1: whole a 10 @ 0
                        2: whole a 11 @ 2 | poll a 0=10
                        3: read a 0=10 2=11
                        """));
    }

    @TestFactory
    Stream<DynamicTest> tornTransactions() {
        return Stream.of(
                historyCase(
                        "one of two records is missing: torn, and not also lost", "invalid torn-txn/violation*1", """
                        1: whole a 10 @ 0 | b 11 @ 0
                        1: whole b 12 @ 2
                        2: read a 0=10, b 2=12
                        """),
                historyCase("two missing records are one finding", "invalid torn-txn/violation*1", """
                        1: whole a 10 @ 0 | b 11 @ 0 | b 12 @ 1
                        1: whole b 13 @ 3
                        2: read a 0=10, b 3=13
                        """),
                historyCase("missing within one partition", "invalid torn-txn/violation*1", """
                        1: whole a 10 @ 0 | a 11 @ 1 | a 12 @ 2
                        2: read a 0=10 2=12
                        """),
                historyCase("all records are missing: lost, not torn", "invalid lost-write/violation*2", """
                        1: whole a 10 @ 0 | b 11 @ 0
                        1: whole a 13 @ 2 | b 12 @ 2
                        2: read a 2=13, b 2=12
                        """),
                historyCase("one record is unread, and no reader passed it", "unknown unseen/note*1", """
                        1: whole a 10 @ 0 | b 11 @ 0
                        2: read a 0=10
                        """),
                historyCase(
                        "acks=1 for other producers does not apply to transactions",
                        "invalid torn-txn/violation*1",
                        """
                        header acks=1
                        observer: b 2 epoch=4 isr=2,3
                        1: whole a 10 @ 0 | b 11 @ 0
                        observer: b 3 epoch=5 isr=3
                        @2s
                        1: whole b 12 @ 0
                        """ + FINAL.formatted(2, 2, "a 0=10, b 0=12")),
                historyCase(
                        "an unknown outcome, all visible later",
                        "valid",
                        """
                        header
                        1: begin a 10 | b 11
                        1: doubt
                        2: send a 12 @ 2
                        """ + FINAL.formatted(3, 2, "a 0=10 2=12, b 0=11")),
                historyCase("an unknown outcome, nothing visible", "valid", """
                        header
                        1: begin a 10 | b 11
                        1: doubt
                        2: send a 12 @ 2
                        """ + FINAL.formatted(3, 2, "a 2=12")),
                historyCase(
                        "an unknown outcome, one visible: the rest must appear",
                        "invalid torn-txn/violation*1",
                        """
                        header
                        1: begin a 10 | b 11
                        1: doubt
                        3: read a 0=10
                        2: send b 13 @ 2
                        """ + FINAL.formatted(2, 3, "a 0=10, b 2=13")),
                historyCase(
                        "never completed, one visible: the rest must appear",
                        "invalid torn-txn/violation*1",
                        """
                        header
                        1: begin a 10 | b 11
                        3: read a 0=10
                        2: send b 13 @ 2
                        """ + FINAL.formatted(2, 3, "a 0=10, b 2=13")),
                historyCase(
                        "a record first seen in the final read proves the commit, so the other must follow",
                        "unknown unseen/note*1",
                        """
                        header
                        1: begin a 10 | b 11
                        1: doubt
                        2: send a 12 @ 2
                        """ + FINAL.formatted(3, 2, "a 0=10 2=12")),
                historyCase(
                        "one record is visible, and the other's marker may be pending",
                        "unknown unseen/note*1",
                        """
                        header
                        1: begin a 10 | b 11
                        1: doubt
                        2: send a 12 @ 2
                        @59.9s
                        3: read a 0=10
                        """ + FINAL.formatted(3, 2, "a 0=10 2=12")),
                historyCase(
                        "one record is visible, and the final read reached a later send",
                        "invalid torn-txn/violation*1",
                        """
                        header
                        1: begin a 10 | b 11
                        1: doubt
                        2: send a 12 @ 2
                        @59.9s
                        3: read a 0=10
                        2: send b 13 @ 2
                        """ + FINAL.formatted(3, 3, "a 0=10 2=12, b 2=13")),
                historyCase(
                        "an unknown outcome under read_uncommitted proves nothing",
                        "valid",
                        UNCOMMITTED + """
                        1: begin a 10 | b 11
                        1: doubt
                        2: send a 12 @ 2
                        3: read a 0=10
                        """ + FINAL.formatted(3, 2, "a 0=10 2=12")),
                historyCase(
                        "unknown outcome, a reader skipped the offset that the broker returned",
                        "invalid torn-txn/violation*1",
                        """
                        1: begin a 10 | b 11
                        1: doubt a 10 @ 0 | b 11 @ 0
                        2: send b 12 @ 2
                        3: assign-beginning a b
                        3: read a 0=10, b 2=12
                        """),
                historyCase("unknown outcome, a reader passed an offset, but no record was read", "valid", """
                        1: begin a 10 | b 11
                        1: doubt a 10 @ 0 | b 11 @ 0
                        2: send b 12 @ 2
                        3: assign-beginning a b
                        3: read b 2=12
                        """),
                historyCase(
                        "compaction may have removed the other record",
                        "valid torn-txn/allowed*1",
                        """
                        header cleanup-policy=compact
                        1: whole a 10 @ 0 | b 11 @ 0
                        1: whole b 12 @ 2
                        """ + FINAL.formatted(2, 4, "a 0=10, b 2=12")));
    }

    @TestFactory
    Stream<DynamicTest> orderWithinOneTransaction() {
        return Stream.of(
                historyCase("offsets decrease", "invalid int-nonmonotonic-send/violation*1", """
                        1: whole a 10 @ 1 | a 11 @ 0
                        2: read a 0=11 1=10
                        """),
                historyCase(
                        "offsets decrease, and only other producers are not idempotent",
                        "invalid int-nonmonotonic-send/violation*1",
                        """
                        header idempotence=false
                        1: whole a 10 @ 1 | a 11 @ 0
                        """ + FINAL.formatted(2, 0, "a 0=11 1=10")),
                historyCase("an interleaved record is a note", "valid int-send-skip/note*1", """
                        1: begin a 10 | a 11
                        2: send a 20 @ 1
                        1: commit a 10 @ 0 | a 11 @ 2
                        3: read a 0=10 1=20 2=11
                        """),
                historyCase("two interleaved records are one note", "valid int-send-skip/note*1", """
                        1: begin a 10 | a 11 | a 12
                        2: send a 20 @ 1
                        2: send a 21 @ 3
                        1: commit a 10 @ 0 | a 11 @ 2 | a 12 @ 4
                        3: read a 0=10 1=20 2=11 3=21 4=12
                        """),
                historyCase("a gap without a known record is not a skip", "valid", """
                        1: whole a 10 @ 0 | a 11 @ 2
                        2: read a 0=10 2=11
                        """),
                historyCase("an interleaved aborted record is only G1a", "invalid G1a/violation*1", """
                        1: begin a 10 | a 11
                        2: begin a 20
                        2: abort
                        1: commit a 10 @ 0 | a 11 @ 2
                        3: read a 0=10 1=20 2=11
                        """),
                historyCase(
                        "an interleaved record that is out of order has its own finding",
                        "invalid nonmonotonic-send/violation*1",
                        """
                        1: begin a 10 | a 11
                        2: send a 21 @ 5
                        2: send a 20 @ 1
                        1: commit a 10 @ 0 | a 11 @ 2
                        3: read a 0=10 1=20 2=11 5=21
                        """),
                historyCase("offsets unknown", "valid", """
                        1: whole a 10 @ ? | a 11 @ ?
                        2: read a 0=10 1=11
                        """),
                historyCase("records in two partitions have no order", "valid", """
                        1: whole a 10 @ 7 | b 11 @ 0
                        2: read a 7=10, b 0=11
                        """));
    }

    @TestFactory
    Stream<DynamicTest> aDeposedLeaderWithoutTheMarker() {
        String history = """
                observer: a 2 epoch=4 isr=2,3
                1: whole a 10 @ 0
                %s
                nemesis: isolate f1 begin 2 effects controller-partition=%d
                nemesis: isolate f1 witness 100 bytes held
                @3s
                observer: a 3 epoch=5 isr=3
                4: read a 0=10
                @5s
                3: end a=0
                nemesis: isolate f1 end 2
                6: read a 0=10
                """;
        return Stream.of(
                historyCase(
                        "the deposed leader may consider the transaction open",
                        "valid stale-end-offset/allowed*1",
                        history.formatted("#", 2)),
                historyCase(
                        "the transaction was read before the election",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("5: read a 0=10\nobserver: a 2 epoch=4 isr=2,3", 2)),
                historyCase(
                        "the deposed leader has reported the new epoch",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("#", 2).replace("epoch=5 isr=3", "epoch=5 isr=3 reported-by=[2,3]")));
    }

    @TestFactory
    Stream<DynamicTest> stableOffsets() {
        return Stream.of(
                historyCase("an open transaction holds the end offset back", "valid stale-end-offset/allowed*1", """
                        1: begin a 10
                        2: send a 20 @ 1
                        3: end a=0
                        1: commit a 10 @ 0
                        4: read a 0=10 1=20
                        """),
                historyCase("markers are written after the commit", "valid stale-end-offset/allowed*1", """
                        1: whole a 10 @ 0
                        3: end a=0
                        4: read a 0=10
                        """),
                historyCase("markers have no deadline", "valid stale-end-offset/allowed*1", """
                        1: whole a 10 @ 0
                        @30s
                        3: end a=0
                        4: read a 0=10
                        """),
                historyCase("a transaction that was read is closed", "invalid stale-end-offset/violation*1", """
                        observer: a 1 epoch=0 isr=1,2,3
                        1: whole a 10 @ 0
                        4: read a 0=10
                        3: end a=0
                        """),
                historyCase(
                        "the transaction ended before the preceding record was sent",
                        "invalid stale-end-offset/violation*1",
                        """
                        observer: a 1 epoch=0 isr=1,2,3
                        1: begin a 10
                        1: abort
                        2: send a 20 @ 2
                        2: send a 21 @ 3
                        3: end a=3
                        4: read a 2=20 3=21
                        """),
                historyCase(
                        "under read_uncommitted no transaction holds the end offset back",
                        "invalid stale-end-offset/violation*1",
                        UNCOMMITTED + """
                        observer: a 1 epoch=0 isr=1,2,3
                        1: begin a 10
                        2: send a 20 @ 1
                        3: end a=0
                        1: commit a 10 @ 0
                        """ + FINAL.formatted(3, 0, "a 0=10 1=20")),
                historyCase(
                        "a hanging transaction hides later records",
                        "unknown stale-end-offset/allowed*1 unseen/note*1",
                        """
                        header
                        2: send a 20 @ 0
                        1: begin a 10
                        1: doubt
                        2: send a 21 @ 2
                        """ + FINAL.formatted(1, 0, "a 0=20")),
                historyCase(
                        "without transactions, no record may be hidden",
                        "invalid lost-write/violation*1",
                        """
                        header
                        2: send a 20 @ 0
                        2: send a 21 @ 2
                        """ + FINAL.formatted(1, 0, "a 0=20")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "3", "-1", "\"2\""})
    void aCommitIsRequestedBetweenInvocationAndCompletion(String index) {
        Path file = HistoryText.write(directory, """
                1: begin a 10
                2: poll
                1: commit[%s] a 10 @ 0
                """.formatted(index));
        HistoryException malformed = assertThrows(HistoryException.class, () -> HistoryCheck.check(file));
        assertTrue(malformed.getMessage().contains("commit-invoked"), malformed::getMessage);
        assertTrue(malformed.getMessage().contains("3"), malformed::getMessage);
    }
}
