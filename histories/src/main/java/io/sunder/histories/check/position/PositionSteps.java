package io.sunder.histories.check.position;

import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.OpenOperation;
import io.sunder.histories.history.read.TruncatedPosition;

/**
 * Receives the steps that a {@link PositionTracker} finds, in the order of the history. During a step, a position is
 * still the one from which the step leads. Events are reused, so a receiver must copy what it keeps.
 */
public interface PositionSteps {
    /** A consumer has a new assignment or subscription, or the event is the first that shows it to be a member. */
    default void assigned(TrackedConsumer consumer, Event event) {}

    /** A consumer gives up its assignment or leaves its group, because it gets another one or has terminated. */
    default void left(TrackedConsumer consumer) {}

    /** The group has assigned partitions to a member, or revoked them. */
    default void rebalanced(TrackedConsumer member, Event event) {}

    /** A consumer or its group begins to read a partition after an event, or begins again after a seek. */
    default void started(TrackedConsumer consumer, PartitionCursor cursor, long event) {}

    /** A consumer no longer has a partition, or its group seeks. */
    default void ended(TrackedConsumer consumer, PartitionCursor cursor) {}

    /** A poll has completed, which may be part of a transaction. The steps of its records follow. */
    default void polled(TrackedConsumer consumer, Event event, OpenOperation operation) {}

    /**
     * A member of a consumer group continues at an offset, as a poll or a rebalance shows.
     *
     * @param movable whether a rebalance may have occurred since its position was last seen
     */
    default void continued(TrackedConsumer member, ConsumerPosition at, long offset, boolean movable, Event event) {}

    /** A poll has returned the records of one {@linkplain Event#groups group}. Their jumps follow. */
    default void received(TrackedConsumer consumer, ConsumerPosition at, Event poll, int group, long invokeEvent) {}

    /** A record does not follow the position. The members of a share group make no jumps. */
    default void jumped(TrackedConsumer consumer, ConsumerPosition at, Jump jump, Event poll) {}

    /** A consumer has not returned to the start of its aborted reads; {@code movable} is as in {@link #continued}. */
    default void skippedRetry(
            TrackedConsumer consumer, ConsumerPosition at, SkippedRetry skip, boolean movable, Event poll) {}

    /**
     * A consumer has reported that the log was truncated below its position.
     *
     * @param lastOffset the last offset that it had received, or {@link Event#UNKNOWN_OFFSET} for a member that has
     *     received nothing since it took over the position of its group
     */
    default void truncated(
            TrackedConsumer consumer, ConsumerPosition at, TruncatedPosition reported, long lastOffset, Event poll) {}

    /**
     * A step forwards over offsets, or back.
     *
     * @param from the offset before the position, or -1 at the beginning
     * @param fromEvent index of the poll or the seek that led to the position
     * @param to the offset of the record
     * @param place the number of the record in its event
     */
    record Jump(long from, long fromEvent, long to, int place, boolean withinPoll) {
        public boolean isBack() {
            return to <= from;
        }
    }

    /**
     * The offsets from {@code from} (inclusive) to {@code to} (exclusive) of aborted reads, which a consumer did not
     * read again although it had rewound, or had to.
     *
     * @param furthest the highest position that it may have had after the abort
     * @param furthestEvent index of the event that showed that position
     * @param offset the offset at which it continued, at least {@code to}
     * @param event index of the poll that returned it
     */
    record SkippedRetry(
            long process,
            long from,
            long to,
            long abortEvent,
            long furthest,
            long furthestEvent,
            long offset,
            long event) {}
}
