package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.PartitionIndex.SendAttributes;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.ValueIds;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether compaction may have removed a record. Compaction keeps the newest record for each record key, and a
 * tombstone for {@code delete.retention.ms}. It removes nothing before {@code min.compaction.lag.ms}.
 *
 * <p>The keys come from the history ({@code record-keys}). If it has none for a partition and all values are strings of
 * the form {@code KEY=VALUE}, the keys come from the values. Otherwise, only the newest record of the partition is
 * certain to remain.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#compaction-keeps-the-newest-value-of-a-key} for a timeline.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#a-tombstone-outlives-the-values-of-its-key} for a timeline.
 */
final class Compaction {
    private static final long UNKEYED = Event.NO_RECORD_KEY;
    static final Ruling SUPERSEDED = Ruling.permitted(
            new Setting("cleanup-policy", "compact", "older records with the same key may be removed"));

    private final PartitionEvidence partition;
    private final Records records;
    private final Ages ages;

    private @Nullable Successors successors;

    /** The lowest offset at which a poll returned a value of a key. */
    private @Nullable Map<PolledKey, Long> valuesByPoll;

    private IntToLongFunction recordKeys = row -> UNKEYED;

    private record PolledKey(long event, long key) {}

    Compaction(PartitionEvidence partition) {
        this.partition = partition;
        this.records = partition.records();
        this.ages = new Ages(partition.history());
    }

    /**
     * Rules on the removal of a record by compaction.
     *
     * @param offset the record's offset, or {@link Event#UNKNOWN_OFFSET} if it was in a log of which nothing is known
     * @param detectedEvent index of the event that shows the record missing
     * @param heldEvent index of an event that preceded its removal
     * @param removedEvent index of an event by which it was removed
     */
    Ruling ofRecord(int row, long offset, long detectedEvent, long heldEvent, long removedEvent) {
        return Ruling.anyOf(partition
                .contracts()
                .between(heldEvent, removedEvent)
                .filter(period -> period.contract().cleanupPolicy() == CleanupPolicy.COMPACT)
                .map(period -> under(
                        period.contract(), row, offset, detectedEvent, Math.min(removedEvent, period.untilEvent()))));
    }

    private Ruling under(Contract contract, int row, long offset, long detectedEvent, long removedEvent) {
        if (!partition.history().recordsSends()) {
            return SUPERSEDED; // the record may be a tombstone, or have a successor that the history lacks
        }
        if (mayBeAborted(row)) {
            return SUPERSEDED; // the log cleaner removes all records of an aborted transaction
        }
        if (successors == null) {
            recordKeys = recordKeys();
            successors = new Successors(partition, recordKeys);
        }

        boolean superseded = offset == Event.UNKNOWN_OFFSET || successors.mayReplace(row, offset, removedEvent);
        Ruling removal = superseded ? SUPERSEDED : expiredTombstone(contract, row, offset, detectedEvent, removedEvent);
        long lagMs = contract.lifetimes().uncompactedMs();
        return removal.and(() -> ages.ofRemoval("min.compaction.lag.ms", lagMs, records.invoked(row), removedEvent));
    }

    /**
     * Rules on the removal by compaction of any other record that was seen at a record's offset, or may have had it.
     */
    Ruling ofAnotherAtOffset(int row, long detectedEvent) {
        return Ruling.anyOf(IntStream.range(0, records.size())
                .filter(other -> other != row && !records.failed(other) && records.invoked(other) < detectedEvent)
                .filter(other -> records.offset(other) == records.offset(row) || partition.mayBeUnseen(other))
                .mapToObj(other ->
                        ofRecord(other, records.offset(other), detectedEvent, records.invoked(other), detectedEvent)));
    }

    /** Under read_committed, a read proves the commit of a transaction whose outcome is unknown. */
    private boolean mayBeAborted(int row) {
        return records.inTransaction(row)
                && !partition.history().transactions().committed(records.operation(row))
                && !(records.wasRead(row)
                        && !records.failed(row)
                        && partition.contract().isolation() == Isolation.READ_COMMITTED);
    }

    private Ruling expiredTombstone(Contract contract, int row, long offset, long detectedEvent, long removedEvent) {
        return partition.isTombstone(row) && !hasOlderValue(row, offset, detectedEvent)
                ? ages.ofRemoval(
                        "delete.retention.ms", contract.lifetimes().tombstoneMs(), records.invoked(row), removedEvent)
                : Ruling.FORBIDDEN;
    }

    /**
     * A tombstone expires only after the older values of its key are gone. Returns whether a poll still returned one.
     */
    private boolean hasOlderValue(int tombstone, long offset, long pollEvent) {
        long key = recordKeys.applyAsLong(tombstone);
        if (valuesByPoll == null) {
            valuesByPoll = valuesByPoll();
        }
        return key != UNKEYED && valuesByPoll.getOrDefault(new PolledKey(pollEvent, key), Long.MAX_VALUE) < offset;
    }

    /** The index has only the first and the last read of a record. The gaps show what else a poll has returned. */
    private Map<PolledKey, Long> valuesByPoll() {
        Map<PolledKey, Long> values = new HashMap<>();
        for (int row = 0; row < records.size(); row++) {
            addValue(values, row, records.firstRead(row));
            addValue(values, row, records.lastRead(row));
        }
        Map<Long, Long> runStarts = new HashMap<>();
        partition.index().readerSpans().forEach(span -> runStarts.put(span.firstPollEvent(), span.firstOffset()));
        Gaps gaps = partition.index().gaps();
        for (int gap = 0; gap < gaps.size(); gap++) {
            long event = gaps.completed(gap);
            if (gaps.kind(gap) == Gaps.Kind.WITHIN_POLL) {
                records.forEachBetween(runStarts.getOrDefault(event, gaps.from(gap)), gaps.from(gap) + 1, row -> {
                    if (!records.conflicting(row)) {
                        addValue(values, row, event);
                    }
                });
            }
            runStarts.put(event, gaps.to(gap));
        }
        return values;
    }

    private void addValue(Map<PolledKey, Long> values, int row, long pollEvent) {
        if (records.wasRead(row) && !partition.isTombstone(row) && !records.failed(row)) {
            values.merge(new PolledKey(pollEvent, recordKeys.applyAsLong(row)), records.offset(row), Math::min);
        }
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
