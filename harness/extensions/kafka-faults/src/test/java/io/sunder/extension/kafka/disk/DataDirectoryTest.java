package io.sunder.extension.kafka.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.kafka.disk.DataDirectory.Loss;
import io.sunder.extension.kafka.disk.TearFilesFault.FileType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs are drawn as segments of batches: {@code segment(0, 3, 2)} holds offsets 0-2 and 3-4. */
class DataDirectoryTest {
    @TempDir
    Path data;

    private static String file(long offset, String suffix) {
        return String.format(Locale.ROOT, "%020d%s", offset, suffix);
    }

    private void segment(String key, long base, int... batches) throws IOException {
        Path partition = Files.createDirectories(data.resolve(key));
        long offset = base;
        try (FileRecords log =
                FileRecords.open(partition.resolve(file(base, ".log")).toFile())) {
            for (int size : batches) {
                SimpleRecord[] records = IntStream.range(0, size)
                        .mapToObj(i -> new SimpleRecord(1L, null, new byte[10]))
                        .toArray(SimpleRecord[]::new);
                log.append(MemoryRecords.withRecords(RecordBatch.MAGIC_VALUE_V2, offset, Compression.NONE, records));
                offset += size;
            }
            log.flush();
        }
        Files.write(partition.resolve(file(base, ".index")), new byte[8]);
        Files.write(partition.resolve(file(base, ".timeindex")), new byte[12]);
    }

    private List<Long> offsets(String key, long base) throws IOException {
        List<Long> offsets = new ArrayList<>();
        try (FileRecords log =
                FileRecords.open(data.resolve(key).resolve(file(base, ".log")).toFile())) {
            log.records().forEach(record -> offsets.add(record.offset()));
        }
        return offsets;
    }

