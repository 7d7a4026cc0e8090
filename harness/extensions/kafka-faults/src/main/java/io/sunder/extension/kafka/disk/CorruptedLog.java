package io.sunder.extension.kafka.disk;

import io.sunder.extension.kafka.disk.CorruptFault.How;
import io.sunder.extension.kafka.disk.CorruptFault.Where;
import io.sunder.extension.kafka.disk.DataDirectory.Corruption;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.FileRecords;

/** Corrupts the log of one partition. */
final class CorruptedLog {
    /** The header is left intact: a wrong length or magic would hide the batch instead of corrupting it. */
    private static final int BATCH_HEADER_BYTES = 61;

    private static final int BITS = 8;

    private final LogSegments segments;
    private final long recoveryPoint;
    private final RandomGenerator random;

    /** A batch in a segment file: its position and size in bytes, and its first and last offset. */
    private record Batch(Path file, int position, int size, long first, long last) {
        String describe() {
            return "in the batch of offsets " + first + " to " + last;
        }
    }

    CorruptedLog(Path partition, long recoveryPoint, RandomGenerator random) {
        this.segments = new LogSegments(partition);
        this.recoveryPoint = recoveryPoint;
        this.random = random;
    }

    /** Corrupts the log. Returns empty if the requested location does not exist. */
    Optional<Corruption> corrupt(How how, Where where) throws IOException {
        List<Long> bases = segments.baseOffsets();
        if (bases.isEmpty()) {
            return Optional.empty();
        }
        if (where == Where.INDEX) {
            return index(segments.file(bases.getLast(), LogSegments.INDEX), how);
        }
        Optional<Batch> batch = batch(bases, where);
        return batch.isPresent() ? Optional.of(damage(batch.get(), how)) : Optional.empty();
    }

    private Corruption damage(Batch batch, How how) throws IOException {
        return switch (how) {
            case FLIP -> {
                int body = Math.min(BATCH_HEADER_BYTES, batch.size() - 1);
                long at = (long) batch.position() + body + random.nextInt(batch.size() - body);
                yield flip(batch.file(), at, ", " + batch.describe());
            }
            case TRUNCATE -> truncate(batch.file(), batch.position() + batch.size() / 2L, ", " + batch.describe());
        };
    }

    private Optional<Batch> batch(List<Long> bases, Where where) throws IOException {
        int firstValidated = 0;
        while (firstValidated + 1 < bases.size() && bases.get(firstValidated + 1) <= recoveryPoint) {
            firstValidated++;
        }
        List<Long> chosen =
                where == Where.FLUSHED ? bases.subList(0, firstValidated) : bases.subList(firstValidated, bases.size());
        List<Batch> batches = new ArrayList<>();
        for (long base : chosen) {
            batches.addAll(batches(segments.file(base, LogSegments.LOG)));
        }
        if (batches.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(batches.get(where == Where.TAIL ? batches.size() - 1 : random.nextInt(batches.size())));
    }

    private static List<Batch> batches(Path file) throws IOException {
        List<Batch> batches = new ArrayList<>();
        try (FileRecords log = FileRecords.open(file.toFile())) {
            for (FileChannelRecordBatch batch : log.batches()) {
                batches.add(
                        new Batch(file, batch.position(), batch.sizeInBytes(), batch.baseOffset(), batch.lastOffset()));
            }
        }
        return batches;
    }

    private Optional<Corruption> index(Path index, How how) throws IOException {
        long size = Files.exists(index) ? Files.size(index) : 0;
        if (size == 0) {
            return Optional.empty();
        }
        // The broker always reads the first entry, and a partial entry at the end is invalid.
        return Optional.of(
                how == How.FLIP
                        ? flip(index, random.nextInt((int) Math.min(size, BITS)), "")
                        : truncate(index, size - Math.min(size, 3), ""));
    }

    private Corruption flip(Path file, long at, String where) throws IOException {
        int bit = random.nextInt(BITS);
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int before = bytes.readUnsignedByte();
            bytes.seek(at);
            bytes.write(before ^ (1 << bit));
            bytes.getFD().sync();
            bytes.seek(at);
            int after = bytes.readUnsignedByte();
            String change = String.format(
                    Locale.ROOT, "byte %d of %s was 0x%02x and is 0x%02x", at, file.getFileName(), before, after);
            return new Corruption(segments.name(), at, change + where);
        }
    }

    private Corruption truncate(Path file, long end, String where) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            long before = bytes.length();
            bytes.setLength(end);
            bytes.getFD().sync();
            String change = file.getFileName() + " had " + before + " bytes and has " + bytes.length();
            return new Corruption(segments.name(), end, change + where);
        }
    }
}
