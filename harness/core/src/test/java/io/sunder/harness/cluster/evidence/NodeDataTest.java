package io.sunder.harness.cluster.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.Findings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDataTest {
    private static final int BATCHES = 5_000;

    @TempDir
    private Path run;

    private Path partition;
    private Path segment;

    /** Producer 7 aborts its write at offset 1000 much later, 8 commits, and 9 stays open. Epoch 1 starts at 3000. */
    @BeforeEach
    void writeALog() throws IOException {
        partition = Files.createDirectories(run.resolve("nodes/broker-2/data/orders-0"));
        segment = partition.resolve("00000000000000000000.log");
        Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n2\n0 0\n1 3000\n");
        Files.write(partition.resolve("00000000000000000000.timeindex"), new byte[100]);
        try (FileChannel out = FileChannel.open(segment, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (int offset = 0; offset < BATCHES; offset++) {
                batch(offset).writeFullyTo(out);
            }
        }
    }

    private static MemoryRecords batch(int offset) {
        SimpleRecord record = new SimpleRecord(
                ByteBuffer.allocate(8).putLong(offset + 10_000L).array());
        return switch (offset) {
            case 1000, 1001, 1002 ->
                MemoryRecords.withTransactionalRecords(
                        offset, Compression.NONE, offset - 993, (short) 4, 17, 0, record);
            case 2000, 2500 ->
                MemoryRecords.withEndTransactionMarker(
                        offset,
                        0,
                        0,
                        offset == 2000 ? 7 : 8,
                        (short) 4,
                        new EndTransactionMarker(
                                offset == 2000 ? ControlRecordType.ABORT : ControlRecordType.COMMIT, 0));
            default -> MemoryRecords.withRecords(offset, Compression.NONE, offset / 3000, record);
        };
    }

    private static List<Findings> loss(AnomalyClass anomalyClass) {
        Extent extent = new Extent("orders-0", 1, List.of(new OffsetRange(1000, 1000)), 0, 0, 0, List.of());
        return List.of(new Findings(
                AnomalyKind.VANISHED_READ,
                anomalyClass,
                Findings.Role.BREACH,
                1,
                Map.of(),
                Map.of(),
                1,
                List.of(),
                List.of(extent),
                Map.of(),
                anomalyClass,
                List.of()));
    }

    private ReplicaDump condensed(boolean keep) throws IOException {
        return condensed(keep, AnomalyClass.VIOLATION);
    }

    private ReplicaDump condensed(boolean keep, AnomalyClass anomalyClass) throws IOException {
        NodeData.condense(run, loss(anomalyClass), keep);
        return ReplicaDump.read(ReplicaDump.files(run).get("orders-0").get(2));
    }

    @Test
    void aLargeLogWithAViolationIsDumpedInFullAlsoWhileItsNodeRuns(@TempDir Path episode) throws IOException {
        NodeData.dumpViolated(run, episode, loss(AnomalyClass.VIOLATION));

        assertTrue(Files.exists(segment));
        ReplicaDump dump =
                ReplicaDump.read(ReplicaDump.files(episode).get("orders-0").get(2));
        assertEquals(BATCHES, dump.batches().size());
        assertEquals(dump, condensed(false));
    }

    @Test
    void aLargeLogKeepsRelevantBatchesAndTheirTransactionOutcomes() throws IOException {
        ReplicaDump dump = condensed(false, AnomalyClass.ALLOWED);
        assertFalse(Files.exists(partition));
        assertEquals("[0 from 0, 1 from 3000]", dump.epochs().toString());
        assertEquals(
                new DumpedBatch(
                        1000,
                        1000,
                        1000,
                        0,
                        7,
                        4,
                        17,
                        batch(1000).firstBatch().checksum(),
                        true,
                        "aborted",
                        Map.of(1000L, 11_000L)),
                dump.at(1000).orElseThrow());
        assertEquals(
                List.of("committed", "open", "ABORT marker", "COMMIT marker", "", "", "", ""),
                LongStream.of(1001, 1002, 2000, 2500, 0, 2990, 3010, 4999)
                        .mapToObj(at -> dump.at(at).orElseThrow().transaction())
                        .toList());
        assertTrue(dump.batches().size() < 150 && dump.total() == BATCHES);
    }

    @Test
    void aPartitionWithAViolationKeepsItsLogBeforeOthers() throws IOException {
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 200_000));
        Path other = Files.createDirectories(partition.resolveSibling("__consumer_offsets-0"));
        Files.copy(segment, other.resolve(segment.getFileName()));
        condensed(false);

        assertEquals(List.of(partition), NodeData.list(run.resolve("nodes/broker-2/data")));
    }

    @Test
    void keepingDataDeletesOnlyTheIndexes() throws IOException {
        assertEquals(BATCHES, condensed(true).batches().size());
        assertEquals(List.of(segment, partition.resolve("leader-epoch-checkpoint")), NodeData.list(partition));
    }

    @Test
    void aCopyOfRunningNodesGivesTheSameDumpAndLeavesThemAsTheyAre(@TempDir Path other) throws IOException {
        Files.writeString(run.resolve("nodes/broker-2/server.log"), "started");
        Path deleted = Files.createDirectories(partition.resolveSibling("old-0.e197e8a5-delete"));
        Files.copy(segment, deleted.resolve(segment.getFileName()));
        NodeData.copy(run, other);
        NodeData.condense(other, List.of(), true);

        assertEquals("started", Files.readString(other.resolve("nodes/broker-2/server.log")));
        assertEquals(1, NodeData.list(other.resolve("nodes/broker-2/data")).size());
        assertEquals(3, NodeData.list(partition).size());
        assertEquals(
                condensed(true),
                ReplicaDump.read(ReplicaDump.files(other).get("orders-0").get(2)));
    }

    @Test
    void corruptionIsReportedAndTheRestIsRead() throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        bytes[501 * batch(0).sizeInBytes() - 2] ^= 1;
        Files.write(segment, Arrays.copyOf(bytes, bytes.length - 5));
        ReplicaDump dump = condensed(false);
        assertFalse(dump.at(500).orElseThrow().intact());
        assertEquals(BATCHES - 1, dump.end());
        assertEquals(1, dump.damage().size());
    }
}
