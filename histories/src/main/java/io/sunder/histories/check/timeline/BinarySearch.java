package io.sunder.histories.check.timeline;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.function.IntPredicate;

/** Finds a boundary in a sorted sequence. Unlike the JDK's searches, these are exact if elements are equal. */
public final class BinarySearch {
    private BinarySearch() {}

    /** Counts the positions below {@code size} that satisfy a condition. They must precede all that do not. */
    public static int countWhile(int size, IntPredicate condition) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (condition.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Counts the elements of an ascending list that do not exceed a limit. A lambda would slow down each record. */
    public static int countAtMost(LongArrayList ascending, long limit) {
        long[] elements = ascending.elements();
        int low = 0;
        int high = ascending.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (elements[middle] <= limit) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
