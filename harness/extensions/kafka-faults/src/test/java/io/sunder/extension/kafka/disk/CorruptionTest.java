package io.sunder.extension.kafka.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.kafka.disk.CorruptFault.How;
import io.sunder.extension.kafka.disk.CorruptFault.Where;
import io.sunder.extension.kafka.disk.DataDirectory.Corruption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One partition of three segments: offsets 0-3, 4-9 and 10-14 in batches of two or three. */
class CorruptionTest {
    @TempDir
    Path data;

    private static String file(long base, String suffix) {
        return String.format(Locale.ROOT, "%020d%s", base, suffix);
    }

    @BeforeEach
    void threeSegments() throws IOException {
        segment(0, 2, 2);
        segment(4, 3, 3);
        segment(10, 2, 3);
    }

    private Path path(long base, String suffix) {
        return data.resolve("t-0").resolve(file(base, suffix));
    }

    private void segment(long base, int... batches) throws IOException {
        Files.createDirectories(data.resolve("t-0"));
        long offset = base;
        try (FileRecords log = FileRecords.open(path(base, ".log").toFile())) {
            for (int size : batches) {
                SimpleRecord[] records = IntStream.range(0, size)
                        .mapToObj(i -> new SimpleRecord(1L, null, new byte[10]))
                        .toArray(SimpleRecord[]::new);
                log.append(MemoryRecords.withRecords(RecordBatch.MAGIC_VALUE_V2, offset, Compression.NONE, records));
                offset += size;
            }
            log.flush();
        }
        Files.write(path(base, ".index"), new byte[64]);
    }

    private void recoveryPoint(long offset) throws IOException {
        Files.writeString(data.resolve("recovery-point-offset-checkpoint"), "0\n1\nt 0 " + offset + "\n");
    }

    private Corruption corrupt(How kind, Where place, long seed) throws IOException {
        return new DataDirectory(data)
                .corrupt("t-0", kind, place, new SplittableRandom(seed))
                .orElseThrow();
    }

    /** Returns the base offsets of the batches with an invalid checksum. */
    private List<Long> broken() throws IOException {
        List<Long> broken = new ArrayList<>();
        for (long base : List.of(0L, 4L, 10L)) {
            try (FileRecords log = FileRecords.open(path(base, ".log").toFile())) {
                for (RecordBatch batch : log.batches()) {
                    if (!batch.isValid()) {
                        broken.add(batch.baseOffset());
                    }
                }
            }
        }
        return broken;
    }

    @Test
    void aFlippedBitIsFoundByTheChecksumOfTheLastBatch() throws IOException {
        byte[] before = Files.readAllBytes(path(10, ".log"));
        Corruption done = corrupt(How.FLIP, Where.TAIL, 1);
        byte[] after = Files.readAllBytes(path(10, ".log"));

        assertEquals(List.of(12L), broken());
        assertEquals(done.position(), Arrays.mismatch(before, after));
        assertEquals(1, Integer.bitCount((before[(int) done.position()] ^ after[(int) done.position()]) & 0xff));
        assertEquals("t-0", done.partitionName());
        assertTrue(done.description().endsWith(", in the batch of offsets 12 to 14"), done.description());
        assertTrue(done.description().startsWith("byte " + done.position() + " of " + file(10, ".log") + " was 0x"));
    }

    @Test
    void aTruncationSplitsTheLastBatch() throws IOException {
        long before = Files.size(path(10, ".log"));
        Corruption done = corrupt(How.TRUNCATE, Where.TAIL, 1);

        assertEquals(done.position(), Files.size(path(10, ".log")));
        assertTrue(done.position() < before && done.position() > before / 2);
        assertEquals(
                file(10, ".log") + " had " + before + " bytes and has " + done.position()
                        + ", in the batch of offsets 12 to 14",
                done.description());
    }

    @Test
    void onlySegmentsFromTheRecoveryPointOnAreHit() throws IOException {
        recoveryPoint(5);
        List<Long> hit = new ArrayList<>();
        for (int seed = 0; seed < 60; seed++) {
            threeSegmentsAgain();
            corrupt(How.FLIP, Where.ANY, seed);
            assertEquals(1, broken().size());
            hit.addAll(broken());
        }
        assertEquals(List.of(4L, 7L, 10L, 12L), hit.stream().distinct().sorted().toList());
    }

    @Test
    void flushedMeansSegmentsThatNoBrokerChecks() throws IOException {
        recoveryPoint(10);
        List<Long> hit = new ArrayList<>();
        for (int seed = 0; seed < 60; seed++) {
            threeSegmentsAgain();
            corrupt(How.FLIP, Where.FLUSHED, seed);
            hit.addAll(broken());
        }
        assertEquals(List.of(0L, 2L, 4L, 7L), hit.stream().distinct().sorted().toList());
    }

    private void threeSegmentsAgain() throws IOException {
        for (long base : List.of(0L, 4L, 10L)) {
            Files.delete(path(base, ".log"));
        }
        threeSegments();
    }

    @Test
    void nothingChangesIfNoBytesMatch() throws IOException {
        DataDirectory disk = new DataDirectory(data);
        assertTrue(disk.corrupt("t-0", How.FLIP, Where.FLUSHED, new SplittableRandom(1))
                .isEmpty());
        assertTrue(disk.corrupt("t-1", How.FLIP, Where.TAIL, new SplittableRandom(1))
                .isEmpty());
        assertEquals(List.of(), broken());
    }

    @Test
    void theIndexOfTheLastSegmentIsHit() throws IOException {
        assertTrue(corrupt(How.FLIP, Where.INDEX, 1).position() < 8);
        assertTrue(Arrays.mismatch(new byte[64], Files.readAllBytes(path(10, ".index"))) >= 0);
        corrupt(How.TRUNCATE, Where.INDEX, 1);
        assertEquals(61, Files.size(path(10, ".index")));
        assertEquals(List.of(), broken());
    }
}
