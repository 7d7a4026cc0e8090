package io.sunder.broker.log;

import io.sunder.broker.log.SegmentIndex.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * A part of a log: the records from a base offset on in one file, with an offset and a time index beside it. One writer at
 * a time; readers at any time, except while it is truncated.
 */
final class Segment {
    private final Path directory;
    private final long baseOffset;
    private final long createdMs;
    private final FileRecords records;
    private final SegmentIndex offsets;
    private final SegmentIndex times;
    private int bytesSinceIndexEntry;
    /** As the time index will have it: the timestamp, and the last offset of the batch that brought it. */
    private volatile SegmentIndex.Entry largestTimestamp;

    private volatile long firstTimestampMs;

    private Segment(Path directory, long baseOffset, long createdMs) throws IOException {
        this.directory = directory;
        this.baseOffset = baseOffset;
        this.createdMs = createdMs;
        this.records = FileRecords.open(
                LogFiles.file(directory, baseOffset, LogFiles.LOG).toFile(), true);
        this.offsets = SegmentIndex.open(Kind.OFFSETS, directory, baseOffset);
        this.times = SegmentIndex.open(Kind.TIMES, directory, baseOffset);
        this.largestTimestamp = times.last();
        this.firstTimestampMs = firstTimestampIn(records);
    }

    /** Opens or creates the files. Indexes that are missing come back empty: rebuild them. */
    static Segment open(Path directory, long baseOffset, long nowMs) throws IOException {
        return new Segment(directory, baseOffset, nowMs);
    }

    /** A new segment; index files that a crash may have left under its name go first. */
    static Segment create(Path directory, long baseOffset, long nowMs) throws IOException {
        deleteIndexes(directory, baseOffset);
        return open(directory, baseOffset, nowMs);
    }

    /** Whether both index files exist and fit the records; if not, remove them before opening. */
    static boolean indexesAreSound(Path directory, long baseOffset) throws IOException {
        return SegmentIndex.isSound(Kind.OFFSETS, directory, baseOffset)
                && SegmentIndex.isSound(Kind.TIMES, directory, baseOffset);
    }

    static void deleteIndexes(Path directory, long baseOffset) throws IOException {
        Files.deleteIfExists(LogFiles.file(directory, baseOffset, LogFiles.OFFSET_INDEX));
        Files.deleteIfExists(LogFiles.file(directory, baseOffset, LogFiles.TIME_INDEX));
    }

    long baseOffset() {
        return baseOffset;
    }

    FileRecords records() {
        return records;
    }

    int sizeInBytes() {
        return records.sizeInBytes();
    }

    long firstTimestampMs() {
        return firstTimestampMs;
    }

    long largestTimestampMs() {
        return largestTimestamp.key();
    }

    /** Whether the next batch must go to a new segment. */
    boolean mustRoll(LogConfig config, int batchBytes, long batchTimestampMs, long lastOffset, long nowMs) {
        if (sizeInBytes() == 0) {
            return !fits(lastOffset);
        }
        long waitedMs = firstTimestampMs >= 0 ? batchTimestampMs - firstTimestampMs : nowMs - createdMs;
        return sizeInBytes() > config.segmentBytes() - batchBytes
                || waitedMs > config.segmentMs()
                || (config.cleanup().compacts() && waitedMs > config.cleanup().maxLagMs())
                || offsets.isFull(config.segmentIndexBytes())
                || times.isFull(config.segmentIndexBytes())
                || !fits(lastOffset);
    }

    private boolean fits(long offset) {
        return offset - baseOffset >= 0 && offset - baseOffset <= Integer.MAX_VALUE;
    }

    /** Appends whole batches in one write, then their index entries. */
    void append(MemoryRecords batches, int indexIntervalBytes) throws IOException {
        int position = records.sizeInBytes();
        records.append(batches);
        for (RecordBatch batch : batches.batches()) {
            index(batch, position, indexIntervalBytes);
            position += batch.sizeInBytes();
        }
    }

