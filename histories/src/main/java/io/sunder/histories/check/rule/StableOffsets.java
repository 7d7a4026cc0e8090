package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Transactions;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.timeline.BinarySearch;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntList;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Decides whether an open transaction may have held back an end offset. Under read_committed, the end offset is the
 * last stable offset: the first offset of the oldest open transaction in the partition (Javadoc of
 * {@code KafkaConsumer.endOffsets}). A transaction stays open until its marker is written, and there is no deadline for
 * that: the coordinator acknowledges a commit before it sends the markers, and an abort that never reached the
 * coordinator takes {@code transaction.timeout.ms} or longer. A transaction is known to be closed only once an offset
 * beyond its first record was read or was below an end offset.
 *
 * <p>See {@code docs/contributing/contract/end-offsets.md#an-open-transaction-holds-the-end-offset-back} for a
 * timeline.
 */
final class StableOffsets {

    private final PartitionEvidence partition;
    private final Losses losses;
    private final Cleanup cleanup;
    private final Records records;
    private final Transactions transactions;
    /** Transactional records with unknown offsets, in send order. */
    private final IntArrayList withoutOffset = new IntArrayList();
    /** For each position in {@link #withoutOffset}, the record up to that position whose transaction ended last. */
    private final IntArrayList openLongest = new IntArrayList();
    /**
     * Transactional records by offset, including offsets returned to transactions that aborted or have an unknown
     * outcome.
     */
    private final Long2ObjectOpenHashMap<IntList> rowsByOffset = new Long2ObjectOpenHashMap<>();

    /** The smallest offset of each transaction in this partition. */
    private final Int2LongOpenHashMap firstOffsets = new Int2LongOpenHashMap(0);

    StableOffsets(PartitionEvidence partition, Losses losses, Cleanup cleanup) {
        this.losses = losses;
        this.cleanup = cleanup;
        this.partition = partition;
        this.records = partition.records();
        this.transactions = partition.history().transactions();

        firstOffsets.defaultReturnValue(Event.UNKNOWN_OFFSET);
        for (int row = 0; records.hasOperations() && row < records.size(); row++) {
            if (records.inTransaction(row)) {
                place(row, records.offsetOrClaim(row));
            }
        }
    }

    private void place(int row, long offset) {
        if (offset != Event.UNKNOWN_OFFSET) {
            rowsByOffset.computeIfAbsent(offset, _ -> new IntArrayList(1)).add(row);
            long first = firstOffsets.get(records.operation(row));
            if (first == Event.UNKNOWN_OFFSET || offset < first) {
                firstOffsets.put(records.operation(row), offset);
            }
            return;
        }
        withoutOffset.add(row);
        int before = openLongest.isEmpty() ? row : openLongest.getInt(openLongest.size() - 1);
        openLongest.add(end(row) > end(before) ? row : before);
    }

    private long end(int row) {
        int transaction = records.operation(row);
        return transactions.unknown(transaction) ? Long.MAX_VALUE : transactions.completed(transaction);
    }

    /** Rules on whether a transaction may have started at an offset, with a record that was sent by the given event. */
    Ruling mayHoldBack(long endOffset, long sentByEvent, long requestEvent, long responseEvent) {
        IntFunction<Ruling> elsewhere = row -> losses.ofAnotherLog(row, requestEvent, responseEvent);
        return startsAt(endOffset, sentByEvent)
                .or(() -> startsUnseenAt(
                        endOffset, sentByEvent, row -> !elsewhere.apply(row).isPermitted()))
                .or(
                        () -> startsUnseenAt(
                                        endOffset,
                                        sentByEvent,
                                        row -> elsewhere.apply(row).isForbidden())
                                .and(
                                        () -> Ruling.undecided(
                                                "a transaction may have held back the end offset, if an election that the history does not show replaced the log")))
                .or(() -> startsInDeletedPrefix(endOffset, sentByEvent, responseEvent));
    }

    /** The last stable offset is the log start offset while a transaction that started below it is open. */
    private Ruling startsInDeletedPrefix(long endOffset, long sentByEvent, long responseEvent) {
        Ruling deletion = endOffset == 0 ? Ruling.FORBIDDEN : cleanup.retention(endOffset - 1, responseEvent);
        if (deletion.isForbidden()) {
            return Ruling.FORBIDDEN;
        }
        return IntStream.range(0, records.size())
                .filter(row -> records.inTransaction(row)
                        && records.offset(row) < endOffset
                        && records.invoked(row) <= sentByEvent)
                .mapToObj(this::clause)
                .findFirst()
                .orElse(Ruling.FORBIDDEN)
                .and(() -> deletion);
    }

    private Ruling startsAt(long endOffset, long sentByEvent) {
        return Ruling.anyOf(transactionalRowsAt(endOffset)
                .filter(row ->
                        firstOffsets.get(records.operation(row)) == endOffset && records.invoked(row) <= sentByEvent)
                .mapToObj(this::clause));
    }

    private IntStream transactionalRowsAt(long offset) {
        return rowsByOffset.getOrDefault(offset, IntList.of()).intStream();
    }

    /**
     * Rules on a transaction whose offsets are unknown. Another record at the offset rules it out.
     *
     * @param inLog selects the records that cannot belong to another log than the one that returned the end offset
     */
    private Ruling startsUnseenAt(long endOffset, long sentByEvent, IntPredicate inLog) {
        IntStream committed =
                records.rowsAt(endOffset).intStream().filter(row -> partition.committedEvent(row) != EventIndex.NEVER);
        if (IntStream.concat(transactionalRowsAt(endOffset), committed).anyMatch(inLog)) {
            return Ruling.FORBIDDEN;
        }
        if (!partition.history().expectations().complete()) {
            return heldBackBy("a transaction omitted from the slice");
        }
        int sent = sentBy(sentByEvent);
        int candidate = sent == 0 ? Records.NONE : openLongest.getInt(sent - 1);
        return sent > 0 && end(candidate) > sentBefore(endOffset, inLog) ? clause(candidate) : Ruling.FORBIDDEN;
    }

    /**
     * Returns the invocation index of the last record below an offset. A transaction that ended earlier wrote nothing
     * after it.
     */
    private long sentBefore(long endOffset, IntPredicate inLog) {
        return records.rowsBelow(endOffset)
                .intStream()
                .mapToLong(row -> inLog.test(row) ? records.invoked(row) : EventIndex.NONE)
                .min()
                .orElse(EventIndex.NONE);
    }

    /** Returns the number of records with unknown offsets that were sent by the given event. */
    private int sentBy(long event) {
        return BinarySearch.countWhile(withoutOffset.size(), i -> records.invoked(withoutOffset.getInt(i)) <= event);
    }

    private Ruling clause(int row) {
        return heldBackBy("the transaction of value " + partition.value(row) + " of "
                + partition.history().clients().producer(records.process(row)));
    }

    private static Ruling heldBackBy(String transaction) {
        return Ruling.permitted(
                new Setting("isolation", "read_committed", transaction + " may have held back the end offset"));
    }
}
