package io.sunder.histories.check;

import io.sunder.histories.check.GroupProgress.OffsetRanges;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The records of a partition that already have a finding. One cause should produce one finding, so {@link Checkers} run
 * in order of precedence, each marks the records that it reported, and later checkers skip them.
 *
 * <ol>
 * <li>A <em>missing</em> record (lost, vanished, or in a torn transaction) is not also reported as skipped, stale
 *     or out of order, and its replacement is not a conflict. A record <em>deleted</em> by the cleanup policy is also
 *     missing, but deletion never reuses an offset, so a conflict at its offset is still reported.
 * <li>A <em>misplaced</em> record, whose offset contradicts the send order, is not also reported for the order of its
 *     producer or operation, and creates no dependency edge.
 * <li>A record that was <em>read early</em>, before its transaction requested the commit, creates no dependency edge
 *     either.
 * <li>A record that a group <em>skipped</em> is not also reported as lost processing.
 * </ol>
 */
final class ReportedRecords {
    private final BitSet missing = new BitSet(0);
    private final BitSet deleted = new BitSet(0);
    private final BitSet misplaced = new BitSet(0);
    private final BitSet readEarly = new BitSet(0);
    private final Map<GroupProgress, OffsetRanges> skipped = new HashMap<>(0);

    boolean missing(int row) {
        return missing.get(row);
    }

    /** Returns whether the record is missing and the cleanup policy does not explain that. */
    boolean lost(int row) {
        return missing.get(row) && !deleted.get(row);
    }

    boolean misplaced(int row) {
        return misplaced.get(row);
    }

    boolean readEarly(int row) {
        return readEarly.get(row);
    }

    boolean skipped(GroupProgress group, long offset) {
        return skipped.containsKey(group) && skipped.get(group).has(offset);
    }

    void addMissing(int row, boolean byPolicy) {
        missing.set(row);
        if (byPolicy) {
            deleted.set(row);
        }
    }

    void addMisplaced(int row) {
        misplaced.set(row);
    }

    void addReadEarly(int row) {
        readEarly.set(row);
    }

    /** Records that a group skipped the offsets from {@code from} (inclusive) to {@code to} (exclusive). */
    void addSkipped(GroupProgress group, long from, long to) {
        skipped.computeIfAbsent(group, g -> new OffsetRanges()).add(from, to);
    }

    /** Adds the records that another checker reported. */
    void add(ReportedRecords more) {
        missing.or(more.missing);
        deleted.or(more.deleted);
        misplaced.or(more.misplaced);
        readEarly.or(more.readEarly);
        skipped.putAll(more.skipped); // only one checker reports groups
    }
}
