package io.sunder.histories.check;

import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Event;
import it.unimi.dsi.fastutil.ints.Int2LongOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.Optional;

/**
 * Decides whether an open transaction may have held back an end offset. Under read_committed, the end offset is the
 * last stable offset: the first offset of the oldest open transaction in the partition (Javadoc of
 * {@code KafkaConsumer.endOffsets}). A transaction stays open until its marker is written, and there is no deadline for
 * that: the coordinator acknowledges a commit before it sends the markers, and an abort that never reached the
 * coordinator takes {@code transaction.timeout.ms} or longer. A transaction is known to be closed only once an offset
 * beyond its first record was read or was below an end offset.
 */
final class StableOffsets {
    /** Maximum number of markers assumed between two consecutive records. */
    private static final int MAX_MARKERS = 8;

    private final PartitionCheck partition;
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
    private final Long2IntOpenHashMap rowByOffset = new Long2IntOpenHashMap();

    /** The smallest offset of each transaction in this partition. */
    private final Int2LongOpenHashMap firstOffsets = new Int2LongOpenHashMap(0);

    StableOffsets(PartitionCheck partition) {
        this.partition = partition;
        this.records = partition.records();
        this.transactions = partition.transactions();
        rowByOffset.defaultReturnValue(Records.NONE);
        firstOffsets.defaultReturnValue(Event.UNKNOWN_OFFSET);
        for (int row = 0; records.hasOperations() && row < records.size(); row++) {
            if (records.inTransaction(row)) {
                long offset = records.offset(row);
                place(row, offset == Event.UNKNOWN_OFFSET ? records.claimedOffset(row) : offset);
            }
        }
    }

    private void place(int row, long offset) {
        if (offset != Event.UNKNOWN_OFFSET) {
            rowByOffset.put(offset, row);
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

    /**
     * Returns the clause that allows an end offset to be held back.
     *
     * @param requestEvent index of the request
     * @param responseEvent index of the response
     * @param beyond index of an event at which a record existed beyond the end offset, or {@link Long#MAX_VALUE} if
     *     unknown
     */
    Optional<String> heldBack(long endOffset, long requestEvent, long responseEvent, long beyond) {
        boolean none = !records.hasOperations()
                || partition.contract().isolation() == Isolation.READ_UNCOMMITTED
                || partition.log().committedAt(endOffset) < requestEvent;
        if (none) {
            return Optional.empty();
        }
        int rowAtEnd = records.at(endOffset) == Records.NONE ? rowByOffset.get(endOffset) : records.at(endOffset);
        if (rowAtEnd != Records.NONE) {
            return firstOffsets.get(records.operation(rowAtEnd)) == endOffset
                            && records.invoked(rowAtEnd) <= Math.min(responseEvent, beyond)
                    ? Optional.of(clause(rowAtEnd))
                    : Optional.empty();
        }
        if (!partition.expected().complete()) {
            return Optional.of(
                    "isolation=read_committed: a transaction omitted from the slice may have held back the end offset");
        }
        int sent = sentBy(Math.min(responseEvent, beyond));
        int candidate = sent == 0 ? Records.NONE : openLongest.getInt(sent - 1);
        return sent > 0 && end(candidate) > sentBefore(endOffset) ? Optional.of(clause(candidate)) : Optional.empty();
    }

    /**
     * Returns the invocation index of the last record below an offset. A transaction that ended earlier wrote nothing
     * after it.
     */
    private long sentBefore(long endOffset) {
        for (long offset = endOffset - 1; offset >= 0 && offset >= endOffset - MAX_MARKERS; offset--) {
            int below = records.at(offset);
            if (below != Records.NONE) {
                return records.invoked(below);
            }
        }
        return Records.NONE;
    }

    /** Returns the number of records with unknown offsets that were sent by the given event. */
    private int sentBy(long event) {
        int low = 0;
        int high = withoutOffset.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (records.invoked(withoutOffset.getInt(middle)) <= event) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private String clause(int row) {
        return "isolation=read_committed: the transaction of value " + partition.value(row) + " of process "
                + records.process(row) + " may have held back the end offset";
    }
}
