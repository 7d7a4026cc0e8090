package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.RowsByOffset;
import java.util.function.IntToLongFunction;

/** For each position in a list of rows, the row from there on that was seen first. */
final class EarliestSeen {
    private final RowsByOffset rows;
    private final int[] firstFrom;

    EarliestSeen(RowsByOffset rows, IntToLongFunction seenEvent) {
        this.rows = rows;
        this.firstFrom = new int[rows.size() + 1];
        firstFrom[rows.size()] = Records.NONE;
        for (int i = rows.size() - 1; i >= 0; i--) {
            int next = firstFrom[i + 1];
            boolean earlier = next == Records.NONE || seenEvent.applyAsLong(rows.row(i)) <= seenEvent.applyAsLong(next);
            firstFrom[i] = earlier ? rows.row(i) : next;
        }
    }

    int atOrBeyond(long offset) {
        return firstFrom[rows.firstAtOrBeyond(offset)];
    }
}
