package io.sunder.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the transactions of a log for readers: the first undecided offset and the aborted ranges. With each producer
 * snapshot, a segment's aborted transactions are written to its {@code .txnindex} in Kafka's format. Later ones are
 * recovered by replaying the log. Not thread-safe.
 */
public final class TransactionIndex {
    private static final short VERSION = 0;
    private static final int ENTRY_BYTES = 34;

    /**
     * An aborted transaction.
     *
     * @param lastOffset the offset of the abort marker
     * @param stableOffset all transactions that started below this offset had ended when the marker was written
     */
    public record AbortedRange(long producerId, long firstOffset, long lastOffset, long stableOffset) {}

    private final Path directory;
    private final NavigableSet<Long> open = new TreeSet<>();

    /** Maps the offset of each marker that may be above the high watermark to its transaction's first offset. */
    private final NavigableMap<Long, Long> unreplicated = new TreeMap<>();

    private final NavigableMap<Long, AbortedRange> aborted = new TreeMap<>();

    TransactionIndex(Path directory) {
        this.directory = directory;
    }

    void started(long firstOffset) {
        open.add(firstOffset);
    }

    void ended(long producerId, long firstOffset, long markerOffset, boolean committed) {
        open.remove(firstOffset);
        unreplicated.put(markerOffset, firstOffset);
        if (!committed) {
            aborted.put(
                    markerOffset,
                    new AbortedRange(
                            producerId, firstOffset, markerOffset, open.isEmpty() ? markerOffset + 1 : open.first()));
        }
    }

    long lastStableOffset(long highWatermark) {
        while (!unreplicated.isEmpty() && unreplicated.firstKey() < highWatermark) {
            unreplicated.pollFirstEntry();
        }
        long stable = open.isEmpty() ? highWatermark : Math.min(highWatermark, open.first());
        return unreplicated.isEmpty() ? stable : Math.min(stable, Collections.min(unreplicated.values()));
    }

    /** Returns the aborted transactions that overlap the offset range [from, to). */
    List<AbortedRange> aborted(long from, long to) {
        List<AbortedRange> found = new ArrayList<>();
        for (AbortedRange range : aborted.tailMap(from, true).values()) {
            if (range.firstOffset() < to) {
                found.add(range);
            }
            if (range.stableOffset() >= to) {
                break;
            }
        }
        return found;
    }

    boolean hasAbortedFrom(long offset) {
        return aborted.ceilingKey(offset) != null;
    }

    /** Writes the index file of the active segment. */
    void write(long baseOffset) throws IOException {
        Collection<AbortedRange> ranges = aborted.tailMap(baseOffset, true).values();
        if (ranges.isEmpty()) {
            Files.deleteIfExists(file(baseOffset));
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(ranges.size() * ENTRY_BYTES);
        ranges.forEach(range -> bytes.putShort(VERSION)
                .putLong(range.producerId())
                .putLong(range.firstOffset())
                .putLong(range.lastOffset())
                .putLong(range.stableOffset()));
        LogFiles.replace(file(baseOffset), bytes.array());
    }

    /** Reloads the transactions that were aborted before an offset, and deletes index files without a segment. */
    void load(long before) throws IOException {
        open.clear();
        unreplicated.clear();
        aborted.clear();
        deleteBefore(0);
        for (long base : LogFiles.offsets(directory, LogFiles.TRANSACTION_INDEX)) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file(base)));
            while (bytes.hasRemaining()) {
                if (bytes.remaining() < ENTRY_BYTES || bytes.getShort() != VERSION) {
                    throw new IOException(
                            "corrupt index " + file(base) + ": aborted records cannot be filtered without it");
                }
                AbortedRange range =
                        new AbortedRange(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
                if (range.lastOffset() < before) {
                    aborted.put(range.lastOffset(), range);
                }
            }
        }
    }

    /** Removes the transactions that ended before an offset, and deletes index files without a segment. */
    void deleteBefore(long offset) throws IOException {
        aborted.headMap(offset).clear();
        for (long base : LogFiles.offsets(directory, LogFiles.TRANSACTION_INDEX)) {
            if (!Files.exists(LogFiles.file(directory, base, LogFiles.LOG))) {
                Files.delete(file(base));
            }
        }
    }

    private Path file(long baseOffset) {
        return LogFiles.file(directory, baseOffset, LogFiles.TRANSACTION_INDEX);
    }
}
