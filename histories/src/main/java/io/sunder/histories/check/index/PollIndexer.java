package io.sunder.histories.check.index;

import io.sunder.histories.check.position.ConsumerPosition;
import io.sunder.histories.check.position.PositionSteps;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.TruncatedPosition;
import it.unimi.dsi.fastutil.ints.IntArrays;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the records that consumers receive to the indexes of the partitions, with the gaps, steps back and truncations
 * between them. A record counts as read even if the reader's own transaction aborts.
 */
final class PollIndexer implements PositionSteps {
    private final IntFunction<PartitionIndex> partitions;
    private final ReadDelays delays;
    private final Map<ConsumerPosition, Reading> readings = new HashMap<>();

    /** The row of each record of the current event. */
    private int[] rows = new int[0];

    private int endOfGroup;

    /** The rows that a consumer has received from one position on. */
    private static final class Reading {
        /** The rows from this one on were sent after the first poll, so a read does not date them any later. */
        private final int olderRows;

        private @Nullable IntOpenHashSet withoutOffsets;
        private int lastRow = Records.NONE;
        private long continuedPolls;

        /** The highest offset that had been received before the last step back. */
        private long wentBackFrom = Event.UNKNOWN_OFFSET;

        private Reading(int olderRows) {
            this.olderRows = olderRows;
        }

        private IntOpenHashSet withoutOffsets() {
            if (withoutOffsets == null) {
                withoutOffsets = new IntOpenHashSet(0);
            }
            return withoutOffsets;
        }
    }

    PollIndexer(IntFunction<PartitionIndex> partitions, ReadDelays delays) {
        this.partitions = partitions;
        this.delays = delays;
    }

    private Reading reading(ConsumerPosition at) {
        Reading reading = readings.get(at);
        if (reading == null) {
            reading = new Reading(partitions.apply(at.partition()).records().size());
            readings.put(at, reading);
        }
        return reading;
    }

    @Override
    public void received(TrackedConsumer consumer, ConsumerPosition at, Event poll, int group, long invokeEvent) {
        PartitionIndex index = partitions.apply(at.partition());
        Records records = index.records();
        Reading reading = reading(at);
        ReadDelay delay = delays.of(at.cursor());
        long highest = Event.UNKNOWN_OFFSET;
        endOfGroup = poll.groupEnd(group);
        rows = IntArrays.grow(rows, endOfGroup);
        for (int i = poll.groupStart(group); i < endOfGroup; i++) {
            long offset = poll.recordOffset(i);
            if (offset == Event.UNKNOWN_OFFSET) {
                rows[i] = withoutOffset(consumer, at, poll, i);
            } else {
                rows[i] = records.read(offset, poll.recordValue(i), poll.index(), reading.lastRow + 1);
                reading.lastRow = rows[i];
                if (highest == Event.UNKNOWN_OFFSET && !consumer.inShareGroup()) {
                    count(consumer, at, reading, offset, poll);
                }
                if (rows[i] < reading.olderRows && !consumer.inShareGroup()) {
                    records.fetchedAfter(rows[i], consumer.fetchedAfterEvent(poll.index()));
                }
                highest = Math.max(highest, offset);
            }
            delay.received(rows[i]);
        }
        delay.polled(poll, delays.pauses());
        index.sawEndOffset(highest + 1);
        if (consumer.group().isPresent()) {
            index.deliveredToGroup(endOfGroup - poll.groupStart(group));
        } else if (!at.isAssigned()) {
            index.readUnassigned(highest, poll.index());
        }
    }

    /** Starts the span of a position with its first poll, and counts the later ones. */
    private void count(TrackedConsumer consumer, ConsumerPosition at, Reading reading, long offset, Event poll) {
        if (at.pollEvent() == Records.NONE) {
            partitions
                    .apply(at.partition())
                    .readerSpans()
                    .add(new PartitionIndex.ReaderSpan(
                            consumer.process(),
                            at.seekEvent(),
                            consumer.fetchedAfterEvent(poll.index()),
                            poll.index(),
                            offset,
                            at::pollEvent,
                            at::highest,
                            () -> reading.continuedPolls));
        } else if (consumer.group().isEmpty()) {
            reading.continuedPolls++;
        }
    }

    /** Returns the row of a record without an offset. It must follow all records acknowledged before it was sent. */
    private int withoutOffset(TrackedConsumer consumer, ConsumerPosition at, Event poll, int i) {
        PartitionIndex index = partitions.apply(at.partition());
        int row = index.records().readWithoutOffset(poll.recordValue(i), poll.index());
        boolean member = consumer.group().isPresent();
        IntOpenHashSet seen = reading(at).withoutOffsets();
        if (!consumer.inShareGroup() && (poll.type() == EventType.OK ? !seen.add(row) : seen.contains(row))) {
            index.readTwice().add(new PartitionIndex.ReadTwice(consumer.process(), row, poll.index(), member));
        }
        if (!member && (!at.isAssigned() || at.seekEvent() != Records.NONE)) {
            index.readWithoutOffset(row, poll.index());
        }
        return row;
    }

