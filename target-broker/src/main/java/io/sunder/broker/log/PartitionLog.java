package io.sunder.broker.log;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.log.ProducerStates.ProducerBatch;
import io.sunder.broker.log.ProducerStates.ProducerState;
import io.sunder.broker.replica.LeaderEpochs;
import io.sunder.broker.replica.ReplicaLog;
import io.sunder.broker.replica.ReplicaLog.Appended;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/**
 * The on-disk log of one partition.
 *
 * <p>Offsets: the log holds the records in [{@link #startOffset}, {@link #endOffset}), and all records below
 * {@link #recoveryPoint} are fsynced. The log does not track the high watermark; reads and deletions take it as a
 * parameter.
 *
 * <p>Threads: any number of threads can read while one appends. Appends, truncations and deletions are mutually
 * exclusive. Do not interrupt a thread that is using the log, because that closes the file channel.
 *
 * <p>Errors: an I/O error fails the entire log directory. The failed call and all later calls on any of its logs throw
 * {@link KafkaStorageException}.
 */
public final class PartitionLog implements ReplicaLog {
    private final TopicPartition topicPartition;
    private final Uuid topicId;
    private final Path directory;
    private final LongSupplier clock;
    private final DirectoryFailure failure;
    private final Segments.Change checkpoint;
    private final Segments segments;
    private final LeaderEpochs epochs;
    private final ProducerStates producers;
    private final LogCleaner cleaner;
    private final Object recoveryPointLock = new Object();
    private long truncations;
    private volatile LogConfig config;
    private volatile long recoveryPoint;
    private volatile long lastFlushMs;

    /** Loads the log. {@code checkpoint} writes the directory's checkpoints and must not lock any log. */
    PartitionLog(
            TopicPartition topicPartition,
            Uuid topicId,
            LogLoader loader,
            LongSupplier clock,
            DirectoryFailure failure,
            Segments.Change checkpoint) {
        this.topicPartition = topicPartition;
        this.topicId = topicId;
        this.directory = loader.directory();
        this.clock = clock;
        this.failure = failure;
        this.checkpoint = checkpoint;
        this.config = loader.config();
        this.lastFlushMs = loader.nowMs();
        LogLoader.Loaded loaded = failure.guard("open " + directory, loader::load);
        this.segments = loaded.segments();
        this.epochs = loaded.epochs();
        this.producers = loaded.producers();
        this.cleaner = new LogCleaner(segments);
        this.recoveryPoint = loaded.recoveryPoint();
    }

    /** Returns the partition. */
    public TopicPartition topicPartition() {
        return topicPartition;
    }

    /** Returns the topic id. */
    public Uuid topicId() {
        return topicId;
    }

    /** Returns the directory of the log's files. */
    public Path directory() {
        return directory;
    }

    @Override
    public long startOffset() {
        return segments.startOffset();
    }

    @Override
    public long endOffset() {
        return segments.end().offset();
    }

    @Override
    public long activeSegmentStart() {
        return segments.end().segment().baseOffset();
    }

    @Override
    public LeaderEpochs epochs() {
        return epochs;
    }

    /** Returns the offset below which all records survive a machine crash. */
    public long recoveryPoint() {
        return recoveryPoint;
    }

    /** Returns the size of the records on disk, in bytes. */
    public long sizeInBytes() {
        return segments.sizeInBytes();
    }

    /** Returns the current settings. */
    public LogConfig config() {
        return config;
    }

    /** Changes the settings from the next append onwards. The planted defects do not change. */
    public synchronized void reconfigure(LogConfig changed) {
        config = changed.withBehaviour(config.behaviour());
    }

