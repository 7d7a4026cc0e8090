package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.timeline.ContractTimeline.Period;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.Contract.RetentionLimits;
import io.sunder.histories.history.read.Event;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.Collections;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures a deletion against the retention settings. Retention deletes the oldest records first, and only if they are
 * older than {@code retention.ms}, or if the rest of the log still has {@code retention.bytes}. Ages and sizes are
 * upper bounds, so a deletion is forbidden only if it certainly came too early.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#retention-deletes-only-old-records} for a timeline.
 */
final class Retention {
    private final PartitionEvidence partition;
    private final Records records;

    private @Nullable Bounds bounds;

    /**
     * The evidence that all rulings share.
     *
     * @param maxEntries the maximum number of records and markers that were ever appended
     * @param sendEvents the sorted invocation indexes of the sends that {@code maxEntries} is known to include
     */
    private record Bounds(long maxEntries, LongList sendEvents) {}

    Retention(PartitionEvidence partition) {

        this.partition = partition;
        this.records = partition.records();
    }

    /**
     * Rules on the deletion of an offset by an event.
     *
     * @param sendEvent index of an event that preceded its write, or {@link Records#NONE}
     * @param heldEvent index of an event that preceded its deletion
     */
    Ruling ofOffset(long offset, long sendEvent, long heldEvent, long deadlineEvent) {
        return Ruling.anyOf(partition
                .contracts()
                .between(heldEvent, deadlineEvent)
                .filter(period -> period.contract().retention() == RecordRetention.LIMITED)
                .map(period -> during(period, offset, sendEvent, deadlineEvent)));
    }

    private Ruling during(Period period, long offset, long sendEvent, long deadlineEvent) {
        long lastEvent = Math.min(deadlineEvent, period.untilEvent());
        return period.contract()
                .retentionLimits()
                .map(limits -> bySize(limits, offset, lastEvent).or(() -> byTime(limits, sendEvent, lastEvent)))
                .orElse(Ruling.permitted(
                        new Setting("retention", "limited", "the oldest records may have been deleted")));
    }

    private Ruling bySize(RetentionLimits limits, long offset, long deadlineEvent) {
        if (limits.retentionBytes() == RetentionLimits.NO_LIMIT) {
            return Ruling.FORBIDDEN;
        }
        String setting = "retention.bytes=" + limits.retentionBytes();
        if (limits.mayDeleteBySize(bounds().maxEntries - (offset + 1) - sendsAfter(deadlineEvent))) {
            return Ruling.permitted(new Setting(
                    "retention.bytes", limits.retentionBytes(), "the later records may have reached the limit"));
        }
        return partition.history().recordsSends() || partition.finalRead().isPresent()
                ? Ruling.FORBIDDEN
                : Ruling.undecided(setting + ", but neither sends nor a final read show the size of the log");
    }

    private Ruling byTime(RetentionLimits limits, long sendEvent, long deadlineEvent) {
        return limits.retentionMs() == RetentionLimits.NO_LIMIT
                ? Ruling.FORBIDDEN
                : new Ages(partition.history())
                        .ofRemoval("retention.ms", limits.retentionMs(), sendEvent, deadlineEvent);
    }

    private int sendsAfter(long event) {
        LongList sendEvents = bounds().sendEvents;
        int found = Collections.binarySearch(sendEvents, event);
        return sendEvents.size() - (found < 0 ? -found - 1 : found + 1);
    }

    /** Computes the bounds lazily: most logs lack no record. */
    private Bounds bounds() {
        if (bounds == null) {
            long maxEntries = partition.index().knownEndOffset()
                    + IntStream.range(0, records.size())
                            .mapToLong(this::entriesBeyondKnownEnd)
                            .sum();
            // If offsets were reused, a later send need not have added to the end of the log.
            long[] sendEvents = IntStream.range(0, partition.index().sendsOutOfOrder() ? 0 : records.size())
                    .mapToLong(records::invoked)
                    .sorted()
                    .distinct()
                    .toArray();
            bounds = new Bounds(maxEntries, LongList.of(sendEvents));
        }
        return bounds;
    }

    /** Returns how many entries a send may have appended that no known offset accounts for: its record and a marker. */
    private int entriesBeyondKnownEnd(int row) {
        boolean withoutOffset = records.offset(row) == Event.UNKNOWN_OFFSET || records.conflicting(row);
        boolean marker = records.inTransaction(row)
                && (withoutOffset || partition.finalRead().isEmpty());
        return (withoutOffset ? 1 : 0) + (marker ? 1 : 0);
    }
}
