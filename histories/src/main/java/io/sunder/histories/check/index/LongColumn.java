package io.sunder.histories.check.index;

import it.unimi.dsi.fastutil.HashCommon;
import java.util.Arrays;

/**
 * A growable column of longs. Neighbouring indexes, offsets and values in a history are usually close, so the column
 * stores chunks of ints relative to each chunk's first number. A chunk is widened to longs if its numbers are too far
 * apart. Growth copies at most one chunk. {@link #ABSENT} represents a missing number.
 */
final class LongColumn {
    /** The value of a row that has not been set. */
    static final long ABSENT = -1;

    private static final int BITS = 12;
    private static final int CHUNK = 1 << BITS;
    private static final int MASK = CHUNK - 1;
    private static final int FIRST_ROWS = 2;
    private static final int NOTHING = Integer.MIN_VALUE;
    private static final int[] IS_WIDE = {};

    // Each partition has many columns that stay empty.
    private static final int[][] NO_NARROW_CHUNKS = {};
    private static final long[][] NO_WIDE_CHUNKS = {};
    private static final long[] NO_BASES = {};

    private int[][] narrow = NO_NARROW_CHUNKS;
    private long[][] wide = NO_WIDE_CHUNKS;
    private long[] bases = NO_BASES;
    private int size;

    /** Appends a row. */
    void add(long number) {
        int row = size++;
        int chunk = row >>> BITS;
        int at = row & MASK;
        if (chunk == bases.length) {
            moreChunks();
        }
        if (at == 0) {
            narrow[chunk] = filled(FIRST_ROWS, 0);
            bases[chunk] = ABSENT;
        } else if (narrow[chunk].length > 0 && at == narrow[chunk].length) {
            int[] longer = filled(2 * at, at);
            System.arraycopy(narrow[chunk], 0, longer, 0, at);
            narrow[chunk] = longer;
        }
        set(row, number);
    }

    private static int[] filled(int length, int from) {
        int[] ints = new int[length];
        Arrays.fill(ints, from, length, NOTHING);
        return ints;
    }

    private void moreChunks() {
        int capacity = bases.length + (bases.length >> 1) + 1;
        narrow = Arrays.copyOf(narrow, capacity);
        bases = Arrays.copyOf(bases, capacity);
    }

    long get(int row) {
        int chunk = row >>> BITS;
        int[] ints = narrow[chunk];
        if (ints.length == 0) {
            return wide[chunk][row & MASK];
        }
        int relative = ints[row & MASK];
        return relative == NOTHING ? ABSENT : bases[chunk] + relative;
    }

    void set(int row, long number) {
        int chunk = row >>> BITS;
        int[] ints = narrow[chunk];
        if (ints.length == 0) {
            wide[chunk][row & MASK] = number;
            return;
        }
        if (number == ABSENT) {
            ints[row & MASK] = NOTHING;
            return;
        }
        if (bases[chunk] == ABSENT) {
            bases[chunk] = number;
        }
        // This may overflow for extreme values; the addition in get() then overflows back.
        long relative = number - bases[chunk];
        if (relative == (int) relative && relative != NOTHING) {
            ints[row & MASK] = (int) relative;
        } else {
            widen(chunk);
            wide[chunk][row & MASK] = number;
        }
    }

    private void widen(int chunk) {
        long[] longs = new long[CHUNK];
        int[] ints = narrow[chunk];
        for (int i = 0; i < ints.length; i++) {
            longs[i] = ints[i] == NOTHING ? ABSENT : bases[chunk] + ints[i];
        }
        Arrays.fill(longs, ints.length, CHUNK, ABSENT);
        if (chunk >= wide.length) {
            wide = Arrays.copyOf(wide, bases.length);
        }
        wide[chunk] = longs;
        narrow[chunk] = IS_WIDE;
    }

    /**
     * A hash index from a column's numbers to its rows. It stores only rows, and reads the numbers from the column.
     * Consecutive numbers share a cache line, because lookups are mostly sequential.
     */
    static final class RowTable {
        private static final int FIRST_SLOTS = 8;
        private static final int NEIGHBOUR_BITS = 3;
        private static final long NEIGHBOURS = (1 << NEIGHBOUR_BITS) - 1;

        private final LongColumn column;
        /** Each slot holds a row plus one, or 0 if it is free. */
        private int[] slots = new int[FIRST_SLOTS];

        private int size;

        /** Most new offsets and values are the highest so far, and then need no search. */
        private long highest = Long.MIN_VALUE;

        RowTable(LongColumn column) {
            this.column = column;
        }

        /** Returns the row with the number, or -1. */
        int find(long number) {
            if (number > highest) {
                return -1;
            }
            int mask = slots.length - 1;
            for (int slot = slot(number, mask); slots[slot] != 0; slot = (slot + 1) & mask) {
                int row = slots[slot] - 1;
                if (column.get(row) == number) {
                    return row;
                }
            }
            return -1;
        }

        /** Adds a row. Its number must already be in the column, and must be unique in the table. */
        void add(int row) {
            if (size++ >= slots.length - (slots.length >> 2) - (slots.length >> 3)) {
                grow();
            }
            put(row);
            highest = Math.max(highest, column.get(row));
        }

        private void put(int row) {
            int mask = slots.length - 1;
            int slot = slot(column.get(row), mask);
            while (slots[slot] != 0) {
                slot = (slot + 1) & mask;
            }
            slots[slot] = row + 1;
        }

        private void grow() {
            int[] old = slots;
            slots = new int[Math.multiplyExact(2, old.length)];
            for (int held : old) {
                if (held != 0) {
                    put(held - 1);
                }
            }
        }

        private static int slot(long number, int mask) {
            long block = HashCommon.mix(number >>> NEIGHBOUR_BITS) << NEIGHBOUR_BITS;
            return (int) (block | (number & NEIGHBOURS)) & mask;
        }
    }
}
