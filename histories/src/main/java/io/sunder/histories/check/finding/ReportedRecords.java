package io.sunder.histories.check.finding;

import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.OffsetRanges;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The records of a partition that already have a finding. One cause should produce one finding, so the checkers run in
 * order of precedence, and each marks the records that it reported.
 *
 * <p>Only a violation suppresses another violation. A record with a <em>violation</em> is skipped by later checkers. A
 * <em>missing</em> record without one is ruled on again, and only the consequences that are permitted too are omitted.
 *
 * <ul>
 *   <li>A missing record was <em>lost</em> unless the cleanup policy deleted it. A deleted record still proves order.
 *   <li>A record that was <em>read early</em>, before its transaction requested the commit, creates no dependency edge.
 *   <li>A record that a group illegally <em>skipped</em> is not also reported as lost processing.
 * </ul>
 */
public final class ReportedRecords {
    private final BitSet violations = new BitSet(0);
    private final BitSet missing = new BitSet(0);
    private final BitSet deleted = new BitSet(0);

    private final BitSet readEarly = new BitSet(0);
    private final Map<GroupProgress, OffsetRanges> skipped = new HashMap<>(0);

    public boolean missing(int row) {
        return missing.get(row);
    }

    /** Returns whether the record is missing and the cleanup policy does not explain that. */
    public boolean lost(int row) {
        return missing.get(row) && !deleted.get(row);
    }

    public boolean hasViolation(int row) {
        return violations.get(row);
    }

    /** Records the class of a finding on a record. */
    public void add(int row, AnomalyClass anomalyClass) {
        if (anomalyClass == AnomalyClass.VIOLATION) {
            violations.set(row);
        }
    }

    public boolean readEarly(int row) {
        return readEarly.get(row);
    }

    public boolean skipped(GroupProgress group, long offset) {
        return skipped.containsKey(group) && skipped.get(group).has(offset);
    }

    /** Marks a record as missing. {@code deletion} is the class that its removal by the cleanup policy would have. */
    public void addMissing(int row, AnomalyClass deletion) {
        missing.set(row);
        if (deletion != AnomalyClass.VIOLATION) {
            deleted.set(row);
        }
    }

    public void addReadEarly(int row) {
        readEarly.set(row);
    }

    /** Records that a group skipped the offsets from {@code from} (inclusive) to {@code to} (exclusive). */
    public void addSkipped(GroupProgress group, long from, long to) {
        skipped.computeIfAbsent(group, g -> new OffsetRanges()).add(from, to);
    }

    /** Adds the records that another checker reported. */
    public void add(ReportedRecords more) {
        violations.or(more.violations);
        missing.or(more.missing);
        deleted.or(more.deleted);

        readEarly.or(more.readEarly);
        skipped.putAll(more.skipped); // only one checker reports groups
    }
}
