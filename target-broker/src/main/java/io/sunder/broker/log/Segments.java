package io.sunder.broker.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The segments of a log by base offset, and where the log starts and ends. One writer at a time, which the caller sees to. Reads
 * and flushes may run beside it, but not beside {@link #change}.
 *
 * <p>A removed segment's files are renamed at once and stay open, because somebody may be reading them; {@link #deleteDue}
 * closes and deletes them later.
 */
final class Segments {
    private static final List<String> SUFFIXES = List.of(LogFiles.LOG, LogFiles.OFFSET_INDEX, LogFiles.TIME_INDEX);

    /** The log end, with the segment that is written to and its size then; published as one. */
    record End(long offset, Segment segment, int position) {}

    private record Removed(Segment segment, long dueMs) {}

    /** A change of the segments, or of their files. */
    @FunctionalInterface
    interface Change {
        void make() throws IOException;
    }

    private final Path directory;
    private final ConcurrentNavigableMap<Long, Segment> byBase = new ConcurrentSkipListMap<>();
    private final Queue<Removed> removed = new ArrayDeque<>();
    private final ReentrantReadWriteLock structure = new ReentrantReadWriteLock();
    private volatile long startOffset;
    private volatile End end;
    private volatile boolean closed;

    /** @param found at least one */
    Segments(Path directory, Collection<Segment> found, long startOffset, long endOffset) {
        this.directory = directory;
        this.startOffset = startOffset;
        found.forEach(segment -> byBase.put(segment.baseOffset(), segment));
        this.end = new End(endOffset, active(), active().sizeInBytes());
    }

    long startOffset() {
        return startOffset;
    }

    void startAt(long offset) {
        startOffset = offset;
    }

    End end() {
        return end;
    }

    /** The log ends at an offset, in the last segment as it is now. */
    void endAt(long offset) {
        Segment active = active();
        end = new End(offset, active, active.sizeInBytes());
    }

    Collection<Segment> all() {
        return byBase.values();
    }

    Segment active() {
        return byBase.lastEntry().getValue();
    }

    long firstBaseOffset() {
        return byBase.firstKey();
    }

    /** From the segment that may hold the offset on. */
    Collection<Segment> from(long offset) {
        Long floor = byBase.floorKey(offset);
        return (floor == null ? byBase : byBase.tailMap(floor, true)).values();
    }

    /** The segments that begin behind an offset. */
    List<Segment> after(long offset) {
        return List.copyOf(byBase.tailMap(offset, false).values());
    }

    /** The segments that end at an offset or before; never the last one. */
    List<Segment> before(long offset) {
        return byBase.values().stream()
                .takeWhile(segment ->
                        nextBase(segment).filter(next -> next <= offset).isPresent())
                .toList();
    }

    /** The first offset behind a segment's, as the next segment tells; none for the last. */
    private Optional<Long> nextBase(Segment segment) {
        return Optional.ofNullable(byBase.higherKey(segment.baseOffset()));
    }

    long sizeInBytes() {
        return byBase.values().stream().mapToLong(Segment::sizeInBytes).sum();
    }

    /** Appends whole batches to the last segment; readers see them once all is done. */
    void append(MemoryRecords batches, long nextOffset, int indexIntervalBytes) throws IOException {
        active().append(batches, indexIntervalBytes);
        endAt(nextOffset);
    }

    /** Makes a change that nobody may read or flush beside. */
    void change(Change change) throws IOException {
        structure.writeLock().lock();
        try {
            change.make();
        } finally {
            structure.writeLock().unlock();
        }
    }

    /** Does work beside which no segment is cut, removed or closed. */
    <T> T shared(DirectoryFailure.FileWork<T> work) throws IOException {
        structure.readLock().lock();
        try {
            if (closed) {
                throw new KafkaStorageException("the log in " + directory + " is closed");
            }
            return work.run();
        } finally {
            structure.readLock().unlock();
        }
    }

    /** Seals the last segment and begins the next one; an empty one makes way. */
    void roll(long baseOffset, long nowMs) throws IOException {
        Segment active = active();
        active.seal();
        change(() -> {
            if (active.sizeInBytes() == 0) {
                remove(List.of(active), nowMs);
            }
            add(Segment.create(directory, baseOffset, nowMs));
            endAt(end.offset());
        });
        LogFiles.syncDirectory(directory);
    }

    void add(Segment segment) {
        byBase.put(segment.baseOffset(), segment);
    }

    /**
     * Puts a file in the place of a sealed segment's. The indexes go first, so that a crash leaves the old records or the new,
     * and never an index that doesn't fit them. An empty segment goes, but for the first, which tells where the log starts.
     */
    synchronized void replace(Segment old, Path records, LogConfig config, long nowMs) throws IOException {
        long base = old.baseOffset();
        long dueMs = nowMs + config.fileDeleteDelayMs();
        if (Files.size(records) == 0 && base != firstBaseOffset()) {
            remove(List.of(old), dueMs);
            return;
        }
        Segment.deleteIndexes(directory, base);
        LogFiles.syncDirectory(directory);
        Files.move(records, LogFiles.file(directory, base, LogFiles.LOG), StandardCopyOption.ATOMIC_MOVE);
        Segment next = Segment.open(directory, base, nowMs);
        for (FileChannelRecordBatch batch : next.records().batches()) {
            next.index(batch, batch.position(), config.indexIntervalBytes());
        }
        next.seal();
        next.flush();
        LogFiles.syncDirectory(directory);
        add(next);
        removed.add(new Removed(old, dueMs));
    }

    /** See {@link PartitionLog#read}. */
    KafkaBatches read(long fromOffset, int maxBytes, long upperBound, boolean atLeastOneBatch) throws IOException {
        return shared(() -> {
            End seen = end;
            long bound = Math.min(upperBound, seen.offset());
            if (fromOffset < startOffset || fromOffset > seen.offset()) {
                throw new OffsetOutOfRangeException(
                        "offset " + fromOffset + ": the log holds " + startOffset + " to " + seen.offset());
            }
            for (Segment segment : from(fromOffset)) {
                if (fromOffset >= bound || segment.baseOffset() >= bound) {
                    break;
                }
                int limit = positionOf(bound, segment, seen);
                int position = segment.positionOf(fromOffset);
                if (position < limit) {
                    int wanted = atLeastOneBatch ? Math.max(maxBytes, segment.batchSizeAt(position)) : maxBytes;
                    int size = Math.min(limit - position, Math.max(0, wanted));
                    return size == 0
                            ? KafkaBatches.NONE
                            : new KafkaBatches(segment.records().slice(position, size));
                }
            }
            return KafkaBatches.NONE;
        });
    }

    /** Up to where a segment may be read; not the file's size, which grows before the end offset does. */
    private int positionOf(long bound, Segment segment, End seen) throws IOException {
        if (segment == seen.segment() && bound == seen.offset()) {
            return seen.position();
        }
        boolean whole = nextBase(segment).filter(next -> next <= bound).isPresent();
        return whole ? segment.sizeInBytes() : segment.positionOf(bound);
    }

    /** The first record from the log start on with at least this timestamp. */
    Optional<TimestampAndOffset> find(long timestampMs) throws IOException {
        return shared(() -> {
            for (Segment segment : all()) {
                if (segment.largestTimestampMs() >= timestampMs) {
                    Optional<TimestampAndOffset> found = segment.find(timestampMs, startOffset);
                    if (found.isPresent()) {
                        return found;
                    }
                }
            }
            return Optional.empty();
        });
    }

    /** Forces the segments from an offset on to disk; returns the log end that is covered. */
    long flush(long fromOffset) throws IOException {
        return shared(() -> {
            End flushed = end;
            for (Segment segment : from(fromOffset)) {
                segment.flush();
            }
            return flushed.offset();
        });
    }

    /**
     * The number of segments, from the oldest on, that may go: each is expired, or the log is still at least {@code
     * retention.bytes} long without it, and ends at or before the bound.
     */
    int obsolete(LogConfig config, long bound, long nowMs) {
        if (!config.cleanup().deletes()) {
            return 0;
        }
        long excess = config.retentionBytes() < 0 ? 0 : sizeInBytes() - config.retentionBytes();
        int count = 0;
        for (Segment segment : all()) {
            boolean active = segment == active();
            long next = nextBase(segment).orElse(end.offset());
            boolean tooMany = !active && excess >= segment.sizeInBytes() && excess > 0;
            boolean idle = active && segment.sizeInBytes() == 0;
            if (idle || next > bound || !(tooMany || isExpired(segment, config, nowMs))) {
                break;
            }
            excess -= segment.sizeInBytes();
            count++;
        }
        return count;
    }

    private static boolean isExpired(Segment segment, LogConfig config, long nowMs) {
        long timestampMs = segment.largestTimestampMs() >= 0
                ? segment.largestTimestampMs()
                : segment.records().file().lastModified();
        return config.retentionMs() >= 0 && nowMs - timestampMs > config.retentionMs();
    }

    synchronized void remove(Collection<Segment> segments, long dueMs) throws IOException {
        for (Segment segment : segments) {
            byBase.remove(segment.baseOffset());
            for (String suffix : SUFFIXES) {
                Path file = LogFiles.file(directory, segment.baseOffset(), suffix);
                Files.move(file, renamed(file), StandardCopyOption.REPLACE_EXISTING);
            }
            removed.add(new Removed(segment, dueMs));
        }
        if (!segments.isEmpty()) {
            LogFiles.syncDirectory(directory);
        }
    }

    private static Path renamed(Path file) {
        return file.resolveSibling(file.getFileName() + LogFiles.DELETED);
    }

    synchronized void deleteDue(long nowMs) throws IOException {
        while (!removed.isEmpty() && removed.element().dueMs() <= nowMs) {
            Segment segment = removed.remove().segment();
            segment.closeFiles();
            for (String suffix : SUFFIXES) {
                // May be gone: a later segment with the same base offset was removed, too, and took the name.
                Files.deleteIfExists(renamed(LogFiles.file(directory, segment.baseOffset(), suffix)));
            }
        }
    }

    boolean closed() {
        return closed;
    }

    /** Closes without writing anything, once nobody reads or flushes any more; later uses are refused. */
    void closeFiles() throws IOException {
        change(() -> {
            closed = true;
            for (Segment segment : byBase.values()) {
                segment.closeFiles();
            }
            for (Removed segment : removed) {
                segment.segment().closeFiles();
            }
        });
    }
}
