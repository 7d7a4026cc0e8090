package io.sunder.broker.log;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * A segment index in one of Kafka's two formats. An {@code .index} entry holds the last offset and position of a batch.
 * A {@code .timeindex} entry holds the largest timestamp so far and the last offset of its batch. Offsets are relative
 * to the base offset, and both columns increase.
 *
 * <p>The file is not preallocated, so its size gives the number of entries. A lookup costs about log2(entries) small
 * reads from the page cache. Supports one writer and concurrent readers.
 */
final class SegmentIndex implements Closeable {
    enum Kind {
        OFFSETS(LogFiles.OFFSET_INDEX, 8),
        TIMES(LogFiles.TIME_INDEX, 12);

        private final String suffix;
        private final int entryBytes;

        Kind(String suffix, int entryBytes) {
            this.suffix = suffix;
            this.entryBytes = entryBytes;
        }
    }

    /** An index entry: an offset and its position, or a timestamp and its offset. */
    record Entry(long key, long value) {}

    private final Kind kind;
    private final long baseOffset;
    private final FileChannel channel;
    private volatile int entries;
    private volatile Entry last;

    /** Opens or creates the index of a segment. */
    SegmentIndex(Kind kind, Path directory, long baseOffset) throws IOException {
        this.kind = kind;
        this.baseOffset = baseOffset;
        Path path = LogFiles.file(directory, baseOffset, kind.suffix);
        this.channel =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        this.entries = (int) (channel.size() / kind.entryBytes);
        this.last = entryBefore(entries);
    }

    /** Returns whether the index exists and passes a sanity check. If not, it must be rebuilt. */
    static boolean isValid(Kind kind, Path directory, long baseOffset) throws IOException {
        Path path = LogFiles.file(directory, baseOffset, kind.suffix);
        if (!Files.exists(path) || Files.size(path) % kind.entryBytes != 0) {
            return false;
        }
        long segmentBytes = Files.size(LogFiles.file(directory, baseOffset, LogFiles.LOG));
        try (SegmentIndex index = new SegmentIndex(kind, directory, baseOffset)) {
            return index.entries == 0
                    || (index.offsetOf(index.last) >= baseOffset
                            && index.last.key() >= index.entryBefore(1).key()
                            && (kind == Kind.TIMES || index.last.value() < segmentBytes));
        }
    }

    /** Returns whether the index has reached the size limit. One entry is reserved for sealing the segment. */
    boolean isFull(int limitBytes) {
        return (entries + 2L) * kind.entryBytes > Math.max(limitBytes, 2L * kind.entryBytes);
    }

    /** Returns the last entry. An empty index returns position 0, or no timestamp, at the base offset. */
    Entry last() {
        return last;
    }

    /** Appends an entry, unless its key is not larger or its value is smaller than that of the last entry. */
    void append(long key, long value) throws IOException {
        if (key <= last.key() || value < last.value()) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(kind.entryBytes);
        if (kind == Kind.OFFSETS) {
            bytes.putInt(Math.toIntExact(key - baseOffset)).putInt(Math.toIntExact(value));
        } else {
            bytes.putLong(key).putInt(Math.toIntExact(value - baseOffset));
        }
        bytes.flip();
        int number = entries;
        long position = (long) number * kind.entryBytes;
        while (bytes.hasRemaining()) {
            position += channel.write(bytes, position);
        }
        entries = number + 1;
        last = new Entry(key, value);
    }

    /** Returns the last entry whose key is at most the given one, or the start of the segment if there is none. */
    Entry lookup(long key) throws IOException {
        Entry latest = last;
        return key >= latest.key() ? latest : entryBefore(countWhile(entry -> entry.key() <= key));
    }

    /** Removes the entries at or after an offset. */
    void truncateTo(long offset) throws IOException {
        int kept = countWhile(entry -> offsetOf(entry) < offset);
        if (kept < entries) {
            entries = kept;
            channel.truncate((long) kept * kind.entryBytes);
        }
        last = entryBefore(kept);
    }

    /** Counts the entries that satisfy a condition, by binary search. It must hold for a prefix of the index only. */
    private int countWhile(Predicate<Entry> condition) throws IOException {
        int low = 0;
        int high = entries;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (condition.test(entryBefore(middle + 1))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Entry entryBefore(int number) throws IOException {
        if (number == 0) {
            return kind == Kind.OFFSETS ? new Entry(baseOffset, 0) : new Entry(RecordBatch.NO_TIMESTAMP, baseOffset);
        }
        ByteBuffer bytes = ByteBuffer.allocate(kind.entryBytes);
        long position = (number - 1L) * kind.entryBytes;
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException("the " + kind.suffix + " of " + baseOffset + " ends before entry " + number);
            }
        }
        return kind == Kind.OFFSETS
                ? new Entry(baseOffset + bytes.getInt(0), bytes.getInt(4))
                : new Entry(bytes.getLong(0), baseOffset + bytes.getInt(8));
    }

    private long offsetOf(Entry entry) {
        return kind == Kind.OFFSETS ? entry.key() : entry.value();
    }

    void force() throws IOException {
        channel.force(true);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
