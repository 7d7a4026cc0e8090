package io.sunder.histories.check.position;

import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.read.Event;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The position of one consumer in one partition, from an assignment or a seek until the next. Only the
 * {@link PositionTracker} changes it. An offset that is not known is {@link Event#UNKNOWN_OFFSET}, and an event that
 * has not occurred is {@link EventIndex#NONE}.
 */
public final class ConsumerPosition {
    final PartitionCursor cursor;
    final boolean assigned;
    final long seekEvent;

    long next = Event.UNKNOWN_OFFSET;
    long last = Event.UNKNOWN_OFFSET;
    long highest = Event.UNKNOWN_OFFSET;
    long event = EventIndex.NONE;
    long pollEvent = EventIndex.NONE;
    long offsetFetchAfter;

    /** The time of {@link #event}, in nanoseconds since start. */
    long nanos;

    /** Whether the consumer has reported a truncation since its last record. The step back is part of that. */
    boolean truncated;

    /**
     * The offsets to which the client may have rewound, because the reads from there on have aborted. Each has the
     * index of the event that showed it.
     */
    final NavigableMap<Long, Long> rewinds = new TreeMap<>();

    ConsumerPosition(PartitionCursor cursor, boolean assigned, long seekEvent, long offsetFetchAfter) {
        this.cursor = cursor;
        this.assigned = assigned;
        this.seekEvent = seekEvent;
        this.offsetFetchAfter = offsetFetchAfter;
    }

    public PartitionCursor cursor() {
        return cursor;
    }

    public int partition() {
        return cursor.partition;
    }

    /** Returns whether the history records the assignment or subscription from which the consumer started. */
    public boolean isAssigned() {
        return assigned;
    }

    /** Returns the index of the seek to the beginning from which the consumer started. */
    public long seekEvent() {
        return seekEvent;
    }

    /** Returns the offset at which the consumer must continue. It is unknown if its group decides. */
    public long next() {
        return next;
    }

    /** Returns the index of the last poll or rebalance that showed the position. */
    public long event() {
        return event;
    }

    /** Returns the index of the last poll that returned a record with an offset. */
    public long pollEvent() {
        return pollEvent;
    }

    /** Returns the highest offset that the consumer has received. */
    public long highest() {
        return highest;
    }

    /** Returns whether a record at an offset is a step back that no reported truncation accounts for. */
    public boolean hasPassed(long offset) {
        return offset <= last && !truncated;
    }

    /** Returns the index of an event after which a member fetches the committed offset, if it needs that. */
    public long offsetFetchAfter() {
        return offsetFetchAfter;
    }

    /** Continues at an offset, as if the last record had preceded it. */
    void moveTo(long offset) {
        next = offset;
        last = offset - 1;
    }

    /** Leaves the position to the group. Aborted reads do not count as received. */
    void forget() {
        last = rewinds.isEmpty() ? last : Math.min(last, rewinds.firstKey() - 1);
        rewinds.clear();
        next = Event.UNKNOWN_OFFSET;
    }
}
