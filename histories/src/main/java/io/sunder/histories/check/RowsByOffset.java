package io.sunder.histories.check;

import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/** A selection of a partition's records, sorted by offset. */
final class RowsByOffset {
    private final IntToLongFunction offset;
    private final int[] rows;

    /**
     * Selects records at their own offsets.
     *
     * @param wanted selects the rows, which must have known offsets
     */
    RowsByOffset(Records records, IntPredicate wanted) {
        this(records, wanted, records::offset);
    }

    /**
     * Selects records at the given offsets.
     *
     * @param offset returns the offset of a row
     */
    RowsByOffset(Records records, IntPredicate wanted, IntToLongFunction offset) {
        this.offset = offset;
        int[] found = new int[records.size()];
        int count = 0;
        boolean sorted = true;
        for (int row = 0; row < records.size(); row++) {
            if (wanted.test(row)) {
                sorted &= count == 0 || offset.applyAsLong(found[count - 1]) < offset.applyAsLong(row);
                found[count++] = row;
            }
        }
        this.rows = Arrays.copyOf(found, count);
        if (!sorted) {
            IntArrays.mergeSort(rows, (a, b) -> Long.compare(offset.applyAsLong(a), offset.applyAsLong(b)));
        }
    }

    int size() {
        return rows.length;
    }

    int row(int position) {
        return rows[position];
    }

    /** Returns the position of the first row at or beyond an offset, or {@link #size} if there is none. */
    int firstAtOrBeyond(long wanted) {
        int low = 0;
        int high = rows.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (offset.applyAsLong(rows[middle]) < wanted) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
