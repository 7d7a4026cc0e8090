package io.sunder.histories.check.index;

import io.sunder.histories.check.position.ObservedGroup;
import io.sunder.histories.check.position.PartitionCursor;
import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.history.read.Event;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Measures how long one consumer or group waits for the acknowledged records of one partition, from the event that
 * positions it until it seeks or stops polling. Only the first delivery of a record that was sent in that period
 * counts. Older records are a backlog: until the consumer has passed them, each poll that returns some restarts the
 * wait.
 */
public final class ReadDelay {
    private final Waiter consumer;
    private final PartitionCursor cursor;
    private final Records records;
    private final EventTimes times;

    /** The rows from this one on were sent after the consumer was positioned. */
    private final int firstRow;

    /** The rows received, relative to {@link #firstRow}. */
    private final BitSet received = new BitSet(0);

    /** Each wait was the longest when it ended. All are kept, because a harness pause is recorded only afterwards. */
    private final List<Wait> waits = new ArrayList<>(0);

    private long longestNanos;
    private long backlogNanos;

    /** The last poll of the period and the offset that it had reached, once it has ended. */
    private long endEvent;

    private long endNanos;
    private long endOffset;

    /** The record of the current poll that was acknowledged first. */
    private int oldestRow = Records.NONE;

    private long oldestEvent = Long.MAX_VALUE;
    private boolean pollHasBacklog;

    /** An acknowledgement whose time bounds that of later ones, so that most polls need not look up a time. */
    private long datedEvent = Long.MAX_VALUE;

    private long datedNanos;

    /** A consumer or a group, and its last poll. */
    public static final class Waiter {
        /** The name is built on demand, because most waits are discarded before anything needs it. */
        private final Supplier<String> name;

        private final Optional<ObservedGroup> group;
        private long pollEvent = Records.NONE;
        private long pollNanos;

        Waiter(Supplier<String> name, Optional<ObservedGroup> group) {
            this.name = name;
            this.group = group;
        }

        public Optional<ObservedGroup> group() {
            return group;
        }

        void polled(long event, long nanos) {
            pollEvent = event;
            pollNanos = nanos;
        }
    }

    /**
     * One wait for a record.
     *
     * @param pollEvent index of the last poll of the wait
     * @param nanos the length, without harness pauses
     */
    public record Wait(Waiter waiter, int row, long pollEvent, long fromNanos, long toNanos, long nanos) {
        /** Returns, for example, {@code consumer 4} or {@code group orders}. */
        public String consumer() {
            return waiter.name.get();
        }

        public long millis() {
            return TimeUnit.NANOSECONDS.toMillis(nanos);
        }

        /** Returns the part of the wait that precedes a time, without the pauses. */
        private Wait until(long limitNanos, List<HarnessPause> pauses) {
            long end = Math.min(toNanos, limitNanos);
            long length = end - fromNanos - SendWindows.pausedNanos(fromNanos, end, pauses);
            return new Wait(waiter, row, pollEvent, fromNanos, end, length);
        }
    }

    /** Starts a period with an event. */
    ReadDelay(Waiter consumer, PartitionCursor cursor, Records records, EventTimes times, long startEvent) {
        this.consumer = consumer;
        this.cursor = cursor;
        this.records = records;
        this.times = times;
        int row = records.size();
        while (row > 0 && records.invoked(row - 1) > startEvent) {
            row--;
        }
        this.firstRow = row;
    }

    /** Notes a record of the current poll. */
    void received(int row) {
        if (row < firstRow) {
            pollHasBacklog = true;
        } else if (!received.get(row - firstRow)) {
            received.set(row - firstRow);
            if (records.isAcknowledgedOccurrence(row) && records.completed(row) < oldestEvent) {
                oldestEvent = records.completed(row);
                oldestRow = row;
            }
        }
    }

    /** Ends the current poll. */
    void polled(Event poll, List<HarnessPause> pauses) {
        boolean catchingUp = pollHasBacklog && received.isEmpty();
        int row = catchingUp ? firstAcknowledged(poll.index(), any -> true) : oldestRow;
        if (row != Records.NONE && (records.completed(row) < datedEvent || poll.time() - datedNanos > longestNanos)) {
            Wait wait = waited(row, poll.index(), poll.time()).until(Long.MAX_VALUE, pauses);
            datedEvent = records.completed(row);
            datedNanos = wait.fromNanos;
            if (wait.nanos > longestNanos) {
                longestNanos = wait.nanos;
                waits.add(wait);
            }
        }
        if (catchingUp) {
            backlogNanos = poll.time();
        }
        oldestRow = Records.NONE;
        oldestEvent = Long.MAX_VALUE;
        pollHasBacklog = false;
    }

    private Wait waited(int row, long pollEvent, long pollNanos) {
        long fromNanos = Math.max(times.latestNanos(records.completed(row)), backlogNanos);
        return new Wait(consumer, row, pollEvent, fromNanos, pollNanos, pollNanos - fromNanos);
    }

    /**
     * Returns the matching row that was acknowledged first before an event, from the first one that is awaited on, or
     * {@link Records#NONE}.
     */
    private int firstAcknowledged(long beforeEvent, IntPredicate filter) {
        long event = beforeEvent;
        int first = Records.NONE;
        for (int row = firstRow + received.nextClearBit(0);
                row < records.size() && records.invoked(row) < event;
                row++) {
            if (filter.test(row) && records.isAcknowledgedOccurrence(row) && records.completed(row) < event) {
                first = row;
                event = records.completed(
                        row); // only a row that was sent before this can have been acknowledged earlier
            }
        }
        return first;
    }

    /** Reduces the longest wait so far by a pause that has just been recorded. */
    void paused(List<HarnessPause> pauses) {
        longestNanos = waits.stream()
                .mapToLong(wait -> wait.until(Long.MAX_VALUE, pauses).nanos)
                .max()
                .orElse(0);
    }

    /** Keeps a long wait from now on, even if an earlier one was longer. Another fault may be its cause. */
    void faultChanged() {
        longestNanos = Math.min(longestNanos, SendWindows.MIN_WINDOW_NANOS);
    }

    /** Ends the period with the consumer's last poll. */
    void end() {
        endEvent = consumer.pollEvent;
        endNanos = consumer.pollNanos;
        endOffset = cursor.reached();
    }

    /**
     * Returns the waits of an ended period that were the longest so far, including that for a record which never
     * arrived.
     *
     * @param exists whether a row is still in the log
     * @param deletedNanos the time at which the topic was deleted, or {@link Long#MAX_VALUE}
     */
    Stream<Wait> waits(IntPredicate exists, long deletedNanos, List<HarnessPause> pauses) {
        int awaited = endOffset == Event.UNKNOWN_OFFSET
                ? Records.NONE
                : firstAcknowledged(
                        endEvent,
                        row -> records.offset(row) >= endOffset && !received.get(row - firstRow) && exists.test(row));
        return Stream.concat(
                        waits.stream(),
                        awaited == Records.NONE ? Stream.empty() : Stream.of(waited(awaited, endEvent, endNanos)))
                .map(wait -> wait.until(deletedNanos, pauses))
                .filter(wait -> wait.nanos > 0);
    }
}
