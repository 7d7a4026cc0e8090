package io.sunder.histories.check.progress;

import io.sunder.histories.check.position.PartitionCursor;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.Event;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The polls that did not advance the cursor of a consumer, or of a group, in one partition. */
final class CursorProgress {
    private static final long NO_OWNER = -1;

    private final String reader;
    private final PartitionCursor cursor;
    private final PartitionActivity partition;

    /** The polls while a record at or beyond the position had been acknowledged. */
    private final Attempts whileAcknowledged;

    /** The polls of the owner while such a record was also known to be available, unless they were busy. */
    private final Attempts whileAvailable;

    /** The polls of any member since the group last assigned the partition, while it had such a record and no owner. */
    private final Attempts whileUnassigned;

    private final QuietPeriod period;

    /** The end of the log at the first poll, where the reader may have started if its cursor is unknown. */
    private long latestStart = Event.UNKNOWN_OFFSET;

    /** The offset after the last record whose delivery was an advance. */
    private long reachedOffset;

    /**
     * The value of {@link #reachedOffset} before the reader went back, and the event that showed that; -1 if it has
     * caught up.
     */
    private long rewoundFromOffset;

    private long rewoundEvent = -1;

    /** The highest position that the reader reached without a delivery. */
    private long passedOffset;

    private long passedEvent = -1;
    private long newestAtLastPass = Event.UNKNOWN_OFFSET;
    private boolean skips;

    /** A group that does not reset to the end of the log must receive what is written after its first poll. */
    private boolean startsWithinLog;

    private long owner = NO_OWNER;
    private long assignedEvent;

    CursorProgress(String reader, PartitionCursor cursor, PartitionActivity partition, QuietPeriod period) {
        this.cursor = cursor;
        this.reader = reader;
        this.partition = partition;
        this.period = period;
        this.whileAcknowledged = new Attempts(period);
        this.whileAvailable = new Attempts(period);
        this.whileUnassigned = new Attempts(period);
    }

    /** Starts anew, because the client has asked for the records again. */
    void restart() {
        reachedOffset = 0;
        passedOffset = 0;
        rewoundEvent = -1;
    }

    void assignedBy(Event rebalance, boolean resetsToEarliest) {
        startsWithinLog = resetsToEarliest;
        owner = rebalance.process();
        assignedEvent = rebalance.index();
        whileUnassigned.advanced(rebalance.time());
    }

    /** An owner that was busy throughout had no chance to advance, so the polls around the rebalances prove nothing. */
    void revokedFrom(long process, PollLoad load) {
        if (owner == process) {
            owner = NO_OWNER;
            if (load.wasAlwaysBusySince(assignedEvent)) {
                whileAvailable.advanced(load.busyNanos());
            }
        }
    }

    /** Records a delivery. The members of a share group receive records in any order. */
    void delivered(long lastOffset, Event poll, boolean inOrder) {
        long next = PartitionCursor.after(lastOffset);
        skips = false;
        newestAtLastPass = Event.UNKNOWN_OFFSET;
        if (!inOrder || next == Long.MAX_VALUE || reaches(next, poll.index())) {
            advanced(poll.time());
        }
    }

    /**
     * Records that a poll passed offsets without a record for the reader: markers, aborted records, or gaps that
     * compaction has left. That is an advance until the reader passes the record that was the newest at its previous
     * such poll. Compaction does not remove that one, so the reader skips records, and only a delivery is an advance.
     */
    void passed(long position, Event poll) {
        skips |= awaitedOffset() <= newestAtLastPass && newestAtLastPass < position;
        newestAtLastPass = partition.highestOffset();
        if (skips) {
            passedEvent = -1;
        } else if (position > Math.max(passedOffset, reachedOffset)) {
            passedOffset = position;
            passedEvent = poll.index();
            advanced(poll.time());
        }
    }

    /** Returns whether the reader has advanced without a delivery since the last heal. */
    boolean isPassing(String partitionName) {
        return period.contains(passedEvent) && partition.name().equals(partitionName);
    }

    /**
     * Notes how far a delivery has led, and returns whether that is an advance. A fault can send a reader back, which
     * then advances through the same records. If it goes back again before it has passed them, it is in a loop.
     */
    private boolean reaches(long next, long event) {
        if (next <= reachedOffset) {
            if (period.contains(rewoundEvent)) {
                return false;
            }
            rewoundEvent = event;
            rewoundFromOffset = reachedOffset;
        } else if (next > rewoundFromOffset) {
            rewoundEvent = -1;
        }
        reachedOffset = next;
        return true;
    }

    /** Returns the first offset whose delivery would be an advance. */
    private long awaitedOffset() {
        long next = cursor.next() == Event.UNKNOWN_OFFSET ? latestStart : cursor.next();
        return period.contains(rewoundEvent) ? Math.max(next, reachedOffset) : next;
    }

    private void advanced(long nanos) {
        whileAcknowledged.advanced(nanos);
        whileAvailable.advanced(nanos);
        whileUnassigned.advanced(nanos);
    }

    /**
     * Records a poll, before its deliveries.
     *
     * @param assignmentsRecorded whether the history records the rebalances of the group
     * @param busy whether the backlog of a partition filled the poll; see {@link PollLoad}
     */
    void polled(Event event, long invokeNanos, boolean assignmentsRecorded, boolean busy) {
        if (latestStart == Event.UNKNOWN_OFFSET) {
            latestStart = partition.highestOffset() + 1;
        }
        long awaited = awaitedOffset();
        if (partition.highestOffset() < awaited) {
            advanced(event.time());
            return;
        }
        // The record may have arrived at any time during a poll that succeeded.
        long startNanos = event.type() == EventType.OK ? event.time() : invokeNanos;
        whileAcknowledged.failed(startNanos, event);
        // A group must assign every partition, whatever its position and the high watermark are.
        if (assignmentsRecorded && owner == NO_OWNER) {
            whileUnassigned.failed(event.time(), event);
        }
        boolean known = startsWithinLog || cursor.next() != Event.UNKNOWN_OFFSET;
        boolean certain = known && (awaited > 0 || partition.startsAtZero());
        if (certain && !busy && (owner == NO_OWNER || owner == event.process()) && partition.isAvailableFrom(awaited)) {
            whileAvailable.failed(event.time(), event);
        }
    }

    /** Returns the stall, if another reader proved that there was a record to receive. */
    Optional<StalledService> stall(Service allDeliveries) {
        if (awaitedOffset() == Event.UNKNOWN_OFFSET || !partition.wasReadFrom(awaitedOffset())) {
            return Optional.empty();
        }
        Supplier<String> description = () -> reader + " received none of the records of " + partition.name()
                + " from offset " + awaitedOffset() + " on";
        return Stream.of(whileAvailable, whileUnassigned)
                .flatMap(polls ->
                        polls.stall(partition.id(), description, allDeliveries, partition.acknowledgements()).stream())
                .filter(StalledService::isViolation)
                .findFirst()
                .or(() -> whileAcknowledged.stall(partition.id(), description));
    }
}
