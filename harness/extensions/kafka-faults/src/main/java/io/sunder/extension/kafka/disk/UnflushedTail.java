package io.sunder.extension.kafka.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.FileRecords;

/** The records of a partition from a given offset on, which a power failure loses because they were not fsynced. */
final class UnflushedTail {
    private static final String SNAPSHOT = ".snapshot";
    private static final List<String> SEGMENT_SUFFIXES =
            List.of(LogSegments.LOG, LogSegments.INDEX, ".timeindex", ".txnindex");
    private static final String EPOCHS = "leader-epoch-checkpoint";
    private static final int EPOCH_HEADER_LINES = 2;

    private final Path partition;
    private final LogSegments segments;
    private final long flushedOffset;
    private long records;
    private long bytes;

    /** Creates the tail that starts with the first batch that contains {@code flushedOffset} or a later offset. */
    UnflushedTail(Path partition, long flushedOffset) {
        this.partition = partition;
        this.segments = new LogSegments(partition);
        this.flushedOffset = flushedOffset;
    }

    /** Returns whether the last segment has a record of the tail. */
    boolean exists() throws IOException {
        List<Long> baseOffsets = segments.baseOffsets();
        if (baseOffsets.isEmpty()) {
            return false;
        }
        try (FileRecords log = open(baseOffsets.getLast())) {
            return log.lastBatch()
                    .filter(batch -> batch.lastOffset() >= flushedOffset)
                    .isPresent();
        }
    }

    /** Removes the tail. Returns empty if it contains no data. */
    Optional<DataDirectory.Loss> cut() throws IOException {
        List<Long> baseOffsets = segments.baseOffsets();
        if (baseOffsets.isEmpty()) {
            return Optional.empty();
        }
        // Keep the first segment even if it becomes empty; otherwise the log would restart at offset 0.
        int last = 0;
        while (last + 1 < baseOffsets.size() && baseOffsets.get(last + 1) < flushedOffset) {
            last++;
        }
        OptionalLong end = truncateSegment(baseOffsets.get(last));
        for (long base : baseOffsets.subList(last + 1, baseOffsets.size())) {
            try (FileRecords log = open(base)) {
                count(log, 0);
            }
            delete(base, SEGMENT_SUFFIXES);
        }
        if (bytes == 0) {
            return Optional.empty();
        }
        // If only entire segments were deleted, the log now ends at the base offset of the first of them.
        long newEnd = end.isPresent() ? end.getAsLong() : baseOffsets.get(last + 1);
        truncateMetadata(newEnd);
        return Optional.of(new DataDirectory.Loss(segments.name(), newEnd, records, bytes));
    }

    /** Truncates a segment and deletes its indexes, which the broker rebuilds. Returns the end offset, if changed. */
    private OptionalLong truncateSegment(long base) throws IOException {
        try (FileRecords log = open(base)) {
            for (FileChannelRecordBatch batch : log.batches()) {
                if (batch.lastOffset() >= flushedOffset) {
                    long end = batch.baseOffset();
                    count(log, batch.position());
                    log.truncateTo(batch.position());
                    delete(base, SEGMENT_SUFFIXES.subList(1, SEGMENT_SUFFIXES.size()));
                    return OptionalLong.of(end);
                }
            }
        }
        return OptionalLong.empty();
    }

    private FileRecords open(long base) throws IOException {
        return FileRecords.open(segments.file(base, LogSegments.LOG).toFile());
    }

    private void count(FileRecords log, int position) {
        bytes += log.sizeInBytes() - position;
        for (FileChannelRecordBatch batch : log.batches()) {
            Integer held = batch.position() >= position ? batch.countOrNull() : Integer.valueOf(0);
            records += held == null ? batch.lastOffset() - batch.baseOffset() + 1 : held;
        }
    }

    /** Removes the producer snapshots and leader epochs that refer to the removed records. */
    private void truncateMetadata(long end) throws IOException {
        for (Path file : DataDirectory.list(partition)) {
            OptionalLong snapshot = LogSegments.offset(file, SNAPSHOT);
            if (snapshot.isPresent() && snapshot.getAsLong() > end) {
                Files.delete(file);
            }
        }
        Path epochs = partition.resolve(EPOCHS);
        if (Files.exists(epochs)) {
            truncateEpochs(epochs, end);
        }
    }

    private void delete(long base, List<String> suffixes) throws IOException {
        for (String suffix : suffixes) {
            Files.deleteIfExists(segments.file(base, suffix));
        }
    }

    /**
     * Removes the epochs that start at or after the log end offset from a leader epoch checkpoint. The file has a
     * version, a count, then ascending {@code epoch start-offset} lines. It is empty until the broker first writes it.
     *
     * @throws IOException if the file is malformed
     */
    private static void truncateEpochs(Path file, long end) throws IOException {
        List<String> lines = Files.readAllLines(file);
        if (lines.isEmpty()) {
            return;
        }
        if (lines.size() < EPOCH_HEADER_LINES) {
            throw new IOException(file + " is not a leader epoch checkpoint");
        }
        List<String> left = new ArrayList<>();
        for (String line : lines.subList(EPOCH_HEADER_LINES, lines.size())) {
            try {
                if (Long.parseLong(line.substring(line.indexOf(' ') + 1)) < end) {
                    left.add(line);
                }
            } catch (NumberFormatException e) {
                throw new IOException(file + ": '" + line + "' is not of the form 'epoch start-offset'", e);
            }
        }
        left.add(0, lines.get(0));
        left.add(1, Integer.toString(left.size() - 1));
        Files.write(file, left);
    }
}