    private List<String> names(String key) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve(key))) {
            return files.map(DataDirectory::name).sorted().toList();
        }
    }

    private void checkpoint(String name, String... lines) throws IOException {
        Files.writeString(data.resolve(name), "0\n" + lines.length + "\n" + String.join("\n", lines) + "\n");
    }

    private void recoveryPoints(String... lines) throws IOException {
        checkpoint("recovery-point-offset-checkpoint", lines);
    }

    @Test
    void losesAllWithoutARecoveryPoint() throws IOException {
        segment("t-0", 0, 3, 2);
        Files.createFile(data.resolve(".kafka_cleanshutdown"));

        List<Loss> losses = new DataDirectory(data).loseUnflushed();

        assertEquals(1, losses.size());
        assertEquals(new Loss("t-0", 0, 5, losses.get(0).bytes()), losses.get(0));
        assertTrue(losses.get(0).bytes() > 50);
        assertEquals(List.of(file(0, ".log")), names("t-0"), "the empty log stays, its indexes don't");
        assertEquals(0, Files.size(data.resolve("t-0").resolve(file(0, ".log"))));
        assertFalse(Files.exists(data.resolve(".kafka_cleanshutdown")));
    }

    @Test
    void keepsRecordsBeforeTheRecoveryPoint() throws IOException {
        segment("my-topic-7", 0, 2, 2);
        segment("my-topic-7", 4, 3, 3);
        segment("my-topic-7", 10, 1);
        recoveryPoints("my-topic 7 7");

        List<Loss> losses = new DataDirectory(data).loseUnflushed();

        assertEquals(new Loss("my-topic-7", 7, 4, losses.get(0).bytes()), losses.get(0));
        assertEquals(List.of(0L, 1L, 2L, 3L), offsets("my-topic-7", 0));
        assertEquals(List.of(4L, 5L, 6L), offsets("my-topic-7", 4));
        assertEquals(
                List.of(file(0, ".index"), file(0, ".log"), file(0, ".timeindex"), file(4, ".log")),
                names("my-topic-7"));
    }

    @Test
    void aBatchIsNeverKeptPartially() throws IOException {
        segment("t-0", 0, 2, 4);
        recoveryPoints("t 0 3");

        assertEquals(2, new DataDirectory(data).loseUnflushed().get(0).from());
        assertEquals(List.of(0L, 1L), offsets("t-0", 0));
    }

    @Test
    void aRecoveryPointBetweenSegmentsKeepsTheFirstOfThem() throws IOException {
        segment("t-0", 0, 4);
        segment("t-0", 4, 1);
        recoveryPoints("t 0 4");

        Loss loss = new DataDirectory(data).loseUnflushed().get(0);

        assertEquals(new Loss("t-0", 4, 1, loss.bytes()), loss);
        assertEquals(List.of(file(0, ".index"), file(0, ".log"), file(0, ".timeindex")), names("t-0"));
    }

    @Test
    void anEmptiedLogKeepsItsStartOffset() throws IOException {
        segment("t-0", 50, 5);

        assertEquals(50, new DataDirectory(data).loseUnflushed().get(0).from());
        assertEquals(List.of(file(50, ".log")), names("t-0"));
    }

    @Test
    void nothingIsLostOfWhatWasFsynced() throws IOException {
        segment("t-0", 0, 4);
        recoveryPoints("t 0 4");
        List<String> before = names("t-0");

        assertEquals(List.of(), new DataDirectory(data).loseUnflushed());
        assertEquals(List.of(0L, 1L, 2L, 3L), offsets("t-0", 0));
        assertEquals(before, names("t-0"));
    }

    @Test
    void theStartOffsetIsKeptWhereItIsLarger() throws IOException {
        segment("t-0", 0, 4, 1);
        recoveryPoints("t 0 0");
        checkpoint("log-start-offset-checkpoint", "t 0 4");

        assertEquals(4, new DataDirectory(data).loseUnflushed().get(0).from());
    }

    @Test
    void removesEpochsAndSnapshotsOfLostRecords() throws IOException {
        segment("t-0", 0, 4, 4);
        recoveryPoints("t 0 4");
        Path partition = data.resolve("t-0");
        Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n3\n0 0\n2 3\n5 4\n");
        Files.createFile(partition.resolve(file(4, ".snapshot")));
        Files.createFile(partition.resolve(file(6, ".snapshot")));

        new DataDirectory(data).loseUnflushed();

        assertEquals("0\n2\n0 0\n2 3\n", Files.readString(partition.resolve("leader-epoch-checkpoint")));
        assertTrue(Files.exists(partition.resolve(file(4, ".snapshot"))));
        assertFalse(Files.exists(partition.resolve(file(6, ".snapshot"))));
    }

    @Test
    void leavesTheMetadataLogAndWhatIsBeingDeleted() throws IOException {
        segment("__cluster_metadata-0", 0, 4);
        segment("t-0.5f3a-delete", 0, 4);

        assertEquals(List.of(), new DataDirectory(data).loseUnflushed());
        assertEquals(4, offsets("__cluster_metadata-0", 0).size());
    }

    @Test
    void checkpointsAreEmptyUntilTheBrokerFirstWritesThem() throws IOException {
        segment("t-0", 0, 4);
        Files.createFile(data.resolve("recovery-point-offset-checkpoint"));
        Files.createFile(data.resolve("t-0").resolve("leader-epoch-checkpoint"));

        assertEquals(4, new DataDirectory(data).loseUnflushed().get(0).records());
    }

    @Test
    void eachLogDirectoryHasItsOwnRecoveryPointsAlsoForFutureReplicas() throws IOException {
        segment("disk-1/t-0", 0, 2, 2);
        segment("disk-2/t-0.0123abcd-future", 0, 1, 3);
        checkpoint("disk-1/recovery-point-offset-checkpoint", "t 0 2");
        checkpoint("disk-2/recovery-point-offset-checkpoint", "t 0 1");
        Files.createFile(data.resolve("disk-1/meta.properties"));
        Files.createFile(data.resolve("disk-2/meta.properties"));

        new DataDirectory(data).loseUnflushed();

        assertEquals(List.of(0L, 1L), offsets("disk-1/t-0", 0));
        assertEquals(List.of(0L), offsets("disk-2/t-0.0123abcd-future", 0));
        assertTrue(DataDirectory.holdsRecords("disk-1/t-0/" + file(0, ".log")));
    }

    @Test
    void aTornCheckpointHasNoRecoveryPoints() throws IOException {
        segment("t-0", 0, 4);
        recoveryPoints("t 0 4", "t 1");

        new DataDirectory(data).loseUnflushed();

        assertEquals(List.of(), offsets("t-0", 0));
    }

    @Test
    void tearingSparesRecordsAndTheIndexesThatRecoveryTrusts() throws IOException {
        segment("t-0", 0, 4);
        segment("t-0", 4, 4);
        segment("t-0", 8, 1);
        recoveryPoints("t 0 4");

        List<String> damage = new TornFiles(data, new SplittableRandom(1)).tear(FileType.INDEXES);

        assertThat(damage)
                .map(text -> text.substring("t-0/".length(), text.indexOf(' ')))
                .containsExactly(file(4, ".index"), file(4, ".timeindex"), file(8, ".index"), file(8, ".timeindex"));
        assertEquals(List.of(4L, 5L, 6L, 7L), offsets("t-0", 4));
    }

    @Test
    void leaderEpochsAreDeletedOnlyTogetherWithWhatWouldSkipTheirRecovery() throws IOException {
        segment("t-0", 0, 4);
        recoveryPoints("t 0 4");
        checkpoint("t-0/leader-epoch-checkpoint", "0 0");
        Files.createFile(data.resolve(".kafka_cleanshutdown"));

        new TornFiles(data, new SplittableRandom(1)).tear(FileType.LEADER_EPOCHS);

        assertEquals(List.of("t-0"), names("."));
        assertFalse(names("t-0").contains("leader-epoch-checkpoint"));
    }

    @Test
    void aCheckpointIsNeverLeftMalformed() throws IOException {
        segment("t-0", 0, 4);
        for (int seed = 0; seed < 10; seed++) {
            recoveryPoints("t 0 4");

            new TornFiles(data, new SplittableRandom(seed)).tear(FileType.CHECKPOINTS);

            assertEquals(List.of("t-0"), names("."));
        }
    }

    @Test
    void aCheckpointOfAnotherVersionIsAnError() throws IOException {
        segment("t-0", 0, 4);
        Files.writeString(data.resolve("recovery-point-offset-checkpoint"), "1\n0\n");

        assertThrows(IOException.class, () -> new DataDirectory(data).loseUnflushed());
        assertEquals(4, offsets("t-0", 0).size());
    }

    @Test
    void wipesEverythingAndReportsTheLoss() throws IOException {
        segment("t-0", 0, 4);
        segment("t-1", 31);
        Files.createFile(data.resolve("meta.properties"));

        List<Loss> losses = new DataDirectory(data).wipe();

        assertEquals(
                List.of("t-0", "t-1"), losses.stream().map(Loss::partitionName).toList());
        assertTrue(losses.get(0).bytes() > 0);
        assertEquals(new Loss("t-1", 31, 0, 0), losses.get(1));
        assertEquals(List.of(), DataDirectory.list(data));
    }

    @ParameterizedTest
    @CsvSource({"3, true", "4, false"})
    void aFaultLeavesTheCleanShutdownMarkerOnlyIfTheBrokerHasAppendedSince(int recoveryPoint, boolean left)
            throws IOException {
        segment("t-0", 0, 3, 1);
        recoveryPoints("t 0 " + recoveryPoint);
        Path marker = data.resolve(".kafka_cleanshutdown");
        SplittableRandom random = new SplittableRandom(1);

        Files.writeString(marker, "");
        new DataDirectory(data).corrupt("t-0", CorruptFault.How.FLIP, CorruptFault.Where.INDEX, random);
        assertEquals(left, Files.exists(marker), "corrupt");

        Files.writeString(marker, "");
        new TornFiles(data, random).tear(FileType.INDEXES);
        assertEquals(left, Files.exists(marker), "tear-files");

        Files.writeString(marker, "");
        new DataDirectory(data).loseUnflushed();
        assertEquals(left, Files.exists(marker), "lose-unflushed");
    }
}
