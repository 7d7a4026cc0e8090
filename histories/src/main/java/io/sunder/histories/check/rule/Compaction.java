package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.PartitionIndex.SendAttributes;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.ValueIds;
import it.unimi.dsi.fastutil.ints.IntArrays;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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

    private long @Nullable [] supersededEvents;

    /** The lowest offset at which a poll returned a value of a key. */
    private @Nullable Map<PolledKey, Long> valuesByPoll;

    private IntToLongFunction recordKeys = row -> UNKEYED;

    private record PolledKey(long event, long key) {}

    Compaction(PartitionEvidence partition) {
        this.partition = partition;
        this.records = partition.records();
    }

    /** Returns whether compaction may have removed a record that is missing at an event. */
    boolean mayRemove(int row, long detectedEvent) {
        if (!partition.history().recordsSends()) {
            return true; // the record may be a tombstone, or have a successor that the history lacks
        }
        if (records.inTransaction(row) && !partition.history().transactions().committed(records.operation(row))) {
            return true; // the log cleaner removes all records of an aborted transaction
        }
        if (supersededEvents == null) {
            supersededEvents = supersededEvents();
        }
        return records.offset(row) == Event.UNKNOWN_OFFSET
                || supersededEvents[row] < partition.deletedBy(detectedEvent)
                || (partition.history().values().isTombstone(records.value(row)) && !hasOlderValue(row, detectedEvent));
    }

    /** A tombstone expires only after the older values of its key are gone. Returns whether a poll still returned one. */
    private boolean hasOlderValue(int tombstone, long pollEvent) {
        long key = recordKeys.applyAsLong(tombstone);
        if (valuesByPoll == null) {
            valuesByPoll = new HashMap<>();
            for (int row = 0; row < records.size(); row++) {
                if (records.wasRead(row) && !partition.history().values().isTombstone(records.value(row))) {
                    for (long event : new long[] {records.firstRead(row), records.lastRead(row)}) {
                        valuesByPoll.merge(
                                new PolledKey(event, recordKeys.applyAsLong(row)), records.offset(row), Math::min);
                    }
                }
            }
        }
        return key != UNKEYED
                && valuesByPoll.getOrDefault(new PolledKey(pollEvent, key), Long.MAX_VALUE) < records.offset(tombstone);
    }

    /** Returns for each row the first invocation of a send with the same key that may have a higher offset. */
    private long[] supersededEvents() {
        recordKeys = recordKeys();
        long[] events = new long[records.size()];
        int[] rows = IntStream.range(0, records.size()).toArray();
        IntArrays.quickSort(rows, (a, b) -> Long.compare(maxOffset(b), maxOffset(a)));
        Long2LongOpenHashMap firstByKey = new Long2LongOpenHashMap();
        firstByKey.defaultReturnValue(EventIndex.NEVER);
        for (int first = 0, end = 0; first < rows.length; first = end) {
            for (; end < rows.length && maxOffset(rows[end]) == maxOffset(rows[first]); end++) {
                events[rows[end]] = firstByKey.get(recordKeys.applyAsLong(rows[end]));
            }
            Arrays.stream(rows, first, end)
                    .filter(row -> !records.failed(row))
                    .forEach(row -> firstByKey.merge(recordKeys.applyAsLong(row), records.invoked(row), Math::min));
        }
        return events;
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
