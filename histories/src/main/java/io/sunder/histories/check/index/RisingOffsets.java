package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.BinarySearch;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Optional;

/**
 * Increasing offsets, each with the first event that reported at least that offset. A log is written and replicated in
 * order, so such evidence also holds for all lower offsets.
 */
public final class RisingOffsets {
    private final LongArrayList offsets = new LongArrayList(0);
    private final LongArrayList events = new LongArrayList(0);

    /** An offset and the event that first reported it. */
    public record Entry(long offset, long event) {}

    /** Adds an entry in event order. An offset that is not higher than all previous ones is ignored. */
    public void addLater(long offset, long event) {
        if (offsets.isEmpty() || offset > offsets.topLong()) {
            offsets.add(offset);
            events.add(event);
        }
    }

    /** Adds an entry in offset order, and drops the smaller offsets that were reported by a later event. */
    public void addHigher(long offset, long event) {
        while (!events.isEmpty() && events.topLong() > event) {
            offsets.popLong();
            events.popLong();
        }
        addLater(offset, event);
    }

    /** Returns the first entry with an offset above the given one. */
    public Optional<Entry> firstAbove(long offset) {
        int position = BinarySearch.countAtMost(offsets, offset);
        return position == offsets.size()
                ? Optional.empty()
                : Optional.of(new Entry(offsets.getLong(position), events.getLong(position)));
    }

    /** Returns the highest offset reported before an event, or 0. */
    public long highestBefore(long event) {
        int count = BinarySearch.countAtMost(events, event - 1);
        return count == 0 ? 0 : offsets.getLong(count - 1);
    }
}
