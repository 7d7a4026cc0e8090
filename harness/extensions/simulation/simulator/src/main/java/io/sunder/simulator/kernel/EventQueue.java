package io.sunder.simulator.kernel;

import java.util.TreeSet;

/** The pending events of a simulation, and its clock. Events with the same time run in the order of scheduling. */
final class EventQueue {
    /** An action that is pending at most once, and can be moved to another time. */
    static final class Entry {
        private final Runnable action;
        private long timeNanos;
        private long sequence;
        private boolean pending;

        Entry(Runnable action) {
            this.action = action;
        }
    }

    private final TreeSet<Entry> entries = new TreeSet<>(EventQueue::compare);
    private long nowNanos;
    private long sequence;

    private static int compare(Entry first, Entry second) {
        return first.timeNanos != second.timeNanos
                ? Long.compare(first.timeNanos, second.timeNanos)
                : Long.compare(first.sequence, second.sequence);
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Schedules an entry after a delay, unless it is already pending for an earlier time. */
    void schedule(Entry entry, long delayNanos) {
        long timeNanos = nowNanos + Math.max(0, delayNanos);
        if (entry.pending && entry.timeNanos <= timeNanos) {
            return;
        }
        cancel(entry);
        entry.timeNanos = timeNanos;
        entry.sequence = sequence++;
        entry.pending = true;
        entries.add(entry);
    }

    void cancel(Entry entry) {
        if (entry.pending) {
            entries.remove(entry);
            entry.pending = false;
        }
    }

    /** Advances the clock to the next event and runs it. Returns false if there is none. */
    boolean runNext() {
        Entry entry = entries.pollFirst();
        if (entry == null) {
            return false;
        }
        entry.pending = false;
        nowNanos = entry.timeNanos;
        entry.action.run();
        return true;
    }

    void clear() {
        entries.clear();
    }
}
