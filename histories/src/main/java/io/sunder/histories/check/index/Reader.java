package io.sunder.histories.check.index;

import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.TruncatedPosition;
import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Tracks the position of one reading process in each partition since its last assignment. A seek, a subscription, or an
 * operation that leaves the position unknown resets it. An assignment without a seek keeps the position of partitions
 * that stay assigned (Javadoc of {@code KafkaConsumer.assign}). The client may rewind the polls of an aborted
 * transaction.
 */
final class Reader {
    /** The position from which a reader starts a partition. */
    private enum Start {
        /** No assignment is recorded. */
        UNASSIGNED,
        /** The reader moved to the beginning. */
        BEGINNING,
        /** The group's committed offset or the reset policy determines the position. */
        ANYWHERE
    }

    private final long process;
    private Int2ObjectOpenHashMap<Position> positions = new Int2ObjectOpenHashMap<>();
    private Start start = Start.UNASSIGNED;
    private boolean inGroup;
    private long startedAt = Records.NONE;
    private long firstAssignmentEvent = Records.NONE;
    private final LongArrayList seekEvents = new LongArrayList(0);
    private boolean used;
    private int lastPartition = Records.NONE;
    private Position lastPosition = new Position(Start.UNASSIGNED, Records.NONE);
    private long emptySince = Records.NONE;
    /** The rows already received, for partitions whose records have no offsets. */
    private final Int2ObjectOpenHashMap<IntOpenHashSet> withoutOffsets = new Int2ObjectOpenHashMap<>(0);

    /** The reader's position in one partition. */
    private static final class Position {
        private static final long NO_OFFSET = -1;
        private long last = NO_OFFSET;
        private long highestOffset = NO_OFFSET;
        private long highestInPoll = NO_OFFSET;

        /**
         * The highest offset since the reader last went back between polls. The log beyond it may be another one now.
         */
        private long highestSinceRewind = NO_OFFSET;

        private int highestRow = Records.NONE;
        private long continuedPolls;

        private long event = Records.NONE;
        private int row = Records.NONE;

        /** The rows from this one on were sent after the first poll, so a read does not date them any later. */
        private int olderRows = Records.NONE;
        /** The offset to which the client may have rewound. Rereading offsets above it is not a regression. */
        private long rewindOffset = Long.MAX_VALUE;

        /** Whether a truncation has been stored for this position. The step back that follows is the same event. */
        private boolean truncated;

        private final Start start;
        /** Index of the assignment that set this position, or {@link Records#NONE}. */
        private final long startedAt;

        private Position(Start start, long startedAt) {
            this.start = start;
            this.startedAt = startedAt;
        }
    }

    Reader(long process, boolean inGroup) {
        this.process = process;
        this.inGroup = inGroup;
    }

    void assigned(Event event, boolean group) {
        start = event.seekToBeginning() ? Start.BEGINNING : Start.ANYWHERE;
        inGroup = group;
        startedAt = event.index();
        firstAssignmentEvent = used ? firstAssignmentEvent : event.index();
        used = true;
        if (event.seekToBeginning()) {
            seekEvents.add(event.index());
        }
        Int2ObjectOpenHashMap<Position> before = positions;
        reset();
        for (int i = 0; i < event.partitionCount() && !group; i++) {
            Position kept = event.seekToBeginning() ? null : before.get(event.partition(i));
            positions.put(event.partition(i), kept == null ? new Position(start, startedAt) : kept);
        }
    }

    /** See {@link HistoryIndex#fetchedAfterEvent}. */
    long fetchedAfterEvent(long pollEvent) {
        int last = BinarySearch.countAtMost(seekEvents, pollEvent) - 1;
        return last < 0 ? firstAssignmentEvent : seekEvents.getLong(last);
    }

    /** Marks the reader's position as unknown. */
    void onUnknownPosition(long event) {
        start = Start.ANYWHERE;
        startedAt = event;
        reset();
    }

    private void reset() {
        positions = new Int2ObjectOpenHashMap<>(); // a final read may still refer to the old map
        lastPartition = Records.NONE;
        emptySince = Records.NONE;
        withoutOffsets.clear();
    }

