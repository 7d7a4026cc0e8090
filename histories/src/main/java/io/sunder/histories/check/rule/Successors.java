package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Event;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Finds for each record of a compacted partition the first event at which a later record of its key may have replaced it.
 *
 * <p>The log can have a record that no client has seen: one whose send has an unknown outcome, or a second copy from a
 * retry without idempotence. A complete final read rules that out, unless the cleaner may have removed that record too.
 */
final class Successors {
    private final PartitionEvidence partition;
    private final Records records;
    private final IntToLongFunction recordKeys;

    /** A record that may be at an offset, or at a lower one. */
    private record Placement(int row, long maxOffset) {}

    private Successors(PartitionEvidence partition, IntToLongFunction recordKeys) {
        this.partition = partition;
        this.records = partition.records();
        this.recordKeys = recordKeys;
    }

    /** Returns the event for each row with a known offset, or {@link EventIndex#NEVER} if it is the newest of its key. */
    static long[] firstEvents(PartitionEvidence partition, IntToLongFunction recordKeys) {
        return new Successors(partition, recordKeys).firstEvents();
    }

    private long[] firstEvents() {
        List<Placement> placements = placements();
        placements.sort(Comparator.comparingLong(Placement::maxOffset).reversed());
        int[] rows = IntStream.range(0, records.size())
                .boxed()
                .sorted(Comparator.comparingLong(records::offset).reversed())
                .mapToInt(row -> row)
                .toArray();
        Long2LongOpenHashMap firstByKey = new Long2LongOpenHashMap();
        firstByKey.defaultReturnValue(EventIndex.NEVER);
        long[] events = new long[records.size()];
        int next = 0;
        for (int row : rows) {
            for (; next < placements.size() && placements.get(next).maxOffset > records.offset(row); next++) {
                int later = placements.get(next).row;
                firstByKey.merge(recordKeys.applyAsLong(later), effectiveEvent(later), Math::min);
            }
            events[row] = firstByKey.get(recordKeys.applyAsLong(row));
        }
        return events;
    }

    /** The cleaner stops at the last stable offset, so a transaction replaces nothing before it requests its commit. */
    private long effectiveEvent(int row) {
        long commitEvent = records.inTransaction(row)
                ? partition.history().transactions().commitInvoked(records.operation(row))
                : Event.UNKNOWN_COMMIT;
        // The commit is requested before the event with that index.
        return commitEvent == Event.UNKNOWN_COMMIT ? records.invoked(row) : commitEvent - 1;
    }

    private List<Placement> placements() {
        Long2LongOpenHashMap newestByKey = new Long2LongOpenHashMap();
        List<Placement> placements = new ArrayList<>();
        int[] rows = IntStream.range(0, records.size())
                .filter(row -> !records.failed(row))
                .toArray();
        for (int row : rows) {
            if (records.offset(row) != Event.UNKNOWN_OFFSET) {
                placements.add(new Placement(row, records.offset(row)));
                newestByKey.merge(recordKeys.applyAsLong(row), records.offset(row), Math::max);
            }
        }
        long unexplainedOffset = lastUnexplainedOffset();
        for (int row : rows) {
            if (partition.mayBeUnseen(row)) {
                long newestOffset = newestByKey.get(recordKeys.applyAsLong(row));
                long removableOffset = partition.isTombstone(row) ? Long.MAX_VALUE : newestOffset;
                boolean afterFinalRead = records.offset(row) == Event.UNKNOWN_OFFSET && !precedesFinalRead(row);
                placements.add(new Placement(
                        row, afterFinalRead ? Long.MAX_VALUE : Math.min(removableOffset, unexplainedOffset)));
            }
        }
        return placements;
    }

    private boolean precedesFinalRead(int row) {
        long sentEvent = Math.max(records.invoked(row), records.completed(row));
        return partition
                .finalRead()
                .filter(read -> sentEvent < read.requestEvent())
                .isPresent();
    }

    /** Returns the highest offset at which no event shows a committed record, or -1. */
    private long lastUnexplainedOffset() {
        long offset = partition.index().knownEndOffset() - 1;
        while (offset >= 0
                && records.rowsAt(offset)
                        .intStream()
                        .anyMatch(row -> partition.committedEvent(row) != EventIndex.NEVER)) {
            offset--;
        }
        return offset;
    }
}
