package io.sunder.histories.check.index;

import java.util.ArrayList;
import java.util.List;

/**
 * The offset ranges that readers of one partition skipped: within a poll, between two polls, or before their first
 * record. Most gaps are harmless (transaction markers). A visible record inside a gap may appear only later in the
 * history, so all gaps are stored, in columns, until the end.
 */
public final class Gaps {
    /** Where a reader skipped the offsets. */
    public enum Kind {
        /** Between two records of one poll. */
        WITHIN_POLL,
        /** Between two polls of one process, with no assignment in between. */
        BETWEEN_POLLS,
        /** Between two polls of a group member, whose position a rebalance may have moved. */
        BETWEEN_POLLS_OF_GROUP,
        /** Between the start of the log and the first record after a seek to the beginning. */
        FROM_BEGINNING
    }

    private final LongColumn from = new LongColumn();
    private final LongColumn to = new LongColumn();
    private final LongColumn process = new LongColumn();
    private final LongColumn before = new LongColumn();
    private final LongColumn seekEvent = new LongColumn();
    private final LongColumn completed = new LongColumn();
    private final List<Kind> kind = new ArrayList<>();

    void add(Kind gapKind, long reader, long fromOffset, long toOffset, long beforeEvent, long seekIndex, long event) {

        from.add(fromOffset);
        to.add(toOffset);
        process.add(reader);
        before.add(beforeEvent);
        seekEvent.add(seekIndex);
        completed.add(event);
        kind.add(gapKind);
    }

    /**
     * Splits a gap of the current poll if that poll later returns an offset inside it. The backwards step has its own
     * finding.
     */
    void split(long reader, long event, long offset) {
        for (int gap = size() - 1; gap >= 0 && completed.get(gap) == event && process.get(gap) == reader; gap--) {
            if (from.get(gap) < offset && offset < to.get(gap)) {
                add(Kind.WITHIN_POLL, reader, offset, to.get(gap), event, seekEvent.get(gap), event);
                to.set(gap, offset);
                return;
            }
        }
    }

    public int size() {
        return kind.size();
    }

    /** Returns the offset read before the gap, or -1 for a gap at the beginning. */
    public long from(int gap) {
        return from.get(gap);
    }

    /** Returns the offset read after the gap. */
    public long to(int gap) {
        return to.get(gap);
    }

    public long process(int gap) {
        return process.get(gap);
    }

    /** Returns the index of the event that read {@link #from}, or of the seek to the beginning. */
    public long before(int gap) {
        return before.get(gap);
    }

    /** Returns the index of the reader's seek to the beginning, or {@link Records#NONE} if there was none. */
    public long seekEvent(int gap) {
        return seekEvent.get(gap);
    }

    /** Returns the index of the event that read {@link #to}. */
    public long completed(int gap) {
        return completed.get(gap);
    }

    public Kind kind(int gap) {
        return kind.get(gap);
    }
}
