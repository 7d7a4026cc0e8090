package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.ContractTimeline;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeTimeline;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.Findings.RecordValue;
import it.unimi.dsi.fastutil.ints.IntArrays;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Everything that a history shows about one partition.
 *
 * <p>See {@code docs/contributing/contract/evidence.md#a-fault-alone-excuses-nothing} for a timeline.
 *
 * @param finalRead the final read, if it was complete
 * @param finalEpochStarts the first record of each leader epoch in the final read, in order
 */
public record PartitionEvidence(
        HistoryIndex history,
        PartitionIndex index,
        ContractTimeline contracts,
        PartitionTimeline timeline,
        Optional<PartitionFinalRead> finalRead,
        List<PartitionIndex.EpochStart> finalEpochStarts) {
    public PartitionEvidence(
            HistoryIndex history,
            PartitionIndex index,
            ContractTimeline contracts,
            PartitionTimeline timeline,
            Optional<PartitionFinalRead> finalRead) {
        this(
                history,
                index,
                contracts,
                timeline,
                finalRead,
                finalRead.stream()
                        .flatMap(read -> index.epochStarts().stream()
                                .filter(start ->
                                        start.process() == read.process() && start.event() > read.requestEvent()))
                        .toList());
    }

    /** Returns the evidence for the partition with the given id. */
    public static PartitionEvidence of(HistoryIndex history, int partition) {
        PartitionIndex index = history.partition(partition);
        return new PartitionEvidence(
                history,
                index,
                history.contracts(index.name()),
                history.cluster().partition(index.name()),
                history.finalRead(partition).filter(PartitionFinalRead::complete));
    }

    /** Returns the weakest contract of the run. A rule that excuses by a setting of the topic asks for a period. */
    public Contract contract() {
        return contracts.weakest();
    }

    /** Returns the weakest contract that may have been in force from one event through another. */
    public Contract contract(long fromEvent, long toEvent) {
        return contracts.weakestBetween(fromEvent, toEvent);
    }

    public Records records() {
        return index.records();
    }

    public NodeTimeline nodes() {
        return history.cluster().nodes();
    }

    /** Returns the acks setting of a record's send. Transactions require idempotence, and therefore acks=all. */
    public Acks acks(int row) {
        return records().inTransaction(row)
                ? Acks.ALL
                : records().acks(row, contract().acks());
    }

    /**
     * Returns the index of the first event that shows this very record committed: its first read, or its
     * acknowledgement with acks=all. Returns {@link EventIndex#NEVER} if there is none.
     */
    public long committedEvent(int row) {
        Records records = records();
        long read = records.wasRead(row) ? records.firstRead(row) : EventIndex.NEVER;
        return records.isAcknowledgedOccurrence(row) && acks(row) == Acks.ALL
                ? Math.min(read, records.completed(row))
                : read;
    }

    /** Returns whether a record deletes its key. */
    public boolean isTombstone(int row) {
        return index.sendAttributes().isTombstone(records().original(row))
                || history.values().isTombstone(records().value(row));
    }

    /** Returns whether the complete final read found the record at its offset. */
    public boolean survived(int row) {
        Records records = records();
        long offset = records.offset(row);
        if (finalRead.isEmpty()
                || offset == Event.UNKNOWN_OFFSET
                || offset >= finalRead.get().knownEndOffset()) {
            return false;
        }
        // Another consumer may still return a truncated record that it had fetched long before.
        long startEvent = finalRead.get().requestEvent();
        return records.lastRead(row) > startEvent
                && (!records.conflicting(row) || (records.at(offset) == row && isOnlyReadSince(offset, startEvent)));
    }

    private boolean isOnlyReadSince(long offset, long event) {
        IntList rows = records().rowsByLastRead(offset);
        return rows.size() < 2 || records().lastRead(rows.getInt(1)) < event;
    }

    /** Returns the record that {@link #survived} at an offset, if one did. */
    OptionalInt survivorAt(long offset) {
        int row = records().at(offset);
        return row != Records.NONE && survived(row) ? OptionalInt.of(row) : OptionalInt.empty();
    }

    /** Returns the leader epoch of the record that the final read returned at an offset, if it recorded one. */
    OptionalInt finalEpochAt(long offset) {
        if (survivorAt(offset).isPresent()) {
            for (PartitionIndex.EpochStart start : finalEpochStarts.reversed()) {
                if (start.offset() <= offset) {
                    return OptionalInt.of(start.epoch());
                }
            }
        }
        return OptionalInt.empty();
    }

    /**
     * Returns whether the final read returned another copy of a record than the one acknowledged with acks=1: its
     * leader epoch began after the acknowledgement. A delayed earlier attempt of a send can take the offset of a
     * truncated copy.
     */
    boolean wasRewritten(int row) {
        Records records = records();
        return records.ackedWithOffset(row) && acks(row) != Acks.ALL && wasRewrittenAfter(row, records.completed(row));
    }

    private boolean wasRewrittenAfter(int row, long event) {
        OptionalInt epoch = survived(row) ? finalEpochAt(records().offset(row)) : OptionalInt.empty();
        return epoch.isPresent() && event < timeline().laterEpochsNotBefore(epoch.getAsInt() - 1);
    }

    /**
     * Returns the first event that shows the surviving copy of a record, if an earlier copy was read at the same
     * offset. A retry can write a truncated record there again, in a later leader epoch. Otherwise returns
     * {@link EventIndex#NONE}.
     */
    long rewrittenEvent(int row) {
        Records records = records();
        boolean readInFlight =
                records.wasRead(row) && (!records.acked(row) || records.firstRead(row) < records.completed(row));
        if (!readInFlight || !survived(row) || !wasFirstReadInEarlierEpoch(row)) {
            return EventIndex.NONE;
        }
        return records.ackedWithOffset(row) && !wasRewrittenAfter(row, records.completed(row))
                ? records.completed(row)
                : records.lastRead(row);
    }

    /**
     * The index does not say who read a record first, so all readers that may have done so must have been in an earlier
     * epoch.
     */
    private boolean wasFirstReadInEarlierEpoch(int row) {
        long offset = records().offset(row);
        long event = records().firstRead(row);
        return index.readerSpans().stream()
                        .filter(span -> span.firstOffset() <= offset
                                && offset <= span.highestOffset().getAsLong())
                        .filter(span -> span.firstPollEvent() <= event
                                && event <= span.lastPollEvent().getAsLong())
                        .mapToInt(span -> index.epochStarts().stream()
                                .filter(start -> start.process() == span.process())
                                .filter(start ->
                                        start.event() < event || (start.event() == event && start.offset() <= offset))
                                .mapToInt(PartitionIndex.EpochStart::epoch)
                                .reduce(Integer.MAX_VALUE, (earlier, later) -> later))
                        .max()
                        .orElse(Integer.MAX_VALUE)
                < finalEpochAt(offset).orElse(Integer.MIN_VALUE);
    }

    /** Returns whether one log certainly held both records: a poll or the final read returned both. */
    public boolean inOneLog(int row, int other) {
        Records records = records();
        return (survived(row) && survived(other))
                || (records.wasRead(row)
                        && (records.firstRead(row) == records.firstRead(other)
                                || records.lastRead(row) == records.lastRead(other)));
    }

    /** Returns whether any two records were {@link #inOneLog}. Such a pair is adjacent in one of three orders. */
    boolean anyTwoInOneLog(IntList rows) {
        return Stream.<IntToLongFunction>of(row -> survived(row) ? 1 : 0, records()::firstRead, records()::lastRead)
                .anyMatch(key -> {
                    int[] sorted = rows.toIntArray();
                    IntArrays.stableSort(sorted, (a, b) -> Long.compare(key.applyAsLong(a), key.applyAsLong(b)));
                    return IntStream.range(1, sorted.length).anyMatch(i -> inOneLog(sorted[i - 1], sorted[i]));
                });
    }

    /**
     * Returns whether a record can be at an offset at which no client saw it: it has no known one, or a retry copied
     * it.
     */
    boolean mayBeUnseen(int row) {
        return records().offset(row) == Event.UNKNOWN_OFFSET || mayBeRepeated(row);
    }

    /** Returns whether a retry without idempotence may have written a record again. */
    public boolean mayBeRepeated(int row) {
        return contract().retries() && !records().idempotent(row, contract().idempotence());
    }

    /** Returns whether the log can have offsets that no consumer sees, or that belong to unrecorded sends. */
    public boolean mayHaveInvisibleOffsets() {
        return index.hasTransactions() || !history.recordsSends();
    }

    /** Returns a record's value for a message. */
    public RecordValue value(int row) {
        return history.value(records().value(row));
    }
}
