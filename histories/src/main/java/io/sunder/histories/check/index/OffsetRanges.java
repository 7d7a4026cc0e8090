package io.sunder.histories.check.index;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongRBTreeMap;

/**
 * A set of offsets, stored as disjoint, non-adjacent ranges. Extending the latest range, the common case, needs no
 * search.
 */
public final class OffsetRanges {
    private static final long NOTHING = -1;

    /** The exclusive end of each range, by its start. */
    private final Long2LongRBTreeMap ends = new Long2LongRBTreeMap();

    private long latestStart = NOTHING;
    private long latestEnd = NOTHING;
    /** The start of the range that follows the latest one. */
    private long nextRangeStart = NOTHING;

    /** Adds the offsets from {@code from} (inclusive) to {@code to} (exclusive). */
    public void add(long from, long to) {
        if (from >= to || (from >= latestStart && to <= latestEnd)) {
            return;
        }
        if (from < latestStart || from > latestEnd || to >= nextRangeStart) {
            find(from, to);
        }
        latestEnd = Math.max(latestEnd, to);
        ends.put(latestStart, latestEnd);
    }

    /**
     * Makes the range that will contain the offsets the latest one, and merges all ranges that they touch into it.
     */
    private void find(long from, long to) {
        long start = from;
        long end = to;
        var before = ends.headMap(from);
        if (!before.isEmpty() && before.get(before.lastLongKey()) >= from) {
            start = before.lastLongKey();
            end = Math.max(end, before.get(start));
        }
        for (var following = ends.tailMap(from); !following.isEmpty() && following.firstLongKey() <= end; ) {
            end = Math.max(end, ends.remove(following.firstLongKey()));
        }
        var next = ends.tailMap(end);
        latestStart = start;
        latestEnd = end;
        nextRangeStart = next.isEmpty() ? Long.MAX_VALUE : next.firstLongKey();
    }

    /** Returns whether the set contains the offset. */
    public boolean has(long offset) {
        return covers(offset, offset + 1);
    }

    /** Returns whether the set contains all offsets from {@code from} (inclusive) to {@code to} (exclusive). */
    public boolean covers(long from, long to) {
        var before = ends.headMap(from + 1);
        return !before.isEmpty() && before.get(before.lastLongKey()) >= to;
    }

    /** Returns whether the set contains any offset from {@code from} (inclusive) to {@code to} (exclusive). */
    public boolean overlaps(long from, long to) {
        var before = ends.headMap(to);
        return !before.isEmpty() && before.get(before.lastLongKey()) > from;
    }

    /** Returns the lowest offset from the given one on that the set does not contain. */
    public long firstAbsentFrom(long offset) {
        var before = ends.headMap(offset + 1);
        return before.isEmpty() ? offset : Math.max(offset, before.get(before.lastLongKey()));
    }

    /** Returns the highest offset plus one, or -1 if the set is empty. */
    public long end() {
        return ends.isEmpty() ? NOTHING : ends.get(ends.lastLongKey());
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Long2LongMap.Entry range : ends.long2LongEntrySet()) {
            text.append(text.isEmpty() ? "" : " ").append(range.getLongKey()).append("..");
            text.append(range.getLongValue() - 1);
        }
        return text.toString();
    }
}
