package io.sunder.histories.check.index;

import io.sunder.histories.check.index.GroupProgress.Move;
import io.sunder.histories.check.timeline.Faults;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.Optional;

/** Tracks one group member: its position in each partition, and the records that it received. */
final class GroupMember {
    /**
     * Minimum record lock duration that brokers allow. After this time, a share group member may return a record that
     * it fetched earlier and that has since been delivered to another member.
     */
    private static final long MIN_RECORD_LOCK_NANOS = 15_000_000_000L;
    /** The default of {@code max.poll.interval.ms}. A member that polls less often is removed from the group. */
    private static final long MAX_POLL_INTERVAL_NANOS = 300_000_000_000L;

    final long process;
    final ObservedGroup group;
    /** Whether the history records the member's subscription. */
    final boolean subscribed;

    private final boolean toBeginning;
    private final long since;
    private final Faults faults;

    /**
     * The member was still in the group after this event. A member learns of its eviction only from the coordinator, so
     * a poll that returns records does not prove that.
     */
    long confirmedEvent;

    private final Int2ObjectOpenHashMap<MemberPosition> positions = new Int2ObjectOpenHashMap<>();

    /** The member's position in one partition. */
    static final class MemberPosition {
        /** The next offset to receive, or {@link Records#NONE} if the group determines the start. */
        long next = Records.NONE;
        /** The highest offset returned by the last poll. */
        long last = Records.NONE;
        /** Index of the last event that revealed the position. */
        long event = Records.NONE;
        /** Time of that event, in nanoseconds since start. */
        long time = Records.NONE;
        /** Index of the event after which the member fetches the committed offset. */
        long offsetFetchAfter;
        /** In a share group, the index of the invocation of the last poll that returned records. */
        long polledEvent;
        /** In a share group, the index of an event that preceded the fetch of these records. */
        long fetchedAfter;

        /**
         * The first offset of the polls of the last transaction, if it did not commit; otherwise {@link Records#NONE}.
         */
        long aborted = Records.NONE;

        void reset() {
            next = Records.NONE;
            last = Records.NONE;
        }
    }

    /**
     * Creates a member.
     *
     * @param toBeginning whether the member seeks to the beginning, regardless of committed offsets
     * @param since index of the invocation of its subscription, or of its first poll
     */
    GroupMember(long process, ObservedGroup group, boolean subscribed, boolean toBeginning, long since, Faults faults) {
        this.process = process;
        this.group = group;
        this.subscribed = subscribed;
        this.toBeginning = toBeginning;
        this.since = since;
        this.confirmedEvent = since;
        this.faults = faults;
    }

    MemberPosition position(int partition) {
        MemberPosition position = positions.get(partition);
        if (position == null) {
            position = new MemberPosition();
            position.offsetFetchAfter = since;
            positions.put(partition, position);
        }
        return position;
    }

    /** Forgets all positions, because the client may have moved them and may read the same records again. */
    void resetPositions() {
        positions.values().forEach(MemberPosition::reset);
    }

    /** Records that a rebalance assigned or revoked the event's i-th partition. */
    void onRebalance(GroupProgress progress, Event event, int i) {
        MemberPosition position = position(event.partition(i));
        position.next = Records.NONE;
        position.aborted = Records.NONE;
        confirmedEvent = Math.max(confirmedEvent, event.enclosingInvokeIndex());
        long start = event.endOffset(i);

        if (start == Event.REVOKED) {
            return;
        }
        position.offsetFetchAfter = Math.max(position.offsetFetchAfter, event.enclosingInvokeIndex());
        if (start != Event.UNKNOWN_OFFSET) {
            moved(progress, position, start, event, true);
            position.next = start;
            // The start is a committed offset if one exists, and the rebalance has fenced all earlier commits.
            if (group.autoCommits
                    && progress.commits().floorSince(position.offsetFetchAfter).isPresent()) {
                progress.commits().startedAt(process, start, event.enclosingInvokeIndex(), event.index());
            }
        }
        position.event = event.index();
        position.time = event.time();
    }