    /** Records the reads of a committed transaction, whose records have just been received. */
    void committed(Event event, Transactions transactions, int transaction) {
        for (int group = 0; group < event.groups(); group++) {
            int partition = event.groupPartition(group);
            for (int i = event.groupStart(group); i < event.groupEnd(group); i++) {
                if (event.recordOffset(i) != Event.UNKNOWN_OFFSET) {
                    transactions.read(
                            transaction, partition, partitions.apply(partition).records(), rows[i]);
                }
            }
        }
    }

    @Override
    public void jumped(TrackedConsumer consumer, ConsumerPosition at, Jump jump, Event poll) {
        if (jump.isBack()) {
            wentBack(consumer, at, jump, poll);
            return;
        }
        PartitionIndex index = partitions.apply(at.partition());
        boolean member = consumer.group().isPresent();
        Gaps.Kind kind = gapKind(jump, at, member);
        // Omit the part of a jump that only undoes a step back, which is already an anomaly, unless the log changed.
        long before = kind == Gaps.Kind.BETWEEN_POLLS_OF_GROUP ? at.highest() : reading(at).wentBackFrom;
        boolean returns = jump.from() < before
                && (before < jump.to() || member)
                && !index.records().conflicting(rows[jump.place()])
                && index.records().rowsAt(before).size() < 2;
        long from = returns ? before : jump.from();
        if (from + 1 < jump.to()) {
            index.gapsToUpdate()
                    .add(kind, consumer.process(), from, jump.to(), jump.fromEvent(), at.seekEvent(), poll.index());
        }
    }

    private static Gaps.Kind gapKind(Jump jump, ConsumerPosition at, boolean member) {
        if (jump.withinPoll()) {
            return Gaps.Kind.WITHIN_POLL;
        }
        if (at.pollEvent() == Records.NONE) {
            return Gaps.Kind.FROM_BEGINNING;
        }
        return member ? Gaps.Kind.BETWEEN_POLLS_OF_GROUP : Gaps.Kind.BETWEEN_POLLS;
    }

    private void wentBack(TrackedConsumer consumer, ConsumerPosition at, Jump jump, Event poll) {
        PartitionIndex index = partitions.apply(at.partition());
        boolean member = consumer.group().isPresent();
        if (!member) {
            reading(at).wentBackFrom = at.highest();
        }
        index.pollRegressions()
                .add(new PartitionIndex.PollRegression(
                        consumer.process(),
                        jump.from(),
                        jump.fromEvent(),
                        jump.to(),
                        poll.index(),
                        rows[jump.place()],
                        jump.withinPoll(),
                        member));
        // The records that ascend from here may lie in a gap of the same poll.
        for (int i = jump.place(); jump.withinPoll() && i < endOfGroup; i++) {
            if (i > jump.place() && poll.recordOffset(i) <= poll.recordOffset(i - 1)) {
                break;
            }
            index.gapsToUpdate().split(consumer.process(), poll.index(), poll.recordOffset(i));
        }
    }

    @Override
    public void truncated(
            TrackedConsumer consumer, ConsumerPosition at, TruncatedPosition reported, long lastOffset, Event poll) {
        PartitionIndex index = partitions.apply(at.partition());
        Records records = index.records();
        boolean inherited = at.pollEvent() == Records.NONE;
        int row = inherited ? lastRead(records, reported) : Records.NONE;
        if (!inherited || row != Records.NONE) {
            index.truncatedReads()
                    .add(new PartitionIndex.TruncatedRead(
                            consumer.process(),
                            inherited ? records.offset(row) : lastOffset,
                            inherited ? records.firstRead(row) : at.pollEvent(),
                            reported.divergentOffset(),
                            poll.index(),
                            inherited));
        }
    }

    /** Returns the row with the highest offset that was read in a truncated range, or {@link Records#NONE}. */
    private static int lastRead(Records records, TruncatedPosition reported) {
        return IntStream.range(0, records.size())
                .filter(row -> records.wasRead(row)
                        && records.offset(row) >= Math.max(0, reported.divergentOffset())
                        && records.offset(row) < reported.position())
                .reduce((last, row) -> records.offset(row) > records.offset(last) ? row : last)
                .orElse(Records.NONE);
    }
}
