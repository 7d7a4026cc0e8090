package io.sunder.broker.log;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.LeaderEpochs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the files of a log. After a clean shutdown they are taken as they are, except indexes that are missing or unsound.
 * After a crash every segment with offsets behind the recovery point is recovered; at the first bad batch the log ends.
 *
 * @param directory the partition's directory
 * @param config the log's settings
 * @param startOffset the checkpointed log start offset, 0 if none
 * @param recoveryPoint all before this offset is known to be on disk
 * @param clean whether the broker that wrote the files was shut down in order
 * @param nowMs the time
 */
record LogLoader(Path directory, LogConfig config, long startOffset, long recoveryPoint, boolean clean, long nowMs) {
    private static final Logger LOG = LoggerFactory.getLogger(LogLoader.class);

    /** A log as found on disk. */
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
                LOG.info("{} holds no record at or behind its start offset {}", directory, start);
            }
            for (Segment segment : found) {
                segment.delete();
            }
            found = List.of(Segment.create(directory, start, nowMs));
            LogFiles.syncDirectory(directory);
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
        List<Path> leftovers;
        try (Stream<Path> files = Files.list(directory)) {
            leftovers = files.filter(LogLoader::isLeftover).toList();
        }
        for (Path leftover : leftovers) {
            LOG.info("Removing {}, which the last broker left", leftover);
            Files.delete(leftover);
        }
    }

    /** Drafts, files about to be deleted, and indexes whose segment is gone. */
    private static boolean isLeftover(Path file) {
        String name = file.getFileName().toString();
        if (name.endsWith(LogFiles.DELETED) || name.endsWith(".tmp")) {
            return true;
        }
        OptionalLong offsets = LogFiles.offsetOf(file, LogFiles.OFFSET_INDEX);
        OptionalLong base = offsets.isPresent() ? offsets : LogFiles.offsetOf(file, LogFiles.TIME_INDEX);
        return base.isPresent() && !Files.exists(LogFiles.file(file.getParent(), base.getAsLong(), LogFiles.LOG));
    }

    private List<Segment> openSegments(LeaderEpochs epochs) throws IOException {
        NavigableSet<Long> bases = LogFiles.offsets(directory, LogFiles.LOG);
        List<Segment> found = new ArrayList<>();
        boolean ended = false;
        for (long base : bases) {
            boolean sound = Segment.indexesAreSound(directory, base);
            if (!sound) {
                Segment.deleteIndexes(directory, base);
            }
            Segment segment = Segment.open(directory, base, nowMs);
            if (ended) {
                LOG.warn(
                        "Dropping {}: the log ends before it", segment.records().file());
                segment.delete();
                continue;
            }
            found.add(segment);
            Optional<Long> next = Optional.ofNullable(bases.higher(base));
            boolean flushed = next.filter(offset -> offset <= recoveryPoint).isPresent();
            if (!sound || (!clean && !flushed)) {
                ended = recover(segment, epochs);
            }
            if (next.isPresent() && !ended) {
                segment.seal();
            }
        }
        return found;
    }

    /**
     * Checks a segment batch by batch, cuts it before the first bad one, and builds its indexes and epochs anew.
     *
     * @return whether something was cut off: all that follows the segment is invalid then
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
        int cut = segment.sizeInBytes() - validBytes;
        if (cut > 0) {
            LOG.warn(
                    "Cutting {} bytes from {}, which now ends at offset {}",
                    cut,
                    segment.records().file(),
                    next);
            segment.records().truncateTo(validBytes);
        }
        return cut > 0;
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
