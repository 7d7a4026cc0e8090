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
 * Compaction: of each key the last record stays, and nothing of aborted transactions. As Kafka's cleaner does, it notes the keys
 * of what is new, then writes each sealed segment anew. Markers always stay: a reader that missed one would take aborted records
 * for committed, or the other way round (KAFKA-13727).
 *
 * <p>It reads a megabyte at a time, so that the log can go on between; a truncation makes it give up its round.
 */
final class LogCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(LogCleaner.class);
    private static final int READ_BYTES = 1 << 20;

    /** Keys are noted until they take so much memory; the rest is left for the next round. */
    private static final long KEYS_BYTES = 16 << 20;

    private static final int BYTES_BESIDE_A_KEY = 160;

    private final Segments segments;

    // Both are changed under the log's monitor.
    private volatile long cleanEnd;
    private volatile boolean truncated;

    LogCleaner(Segments segments) {
        this.segments = segments;
    }

    void truncatedTo(long offset) {
        cleanEnd = Math.min(cleanEnd, offset);
        truncated = true;
    }

    void clean(PartitionLog log, long lastStableOffset, long nowMs) throws IOException {
        LogConfig.Cleanup settings = log.config().cleanup();
        List<Segment> cleanable;
        List<Segment> dirty;
        synchronized (log) {
            truncated = false;
            cleanable = segments.before(lastStableOffset).stream()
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

    private static long bytes(List<Segment> some) {
        return some.stream().mapToLong(Segment::sizeInBytes).sum();
    }

    /** Whole batches from a position on; none at the segment's end, or after a truncation. */
    private MemoryRecords read(Segment segment, int position) throws IOException {
        return segments.shared(() -> {
            if (truncated || position >= segment.sizeInBytes()) {
                return MemoryRecords.EMPTY;
            }
            int size = Math.max(READ_BYTES, segment.batchSizeAt(position));
            MemoryRecords read = new KafkaBatches(segment.records().slice(position, size)).inMemory();
            // Written anew, a damaged batch would get a checksum that fits.
            read.batches().forEach(RecordBatch::ensureValid);
            return read.slice(0, read.validBytes());
        });
    }

    private final class CleaningRound extends RecordFilter {
        private final PartitionLog log;
        private final Map<ByteBuffer, Long> lastOffsets = new HashMap<>();
        private long keysBytes;

        /** Keys are noted up to here; what follows stays as it is. */
        private long end = cleanEnd;

        private boolean inAbortedBatch;

        CleaningRound(PartitionLog log, long nowMs) {
            super(nowMs, log.config().cleanup().deleteRetentionMs());
            this.log = log;
        }

        void run(List<Segment> cleanable, List<Segment> dirty) throws IOException {
            for (Segment segment : dirty) {
                noteKeys(segment);
            }
            for (Segment segment : cleanable) {
                if (segment.baseOffset() < end) {
                    rewrite(segment);
                }
            }
            synchronized (log) {
                if (!truncated) {
                    // Behind the last batch there may be a gap, which is clean too.
                    cleanEnd = keysBytes < KEYS_BYTES
                            ? segments.after(end - 1).stream()
                                    .mapToLong(Segment::baseOffset)
                                    .findFirst()
                                    .orElse(end)
                            : end;
                    LOG.info("Cleaned log {} up to offset {}", log.topicPartition(), cleanEnd);
                }
            }
        }

        private void noteKeys(Segment segment) throws IOException {
            int position = 0;
            for (MemoryRecords part = read(segment, 0);
                    part.sizeInBytes() > 0 && keysBytes < KEYS_BYTES;
                    part = read(segment, position)) {
                position += part.sizeInBytes();
                for (RecordBatch batch : part.batches()) {
                    if (batch.baseOffset() >= end && keysBytes < KEYS_BYTES) {
                        end = batch.nextOffset();
                        if (!batch.isControlBatch() && !isAborted(batch)) {
                            batch.forEach(this::noteKey);
                        }
                    }
                }
            }
        }

        private void noteKey(Record record) {
            if (record.hasKey()
                    && lastOffsets.put(ByteBuffer.wrap(Utils.toArray(record.key())), record.offset()) == null) {
                keysBytes += record.keySize() + BYTES_BESIDE_A_KEY;
            }
        }

        private boolean isAborted(RecordBatch batch) {
            return batch.isTransactional()
                    && log.aborted(batch.baseOffset(), batch.nextOffset()).stream()
                            .anyMatch(range -> range.producerId() == batch.producerId());
        }

        private void rewrite(Segment segment) throws IOException {
            Path draft = LogFiles.file(log.directory(), segment.baseOffset(), ".cleaned.tmp");
            // Not while the log is closed: its folder is renamed when its topic is deleted.
            try (FileChannel out = segments.shared(() -> FileChannel.open(
                    draft,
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
                    boolean whole = !truncated && position == segment.sizeInBytes();
                    if (whole && !segments.closed() && segments.all().contains(segment)) {
                        segments.change(() -> segments.replace(segment, draft, log.config(), currentTime));
                    }
                }
            } finally {
                Files.deleteIfExists(draft);
            }
        }

        /** One at a time: Kafka's filter ends early when a batch has grown beyond its buffer. Says whether it changed. */
        private boolean write(RecordBatch batch, FileChannel out) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
            batch.writeTo(bytes);
            ByteBuffer before = bytes.duplicate().flip();
            if (!batch.isControlBatch() && batch.baseOffset() < end) {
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

        /** An empty batch stays where it tells a producer's last sequence, or leads readers to the end of what was cleaned. */
        @Override
        protected RecordFilter.BatchRetentionResult checkBatchRetention(RecordBatch batch) {
            inAbortedBatch = isAborted(batch);
            boolean needed = batch.nextOffset() == end
                    || log.producer(batch.producerId()).lastOffset() == batch.lastOffset();
            return new RecordFilter.BatchRetentionResult(
                    needed ? RecordFilter.BatchRetention.RETAIN_EMPTY : RecordFilter.BatchRetention.DELETE_EMPTY,
                    false);
        }

        @Override
        protected boolean shouldRetainRecord(RecordBatch batch, Record record) {
            boolean spentTombstone =
                    !record.hasValue() && currentTime >= batch.deleteHorizonMs().orElse(Long.MAX_VALUE);
            return !inAbortedBatch
                    && !spentTombstone
                    && record.hasKey()
                    && record.offset() >= lastOffsets.getOrDefault(record.key(), -1L);
        }
    }
}