    /**
     * Appends a producer's batch, writing the offsets, the leader epoch and (with {@code LogAppendTime}) the timestamp
     * into the given buffer. Validates the sequences of idempotent producers, and does not append a retry of a recent
     * batch.
     *
     * @param sent exactly one batch with magic 2; its bytes are modified
     * @throws org.apache.kafka.common.errors.ApiException the error for the producer, if
     *     {@link BatchValidation#fromProducer} or {@link ProducerStates#check} fails
     * @throws org.apache.kafka.common.InvalidRecordException if the batch is malformed
     */
    @Override
    public synchronized Appended appendAsLeader(LogSlice sent, int leaderEpoch) {
        return guarded("append to", () -> {
            MemoryRecords records = rebased(sent);
            long nowMs = clock.getAsLong();
            MutableRecordBatch batch = BatchValidation.fromProducer(records, config, nowMs);
            Optional<ProducerBatch> earlier = producers.duplicateOf(batch);
            if (earlier.isPresent()) {
                ProducerBatch first = earlier.get();
                return new Appended(first.firstOffset(), first.lastOffset(), logAppendTime(first.timestampMs()), true);
            }
            producers.check(batch);
            BatchValidation.checkEpoch(leaderEpoch, epochs.latest().orElse(-1), config.behaviour());
            BatchValidation.assignOffsets(batch, endOffset(), leaderEpoch, config, nowMs);
            append(records.slice(0, batch.sizeInBytes()), List.of(batch));
            return new Appended(batch.baseOffset(), batch.lastOffset(), logAppendTime(nowMs), false);
        });
    }

    /** Returns the batches at position 0 of a buffer, because record slices are relative to the start of the buffer. */
    private static MemoryRecords rebased(LogSlice batches) {
        return MemoryRecords.readableRecords(
                ((KafkaBatches) batches).inMemory().buffer().slice());
    }

    private long logAppendTime(long timestampMs) {
        return config.timestampType() == TimestampType.LOG_APPEND_TIME ? timestampMs : RecordBatch.NO_TIMESTAMP;
    }

    /**
     * Appends batches from the leader unchanged, ignoring a partial last batch. Offsets and leader epochs must not
     * decrease, but offsets may have gaps. Nothing is appended if any batch is invalid.
     *
     * @throws org.apache.kafka.common.errors.CorruptRecordException if a CRC does not match
     */
    @Override
    public synchronized void appendAsFollower(LogSlice fetched) {
        run("append to", () -> {
            MemoryRecords records = rebased(fetched);
            List<MutableRecordBatch> batches =
                    BatchValidation.fromLeader(records, endOffset(), epochs.latest(), config.behaviour());
            int bytes = batches.stream().mapToInt(RecordBatch::sizeInBytes).sum();
            if (bytes > config.segmentBytes()) {
                int position = 0;
                for (MutableRecordBatch batch : batches) {
                    append(records.slice(position, batch.sizeInBytes()), List.of(batch));
                    position += batch.sizeInBytes();
                }
            } else if (bytes > 0) {
                append(records.slice(0, bytes), batches);
            }
        });
    }

