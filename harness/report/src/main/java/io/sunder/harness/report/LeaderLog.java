package io.sunder.harness.report;

import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The log end offset of a partition's leader as far as messages have shown it, and the times at which it grew. */
final class LeaderLog {
    private static final int MAX_GROWTHS = 4096;

    /** For each end offset, the time at which the records directly below it were first seen. */
    private final NavigableMap<Long, Long> growthNanos = new TreeMap<>();

    private long endOffset = -1;

    long endOffset() {
        return endOffset;
    }

    /** Notes that the leader has the records below an offset. */
    void reach(long offset, long timeNanos) {
        if (offset <= endOffset) {
            return;
        }
        endOffset = offset;
        if (growthNanos.size() == MAX_GROWTHS) {
            thin();
        }
        growthNanos.put(offset, timeNanos);
    }

    /** Forgets every second time but the oldest, which decides the lag of a follower that has stopped. */
    private void thin() {
        Iterator<Long> offsets = growthNanos.keySet().iterator();
        for (int i = 0; offsets.hasNext(); i++) {
            offsets.next();
            if (i % 2 == 1) {
                offsets.remove();
            }
        }
    }

    /** Continues with the log of another leader, which has at least the records below an offset. */
    void replace(long offset, long timeNanos) {
        Map.Entry<Long, Long> last = growthNanos.ceilingEntry(offset);
        growthNanos.tailMap(offset, true).clear();
        growthNanos.put(offset, last == null ? timeNanos : last.getValue());
        endOffset = offset;
    }

    /** Forgets the times of the records below an offset, which every follower has. */
    void forgetBelow(long offset) {
        growthNanos.headMap(Math.min(offset, endOffset), false).clear();
    }

    /** Returns the number of offsets that a replica with that log end offset lacks. */
    long lag(long offset) {
        return Math.max(0, endOffset - offset);
    }

    /** Returns how long the leader has had the first record that a replica with that log end offset lacks. */
    long lagNanos(long offset, long timeNanos) {
        Map.Entry<Long, Long> growth = growthNanos.higherEntry(offset);
        return growth == null ? 0 : Math.max(0, timeNanos - growth.getValue());
    }
}
