package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.HistoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports kafka-dump-log output as a replica's log: records, leader epochs, and start and end offsets. */
class DumpedLogTest {
    private static final String HEAD = "Dumping /data/orders-0/00000000000000000000.log\nLog starting offset: 0\n";

    @TempDir
    Path folder;

    /** Returns a batch line of kafka-dump-log 4.4.0. The checksum is 100 plus the first offset. */
    static String batch(long first, long last, long count, int epoch, boolean control) {
        return "baseOffset: " + first + " lastOffset: " + last + " count: " + count
                + " baseSequence: -1 lastSequence: -1"
                + " producerId: 57 producerEpoch: 0 partitionLeaderEpoch: " + epoch + " isTransactional: " + control
                + " isControl: " + control
                + " deleteHorizonMs: OptionalLong.empty position: 0 CreateTime: 1700000000001"
                + " size: 85 magic: 2 compresscodec: none crc: " + (100 + first) + " isvalid: true\n";
    }

    private static String record(long offset, int valueSize, String rest) {
        return "| offset: " + offset + " CreateTime: 1700000000001 keySize: 1 valueSize: " + valueSize
                + " sequence: 0 headerKeys: [h]" + rest + "\n";
    }

    @Test
    void importsRecordsEpochsAndTombstonesAndMarkers() throws IOException {
        ImportedLogs found = ImportedLogs.of(
                folder,
                "dump.txt",
                HEAD
                        + batch(0, 1, 2, 3, false)
                        + record(0, 4, " payload: 2704")
                        + record(1, 5, " key: k payload: 27 05")
                        + batch(2, 2, 1, 4, false)
                        + record(2, -1, " key: a")
                        + batch(3, 3, 1, 4, true)
                        + record(3, 6, " endTxnMarker: ABORT coordinatorEpoch: 0")
                        + batch(7, 7, 1, 5, false)
                        + record(7, 0, " payload: ")
                        + "Non-consecutive offsets in /data/orders-0/00000000000000000000.log\n  3 is followed by 7\n");
        assertEquals(
                List.of(
                        "0 invoke replica-read {\"replica\":1,\"keys\":[\"orders-0\"]}",
                        "0 ok replica-read {\"replica\":1,\"orders-0\":{\"start\":0,\"hw\":8,\"end\":8,\"records\":"
                                + "[[0,2704],[1,\"27 05\"],[2,\"null@2\"],[7,\"\"]],\"epochs\":[[3,0],[4,2],[5,7]],"
                                + "\"transactions\":[[3,57,\"abort\"]],\"batches\":[[0,1,3,2,57,0,-1,1700000000001,100,\"data\"],"
                                + "[2,2,4,1,57,0,-1,1700000000001,102,\"data\"],[3,3,4,1,57,0,-1,1700000000001,103,\"control\"],"
                                + "[7,7,5,1,57,0,-1,1700000000001,107,\"data\"]]}}"),
                found.events().subList(0, 2));
    }

    private String findings(String... dumps) throws IOException {
        ImportedLogs found = ImportedLogs.of(folder, dumps);
        return HistoryCheck.check(Files.writeString(folder.resolve("history.jsonl"), found.text())).findings().stream()
                .map(finding -> finding.kind().json())
                .toList()
                .toString();
    }

    @Test
    void replicasThatDifferAreFoundEvenWithoutTheirData() throws IOException {
        String one = HEAD + batch(0, 1, 2, 0, false) + batch(2, 2, 1, 0, false);
        String other = one.replace("crc: 102", "crc: 7");
        assertEquals("[]", findings("1.txt", one, "2.txt", one));
        assertEquals("[replica-divergence]", findings("1.txt", one, "2.txt", other));
    }

    @Test
    void dumpsWithAndWithoutDataCannotBeCompared() {
        String without = HEAD + batch(0, 0, 1, 0, false);
        String with = without + record(0, 1, " payload: 5");
        HistoryException thrown = assertThrows(HistoryException.class, () -> findings("1.txt", with, "2.txt", without));
        assertTrue(thrown.getMessage().contains("another without it"), thrown::getMessage);
    }

    @Test
    void segmentsOfOneLogAreJoinedInOrder() throws IOException {
        String first = HEAD + batch(0, 0, 1, 0, false);
        String second =
                "Dumping /data/orders-0/00000000000000000001.log\nLog starting offset: 1\n" + batch(1, 1, 1, 0, false);
        assertTrue(ImportedLogs.of(folder, "dump.txt", first + second)
                .events()
                .get(1)
                .contains("\"start\":0,\"hw\":2,\"end\":2"));
        assertEquals(
                ImportedLogs.of(folder, "dump.txt", first + second).events(),
                ImportedLogs.of(folder, "dump.txt", second + first).events());
    }

    @Test
    void aPayloadMaySpanSeveralLines() throws IOException {
        String one = HEAD + batch(0, 1, 2, 0, false) + record(0, 5, " payload: a\n| b") + record(1, 1, " payload: c");

        assertEquals("[]", findings("1.txt", one, "2.txt", one));
        assertEquals("[replica-divergence]", findings("1.txt", one, "2.txt", one.replace("| b", "| x")));
    }

    @Test
    void aBinaryKeyMaySpanSeveralLines() throws IOException {
        String one =
                HEAD + batch(0, 1, 2, 0, false) + record(0, 1, " key: \nk payload: a") + record(1, -1, " key: \nk");
        assertEquals("[]", findings("1.txt", one, "2.txt", one));
        assertEquals("[replica-divergence]", findings("1.txt", one, "2.txt", one.replace("payload: a", "payload: b")));
    }

    @Test
    void aBatchThatOneReplicaHasCleanedHasAnotherChecksum() throws IOException {
        String head = HEAD.replace("orders", "__consumer_offsets");
        String whole = head + batch(0, 1, 2, 0, false) + batch(2, 2, 1, 0, true);
        String cleaned = head
                + batch(0, 1, 1, 0, false).replace("crc: 100", "crc: 7")
                + batch(2, 2, 1, 0, true).replace("crc: 102", "crc: 8").replace(".empty", "[1700000099000]");
        assertEquals("[]", findings("1.txt", whole, "2.txt", cleaned));
        assertEquals("[replica-divergence]", findings("1.txt", whole, "2.txt", whole.replace("crc: 102", "crc: 8")));
        assertEquals(
                "[replica-divergence]",
                findings("1.txt", whole, "2.txt", cleaned.replace("LeaderEpoch: 0", "LeaderEpoch: 1")));
    }

    @Test
    void remarksAfterABinaryPayloadAreNotAPartOfIt() throws IOException {
        String one = HEAD + batch(0, 0, 1, 0, false) + record(0, 9, " payload: a");
        assertEquals(
                "[]",
                findings("1.txt", one, "2.txt", one + "Non-consecutive offsets in /d/0.log\n  -1 is followed by 7\n"));
    }

    @Test
    void aDeletedDirectoryIsNoReplica() throws IOException {
        String current = HEAD + batch(0, 0, 1, 0, false);
        String deleted = current.replace("orders-0", "orders-0.5f1c-delete").replace("crc: 100", "crc: 7");
        assertEquals("[]", findings("1.txt", deleted + current));
        assertEquals("[replica-divergence]", findings("1.txt", deleted.replace("-delete", "-future") + current));
    }
}
