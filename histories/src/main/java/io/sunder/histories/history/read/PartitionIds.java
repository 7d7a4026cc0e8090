package io.sunder.histories.history.read;

import io.sunder.histories.history.MalformedEventException;
import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the ids 0, 1, 2... to the partitions of a history, in order of first appearance. Only one thread may add
 * partitions; other threads may look up the names of ids that they have received.
 */
public final class PartitionIds {
    private static final int NONE = -1;
    private static final int CACHE_SIZE = 256;
    /** More than a cluster can have. The limit is needed because each partition costs more memory than its name. */
    private static final int MAX_PARTITIONS = 200_000;

    /** What a check needs for a partition with few records, even in several passes, including room for garbage. */
    private static final long PARTITION_BYTES = 4_500;

    /** With more, a check would collect garbage for minutes before it ran out of memory. */
    private final long maxInHeap;

    private final Object2IntOpenHashMap<String> ids = new Object2IntOpenHashMap<>();
    private volatile String[] names = new String[16];
    private volatile int count;
    private final @Nullable String[] cachedNames = new @Nullable String[CACHE_SIZE];
    private final int[] cachedIds = new int[CACHE_SIZE];
    private String lastName = "";
    private int lastId = NONE;

    public PartitionIds() {
        this(Runtime.getRuntime().maxMemory());
    }

    PartitionIds(long heapBytes) {
        maxInHeap = heapBytes / PARTITION_BYTES;
        ids.defaultReturnValue(NONE);
    }

    /**
     * Returns the id of a partition, assigning a new id if necessary.
     *
     * @throws MalformedEventException if there are too many partitions
     */
    public int id(String name) {
        if (lastId != NONE && lastName.equals(name)) {
            return lastId;
        }
        int id = ids.getInt(name);
        if (id == NONE) {
            id = add(name);
        }
        lastName = name;
        lastId = id;
        return id;
    }

    private int add(String name) {
        int id = count;
        if (id == MAX_PARTITIONS) {
            throw new MalformedEventException("there are more than " + MAX_PARTITIONS + " partitions");
        } else if (id == maxInHeap) {
            throw new MalformedEventException(
                    "there are more than " + maxInHeap
                            + " partitions, which is too many for the heap; each needs about 5 KB, so increase it, for example with SUNDER_JAVA_OPTIONS=-Xmx1g");
        }
        String[] grown = id == names.length ? Arrays.copyOf(names, 2 * id) : names;
        grown[id] = name;
        names = grown; // the volatile write publishes the name to other threads
        ids.put(name, id);
        count = id + 1;
        return id;
    }

    /** Returns the id of a name in a character buffer. Allocates no string if the name is cached. */
    int id(char[] buffer, int start, int length) {
        int hash = 0;
        for (int i = start; i < start + length; i++) {
            hash = 31 * hash + buffer[i];
        }
        int slot = slot(hash);
        String name = cachedNames[slot];
        if (name == null || !matches(name, buffer, start, length)) {
            name = new String(buffer, start, length);
            cachedNames[slot] = name;
            cachedIds[slot] = id(name);
        }
        return cachedIds[slot];
    }

    /** Returns the id of a name in ASCII bytes, given its precomputed {@link String#hashCode()}. */
    int id(byte[] buffer, int start, int length, int hash) {
        int slot = slot(hash);
        String name = cachedNames[slot];
        if (name == null || !matches(name, buffer, start, length)) {
            name = new String(buffer, start, length, StandardCharsets.US_ASCII);
            cachedNames[slot] = name;
            cachedIds[slot] = id(name);
        }
        return cachedIds[slot];
    }

    private static int slot(int hash) {
        return (hash ^ (hash >>> 7)) & (CACHE_SIZE - 1);
    }

    private static boolean matches(String name, byte[] buffer, int start, int length) {
        if (name.length() != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (name.charAt(i) != buffer[start + i]) {
                return false;
            }
        }
        return true;
    }

    private static boolean matches(String name, char[] buffer, int start, int length) {
        if (name.length() != length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (name.charAt(i) != buffer[start + i]) {
                return false;
            }
        }
        return true;
    }

    public String name(int id) {
        return names[id];
    }

    public int count() {
        return count;
    }
}
