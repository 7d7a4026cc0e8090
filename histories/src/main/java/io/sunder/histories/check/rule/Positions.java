package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rules on consumers whose position a truncation has removed. Such a consumer goes back to where the logs diverge
 * (KIP-320), or resets to the end of the new log. Either way, its next record was written after the election. The
 * caller rules on a reset to the start of the log, because that depends on what has been deleted.
 *
 * <p>See {@code docs/contributing/contract/consumers.md#a-truncated-consumer-resumes-in-the-new-log} for a timeline.
 */
public final class Positions {
    private final PartitionEvidence partition;
    private final Records records;
    private final Truncations truncations;
    private final Losses losses;

    Positions(PartitionEvidence partition, Truncations truncations, Losses losses) {
        this.partition = partition;
        this.records = partition.records();
        this.truncations = truncations;
        this.losses = losses;
    }

    /**
     * Rules on a position that has become invalid. A consumer whose position was truncated goes back to where the logs
     * diverge (KIP-320), or follows {@code auto.offset.reset} to either end of the log.
     *
     * @param position the offset after the last record that the consumer received or committed
     * @param positionEvent index of the event that shows the position
     * @param detectedEvent index of the event that shows the consumer elsewhere
     */
    public Ruling ofPosition(long position, long positionEvent, long detectedEvent) {
        // A poll shows which of the records at that offset the consumer has received.
        boolean polled = records.rowsAt(position - 1)
                .intStream()
                .anyMatch(row -> records.firstRead(row) == positionEvent && records.wasRead(row));
        return ofPosition(position, positionEvent, polled ? positionEvent : EventIndex.NONE, detectedEvent);
    }

    /** Rules on a position of a group's member, in the log in which it was reached; see {@link #ofPosition}. */
    public Ruling ofMember(GroupProgress group, long position, long positionEvent, long detectedEvent) {
        long pollEvent =
                truncations.lossy().isEmpty() ? EventIndex.NONE : group.polls().lastBelow(position, positionEvent);
        return pollEvent == EventIndex.NONE
                ? ofPosition(position, positionEvent, detectedEvent)
                : ofPosition(position, positionEvent, pollEvent, detectedEvent);
    }

    /** Rules on the position at which the poll {@code pollEvent} left a consumer; see {@link #ofPosition}. */
    public Ruling ofPolledPosition(long process, long position, long pollEvent, long detectedEvent) {
        boolean startedInNewLog = truncations.lossy().stream()
                .allMatch(truncation ->
                        partition.history().fetchedAfterEvent(process, pollEvent) > truncation.readableUntilEvent());
        return startedInNewLog ? Ruling.FORBIDDEN : ofPosition(position, pollEvent, pollEvent, detectedEvent);
    }

    /** {@code pollEvent} returned the last record below the position; it is {@link EventIndex#NONE} if unknown. */
    private Ruling ofPosition(long position, long positionEvent, long pollEvent, long detectedEvent) {
        if (position <= 0 || truncations.lossy().isEmpty()) {
            return Ruling.FORBIDDEN;
        }
        long receivedEvent = pollEvent == EventIndex.NONE ? positionEvent : pollEvent;
        IntPredicate received = row ->
                records.wasRead(row) && records.firstRead(row) <= receivedEvent && records.lastRead(row) >= pollEvent;
        int[] rows = records.rowsAt(position - 1).intStream().filter(received).toArray();
        Ruling ofRecords = Ruling.anyOf(Arrays.stream(rows).mapToObj(row -> losses.ofRecord(row, detectedEvent)));
        // The consumer may also have passed markers and aborted records.
        return ofRecords.or(() -> rows.length == 0 || partition.index().hasTransactions()
                ? losses.ofOffset(
                        rows.length == 0 ? position - 1 : nextVisibleOffset(position) - 1,
                        pollEvent == EventIndex.NONE
                                ? losses.sentBelow(position, positionEvent)
                                : sendOfLast(position, received),
                        positionEvent,
                        detectedEvent)
                : Ruling.FORBIDDEN);
    }

    /** Returns an event that preceded the write of the last record below a position that a consumer received. */
    private long sendOfLast(long position, IntPredicate received) {
        for (IntList rows = records.rowsBelow(position);
                !rows.isEmpty();
                rows = records.rowsBelow(records.offset(rows.getInt(0)))) {
            OptionalLong sendEvent = rows.intStream()
                    .filter(received)
                    .mapToLong(records::invoked)
                    .min();
            if (sendEvent.isPresent()) {
                return sendEvent.getAsLong();
            }
        }
        return EventIndex.NONE;
    }

    /** Returns the rulings on the truncations until an event that may have moved consumers back, in order. */
    public Stream<Ruling> truncationsUntil(long event) {
        return truncations.lossy().stream()
                .filter(truncation -> truncation.covers(Event.UNKNOWN_OFFSET, EventIndex.NONE, event))
                .map(Truncation::committed);
    }

    /** Returns a bound for the position of a consumer that passed invisible offsets from the given one on. */
    private long nextVisibleOffset(long position) {
        int next = records.firstBetween(
                position, Long.MAX_VALUE, row -> partition.survived(row) && !records.conflicting(row));
        return next == Records.NONE ? Long.MAX_VALUE : Math.max(position + 1, records.offset(next));
    }

    /**
     * Rules on the removal of an offset from a log that a consumer can have queried after it had reached its position.
     *
     * @param deletedBy rules on the deletion of the offset from that log by an event
     */
    public Ruling ofDeletedOffset(long offset, long positionEvent, long detectedEvent, LongFunction<Ruling> deletedBy) {
        return Ruling.anyOf(truncations.lossy().stream()
                .filter(truncation -> truncation.covers(offset, EventIndex.NONE, detectedEvent))
                .filter(truncation -> positionEvent < truncation.servedUntilEvent())
                .map(truncation -> truncation
                        .committed()
                        .and(() -> deletedBy.apply(Math.min(detectedEvent, truncation.servedUntilEvent())))));
    }

    /**
     * Rules on a record that a reader skipped. The next record takes the offset of a truncated one (KIP-101), so a
     * truncation leaves no hole in a log. The gap must have been filled with something invisible or since cleaned, or
     * the reader must have lost its position.
     */
    public Ruling ofSkippedRecord(int row, int gap, Cleanup cleanup) {
        Gaps gaps = partition.index().gaps();
        Ruling removal = losses.ofVisibleRecord(row, gaps.completed(gap));
        if (partition.acks(row) == Acks.NONE || partition.mayHaveInvisibleOffsets()) {
            return removal;
        }
        return removal.and(() -> (gaps.kind(gap) == Gaps.Kind.WITHIN_POLL
                                ? Ruling.FORBIDDEN
                                : ofPolledPosition(
                                        gaps.process(gap), gaps.from(gap) + 1, gaps.before(gap), gaps.completed(gap)))
                        .or(() -> cleanup.ofAnotherByPolicy(row, Absence.inGap(partition.history(), gaps, gap))))
                .or(() -> losses.ofRemoteSegment(partition.records().invoked(row), gaps.completed(gap)));
    }

    /**
     * A consumer's step back.
     *
     * @param position the offset after the last record that it had received or committed
     * @param positionEvent index of the event that shows that position
     * @param row the record that it received at {@code offset}, or {@link Records#NONE} if that is not known
     * @param detectedEvent index of the event that shows it at {@code offset}
     * @param mayResetToEnd whether its {@code auto.offset.reset} may be {@code latest}
     */
    public record Rewind(
            long position, long positionEvent, long offset, int row, long detectedEvent, boolean mayResetToEnd) {}

    /** Returns whether a truncation that may have removed a consumer's position can have moved it to an offset. */
    public boolean isPossible(Rewind step) {
        long writtenAfterEvent = losses.sentBelow(step.position, step.positionEvent);
        if (wasDiscardedBefore(step.row, step.positionEvent)) {
            return mayBeStableOffset(step.offset, step.detectedEvent);
        }
        return truncations.lossy().stream()
                        .anyMatch(truncation -> truncation.covers(step.offset, writtenAfterEvent, step.detectedEvent)
                                && !isOfOldLog(step.row, truncation)
                                && (step.mayResetToEnd || !divergesBelow(step.offset, truncation)))
                || mayBeStableOffset(step.offset, step.detectedEvent);
    }

    /** Returns whether a record has been replaced, and no replica can have served it after an event. */
    private boolean wasDiscardedBefore(int row, long event) {
        return row != Records.NONE
                && isReplaced(row)
                && truncations.all().stream()
                        .filter(truncation ->
                                truncation.covers(records.offset(row), records.invoked(row), EventIndex.NEVER))
                        .allMatch(truncation -> truncation.readableUntilEvent() < event);
    }

    private boolean isReplaced(int row) {
        return partition.survivorAt(records.offset(row)).orElse(row) != row;
    }

    /** Returns whether the record before an offset was written after a truncation, and in the log that it began. */
    private boolean divergesBelow(long offset, Truncation truncation) {
        return truncation.equals(truncations.lossy().get(truncations.lossy().size() - 1))
                && partition.contract().cleanupPolicy() == CleanupPolicy.DELETE
                && partition.survivorAt(offset - 1).stream()
                        .anyMatch(row -> records.invoked(row) > truncation.latestEvent());
    }

    /**
     * Returns whether a record cannot be in the log that a truncation began. A follower may serve the old one for
     * longer.
     */
    private boolean isOfOldLog(int row, Truncation truncation) {
        if (row == Records.NONE || partition.contract().followerReads()) {
            return false;
        }
        List<Truncation> all = truncations.all();
        int position = all.indexOf(truncation);
        boolean writtenBefore = records.ackedWithOffset(row)
                && records.completed(row) < truncation.election().earliestEvent()
                && !partition.wasRewritten(row);
        // The election may have restored what an earlier one removed, and a later one may remove what it wrote.
        return (writtenBefore && !mayRemove(all.subList(0, position), row))
                || (isReplaced(row) && !mayRemove(all.subList(position + 1, all.size()), row));
    }

    private boolean mayRemove(List<Truncation> others, int row) {
        return others.stream()
                .anyMatch(other -> other.covers(records.offset(row), records.invoked(row), EventIndex.NEVER));
    }

    /** The end of the new log is its last stable offset, which falls back to a transaction that has lost its marker. */
    private boolean mayBeStableOffset(long offset, long detectedEvent) {
        return partition.index().hasTransactions()
                && IntStream.range(0, records.size())
                        .anyMatch(row -> records.inTransaction(row)
                                && records.offset(row) <= offset
                                && !losses.ofMarker(row, detectedEvent).isForbidden());
    }
}
