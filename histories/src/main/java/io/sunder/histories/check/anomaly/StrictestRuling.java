package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Counts records in offset order, and finds the first one with the strictest ruling. A record that is already reported
 * missing counts only if its ruling does not permit the finding.
 */
final class StrictestRuling {
    private final Records records;
    private final ReportedRecords reported;
    private final IntFunction<Ruling> rule;
    private int strictestRow = Records.NONE;
    private Ruling strictest = Ruling.FORBIDDEN;
    private int count;
    private int lastRow = Records.NONE;

    StrictestRuling(Records records, ReportedRecords reported, IntFunction<Ruling> rule) {
        this.records = records;
        this.reported = reported;
        this.rule = rule;
    }

    void add(int row) {
        boolean missing = reported.missing(row);
        Ruling ruling = isFinal() && !missing ? strictest : rule.apply(row);
        if (ruling.isPermitted() && missing) {
            return;
        }
        if (count == 0 || ruling.isStricterThan(strictest)) {
            strictestRow = row;
            strictest = ruling;
        }
        addCounted(1, row);
    }

    /** Returns whether no further record can have a stricter ruling. */
    boolean isFinal() {
        return count > 0 && strictest.isForbidden();
    }

    /** Adds records that are not missing, and that need no ruling because the result {@link #isFinal}. */
    void addCounted(int more, int last) {
        count += more;
        lastRow = last;
    }

    Optional<RuledRecord> result() {
        return count == 0
                ? Optional.empty()
                : Optional.of(new RuledRecord(strictestRow, strictest, count, records.offset(lastRow)));
    }
}
