package io.sunder.histories.check.timeline;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * Maps event indexes to times without storing every time. All times of a small history are stored. For a large one,
 * every 64th event and one event in every 20 ms are stored, and the others are interpolated. The result is accurate to
 * 20 ms, and is used only for explanations, for progress, and for settings that are times.
 */
public final class EventTimes {
    private static final int EXACT_EVENTS = 4096;
    private static final int MAX_MILLISECONDS = 1 << 20;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final int STEP = 64;
    private static final long MAX_SAMPLE_INTERVAL_NANOS = 20_000_000;

    private final LongArrayList indexes = new LongArrayList();
    private final LongArrayList times = new LongArrayList();

    /**
     * Each millisecond in which an event happened, and its first event, so that texts have the times of the history.
     */
    private final LongArrayList milliseconds = new LongArrayList();

    private final LongArrayList firstOfMillisecond = new LongArrayList();
    private long events;
    private long lastTime;

    public void add(long index, long time) {
        if (events < EXACT_EVENTS
                || events % STEP == 0
                || time - times.getLong(times.size() - 1) > MAX_SAMPLE_INTERVAL_NANOS) {
            indexes.add(index);
            times.add(time);
        }
        long millisecond = (time + NANOS_PER_MILLI / 2) / NANOS_PER_MILLI;
        int count = milliseconds.size();
        if (count == 0 || (count < MAX_MILLISECONDS && milliseconds.getLong(count - 1) != millisecond)) {
            milliseconds.add(millisecond);
            firstOfMillisecond.add(index);
        }
        events++;
        lastTime = time;
    }

    /** Returns the time of the last event in nanoseconds since start, or 0 for an empty history. */
    public long lastTime() {
        return lastTime;
    }

    /** Returns the approximate time of an event, in nanoseconds since start. */
    public long time(long index) {
        if (indexes.isEmpty()) {
            return 0;
        }
        int found = floor(indexes, index);
        if (found < 0) {
            return times.getLong(0);
        }
        long base = times.getLong(found);
        if (found + 1 == indexes.size() || indexes.getLong(found) == index) {
            return indexes.getLong(found) == index ? base : lastTime;
        }
        double share =
                (double) (index - indexes.getLong(found)) / (indexes.getLong(found + 1) - indexes.getLong(found));
        return base + (long) (share * Math.min(MAX_SAMPLE_INTERVAL_NANOS, times.getLong(found + 1) - base));
    }

    /** Returns the time that {@link #describe} gives for an event, in nanoseconds since start. */
    public long describedNanos(long event) {
        int found = floor(firstOfMillisecond, event);
        return found < 0 || found == MAX_MILLISECONDS - 1 ? time(event) : milliseconds.getLong(found) * NANOS_PER_MILLI;
    }

    /** Returns a lower bound of the time of an event, in nanoseconds since start. */
    public long earliestNanos(long index) {
        return indexes.isEmpty() ? 0 : times.getLong(Math.max(0, floor(indexes, index)));
    }

    /** Returns an upper bound of the time of an event, in nanoseconds since start. */
    public long latestNanos(long index) {
        int found = floor(indexes, index);
        if (found < 0 || indexes.getLong(found) == index) {
            return earliestNanos(index);
        }
        long nextNanos = found + 1 == indexes.size() ? lastTime : times.getLong(found + 1);
        return Math.min(nextNanos, times.getLong(found) + MAX_SAMPLE_INTERVAL_NANOS);
    }

    /** Returns the approximate number of events up to a time. */
    public long eventsUntil(long nanos) {
        int found = floor(times, nanos);
        return found < 0 ? 0 : indexes.getLong(found) + 1;
    }

    /** Returns whether time passes in the history, which it does not if the events have no times. */
    public boolean advances() {
        return !times.isEmpty() && lastTime > times.getLong(0);
    }

    /** Returns the position of the last sample at or before an event index, or -1 if there is none. */
    private static int floor(LongArrayList indexes, long index) {
        return BinarySearch.countAtMost(indexes, index) - 1;
    }

    /** Formats nanoseconds as seconds with three decimals, for example {@code 12.400 s}. */
    public static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos, 9).setScale(3, RoundingMode.HALF_UP).toPlainString() + " s";
    }

    /** Describes an event, for example {@code event 40 at 3.204 s}. Late in a long history, it is {@code at about}. */
    public String describe(long event) {
        boolean exact = floor(firstOfMillisecond, event) != MAX_MILLISECONDS - 1;
        return "event " + event + (exact ? " at " : " at about ") + seconds(describedNanos(event));
    }
}
