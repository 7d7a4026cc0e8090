package io.sunder.histories.check.position;

import io.sunder.histories.history.read.Event;

/**
 * How far a consumer with manual assignment, or a whole group, has come in one partition. Unlike a
 * {@link ConsumerPosition}, it outlasts seeks and rebalances, and passes from one member to the next.
 */
public final class PartitionCursor {
    final int partition;
    boolean started;
    long next = Event.UNKNOWN_OFFSET;
    long reached = Event.UNKNOWN_OFFSET;

    PartitionCursor(int partition) {
        this.partition = partition;
    }

    public int partition() {
        return partition;
    }

    /**
     * Returns the offset after the last delivery, or that of a later seek or rebalance. It is
     * {@link Event#UNKNOWN_OFFSET} before any of these, and {@link Long#MAX_VALUE} after records without offsets.
     */
    public long next() {
        return next;
    }

    /** Returns the highest offset that it has had since it started, or {@link Event#UNKNOWN_OFFSET}. */
    public long reached() {
        return reached;
    }

    /** Returns the value of {@link #next} after a delivery that ends with an offset. */
    public static long after(long lastOffset) {
        return lastOffset == Event.UNKNOWN_OFFSET || lastOffset == Long.MAX_VALUE ? Long.MAX_VALUE : lastOffset + 1;
    }

    /** The members of a share group receive records in any order. */
    void delivered(long lastOffset, boolean inOrder) {
        next = inOrder ? after(lastOffset) : Math.max(next, after(lastOffset));
        reached = lastOffset == Event.UNKNOWN_OFFSET ? reached : Math.max(reached, lastOffset + 1);
    }
}
