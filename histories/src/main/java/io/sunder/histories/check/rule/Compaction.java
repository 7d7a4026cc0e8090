package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.PartitionIndex.SendAttributes;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.ValueIds;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.Optional;
import java.util.function.IntToLongFunction;

/**
 * Decides whether compaction may have removed a record. Compaction keeps the newest record for each record key. The
 * keys come from the history ({@code record-keys}). If it has none for a partition and all values are strings of the
 * form {@code KEY=VALUE}, the keys come from the values. Otherwise, only the newest record of the partition is certain
 * to remain.
 */
final class Compaction {
    private static final long UNKEYED = Event.NO_RECORD_KEY;

    private final PartitionEvidence partition;
    private final Records records;

    private Optional<Long2LongOpenHashMap> newest = Optional.empty();
    private IntToLongFunction recordKeys = row -> UNKEYED;

    Compaction(PartitionEvidence partition) {
        this.partition = partition;
        this.records = partition.records();
    }

    /** Returns whether a later record has, or may have, the same key. */
    boolean mayRemove(int row) {
        if (!partition.history().recordsSends() || partition.history().values().isTombstone(records.value(row))) {
            return true; // a tombstone expires, and without the sends it may be one that the history lacks
        }
        if (records.inTransaction(row) && !partition.history().transactions().committed(records.operation(row))) {
            return true; // the log cleaner removes all records of an aborted transaction
        }
        if (newest.isEmpty()) {
            newest = Optional.of(collect());
        }
        long last = newest.get().get(recordKeys.applyAsLong(row));
        return records.offset(row) == Event.UNKNOWN_OFFSET || records.offset(row) < last;
    }

    /** Returns the offset of the newest record for each record key. */
    private Long2LongOpenHashMap collect() {
        recordKeys = recordKeys();
        Long2LongOpenHashMap last = new Long2LongOpenHashMap();
        last.defaultReturnValue(Event.UNKNOWN_OFFSET);
        for (int row = 0; row < records.size(); row++) {
            if (!records.failed(row)) {
                last.merge(recordKeys.applyAsLong(row), maxOffset(row), Math::max);
            }
        }
        return last;
    }

    /** Returns the highest offset that the record may have. */
    private long maxOffset(int row) {

        boolean known = records.offset(row) != Event.UNKNOWN_OFFSET;
        return !known && mayBeAnywhere(row) ? Long.MAX_VALUE : records.offset(row);
    }

    /** Returns whether a record with an unknown offset may be the newest. A complete final read would have found it. */
    private boolean mayBeAnywhere(int row) {
        long sent = Math.max(records.invoked(row), records.completed(row));
        return partition.finalRead().filter(read -> sent < read.requestEvent()).isEmpty();
    }

    private IntToLongFunction recordKeys() {
        SendAttributes notes = partition.index().sendAttributes();
        if (notes.hasRecordKeys()) {
            return row -> notes.recordKey(records.original(row));
        }
        for (int row = 0; row < records.size(); row++) {
            if (ValueIds.isPlain(records.value(row))
                    || partition.value(row).text().indexOf('=') <= 0) {
                return any -> UNKEYED;
            }
        }
        return row -> {
            String text = partition.value(row).text();
            return partition.history().values().of(text.substring(0, text.indexOf('=')), false);
        };
    }
}
