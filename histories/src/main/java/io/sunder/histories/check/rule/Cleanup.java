package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.Records;

/**
 * Rules on records that the topic's cleanup policy or a user may have deleted. Deletion never lowers an end offset or
 * reuses an offset.
 */
public final class Cleanup {
    private final Compaction compaction;
    private final Retention retention;
    private final RequestedDeletions requested;
    private final Records records;

    Cleanup(PartitionEvidence partition, Retention retention) {
        this.compaction = new Compaction(partition);
        this.retention = retention;
        this.requested = new RequestedDeletions(partition);
        this.records = partition.records();
    }

    /**
     * Rules on a record that is missing from a log that continues beyond it.
     *
     * @param kind how a reader encountered the gap
     * @param detectedEvent index of the event that reveals the gap
     */
    public Ruling deletion(int row, Gaps.Kind kind, long detectedEvent) {
        return compaction
                .ofRecord(row, detectedEvent)
                .or(() -> kind == Gaps.Kind.WITHIN_POLL
                        ? Ruling.FORBIDDEN
                        : requested
                                .ofOffset(Math.max(records.offset(row), records.claimedOffset(row)), detectedEvent)
                                .or(() -> retention.ofRecord(row, detectedEvent)))
                .asNormal();
    }

    /** Returns whether compaction or retention explains a missing record, and no request has deleted it. */
    public boolean isByPolicy(int row, long detectedEvent) {
        return requested.ofOffset(records.offset(row), detectedEvent).isForbidden()
                && !deletion(row, Gaps.Kind.FROM_BEGINNING, detectedEvent).isForbidden();
    }

    /** Returns whether compaction may have removed a record from a replica's log by an event. */
    public boolean mayCompact(int row, long readEvent) {
        return !compaction.ofRecord(row, readEvent).isForbidden();
    }

    /** Rules on the compaction, by an event, of another record that had a record's offset in another log. */
    public Ruling compactionOfAnother(int row, long detectedEvent) {
        return compaction.ofAnotherAtOffset(row, detectedEvent).asNormal();
    }

    /** Rules on a log that no longer has an offset at the given event, whether that of a record or of a marker. */
    public Ruling retention(long offset, long detectedEvent) {
        return requested
                .ofOffset(offset, detectedEvent)
                .or(() -> retention.ofOffset(offset, detectedEvent))
                .asNormal();
    }
}
