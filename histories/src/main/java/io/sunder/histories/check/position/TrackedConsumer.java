package io.sunder.histories.check.position;

import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * One reading process: its current assignment, and its position in each partition. An event that has not occurred is
 * {@link EventIndex#NONE}.
 */
public final class TrackedConsumer {
    final long process;
    Int2ObjectOpenHashMap<ConsumerPosition> positions = new Int2ObjectOpenHashMap<>();
    Optional<ObservedGroup> group = Optional.empty();
    boolean assigned;
    boolean subscribed;
    boolean inShareGroup;
    long seekEvent = EventIndex.NONE;
    long emptySince = EventIndex.NONE;

    /** The invocation of the operation with which it joined its group. */
    long joinEvent = EventIndex.NONE;

    /**
     * The member was still in its group after this event. A member learns of its eviction only from the coordinator, so
     * a poll that returns records does not prove that.
     */
    long confirmedEvent;

    /** The last abort after which the member may have returned to the committed offsets. */
    long abortEvent = EventIndex.NONE;

    /** The assignment that preceded its first record, and all its seeks. */
    final LongArrayList fetchStarts = new LongArrayList(0);

    boolean hasReceived;

    /** The end of its last operation with an unknown outcome, which may have moved its positions. */
    long unknownEvent = EventIndex.NONE;

    /** The same for an assignment, which unlike a poll can move a position back. */
    long unknownSeekEvent = EventIndex.NONE;

    TrackedConsumer(long process) {
        this.process = process;
    }

    public long process() {
        return process;
    }

    /** Returns the group of which it is a member, or was when it terminated. */
    public Optional<ObservedGroup> group() {
        return group;
    }

    /** Returns whether the history records its subscription. */
    public boolean isSubscribed() {
        return subscribed;
    }

    /** Returns whether it is in a share group, where records arrive in any order. */
    public boolean inShareGroup() {
        return inShareGroup;
    }

    /** Returns the index of its current assignment or subscription, if that sought the beginning. */
    public long seekEvent() {
        return seekEvent;
    }

    /** Returns the index of the first of the empty polls since its last record or assignment. */
    public long emptySince() {
        return emptySince;
    }

    /** Returns its position in a partition, which is unknown at first. */
    public ConsumerPosition position(int partition) {
        ConsumerPosition at = positions.get(partition);
        return at != null
                ? at
                : newPosition(group.isPresent() ? group.get().cursor(partition) : new PartitionCursor(partition));
    }

    ConsumerPosition newPosition(PartitionCursor cursor) {
        ConsumerPosition at = new ConsumerPosition(cursor, assigned, seekEvent, joinEvent);
        positions.put(cursor.partition, at);
        return at;
    }

    /** Returns whether it has had a partition since its last assignment or subscription. */
    public boolean hasPosition(int partition) {
        return positions.containsKey(partition);
    }

    /** Returns whether a member may have gone to the committed offset, because it has aborted since it was seen. */
    public boolean mayHaveRestored(ConsumerPosition at) {
        return abortEvent != EventIndex.NONE && abortEvent >= at.event;
    }

    /** Records that the coordinator has acknowledged a member's commit, which was invoked at an event. */
    public void committed(int partition, long invokeEvent, Event completion) {
        confirmedEvent = invokeEvent;
        position(partition).offsetFetchAfter = completion.index() + 1;
    }

    /**
     * Returns a view of the highest offset read in the current assignment, by partition; -1 if none. The view is
     * updated until the next assignment.
     */
    public IntToLongFunction highestOffsets() {
        Int2ObjectOpenHashMap<ConsumerPosition> ofThisAssignment = positions;
        return partition -> {
            ConsumerPosition at = ofThisAssignment.get(partition);
            return at == null ? Event.UNKNOWN_OFFSET : at.highest;
        };
    }

    /**
     * Returns the index of an event that preceded the fetch of a poll's records: the last seek, which discards what the
     * consumer had fetched, or else its first assignment.
     */
    public long fetchedAfterEvent(long pollEvent) {
        int last = BinarySearch.countAtMost(fetchStarts, pollEvent) - 1;
        return last < 0 ? EventIndex.NONE : fetchStarts.getLong(last);
    }
}
