package io.sunder.harness.cluster.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteSegmentsTest {
    private static final String TOPIC_ID = "A".repeat(22);

    @TempDir
    private Path run;

    private Path replica;
    private Path store;

    /** The replica has the offsets from 5 on its disk. Epoch 2 replaced the records of epoch 0 from offset 3. */
    @BeforeEach
    void writeLogs() throws IOException {
        replica = Files.createDirectories(run.resolve("nodes/broker-2/data/orders-0"));
        store = run.resolve("nodes/remote-store");
        Files.writeString(replica.resolve("partition.metadata"), "version: 0\ntopic_id: " + TOPIC_ID);
        Files.writeString(replica.resolve("leader-epoch-checkpoint"), "0\n2\n0 0\n2 3\n");
        write(replica, 5, "", 2, 2);
        Path remote = store.resolve("kafka-tiered-storage/orders-0-" + TOPIC_ID);
        write(remote, 0, "-" + "a".repeat(22), 0, 0, 0, 0, 0);
        write(remote, 2, "-" + "b".repeat(22), 0, 2, 2, 2);
        write(store.resolve("kafka-tiered-storage/orders-0-" + "B".repeat(22)), 0, "-" + "c".repeat(22), 0, 0, 0, 2);
    }

    /** Writes a segment with one batch for each of the leader epochs. */
    private static void write(Path directory, int baseOffset, String id, int... epochs) throws IOException {
        Path file =
                Files.createDirectories(directory).resolve(String.format(Locale.ROOT, "%020d%s.log", baseOffset, id));
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            for (int i = 0; i < epochs.length; i++) {
                MemoryRecords.withRecords(baseOffset + i, Compression.NONE, epochs[i], new SimpleRecord(new byte[8]))
                        .writeFullyTo(out);
            }
        }
    }

    private List<DumpedBatch> dumped(Path directory) throws IOException {
        NodeData.condense(directory, List.of(), false);
        return ReplicaDump.read(ReplicaDump.files(directory).get("orders-0").get(2))
                .batches();
    }

    @Test
    void aDumpStartsWithTheRemoteBatchesOfTheReplicasEpochs() throws IOException {
        List<DumpedBatch> batches = dumped(run);

        assertThat(batches).extracting(DumpedBatch::first).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(batches).extracting(DumpedBatch::epoch).containsExactly(0, 0, 0, 2, 2, 2, 2);
        assertThat(store).doesNotExist();
    }

    @Test
    void aDumpOmitsRemoteBatchesBelowTheLogStartOffset() throws IOException {
        Files.writeString(replica.resolve("leader-epoch-checkpoint"), "0\n1\n2 4\n");

        assertThat(dumped(run)).extracting(DumpedBatch::first).containsExactly(4L, 5L, 6L);
    }

    @Test
    void aCopyOfRunningNodesHasTheRemoteSegments(@TempDir Path copy) throws IOException {
        NodeData.copy(run, copy);

        assertThat(dumped(copy)).hasSize(7);
    }
}