    /** Forgets the position in a partition that a rebalance moved at an unknown time. */
    void mayHaveBeenReassigned(int partition) {
        position(partition).next = Records.NONE;
    }

    /** Records that a poll returned records of one partition. */
    void received(GroupProgress progress, Event event, int group, long invoked, boolean shared) {
        int first = event.groupStart(group);
        int end = event.groupEnd(group);
        MemberPosition position = position(event.groupPartition(group));
        long lowest = event.recordOffset(first);
        long highest = lowest;
        for (int i = first + 1; i < end; i++) {
            lowest = Math.min(lowest, event.recordOffset(i)); // the order within a poll is checked separately
            highest = Math.max(highest, event.recordOffset(i));
        }
        // A client that seeks back to the start of an aborted transaction fetches no offset, and may not be a member
        // any more.
        boolean retries = position.next == Records.NONE && lowest == position.aborted;
        if (!shared && !retries && (lowest != position.next || lowest <= position.last)) {
            moved(progress, position, lowest, event, false);
        }
        if (!shared && position.next > 0 && (this.group.rebalancesRecorded || !mayHaveRebalanced(position, event))) {
            progress.countContinuedPoll(position.event, event.index());
        }
        if (position.event != event.index()) {
            position.aborted = event.type() == EventType.OK ? Records.NONE : lowest;
        }
        // A poll that continues forwards may return the rest of an earlier response.
        position.fetchedAfter = lowest <= position.last ? position.polledEvent : Math.max(position.fetchedAfter, since);
        position.polledEvent = invoked;
        if (shared && (position.time == Records.NONE || event.time() - position.time < MIN_RECORD_LOCK_NANOS)) {
            for (int i = first; i < end; i++) {
                progress.delivered(process, event.recordOffset(i), position.fetchedAfter, invoked, event.index());
            }
        }
        progress.received(event, first, end);
        position.last = highest;
        position.next = highest + 1;
        position.event = event.index();
        position.time = event.time();
        position.offsetFetchAfter = Math.max(position.offsetFetchAfter, invoked);
    }

    private boolean mayHaveRebalanced(MemberPosition position, Event event) {
        if (group.logsRebalances && position.event == event.index()) {
            return false; // the operation would list a rebalance between its own polls
        }
        return group.members > 1
                || group.changedAt > position.event
                || event.time() - position.time > MAX_POLL_INTERVAL_NANOS
                || faults.clientsDisruptedSince(confirmedEvent);
    }

    /** Stores a position change if it may be an anomaly. */
    private void moved(GroupProgress progress, MemberPosition position, long to, Event event, boolean fromRebalance) {
        boolean hasPosition = position.next != Records.NONE;
        boolean movable = hasPosition && mayHaveRebalanced(position, event);
        Optional<Commits.Floor> committed = toBeginning && !hasPosition
                ? Optional.empty()
                : progress.commits().floorSince(position.offsetFetchAfter);
        if (!hasPosition && committed.isPresent()) {
            progress.countComparedCommit();
        }
        boolean bounded = committed.isPresent() || (group.resetsToEarliest && !hasPosition);
        long highest = bounded ? Math.max(0, progress.commits().highest()) : Records.NONE;
        boolean again = !fromRebalance && to <= position.last;
        boolean below = committed.isPresent() && to < committed.get().offset();
        boolean beyond = bounded && to > highest && !progress.received().covers(highest, to);
        boolean skipped = hasPosition
                && to > position.next
                && (group.rebalancesRecorded || !progress.received().covers(position.next, to));
        boolean back = hasPosition && to < position.next;
        if (again || back || below || beyond || skipped || (hasPosition && !movable)) {
            progress.moves()
                    .add(new Move(
                            process,
                            position.next,
                            position.event,
                            to,
                            event.index(),
                            movable,
                            again,
                            position.offsetFetchAfter,
                            committed,
                            highest));
        }
    }
}
