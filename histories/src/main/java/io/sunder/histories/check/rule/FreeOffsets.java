package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.OffsetRanges;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the offsets that a record can have had if no event shows its offset. Such an offset is not that of another
 * record. It follows the records that were in the log before the send, and precedes those that were sent after the
 * acknowledgement. Only records that no truncation can have removed count.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#a-removed-record-needs-a-free-offset} for a timeline.
 */
final class FreeOffsets {
    /** The offsets from {@code from} (inclusive) to {@code to} (exclusive). */
    record Window(long from, long to) {}

    private final PartitionEvidence partition;
    private final Records records;
    private final Truncations truncations;
    private final OffsetRanges taken = new OffsetRanges();
    /** The highest offset that had been written by each event. */
    private final NavigableMap<Long, Long> highestWritten = new TreeMap<>();
    /** The lowest offset of the records that were sent from each event on. */
    private final NavigableMap<Long, Long> lowestSent = new TreeMap<>();

    FreeOffsets(PartitionEvidence partition, Truncations truncations) {
        this.partition = partition;
        this.records = partition.records();
        this.truncations = truncations;
        settledRows().forEach(row -> {
            long offset = records.offset(row);
            taken.add(offset, offset + 1);
            highestWritten.merge(writtenEvent(row), offset, Math::max);
            lowestSent.merge(records.invoked(row), offset, Math::min);
        });
        long[] bound = {-1, Long.MAX_VALUE};
        highestWritten.replaceAll((event, offset) -> bound[0] = Math.max(bound[0], offset));
        lowestSent.descendingMap().replaceAll((event, offset) -> bound[1] = Math.min(bound[1], offset));
    }

    private IntStream settledRows() {
        return IntStream.range(0, records.size())
                .filter(row ->
                        records.offset(row) != Event.UNKNOWN_OFFSET && (isPermanent(row) || partition.survived(row)));
    }

    private boolean isPermanent(int row) {
        return writtenEvent(row) != EventIndex.NEVER
                && truncations.lossy().stream()
                        .noneMatch(truncation ->
                                truncation.covers(records.offset(row), records.invoked(row), EventIndex.NEVER));
    }

    /** Returns the first event that shows a record in the log, and beyond the reach of a clean election. */
    private long writtenEvent(int row) {
        boolean acknowledged = records.isAcknowledgedOccurrence(row) && partition.acks(row) != Acks.NONE;
        return acknowledged && truncations.all().isEmpty() ? records.firstSeen(row) : partition.committedEvent(row);
    }

    /**
     * Returns the offsets that fit the order of a record's send. Without idempotence, a delayed attempt may come later.
     */
    Window window(int row) {
        Map.Entry<Long, Long> before = highestWritten.lowerEntry(records.invoked(row));
        Map.Entry<Long, Long> after =
                records.acked(row) && partition.acks(row) != Acks.NONE && !partition.mayBeRepeated(row)
                        ? lowestSent.higherEntry(records.completed(row))
                        : null;
        return new Window(
                before == null ? 0 : before.getValue() + 1, after == null ? Long.MAX_VALUE : after.getValue());
    }

    /** Returns the lowest free offset from the given one on. */
    long firstFrom(long offset) {
        return taken.firstAbsentFrom(offset);
    }

    /**
     * Gives each of some acknowledged records an offset of its own below an end offset, and returns those that get
     * none. The window that ends first chooses first, which places as many records as possible.
     */
    BitSet surplus(IntPredicate selected, long endOffset) {
        OffsetRanges assigned = new OffsetRanges();
        settledRows().forEach(row -> assigned.add(records.offset(row), records.offset(row) + 1));
        BitSet surplus = new BitSet();
        IntStream.range(0, records.size())
                .filter(row -> records.offset(row) == Event.UNKNOWN_OFFSET && !records.wasRead(row))
                .filter(row -> isPermanent(row) && selected.test(row))
                .boxed()
                .sorted(Comparator.comparingLong(row -> window(row).to))
                .forEachOrdered(row -> {
                    long offset = assigned.firstAbsentFrom(window(row).from);
                    if (offset < Math.min(window(row).to, endOffset)) {
                        assigned.add(offset, offset + 1);
                    } else {
                        surplus.set(row);
                    }
                });
        return surplus;
    }
}
