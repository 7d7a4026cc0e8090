package io.sunder.histories.check.rule;

import io.sunder.histories.check.timeline.Election;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.read.Event;

/**
 * The truncation that an election may have caused: the new leader's log ended somewhere at or after {@code fromOffset},
 * and everything beyond that end was removed.
 *
 * <p>See {@code docs/contributing/contract/losses.md#a-truncation-excuses-only-what-it-removed} for a timeline.
 *
 * @param latestEvent only data that was written before this event can be affected, because the deposed leaders had
 *     stopped by then
 * @param servedUntilEvent only requests that were sent before this event can have returned the old log's end offset.
 *     The leader of an earlier epoch can outlast its successors
 * @param readableUntilEvent only fetches that were sent before this event can have returned removed records
 * @param fromOffset the lowest offset that can have been removed
 * @param uncommitted the ruling on the loss of a record that only the leader acknowledged
 * @param committed the ruling on the loss of committed data
 * @param inSyncUntilEvent data that was committed before this event was not removed
 * @param reversible whether a later election may have restored the data, so that its survival proves nothing
 */
record Truncation(
        Election election,
        long latestEvent,
        long servedUntilEvent,
        long readableUntilEvent,
        long fromOffset,
        Ruling uncommitted,
        Ruling committed,
        long inSyncUntilEvent,
        boolean reversible) {
    /**
     * Returns whether the truncation can have removed data.
     *
     * @param offset the data's offset, or {@link Event#UNKNOWN_OFFSET}
     * @param writtenAfterEvent index of an event that preceded the write
     * @param detectedEvent index of the event that shows the data gone
     */
    boolean covers(long offset, long writtenAfterEvent, long detectedEvent) {
        return (offset == Event.UNKNOWN_OFFSET || offset >= fromOffset)
                && writtenAfterEvent < latestEvent
                && election.earliestEvent() <= detectedEvent;
    }

    /** Rules on the removal of data that an event showed committed, or that none did ({@link EventIndex#NEVER}). */
    Ruling removalOf(long committedEvent) {
        if (committedEvent == EventIndex.NEVER) {
            return uncommitted;
        }
        return committedEvent < inSyncUntilEvent ? Ruling.FORBIDDEN : committed;
    }

    /** Returns whether the truncation may legally have removed committed data. */
    boolean isLossy() {
        return !committed.isForbidden();
    }
}