    /**
     * Records a truncation that the client reported, and returns whether it removed a record that the reader had
     * received, or that its group had received before the reader took over the position. It may also have removed only
     * markers and aborted records, which the position had passed.
     */
    boolean onTruncation(PartitionIndex index, int partition, TruncatedPosition reported, long event) {
        Position at = position(partition);
        if (at.truncated) {
            return false;
        }
        if (at.last == Position.NO_OFFSET) {
            int row = inGroup ? lastRead(index.records(), reported) : Records.NONE;
            at.truncated = row != Records.NONE;
            if (at.truncated) {
                index.truncatedReads()
                        .add(new PartitionIndex.TruncatedRead(
                                process,
                                index.records().offset(row),
                                index.records().firstRead(row),
                                reported.divergentOffset(),
                                event,
                                true));
            }
            return at.truncated;
        }
        // A rebalance or an abort may have rewound the reader since its last record.
        long last = reported.position() == Event.UNKNOWN_OFFSET ? at.last : Math.min(at.last, reported.position() - 1);
        at.truncated = last >= Math.max(0, reported.divergentOffset());
        if (at.truncated) {
            index.truncatedReads()
                    .add(new PartitionIndex.TruncatedRead(
                            process, last, at.event, reported.divergentOffset(), event, false));
        }
        return at.truncated;
    }

    /**
     * Returns the record with the highest offset among those that were read in a truncated range, or
     * {@link Records#NONE}.
     */
    private static int lastRead(Records records, TruncatedPosition reported) {
        return IntStream.range(0, records.size())
                .filter(row -> records.wasRead(row)
                        && records.offset(row) >= Math.max(0, reported.divergentOffset())
                        && records.offset(row) < reported.position())
                .reduce((last, row) -> records.offset(row) > records.offset(last) ? row : last)
                .orElse(Records.NONE);
    }

    /** Records a poll that returned no records. */
    void onEmptyPoll(long event) {
        emptySince = emptySince == Records.NONE ? event : emptySince;
    }

    /** Returns the current read if it started at the beginning and its latest polls were empty. */
    Optional<FinalReads.Reread> reread() {
        return start == Start.BEGINNING && emptySince != Records.NONE
                ? Optional.of(
                        new FinalReads.Reread(process, startedAt, emptySince, highestOffset(), positions::containsKey))
                : Optional.empty();
    }

    /**
     * Returns a view of the highest offset read in the current assignment, by partition; -1 if none. The view is
     * updated until the next assignment, and is constant afterwards.
     */
    IntToLongFunction highestOffset() {
        Int2ObjectOpenHashMap<Position> ofThisAssignment = positions;
        return partition -> {
            Position position = ofThisAssignment.get(partition);
            return position == null ? Position.NO_OFFSET : position.highestOffset;
        };
    }

    /**
     * Processes the records that a poll returned for one partition.
     *
     * @param transaction the id of the committed transaction that contains the poll, or {@link Records#NONE}
     * @param kept true if the reader continues after these records, false if it may rewind
     */
    void polled(
            PartitionIndex index,
            int partition,
            Event event,
            int group,
            Transactions transactions,
            int transaction,
            boolean kept,
            ReadDelay delay) {
        emptySince = Records.NONE;
        used = true;
        Position position = position(partition);
        long before = Math.min(position.rewindOffset, position.last);
        int first = event.groupStart(group);
        int end = event.groupEnd(group);
        position.highestInPoll = Position.NO_OFFSET;
        position.olderRows =
                position.olderRows == Records.NONE ? index.records().size() : position.olderRows;
        for (int i = first; i < end; i++) {
            long offset = event.recordOffset(i);
            if (offset == Event.UNKNOWN_OFFSET) {
                delay.received(withoutOffset(index, partition, event, i));
                continue;
            }
            int row = index.records().read(offset, event.recordValue(i), event.index(), position.row + 1);
            if (i > first && offset < position.highestOffset) {
                index.gaps().split(process, event.index(), offset);
            }
            if (offset != position.last + 1 || i == first) {
                step(index, position, offset, row, event, i > first);
            }
            if (transaction != Records.NONE) {
                transactions.read(transaction, partition, index.records(), row);
            }
            if (row < position.olderRows) {
                index.records().fetchedAfter(row, fetchedAfterEvent(event.index()));
            }
            delay.received(row);
            position.row = row;
            position.last = offset;
            position.highestRow = offset > position.highestOffset ? row : position.highestRow;
            position.highestOffset = Math.max(position.highestOffset, offset);
            position.highestSinceRewind = Math.max(position.highestSinceRewind, offset);
            position.highestInPoll = Math.max(position.highestInPoll, offset);
            position.event = event.index();
        }
        index.sawEndOffset(position.highestInPoll + 1);
        position.truncated = false;
        position.rewindOffset = kept ? Long.MAX_VALUE : before;
        if (position.start == Start.UNASSIGNED && !inGroup) {
            index.readUnassigned(position.highestOffset, event.index());
        }
    }

