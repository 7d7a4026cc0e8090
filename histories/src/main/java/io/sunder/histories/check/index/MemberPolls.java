package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.check.timeline.EventIndex;
import it.unimi.dsi.fastutil.longs.LongArrayList;

/**
 * The polls and commits of a group's members in one partition. An offset does not identify a record once a log has
 * been truncated, so a position belongs to the log of the poll in which its member reached it.
 */
public final class MemberPolls {
    private static final long NO_RECORDS = Long.MAX_VALUE;

    private final LongArrayList events = new LongArrayList(0);
    private final LongArrayList processes = new LongArrayList(0);
    private final LongArrayList firstOffsets = new LongArrayList(0);

    void polled(long process, long firstOffset, long event) {
        events.add(event);
        processes.add(process);
        firstOffsets.add(firstOffset);
    }

    void committed(long process, long event) {
        polled(process, NO_RECORDS, event);
    }

    /**
     * Returns the last poll that gave a member a record below a position.
     *
     * @param positionEvent index of the member's poll or commit that shows the position
     * @return the index of the poll's completion; {@link EventIndex#NONE} if there is no such poll, or if {@code
     *     positionEvent} is another kind of event
     */
    public long lastBelow(long position, long positionEvent) {
        int last = BinarySearch.countWhile(events.size(), i -> events.getLong(i) <= positionEvent) - 1;
        if (last < 0 || events.getLong(last) != positionEvent) {
            return EventIndex.NONE;
        }
        for (int i = last; i >= 0; i--) {
            if (processes.getLong(i) == processes.getLong(last) && firstOffsets.getLong(i) < position) {
                return events.getLong(i);
            }
        }
        return EventIndex.NONE;
    }
}
