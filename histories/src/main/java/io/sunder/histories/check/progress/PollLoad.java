package io.sunder.histories.check.progress;

import io.sunder.histories.history.read.Event;
import java.util.function.IntFunction;

/**
 * Tracks whether a consumer is busy with a backlog. A consumer returns the records that it has fetched from one
 * partition before those of the next, up to {@code max.poll.records} at a time. If it is slower than the producers, a
 * partition can therefore wait for any length of time.
 *
 * <p>A history does not have that setting. A poll counts as busy if no earlier poll of the consumer has returned more
 * records, and it leaves known records behind in a partition that it has read.
 */
final class PollLoad {
    private int maxRecords;
    private boolean busy;
    private long busyEvent = -1;
    private long busyNanos;

    /** Index of the last poll that had room for further records. */
    private long spareEvent = -1;

    /**
     * Whether the consumer has received a record since its last rebalance. Until then, it may be waiting for a fetch.
     */
    private boolean fetching;

    void rebalanced() {
        fetching = false;
    }

    void polled(Event poll, IntFunction<PartitionActivity> partitions) {
        int records = 0;
        boolean behind = false;
        for (int group = 0; group < poll.groups(); group++) {
            records += poll.groupSize(group);
            long lastOffset = poll.groupLastOffset(group);
            behind |= lastOffset != Event.UNKNOWN_OFFSET
                    && lastOffset < partitions.apply(poll.groupPartition(group)).highestOffset();
        }
        maxRecords = Math.max(maxRecords, records);
        fetching |= records > 0;
        busy = behind && records == maxRecords;
        if (busy) {
            busyEvent = poll.index();
            busyNanos = poll.time();
        } else if (fetching) {
            spareEvent = poll.index();
        }
    }

    /** Returns whether the last poll was busy. */
    boolean isBusy() {
        return busy;
    }

    /** Returns whether the consumer has had busy polls since an event, and none with room for further records. */
    boolean wasAlwaysBusySince(long event) {
        return busyEvent > event && spareEvent < event;
    }

    /** Returns the time of the last busy poll. */
    long busyNanos() {
        return busyNanos;
    }
}