    private void append(MemoryRecords records, List<MutableRecordBatch> batches) throws IOException {
        MutableRecordBatch last = batches.get(batches.size() - 1);
        long timestampMs =
                batches.stream().mapToLong(RecordBatch::maxTimestamp).max().orElse(-1);
        if (segments.active()
                .shouldRoll(config, records.sizeInBytes(), timestampMs, last.lastOffset(), clock.getAsLong())) {
            roll(Math.max(endOffset(), batches.get(0).baseOffset()));
        }
        for (MutableRecordBatch batch : batches) {
            if (batch.partitionLeaderEpoch() >= 0) {
                epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset());
            }
        }
        segments.append(records, last.nextOffset(), config.indexIntervalBytes());
        batches.forEach(producers::update);
        if (endOffset() - recoveryPoint >= config.flushMessages()) {
            flushFiles();
        }
    }

    private void roll(long baseOffset) throws IOException {
        producers.snapshot(endOffset());
        segments.roll(baseOffset, clock.getAsLong());
    }

    /**
     * Reads batches, starting with the one that contains the offset. The size limit can cut off the last batch.
     *
     * @param fromOffset an offset between the log start offset and the log end offset
     * @param upperBound the exclusive upper bound: the high watermark for consumers, {@link #endOffset} for followers
     * @throws org.apache.kafka.common.errors.OffsetOutOfRangeException if the offset is outside the log
     */
    @Override
    public KafkaBatches read(long fromOffset, int maxBytes, long upperBound, boolean atLeastOneBatch) {
        return guarded("read from", () -> segments.read(fromOffset, maxBytes, upperBound, atLeastOneBatch));
    }

    /** Returns the first record with a timestamp at or after the given one. It may be above the high watermark. */
    public Optional<TimestampAndOffset> offsetForTimestamp(long timestampMs) {
        return guarded("search", () -> segments.find(timestampMs));
    }

    /** Returns the first record with the log's largest timestamp, if any record has a timestamp. */
    public Optional<TimestampAndOffset> offsetOfLargestTimestamp() {
        long largestMs = segments.all().stream()
                .mapToLong(Segment::largestTimestampMs)
                .max()
                .orElse(RecordBatch.NO_TIMESTAMP);
        return largestMs < 0 ? Optional.empty() : offsetForTimestamp(largestMs);
    }

    @Override
    public synchronized void assignEpoch(int epoch, long firstOffset) {
        run("assign an epoch to", () -> epochs.assign(epoch, firstOffset));
    }

    /**
     * Removes the batch that contains the offset and all later ones, with their index entries, epochs and producer
     * state. Batches are not split, so the log may end before the offset.
     */
    @Override
    public synchronized void truncateTo(long offset) {
        run("truncate", () -> {
            if (offset >= endOffset()) {
                epochs.truncateFromEnd(offset);
            } else if (offset < segments.firstBaseOffset()) {
                resetTo(offset);
            } else {
                lowerRecoveryPoint(offset, Math.min(startOffset(), offset));
                segments.change(() -> {
                    segments.remove(segments.after(offset), deletionMs());
                    Segment last = segments.active();
                    last.truncateTo(offset);
                    segments.endAt(Math.min(offset, last.endOffset()));
                });
                segments.startAt(Math.min(startOffset(), endOffset()));
                synchronized (recoveryPointLock) {
                    recoveryPoint = Math.min(recoveryPoint, endOffset());
                }
                epochs.truncateFromEnd(endOffset());
                producers.deleteSnapshotsAfter(endOffset());
                producers.restore(segments, clock.getAsLong(), config.producerExpirationMs());
            }
        });
    }

    /** Checkpoints before a truncation, because the records that will replace the removed ones are not yet on disk. */
    private void lowerRecoveryPoint(long offset, long newStartOffset) throws IOException {
        cleaner.truncatedTo(offset);
        synchronized (recoveryPointLock) {
            truncations++;
            recoveryPoint = Math.min(recoveryPoint, offset);
        }
        segments.startAt(newStartOffset);
        checkpoint.run();
    }

    private long deletionMs() {
        return clock.getAsLong() + config.fileDeleteDelayMs();
    }

    /** Removes all records and restarts the log at an offset. A follower does this if the leader's log starts later. */
    @Override
    public synchronized void truncateFullyAndStartAt(long offset) {
        run("truncate", () -> resetTo(offset));
    }

    private void resetTo(long offset) throws IOException {
        lowerRecoveryPoint(offset, offset);
        segments.change(() -> {
            segments.remove(List.copyOf(segments.all()), deletionMs());
            segments.add(Segment.create(directory, offset, clock.getAsLong()));
            segments.endAt(offset);
        });
        synchronized (recoveryPointLock) {
            recoveryPoint = offset;
        }
        epochs.clear();
        producers.clear();
        Utils.flushDir(directory);
    }

    /** Advances the log start offset, but not beyond the high watermark, and deletes the segments below it. */
    @Override
    public synchronized void advanceStartOffset(long offset, long highWatermark) {
        long to = Math.min(offset, Math.min(highWatermark, endOffset()));
        if (to > startOffset()) {
            run("delete from", () -> deleteBefore(to));
        }
    }

    private void deleteBefore(long offset) throws IOException {
        segments.startAt(offset);
        checkpoint.run();
        segments.change(() -> segments.remove(segments.before(offset), deletionMs()));
        epochs.truncateFromStart(offset);
        producers.deleteSnapshotsBefore(segments.firstBaseOffset());
        if (config.behaviour().has(Defect.KAFKA_7190)) {
            producers.removeBefore(offset);
        }
    }

    /**
     * Deletes the oldest segments according to {@code retention.ms} and {@code retention.bytes}, but none above the
     * high watermark. Rolls first if the active segment must be deleted too.
     *
     * @return the number of segments deleted
     */
    public synchronized int enforceRetention(long highWatermark) {
        return guarded("delete from", () -> {
            long bound = config.behaviour().has(Defect.KAFKA_5634) ? endOffset() : highWatermark;
            int count = segments.countDeletable(config, bound, clock.getAsLong());
            if (count > 0 && count == segments.all().size()) {
                roll(endOffset());
            }
            if (count > 0) {
                Segment first = segments.all().stream().skip(count).findFirst().orElseThrow();
                deleteBefore(Math.max(startOffset(), first.baseOffset()));
            }
            return count;
        });
    }

    /** Flushes all records to disk. Concurrent appends are allowed, but are not covered. */
    public void flush() {
        run("flush", this::flushFiles);
    }

    /** Flushes without holding the monitor. If a truncation intervenes, the recovery point is not advanced. */
    private void flushFiles() throws IOException {
        long seenTruncations;
        synchronized (recoveryPointLock) {
            seenTruncations = truncations;
        }
        long flushed = segments.flush(recoveryPoint);
        synchronized (recoveryPointLock) {
            if (truncations == seenTruncations) {
                recoveryPoint = Math.max(recoveryPoint, flushed);
            }
        }
    }

    /** Flushes after {@code flush.ms} or a roll, removes deleted files and expires producers. */
    void housekeep() {
        long nowMs = clock.getAsLong();
        boolean due = recoveryPoint < endOffset() && nowMs - lastFlushMs >= config.flushMs();
        if (due || recoveryPoint < activeSegmentStart()) {
            flush();
            lastFlushMs = nowMs;
        }
        synchronized (this) {
            run("clean up", () -> {
                segments.deleteDue(nowMs);
                producers.expire(nowMs, config.producerExpirationMs());
            });
        }
    }

    /** Returns the state of all idempotent producers, by producer id. */
    public synchronized Map<Long, ProducerState> producers() {
        return producers.all();
    }

    /** Returns the state of a producer; see {@link ProducerState#isUnknown}. */
    synchronized ProducerState producer(long id) {
        return producers.stateOf(id);
    }

    /**
     * Compacts the sealed segments below the high watermark, if compaction is due. Only flushed segments are
     * compacted; otherwise a power loss could lose a key's new value after the old one was removed. Appends can run
     * concurrently, but only one thread may compact at a time.
     */
    public void compact(long highWatermark) {
        if (config.cleanup().compacts()) {
            run("compact", () -> cleaner.clean(this, Math.min(highWatermark, recoveryPoint), clock.getAsLong()));
        }
    }

    /** Flushes the log, writes producer state and epochs, and closes the files, so that no recovery is needed. */
    synchronized void close() {
        if (!segments.closed()) {
            run("close", () -> {
                segments.active().seal();
                flushFiles();
                producers.snapshot(endOffset());
                new LeaderEpochFile(directory, config.behaviour()).write(epochs.entries());
                segments.closeFiles();
            });
        }
    }

    /** Closes the files without flushing or writing anything, as in a crash. */
    synchronized void abandon() throws IOException {
        if (!segments.closed()) {
            segments.closeFiles();
        }
    }

    private void run(String action, Segments.Change change) {
        guarded(action, () -> {
            change.run();
            return topicPartition;
        });
    }

    private <T> T guarded(String action, DirectoryFailure.FileOperation<T> operation) {
        if (segments.closed()) {
            throw new KafkaStorageException("the log of " + topicPartition + " is closed");
        }
        return failure.guard(action + " the log of " + topicPartition, operation);
    }
}
