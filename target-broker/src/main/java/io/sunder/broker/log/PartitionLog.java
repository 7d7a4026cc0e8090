package io.sunder.broker.log;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.log.ProducerStates.ProducerBatch;
import io.sunder.broker.log.ProducerStates.ProducerState;
import io.sunder.broker.log.TransactionIndex.AbortedRange;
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

/**
 * The log of one partition on one broker.
 *
 * <p>Offsets: records lie in [{@link #startOffset}, {@link #endOffset}); all before {@link #recoveryPoint} is fsynced.
 * The log knows no high watermark: whoever reads or deletes says how far it may go.
 *
 * <p>Threads: any number may read while one appends; appends, truncations and deletions exclude one another. A thread
 * that is interrupted while it is in here closes the file it uses, so don't.
 *
 * <p>Errors: an I/O error fails the whole log directory; this call and all later ones on any of its logs throw {@link
 * KafkaStorageException}.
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
    private final Object recovering = new Object();
    private long truncations;
    private volatile LogConfig config;
    private volatile long recoveryPoint;
    private volatile long lastFlushMs;

    /**
     * Opens the files.
     *
     * @param checkpoint writes recovery points and start offsets of all logs of the directory; it takes no log's monitor
     */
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

    /** The partition. */
    public TopicPartition topicPartition() {
        return topicPartition;
    }

    /** The id of the partition's topic. */
    public Uuid topicId() {
        return topicId;
    }

    /** The directory of the log's files. */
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

    /** All records before this offset survive a crash of the machine. */
    public long recoveryPoint() {
        return recoveryPoint;
    }

    /** Size of the records on disk, in bytes. */
    public long sizeInBytes() {
        return segments.sizeInBytes();
    }

    /** The settings in force. */
    public LogConfig config() {
        return config;
    }

    /** Changes the settings; they hold from the next append on. Defects stay as the log was opened with. */
    public synchronized void reconfigure(LogConfig changed) {
        config = changed.withBehaviour(config.behaviour());
    }

    /**
     * Appends the batch of a producer. Offsets, leader epoch and, with {@code LogAppendTime}, the timestamp are written
     * into the given buffer. Sequences of idempotent producers are checked; a batch that is one of the producer's last
     * ones is not appended again.
     *
     * @param sent exactly one batch of magic 2; its bytes are changed
     * @throws org.apache.kafka.common.errors.ApiException in all cases of {@link BatchValidation#fromProducer} and {@link
     *     ProducerStates#check}: the error that the producer gets
     * @throws org.apache.kafka.common.InvalidRecordException if the batch is malformed
     */
    @Override
    public synchronized Appended appendAsLeader(LogSlice sent, int leaderEpoch) {
        return guarded("append to", () -> {
            MemoryRecords records = fromItsBeginning(sent);
            long nowMs = clock.getAsLong();
            boolean ofCoordinator = ((KafkaBatches) sent).ofCoordinator();
            MutableRecordBatch batch = BatchValidation.fromProducer(records, ofCoordinator, config, nowMs);
            Optional<ProducerBatch> earlier = ofCoordinator ? Optional.empty() : producers.duplicateOf(batch);
            if (earlier.isPresent()) {
                ProducerBatch first = earlier.get();
                return new Appended(first.firstOffset(), first.lastOffset(), timeGiven(first.timestampMs()), true);
            }
            producers.check(batch, ofCoordinator);
            BatchValidation.checkEpoch(leaderEpoch, epochs.latest().orElse(-1), config.behaviour());
            BatchValidation.stamp(batch, endOffset(), leaderEpoch, config, nowMs);
            append(records.slice(0, batch.sizeInBytes()), List.of(batch));
            return new Appended(batch.baseOffset(), batch.lastOffset(), timeGiven(nowMs), false);
        });
    }

    /** The same bytes, at position 0 of a buffer: slices of records count from the buffer's beginning. */
    private static MemoryRecords fromItsBeginning(LogSlice batches) {
        return MemoryRecords.readableRecords(
                ((KafkaBatches) batches).inMemory().buffer().slice());
    }

    private long timeGiven(long timestampMs) {
        return config.timestampType() == TimestampType.LOG_APPEND_TIME ? timestampMs : RecordBatch.NO_TIMESTAMP;
    }

    /**
     * Appends batches fetched from the leader as they are. A last batch that is cut off is left out. Offsets must not go
     * back (gaps are legal), nor leader epochs; nothing is appended if one batch is wrong.
     *
     * @throws org.apache.kafka.common.errors.CorruptRecordException if a CRC is wrong
     */
    @Override
    public synchronized void appendAsFollower(LogSlice fetched) {
        run("append to", () -> {
            MemoryRecords records = fromItsBeginning(fetched);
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
                .mustRoll(config, records.sizeInBytes(), timestampMs, last.lastOffset(), clock.getAsLong())) {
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
        producers.snapshot(segments.end());
        segments.roll(baseOffset, clock.getAsLong());
    }

    /**
     * Reads whole batches from the one on that holds the offset; only the last one may be cut off by the size limit.
     *
     * @param fromOffset between start and end offset
     * @param maxBytes size limit
     * @param upperBound records at or behind this offset are not read: the high watermark for consumers, {@link
     *     #endOffset} for followers
     * @param atLeastOneBatch whether the first batch is read even if it is larger than the limit
     * @throws org.apache.kafka.common.errors.OffsetOutOfRangeException if the offset is before the start or behind the end
     */
    @Override
    public KafkaBatches read(long fromOffset, int maxBytes, long upperBound, boolean atLeastOneBatch) {
        return guarded("read from", () -> segments.read(fromOffset, maxBytes, upperBound, atLeastOneBatch));
    }

    /** The first record with at least this timestamp, if there is one; it may lie above the high watermark. */
    public Optional<TimestampAndOffset> offsetForTimestamp(long timestampMs) {
        return guarded("search", () -> segments.find(timestampMs));
    }

    /** The first record with the largest timestamp of the log, if any has one. */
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
     * Removes all batches that hold the offset or follow it, with their index entries, epochs and producer state.
     * Batches are not split: the log may end before the offset.
     */
    @Override
    public synchronized void truncateTo(long offset) {
        run("truncate", () -> {
            if (offset >= endOffset()) {
                epochs.truncateFromEnd(offset);
            } else if (offset < segments.firstBaseOffset()) {
                startAnewAt(offset);
            } else {
                lowerRecoveryPoint(offset, Math.min(startOffset(), offset));
                segments.change(() -> {
                    segments.remove(segments.after(offset), deletionMs());
                    Segment last = segments.active();
                    last.truncateTo(offset);
                    segments.endAt(Math.min(offset, last.endOffset()));
                });
                segments.startAt(Math.min(startOffset(), endOffset()));
                synchronized (recovering) {
                    recoveryPoint = Math.min(recoveryPoint, endOffset());
                }
                epochs.truncateFromEnd(endOffset());
                producers.deleteSnapshotsAfter(endOffset());
                producers.restore(segments, clock.getAsLong(), config.producerExpirationMs());
            }
        });
    }

    /** Written before anything is cut: what will be appended at these offsets is not on disk yet. */
    private void lowerRecoveryPoint(long offset, long newStartOffset) throws IOException {
        cleaner.truncatedTo(offset);
        synchronized (recovering) {
            truncations++;
            recoveryPoint = Math.min(recoveryPoint, offset);
        }
        segments.startAt(newStartOffset);
        checkpoint.make();
    }

    private long deletionMs() {
        return clock.getAsLong() + config.fileDeleteDelayMs();
    }

    /** Removes everything; the log goes on, empty, at an offset. A follower does so when the leader's log begins later. */
    @Override
    public synchronized void truncateFullyAndStartAt(long offset) {
        run("truncate", () -> startAnewAt(offset));
    }

    private void startAnewAt(long offset) throws IOException {
        lowerRecoveryPoint(offset, offset);
        segments.change(() -> {
            segments.remove(List.copyOf(segments.all()), deletionMs());
            segments.add(Segment.create(directory, offset, clock.getAsLong()));
            segments.endAt(offset);
        });
        synchronized (recovering) {
            recoveryPoint = offset;
        }
        epochs.clear();
        producers.clear();
        LogFiles.syncDirectory(directory);
    }

    /** Moves the log start forward, never beyond the high watermark. Segments wholly before it are deleted. */
    @Override
    public synchronized void advanceStartOffset(long offset, long highWatermark) {
        long to = Math.min(offset, Math.min(highWatermark, endOffset()));
        if (to > startOffset()) {
            run("delete from", () -> deleteBefore(to));
        }
    }

    private void deleteBefore(long offset) throws IOException {
        segments.startAt(offset);
        checkpoint.make();
        segments.change(() -> segments.remove(segments.before(offset), deletionMs()));
        epochs.truncateFromStart(offset);
        producers.deleteSnapshotsBefore(segments.firstBaseOffset());
        if (config.behaviour().has(Defect.KAFKA_7190)) {
            producers.forgetBefore(offset);
        }
    }

    /**
     * Deletes the oldest segments as {@code retention.ms} and {@code retention.bytes} say, never behind the high
     * watermark. The active segment is rolled first if it has to go, too.
     *
     * @return the number of segments deleted
     */
    public synchronized int enforceRetention(long highWatermark) {
        return guarded("delete from", () -> {
            long bound = config.behaviour().has(Defect.KAFKA_5634) ? endOffset() : highWatermark;
            int count = segments.obsolete(config, bound, clock.getAsLong());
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

    /** Forces all records to disk. Appends go on meanwhile; they are not covered. */
    public void flush() {
        run("flush", this::flushFiles);
    }

    /** Needs no monitor: a truncation that comes between makes it void. */
    private void flushFiles() throws IOException {
        long seenTruncations;
        synchronized (recovering) {
            seenTruncations = truncations;
        }
        long flushed = segments.flush(recoveryPoint);
        synchronized (recovering) {
            if (truncations == seenTruncations) {
                recoveryPoint = Math.max(recoveryPoint, flushed);
            }
        }
    }

    /** Does what is due: flushes as {@code flush.ms} says and after a roll, removes files, forgets old producers. */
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

    /** The idempotent producers that the log knows, by id. */
    public synchronized Map<Long, ProducerState> producers() {
        return producers.all();
    }

    /** What the log knows of a producer, which may be nothing. */
    public synchronized ProducerState producer(long id) {
        return producers.stateOf(id);
    }

    @Override
    public synchronized long lastStableOffset(long highWatermark) {
        return Math.max(startOffset(), producers.transactions().lastStableOffset(highWatermark));
    }

    /** The aborted transactions that reach into what was read from an offset on. */
    public synchronized List<AbortedRange> abortedIn(KafkaBatches read, long fromOffset) {
        if (!producers.transactions().hasAbortedFrom(fromOffset)) {
            return List.of();
        }
        return aborted(
                fromOffset,
                read.records().lastBatch().map(RecordBatch::nextOffset).orElse(0L));
    }

    synchronized List<AbortedRange> aborted(long from, long to) {
        return producers.transactions().aborted(from, to);
    }

    /** Compacts the sealed segments before the last stable offset, if that is due; only flushed ones, or a power loss could take a
     * key's new value after its old one. Appends go on meanwhile. One thread at a time. */
    public void compact(long lastStableOffset) {
        if (config.cleanup().compacts()) {
            run("compact", () -> cleaner.clean(this, Math.min(lastStableOffset, recoveryPoint), clock.getAsLong()));
        }
    }

    /** Flushes, writes producer state and epochs, and closes; the files need no recovery. */
    synchronized void close() {
        if (!segments.closed()) {
            run("close", () -> {
                segments.active().seal();
                flushFiles();
                producers.snapshot(segments.end());
                new LeaderEpochFile(directory, config.behaviour()).write(epochs.entries());
                segments.closeFiles();
            });
        }
    }

    /** Closes without flushing or writing anything, as a crash does. */
    synchronized void abandon() throws IOException {
        if (!segments.closed()) {
            segments.closeFiles();
        }
    }

    private void run(String what, Segments.Change change) {
        guarded(what, () -> {
            change.make();
            return topicPartition;
        });
    }

    private <T> T guarded(String what, DirectoryFailure.FileWork<T> work) {
        if (segments.closed()) {
            throw new KafkaStorageException("the log of " + topicPartition + " is closed");
        }
        return failure.guard(what + " the log of " + topicPartition, work);
    }
}
