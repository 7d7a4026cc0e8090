package io.sunder.simulator.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The difference between a real file and the content that would survive a power failure. That content consists of the
 * saved sectors, the file's other bytes below {@link #syncedBytes}, and zeros up to {@link #durableLength}. An append
 * only changes the length.
 */
final class FileState {
    static final int SECTOR_BYTES = 512;

    private static final byte[] ZEROS = new byte[SECTOR_BYTES];

    /** Reads the current content of the file. */
    @FunctionalInterface
    interface Content {
        /** Fills an array from a position. Bytes beyond the end of the file are left as they are. */
        void read(long position, byte[] bytes) throws IOException;
    }

    /** The durable content of the sectors below {@link #syncedBytes} that may have changed, by their position. */
    private final TreeMap<Long, byte[]> saved = new TreeMap<>();

    private long length;
    private long durableLength;
    private long syncedBytes;

    /** The end of the last byte that {@link #write} has reported since the last sync. */
    private long writtenBytes;

    private boolean mapped;
    private long modifiedMillis;

    /** Creates the state of a file whose content is durable. */
    FileState(long length, long modifiedMillis) {
        this.length = length;
        this.durableLength = length;
        this.syncedBytes = length;
        this.modifiedMillis = modifiedMillis;
    }

    long length() {
        return length;
    }

    long modifiedMillis() {
        return modifiedMillis;
    }

    void setModifiedMillis(long millis) {
        modifiedMillis = millis;
    }

    /** Precedes a write. */
    void write(long position, long count, Content content) throws IOException {
        if (position < syncedBytes) {
            save(position, Math.min(position + count, syncedBytes), content);
        }
        length = Math.max(length, position + count);
        writtenBytes = Math.max(writtenBytes, position + count);
    }

    /** Precedes an explicit change of the length, which is durable at once. */
    void resize(long newLength) {
        durableLength = newLength > length ? newLength : Math.min(durableLength, newLength);
        length = newLength;
        syncedBytes = Math.min(syncedBytes, newLength);
        writtenBytes = Math.min(writtenBytes, newLength);
        saved.tailMap(syncedBytes).clear();
    }

    /** Precedes a writable mapping. Its writes are invisible, so the content is saved now and compared later. */
    void map(Content content) throws IOException {
        mapped = true;
        syncedBytes = Math.min(
                syncedBytes, Math.max(usedBytes(content), saved.isEmpty() ? 0 : saved.lastKey() + SECTOR_BYTES));
        save(0, syncedBytes, content);
    }

    /** Makes the current content durable. */
    void sync(Content content) throws IOException {
        long end = changedBytes(content);
        saved.clear();
        durableLength = length;
        syncedBytes = end;
        writtenBytes = 0;
        if (mapped) {
            save(0, syncedBytes, content);
        }
    }

    private void save(long from, long to, Content content) throws IOException {
        for (long sector = from - from % SECTOR_BYTES; sector < to; sector += SECTOR_BYTES) {
            if (!saved.containsKey(sector)) {
                saved.put(sector, read(sector, content));
            }
        }
    }

    /** Returns the position of the first empty sector. Scanning all of a large, sparse mapping would be too slow. */
    private long usedBytes(Content content) throws IOException {
        long position = 0;
        while (position < length && !Arrays.equals(read(position, content), ZEROS)) {
            position += SECTOR_BYTES;
        }
        return Math.min(position, length);
    }

    /** Returns a position beyond which the file has only zeros. */
    private long changedBytes(Content content) throws IOException {
        return Math.max(Math.max(syncedBytes, writtenBytes), mapped ? usedBytes(content) : 0);
    }

    private static byte[] read(long sector, Content content) throws IOException {
        byte[] bytes = new byte[SECTOR_BYTES];
        content.read(sector, bytes);
        return bytes;
    }

    /** Returns the durable content of each sector that differs from it, by position. */
    SortedMap<Long, byte[]> unsyncedSectors(Content content) throws IOException {
        SortedSet<Long> candidates = new TreeSet<>(saved.keySet());
        long end = changedBytes(content);
        for (long sector = syncedBytes - syncedBytes % SECTOR_BYTES;
                sector < end && syncedBytes < end;
                sector += SECTOR_BYTES) {
            candidates.add(sector);
        }
        SortedMap<Long, byte[]> sectors = new TreeMap<>();
        for (long sector : candidates) {
            byte[] current = read(sector, content);
            byte[] durable = saved.getOrDefault(sector, current).clone();
            Arrays.fill(
                    durable, (int) Math.max(0, Math.min(SECTOR_BYTES, syncedBytes - sector)), SECTOR_BYTES, (byte) 0);
            if (!Arrays.equals(current, durable) || Math.min(sector + SECTOR_BYTES, length) > durableLength) {
                sectors.put(sector, durable);
            }
        }
        return sectors;
    }

    long durableLength() {
        return durableLength;
    }

    /** Returns the content of an open file. */
    static Content contentOf(RandomAccessFile file) {
        return (position, bytes) -> {
            file.seek(position);
            file.readFully(bytes, 0, (int) Math.max(0, Math.min(bytes.length, file.length() - position)));
        };
    }
}
