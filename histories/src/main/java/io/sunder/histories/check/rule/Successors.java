package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides whether a later record of its key may have replaced a record of a compacted partition.
 *
 * <p>The log can have a record that no client has seen: one whose send has an unknown outcome, or a second copy from a
 * retry without idempotence. A complete final read rules that out, unless the cleaner may have removed that record too.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#an-unseen-successor-needs-an-offset} for a timeline.
 */
final class Successors {
    private static final Comparator<Placement> BY_OFFSET =
            Comparator.comparingLong(Placement::maxOffset).thenComparingInt(Placement::row);

    private final PartitionEvidence partition;
    private final Records records;
    private final IntToLongFunction recordKeys;
    /** The placements of the records of each key, by their maximum offset. */
    private final Map<Long, List<Placement>> byKey;

    /** A record that may be at an offset, or at a lower one. */
    private record Placement(int row, long maxOffset) {}

    Successors(PartitionEvidence partition, IntToLongFunction recordKeys) {
        this.partition = partition;
        this.records = partition.records();
        this.recordKeys = recordKeys;
        this.byKey = placements().stream()
                .sorted(BY_OFFSET)
                .collect(Collectors.groupingBy(placement -> recordKeys.applyAsLong(placement.row)));
    }

    /** Returns whether a record that has an offset may have been replaced before an event. */
    boolean mayReplace(int row, long offset, long event) {
        List<Placement> ofKey = byKey.getOrDefault(recordKeys.applyAsLong(row), List.of());
        int next = -Collections.binarySearch(ofKey, new Placement(Integer.MAX_VALUE, offset), BY_OFFSET) - 1;
        for (Placement later : ofKey.subList(next, ofKey.size())) {
            if (effectiveEvent(later.row) < event && mayFollow(later.row, row)) {
                return true;
            }
        }
        return false;
    }

    /** Two records without offsets have only the order of their sends. */
    private boolean mayFollow(int later, int row) {
        if (records.offset(row) != Event.UNKNOWN_OFFSET || records.offset(later) != Event.UNKNOWN_OFFSET) {
            return true;
        }
        return later != row
                && (partition.mayBeRepeated(later) || partition.committedEvent(later) > records.invoked(row));
    }

    /** Returns whether a record may have left the log without a successor. */
    private boolean mayExpire(int row) {
        long tombstoneMs = partition.contract().lifetimes().tombstoneMs();
        return partition.isTombstone(row)
                && !new Ages(partition.history())
                        .ofRemoval("delete.retention.ms", tombstoneMs, records.invoked(row), EventIndex.NEVER)
                        .isForbidden();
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
                long removableOffset = mayExpire(row) ? Long.MAX_VALUE : newestOffset;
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
