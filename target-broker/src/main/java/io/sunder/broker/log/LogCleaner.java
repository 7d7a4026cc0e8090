package io.sunder.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecords.RecordFilter;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Log compaction: keeps the last record of each key. Like Kafka's cleaner, it builds an offset map from the dirty
 * segments and then rewrites each sealed segment.
 *
 * <p>The cleaner reads one megabyte at a time so that it does not block the log. A truncation aborts the current round.
 */
final class LogCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);
    private static final int READ_BYTES = 1 << 20;

    /** Maximum memory for the offset map. The remaining keys are left for the next round. */
    private static final long MAX_OFFSET_MAP_BYTES = 16 << 20;

    private static final int ENTRY_OVERHEAD_BYTES = 160;

    private final Segments segments;

    // Both fields are written while holding the log's monitor.
    private volatile long cleanEnd;
    private volatile boolean truncated;

    LogCleaner(Segments segments) {
        this.segments = segments;
    }

    void truncatedTo(long offset) {
        cleanEnd = Math.min(cleanEnd, offset);
        truncated = true;
    }

    void clean(PartitionLog log, long highWatermark, long nowMs) throws IOException {
        LogConfig.Cleanup settings = log.config().cleanup();
        List<Segment> cleanable;
        List<Segment> dirty;
        synchronized (log) {
            truncated = false;
            cleanable = segments.before(highWatermark).stream()
                    .takeWhile(segment ->
                            settings.minLagMs() == 0 || nowMs - segment.largestTimestampMs() >= settings.minLagMs())
                    .toList();
            dirty = cleanable.stream().skip(segments.before(cleanEnd).size()).toList();
        }
        boolean overdue = dirty.stream().anyMatch(segment -> nowMs - segment.firstTimestampMs() > settings.maxLagMs());
        if (bytes(dirty) > 0
                && (overdue || (double) bytes(dirty) >= settings.minDirtyRatio() * (double) bytes(cleanable))) {
            new CleaningRound(log, nowMs).run(cleanable, dirty);
        }
    }

    private static long bytes(List<Segment> list) {
        return list.stream().mapToLong(Segment::sizeInBytes).sum();
    }

    /** Reads complete batches from a position. Returns none at the end of the segment or after a truncation. */
    private MemoryRecords read(Segment segment, int position) throws IOException {
        return segments.shared(() -> {
            if (truncated || position >= segment.sizeInBytes()) {
                return MemoryRecords.EMPTY;
            }
            int size = Math.max(READ_BYTES, segment.batchSizeAt(position));
            MemoryRecords read = new KafkaBatches(segment.records().slice(position, size)).inMemory();
            // Rewriting a corrupt batch would give it a valid checksum.
            read.batches().forEach(RecordBatch::ensureValid);
            return read.slice(0, read.validBytes());
        });
    }

    private final class CleaningRound extends RecordFilter {
        private final PartitionLog log;
        private final Map<ByteBuffer, Long> lastOffsets = new HashMap<>();
        private long offsetMapBytes;

        /** The offset up to which the offset map is built. Later records are left unchanged. */
        private long end = cleanEnd;

        CleaningRound(PartitionLog log, long nowMs) {
            super(nowMs, log.config().cleanup().deleteRetentionMs());
            this.log = log;
        }

        void run(List<Segment> cleanable, List<Segment> dirty) throws IOException {
            for (Segment segment : dirty) {
                buildOffsetMap(segment);
            }
            for (Segment segment : cleanable) {
                if (segment.baseOffset() < end) {
                    rewrite(segment);
                }
            }
            synchronized (log) {
                if (!truncated) {
                    // Any gap after the last batch is clean too.
                    cleanEnd = offsetMapBytes < MAX_OFFSET_MAP_BYTES
                            ? segments.after(end - 1).stream()
                                    .mapToLong(Segment::baseOffset)
                                    .findFirst()
                                    .orElse(end)
                            : end;
                    LOG.info("Cleaned log {} up to offset {}", log.topicPartition(), cleanEnd);
                }
            }
        }

        private void buildOffsetMap(Segment segment) throws IOException {
            int position = 0;
            for (MemoryRecords part = read(segment, 0);
                    part.sizeInBytes() > 0 && offsetMapBytes < MAX_OFFSET_MAP_BYTES;
                    part = read(segment, position)) {
                position += part.sizeInBytes();
                for (RecordBatch batch : part.batches()) {
                    if (batch.baseOffset() >= end && offsetMapBytes < MAX_OFFSET_MAP_BYTES) {
                        end = batch.nextOffset();
                        batch.forEach(this::addToOffsetMap);
                    }
                }
            }
        }

        private void addToOffsetMap(Record record) {
            if (record.hasKey()
                    && lastOffsets.put(ByteBuffer.wrap(Utils.toArray(record.key())), record.offset()) == null) {
                offsetMapBytes += record.keySize() + ENTRY_OVERHEAD_BYTES;
            }
        }

        private void rewrite(Segment segment) throws IOException {
            Path tempFile = LogFiles.file(log.directory(), segment.baseOffset(), ".cleaned.tmp");
            // Hold the lock so that the log cannot be closed: its directory is renamed when its topic is deleted.
            try (FileChannel out = segments.shared(() -> FileChannel.open(
                    tempFile,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE))) {
                boolean changed = false;
                int position = 0;
                for (MemoryRecords part = read(segment, 0); part.sizeInBytes() > 0; part = read(segment, position)) {
                    position += part.sizeInBytes();
                    for (RecordBatch batch : part.batches()) {
                        changed |= write(batch, out);
                    }
                }
                if (!changed) {
                    return;
                }
                out.force(true);
                synchronized (log) {
                    boolean complete = !truncated && position == segment.sizeInBytes();
                    if (complete && !segments.closed() && segments.all().contains(segment)) {
                        segments.change(() -> segments.replace(segment, tempFile, log.config(), currentTime));
                    }
                }
            } finally {
                Files.deleteIfExists(tempFile);
            }
        }

        /**
         * Filters and writes one batch, and returns whether it changed. Batches are filtered individually because
         * Kafka's filter stops early when a batch outgrows its buffer.
         */
        private boolean write(RecordBatch batch, FileChannel out) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
            batch.writeTo(bytes);
            ByteBuffer before = bytes.duplicate().flip();
            if (batch.baseOffset() < end) {
                bytes = MemoryRecords.readableRecords(bytes.flip())
                        .filterTo(
                                this,
                                ByteBuffer.allocate(batch.sizeInBytes()),
                                BufferSupplier.NO_CACHING,
                                Integer.MAX_VALUE)
                        .outputBuffer();
            }
            Utils.writeFully(out, bytes.flip().duplicate());
            return !bytes.equals(before);
        }

        /** Retains an empty batch if it holds a producer's last sequence or marks the end of the cleaned range. */
        @Override
        protected RecordFilter.BatchRetentionResult checkBatchRetention(RecordBatch batch) {
            boolean needed = batch.nextOffset() == end
                    || log.producer(batch.producerId()).lastOffset() == batch.lastOffset();
            return new RecordFilter.BatchRetentionResult(
                    needed ? RecordFilter.BatchRetention.RETAIN_EMPTY : RecordFilter.BatchRetention.DELETE_EMPTY,
                    false);
        }

        @Override
        protected boolean shouldRetainRecord(RecordBatch batch, Record record) {
            boolean expiredTombstone =
                    !record.hasValue() && currentTime >= batch.deleteHorizonMs().orElse(Long.MAX_VALUE);
            return !expiredTombstone
                    && record.hasKey()
                    && record.offset() >= lastOffsets.getOrDefault(record.key(), -1L);
        }
    }
}
