package io.sunder.histories.check;

import java.util.ArrayList;
import java.util.List;

/**
 * Where readers of one key passed over offsets: between two records of one poll, between two polls, or between the
 * beginning and their first record. Most gaps are innocent (transaction markers), and whether an offset inside one holds a
 * visible record may come out only later, so they are kept in columns until the end.
 */
public final class Gaps {
    /** How a reader came to pass over offsets. */
    public enum Kind {
        /** Both ends in one poll. */
        WITHIN_POLL,
        /** The ends in two polls of one process, no assignment between. */
        BETWEEN_POLLS,
        /** The same of a group member, whose position a rebalance may have moved. */
        BETWEEN_POLLS_OF_GROUP,
        /** From the beginning of the log to the first record of a reader that had gone to the beginning. */
        FROM_BEGINNING
    }

    private final LongColumn from = new LongColumn();
    private final LongColumn to = new LongColumn();
    private final LongColumn process = new LongColumn();
    private final LongColumn before = new LongColumn();
    private final LongColumn began = new LongColumn();
    private final LongColumn completed = new LongColumn();
    private final List<Kind> kind = new ArrayList<>();

    void add(Kind gapKind, long reader, long fromOffset, long toOffset, long beforeEvent, long beganAt, long event) {

        from.add(fromOffset);
        to.add(toOffset);
        process.add(reader);
        before.add(beforeEvent);
        began.add(beganAt);
        completed.add(event);
        kind.add(gapKind);
    }

    /**
     * The poll that made the latest gaps came back to an offset inside one of them, so that it did not pass over it: the
     * gap becomes the two that are left. That it came back has a finding of its own.
     */
    void filled(long reader, long event, long offset) {
        for (int gap = size() - 1; gap >= 0 && completed.get(gap) == event && process.get(gap) == reader; gap--) {
            if (from.get(gap) < offset && offset < to.get(gap)) {
                add(Kind.WITHIN_POLL, reader, offset, to.get(gap), event, began.get(gap), event);
                to.set(gap, offset);
                return;
            }
        }
    }

    public int size() {
        return kind.size();
    }

    /** The offset read before the gap; -1 from the beginning. */
    public long from(int gap) {
        return from.get(gap);
    }

    /** The offset read after the gap. */
    public long to(int gap) {
        return to.get(gap);
    }

    public long process(int gap) {
        return process.get(gap);
    }

    /** The event that read {@link #from}, or the assignment that went to the beginning. */
    public long before(int gap) {
        return before.get(gap);
    }

    /** The assignment with which the reader had gone to the beginning, {@link Records#NONE} if it had not. */
    public long began(int gap) {
        return began.get(gap);
    }

    /** The event that read {@link #to}. */
    public long completed(int gap) {
        return completed.get(gap);
    }

    public Kind kind(int gap) {
        return kind.get(gap);
    }
}