    /** Notes a batch, and now and then in the indexes; after {@link #clearIndexes} this builds them anew. */
    void index(RecordBatch batch, int position, int indexIntervalBytes) throws IOException {
        if (firstTimestampMs < 0) {
            firstTimestampMs = batch.maxTimestamp();
        }
        noteTimestamp(batch);
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            offsets.append(batch.lastOffset(), position);
            seal();
            bytesSinceIndexEntry = 0;
        }
        bytesSinceIndexEntry += batch.sizeInBytes();
    }

    private void noteTimestamp(RecordBatch batch) {
        if (batch.maxTimestamp() > largestTimestamp.key()) {
            largestTimestamp = new SegmentIndex.Entry(batch.maxTimestamp(), batch.lastOffset());
        }
    }

    /** Where the first batch lies that holds the offset or follows it; the end of the file if there is none. */
    int positionOf(long offset) throws IOException {
        FileRecords.LogOffsetPosition found = records.searchForOffsetFromPosition(offset, indexedPosition(offset));
        return found == null ? records.sizeInBytes() : found.position;
    }

    private int indexedPosition(long offset) throws IOException {
        return (int) offsets.lookup(offset).value();
    }

    /** The size of the batch at a position, which must be the beginning of one. */
    int batchSizeAt(int position) {
        for (RecordBatch batch : records.batchesFrom(position)) {
            return batch.sizeInBytes();
        }
        return 0;
    }

    /** The first record at or behind an offset with at least this timestamp. */
    Optional<TimestampAndOffset> find(long timestampMs, long fromOffset) throws IOException {
        long offset = Math.max(fromOffset, times.lookup(timestampMs).value());
        return Optional.ofNullable(
                records.searchForTimestamp(timestampMs, indexedPosition(offset), fromOffset, Integer.MAX_VALUE));
    }

    /** The offset behind the last batch; the base offset if there is none. */
    long endOffset() throws IOException {
        long end = baseOffset;
        for (RecordBatch batch : records.batchesFrom(indexedPosition(Long.MAX_VALUE))) {
            end = batch.nextOffset();
        }
        return end;
    }

    /** Cuts the file before the first batch that holds the offset or follows it; whole batches stay or go. */
    void truncateTo(long offset) throws IOException {
        int position = positionOf(offset);
        offsets.truncateTo(offset);
        times.truncateTo(offset);
        records.truncateTo(position);
        restoreTimestamps();
    }

    /** Reads what the indexes do not tell: the timestamps behind the last index entry. */
    void restoreTimestamps() throws IOException {
        firstTimestampMs = firstTimestampIn(records);
        largestTimestamp = times.last();
        bytesSinceIndexEntry = 0;
        for (RecordBatch batch : records.batchesFrom(indexedPosition(Long.MAX_VALUE))) {
            bytesSinceIndexEntry += batch.sizeInBytes();
            noteTimestamp(batch);
        }
    }

    private static long firstTimestampIn(FileRecords records) {
        for (RecordBatch batch : records.batches()) {
            return batch.maxTimestamp();
        }
        return -1;
    }

    void clearIndexes() throws IOException {
        offsets.truncateTo(0);
        times.truncateTo(0);
        largestTimestamp = times.last();
        firstTimestampMs = -1;
        bytesSinceIndexEntry = 0;
    }

    /** The largest timestamp gets its entry; called, too, when no more records come. */
    void seal() throws IOException {
        SegmentIndex.Entry largest = largestTimestamp;
        times.append(largest.key(), largest.value());
    }

    void flush() throws IOException {
        records.flush();
        offsets.force();
        times.force();
    }

    /** Closes without a flush: what a crash or a removal leaves. */
    void closeFiles() throws IOException {
        offsets.close();
        times.close();
        records.channel().close();
    }

    /** Closes and removes the files, durably. */
    void delete() throws IOException {
        closeFiles();
        deleteIndexes(directory, baseOffset);
        Files.delete(records.file().toPath());
        LogFiles.syncDirectory(directory);
    }
}
