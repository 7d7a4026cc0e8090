package io.sunder.broker.log;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.LeaderEpochs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a log from disk. After a clean shutdown the files are trusted, except for missing or invalid indexes. After a
 * crash, every segment with offsets above the recovery point is recovered, and the log is truncated at the first
 * invalid batch.
 *
 * @param startOffset the checkpointed log start offset, or 0 if there is none
 * @param recoveryPoint the offset below which all records are known to be on disk
 * @param clean whether the previous shutdown was clean
 */
record LogLoader(Path directory, LogConfig config, long startOffset, long recoveryPoint, boolean clean, long nowMs) {
    private static final Logger LOG = LoggerFactory.getLogger(LogLoader.class);

    /** The state loaded from disk. */
    record Loaded(Segments segments, LeaderEpochs epochs, ProducerStates producers, long recoveryPoint) {}

    Loaded load() throws IOException {
        removeLeftovers();
        LeaderEpochs epochs = readEpochs();
        boolean epochsLost = epochs.latest().isEmpty();
        List<Segment> found = openSegments(epochs);
        if (epochsLost) {
            epochs.clear();
            for (Segment segment : found) {
                segment.records().batches().forEach(batch -> restoreEpoch(batch, epochs));
            }
        }
        long start = found.isEmpty()
                ? startOffset
                : Math.max(startOffset, found.get(0).baseOffset());
        long end = found.isEmpty() ? start : found.get(found.size() - 1).endOffset();
        if (end < start || found.isEmpty()) {
            if (!found.isEmpty()) {
                LOG.info("{} has no records at or after its start offset {}", directory, start);
            }
            for (Segment segment : found) {
                segment.delete();
            }
            found = List.of(Segment.create(directory, start, nowMs));
            Utils.flushDir(directory);
            end = start;
        }
        epochs.truncateFromEnd(end);
        epochs.truncateFromStart(start);
        Segments segments = new Segments(directory, found, start, end);
        segments.active().restoreTimestamps();
        return new Loaded(segments, epochs, producers(segments), clean ? end : Math.min(recoveryPoint, end));
    }

    private LeaderEpochs readEpochs() {
        LeaderEpochFile file = new LeaderEpochFile(directory, config.behaviour());
        try {
            return file.read();
        } catch (IOException e) {
            LOG.warn("Rebuilding the leader epochs from the log: {}", e.getMessage());
            return file.empty();
        }
    }

    private ProducerStates producers(Segments segments) throws IOException {
        long end = segments.end().offset();
        ProducerStates producers = new ProducerStates(directory, config.behaviour());
        producers.deleteSnapshotsAfter(clean ? end : Math.min(recoveryPoint, end));
        producers.deleteSnapshotsBefore(segments.firstBaseOffset());
        if (!config.behaviour().has(Defect.KAFKA_9892)) {
            producers.restore(segments, nowMs, config.producerExpirationMs());
        }
        return producers;
    }

    private void removeLeftovers() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path leftover : files.filter(LogLoader::isLeftover).toList()) {
                LOG.info("Removing the stray file {}", leftover);
                Files.delete(leftover);
            }
        }
    }

    /** Returns whether a file is temporary, marked for deletion, or an index without a segment. */
    private static boolean isLeftover(Path file) {
        String name = file.getFileName().toString();
        if (name.endsWith(LogFiles.DELETED) || name.endsWith(".tmp")) {
            return true;
        }
        OptionalLong offsets = LogFiles.offsetOf(file, LogFiles.OFFSET_INDEX);
        OptionalLong base = offsets.isPresent() ? offsets : LogFiles.offsetOf(file, LogFiles.TIME_INDEX);
        return base.isPresent()
                && !Files.exists(
                        LogFiles.file(Objects.requireNonNull(file.getParent()), base.getAsLong(), LogFiles.LOG));
    }

    private List<Segment> openSegments(LeaderEpochs epochs) throws IOException {
        NavigableSet<Long> bases = LogFiles.offsets(directory, LogFiles.LOG);
        List<Segment> found = new ArrayList<>();
        boolean truncated = false;
        for (long base : bases) {
            boolean indexesValid = Segment.indexesAreValid(directory, base);
            if (!indexesValid) {
                Segment.deleteIndexes(directory, base);
            }
            Segment segment = new Segment(directory, base, nowMs);
            if (truncated) {
                LOG.warn(
                        "Dropping {}: the log ends before it", segment.records().file());
                segment.delete();
                continue;
            }
            found.add(segment);
            Long nextBase = bases.higher(base);
            boolean flushed = nextBase != null && nextBase <= recoveryPoint;
            if (!indexesValid || (!clean && !flushed)) {
                truncated = recover(segment, epochs);
            }
            if (nextBase != null && !truncated) {
                segment.seal();
            }
        }
        return found;
    }

    /**
     * Validates a segment, truncates it at the first invalid batch, and rebuilds its indexes and epochs.
     *
     * @return whether the segment was truncated, in which case all later segments are invalid
     */
    private boolean recover(Segment segment, LeaderEpochs epochs) throws IOException {
        segment.clearIndexes();
        long next = segment.baseOffset();
        int validBytes = 0;
        try {
            for (FileChannelRecordBatch batch : segment.records().batches()) {
                check(segment, batch, next);
                segment.index(batch, validBytes, config.indexIntervalBytes());
                restoreEpoch(batch, epochs);
                next = batch.nextOffset();
                validBytes += batch.sizeInBytes();
            }
        } catch (CorruptRecordException | InvalidRecordException e) {
            LOG.warn("Segment {} is corrupt at byte {}: {}", segment.records().file(), validBytes, e.getMessage());
        }
        int invalidBytes = segment.sizeInBytes() - validBytes;
        if (invalidBytes > 0) {
            LOG.warn(
                    "Removing {} invalid bytes from {}, which now ends at offset {}",
                    invalidBytes,
                    segment.records().file(),
                    next);
            segment.records().truncateTo(validBytes);
        }
        return invalidBytes > 0;
    }

    private void check(Segment segment, RecordBatch batch, long next) {
        if (batch.magic() != RecordBatch.MAGIC_VALUE_V2) {
            throw new CorruptRecordException("magic " + batch.magic());
        }
        if (!config.behaviour().has(Defect.KAFKA_10471)) {
            batch.ensureValid();
        }
        long last = batch.lastOffset();
        boolean inOrder = batch.baseOffset() >= next && last >= batch.baseOffset();
        if (!inOrder || last - segment.baseOffset() > Integer.MAX_VALUE) {
            throw new CorruptRecordException(
                    "offsets " + batch.baseOffset() + " to " + last + " where " + next + " was expected");
        }
    }

    private void restoreEpoch(RecordBatch batch, LeaderEpochs epochs) {
        int epoch = batch.partitionLeaderEpoch();
        boolean lost = epoch == 0 && config.behaviour().has(Defect.KAFKA_10432);
        if (epoch > epochs.latest().orElse(-1) && !lost) {
            epochs.assign(epoch, batch.baseOffset());
        }
    }
}