    /** Returns the row of a record without an offset. It must follow all records acknowledged before it was sent. */
    private int withoutOffset(PartitionIndex index, int partition, Event event, int i) {
        int row = index.records().readWithoutOffset(event.recordValue(i), event.index());
        IntOpenHashSet seen = withoutOffsets.computeIfAbsent(partition, k -> new IntOpenHashSet());
        if (!seen.add(row)) {
            index.readTwice().add(new PartitionIndex.ReadTwice(process, row, event.index(), inGroup));
        }
        if (start != Start.ANYWHERE && !inGroup) {
            index.readWithoutOffset(row, event.index());
        }
        return row;
    }

    private Position position(int partition) {
        if (partition != lastPartition) {
            lastPosition = positions.computeIfAbsent(partition, k -> new Position(start, startedAt));
            lastPartition = partition;
        }
        return lastPosition;
    }

    private void step(PartitionIndex index, Position at, long offset, int row, Event event, boolean withinPoll) {
        boolean fresh = at.last == Position.NO_OFFSET;
        // A reader may jump over what it had received before it went back, unless those offsets have other records now.
        boolean replaced =
                !fresh && (index.records().conflicting(row) || index.records().conflicting(at.highestRow));
        long passedOffset = replaced ? at.highestSinceRewind : at.highestOffset;
        // a rebalance may have rewound the member
        long highestOffset = inGroup && withinPoll ? at.highestInPoll : passedOffset;
        boolean fromBeginning = at.start == Start.BEGINNING;
        long seekEvent = fromBeginning ? at.startedAt : Records.NONE;
        if (fresh) {
            index.readerSpans()
                    .add(new PartitionIndex.ReaderSpan(
                            process,
                            seekEvent,
                            fetchedAfterEvent(event.index()),
                            event.index(),
                            offset,
                            () -> at.event,
                            () -> at.highestOffset,
                            () -> at.continuedPolls));
        } else if (!withinPoll && !inGroup && at.rewindOffset != Position.NO_OFFSET) {
            at.continuedPolls++;
        }
        if (!fresh && offset <= at.last) {
            at.highestSinceRewind = withinPoll ? at.highestSinceRewind : offset;
            if ((offset > at.rewindOffset || at.truncated) && !withinPoll) {
                return;
            }
            index.pollRegressions()
                    .add(new PartitionIndex.PollRegression(
                            process, at.last, at.event, offset, event.index(), row, withinPoll, inGroup));
        } else if (offset > highestOffset + 1 && (!fresh || fromBeginning)) {
            long before = fresh ? at.startedAt : at.event;
            index.gaps()
                    .add(gapKind(fresh, withinPoll), process, highestOffset, offset, before, seekEvent, event.index());
        }
    }

    private Gaps.Kind gapKind(boolean fresh, boolean withinPoll) {
        if (withinPoll) {
            return Gaps.Kind.WITHIN_POLL;
        }
        if (fresh) {
            return Gaps.Kind.FROM_BEGINNING;
        }
        return inGroup ? Gaps.Kind.BETWEEN_POLLS_OF_GROUP : Gaps.Kind.BETWEEN_POLLS;
    }
}
