package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.anomaly.PartitionCheck.RuledRecord;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Counts records in offset order, and finds the first one with the strictest ruling. A record that is already reported
 * missing counts only if its ruling does not permit the finding.
 */
final class StrictestRuling {
    private final PartitionCheck partition;
    private final IntFunction<Ruling> rule;
    private int strictestRow = Records.NONE;
    private Ruling strictest = Ruling.FORBIDDEN;
    private int count;
    private int lastRow = Records.NONE;

    StrictestRuling(PartitionCheck partition, IntFunction<Ruling> rule) {
        this.partition = partition;
        this.rule = rule;
    }

    void add(int row) {
        boolean missing = partition.reportedRecords().missing(row);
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
    void addCounted(int records, int last) {
        count += records;
        lastRow = last;
    }

    Optional<RuledRecord> result() {
        return count == 0
                ? Optional.empty()
                : Optional.of(new RuledRecord(
                        strictestRow, strictest, count, partition.records().offset(lastRow)));
    }
}
