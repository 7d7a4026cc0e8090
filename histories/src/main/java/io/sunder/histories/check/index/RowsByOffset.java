package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.BinarySearch;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/** A selection of a partition's records, sorted by offset. */
public final class RowsByOffset {
    private final IntToLongFunction offset;
    private final int[] rows;

    /** Selects the matching rows, which must have known offsets. */
    public RowsByOffset(Records records, IntPredicate filter) {
        this(records, filter, records::offset);
    }

    /** Selects the matching rows, at the offsets that {@code offset} returns. */
    public RowsByOffset(Records records, IntPredicate filter, IntToLongFunction offset) {
        this.offset = offset;
        int[] found = new int[records.size()];
        int count = 0;
        boolean sorted = true;
        for (int row = 0; row < records.size(); row++) {
            if (filter.test(row)) {
                sorted &= count == 0 || offset.applyAsLong(found[count - 1]) < offset.applyAsLong(row);
                found[count++] = row;
            }
        }
        this.rows = Arrays.copyOf(found, count);
        if (!sorted) {
            IntArrays.mergeSort(rows, (a, b) -> Long.compare(offset.applyAsLong(a), offset.applyAsLong(b)));
        }
    }

    public int size() {
        return rows.length;
    }

    public int row(int position) {
        return rows[position];
    }

    /** Returns the position of the first row at or beyond an offset, or {@link #size} if there is none. */
    public int firstAtOrBeyond(long target) {
        return BinarySearch.countWhile(rows.length, position -> offset.applyAsLong(rows[position]) < target);
    }
}
