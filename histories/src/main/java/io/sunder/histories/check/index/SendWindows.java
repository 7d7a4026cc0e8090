package io.sunder.histories.check.index;

import io.sunder.histories.history.event.NemesisEvent.HarnessPause;
import io.sunder.histories.verdict.Verdict.Availability;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongLists;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the periods in which sends to a partition were attempted but not acknowledged. A window opens with the first
 * attempt after the last acknowledgement, or with that acknowledgement if other sends are in flight. It closes with the
 * next acknowledgement, or with the last failure if no attempt follows within a second.
 */
public final class SendWindows {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final long CLOSED = -1;
    private static final long MAX_IDLE_NANOS = 1_000_000_000L;
    /** Time that clients need to reconnect after the harness was paused. It does not count as unavailability. */
    private static final long CLIENT_RECOVERY_NANOS = 10_000_000_000L;

    /** Minimum length of a stored window. */
    static final long MIN_WINDOW_NANOS = 100_000_000L;

    private final LongArrayList bounds = new LongArrayList();
    private long openedAt = CLOSED;
    private long lastEnd;
    private long inFlight;
    private long longestNanos;
    private boolean attempted;
    /** Whether any event of a send has a time. Those of a plain list are all at time 0. */
    private boolean timed;

    void attempt(long time) {
        if (openedAt != CLOSED && inFlight == 0 && time - lastEnd > MAX_IDLE_NANOS) {
            close(lastEnd);
        }
        if (openedAt == CLOSED) {
            openedAt = time;
        }
        inFlight++;
        attempted = true;
        timed |= time > 0;
    }

    void acknowledged(long time) {
        timed |= time > 0;
        inFlight--;
        close(time);
        if (inFlight > 0) {
            openedAt = time;
        }
    }

    void failed(long time) {
        timed |= time > 0;
        inFlight--;
        lastEnd = time;
    }

    /** Closes the open window at the end of the history. Sends that never completed count as in flight until then. */
    void end(long time) {
        if (openedAt != CLOSED) {
            close(inFlight > 0 ? time : lastEnd);
        }
    }

    private void close(long time) {
        long length = openedAt == CLOSED ? 0 : time - openedAt;
        longestNanos = Math.max(longestNanos, length);
        if (length >= MIN_WINDOW_NANOS) {
            bounds.add(openedAt);
            bounds.add(time);
        }
        openedAt = CLOSED;
    }

    /** Returns whether any send was attempted, and the history has times for the sends. */
    public boolean attempted() {
        return attempted && timed;
    }

    /**
     * Returns the availability for sends, listing the windows that exceed the limit. Harness pauses, and the time that
     * clients need to recover from them, do not count towards a window's length.
     */
    public Availability availability(long limitMs, List<HarnessPause> harnessPauses) {
        List<Availability.Window> windows = new ArrayList<>();
        long longest = harnessPauses.isEmpty() ? longestNanos : 0;
        for (int i = 0; i < bounds.size(); i += 2) {
            long from = bounds.getLong(i);
            long to = bounds.getLong(i + 1);
            long length = to - from - pausedNanos(from, to, harnessPauses);
            longest = Math.max(longest, length);
            if (length > limitMs * NANOS_PER_MS) {
                windows.add(new Availability.Window(from / NANOS_PER_MS, to / NANOS_PER_MS));
            }
        }
        return new Availability(longest / NANOS_PER_MS, windows);
    }

    /** Returns the start and the end of each window of at least 100 ms, in nanoseconds. */
    public LongList bounds() {
        return LongLists.unmodifiable(bounds);
    }

    /** Returns the part of a period that harness pauses, and the recovery from them, take up. */
    public static long pausedNanos(long from, long to, List<HarnessPause> harnessPauses) {
        long sum = 0;
        long counted = from;
        for (HarnessPause pause : harnessPauses) {
            long end = Math.min(to, pause.to() + CLIENT_RECOVERY_NANOS);
            sum += Math.max(0, end - Math.max(counted, pause.from()));
            counted = Math.max(counted, end);
        }
        return sum;
    }
}
