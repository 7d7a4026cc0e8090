package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.index.Gaps;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.verdict.RecordCounts;
import java.util.Comparator;

/**
 * Counts what became of every acknowledged record of a partition. The count does not depend on who had read a record, or
 * under which kind of anomaly its loss is listed. A lost record that no checker has reported as missing gets a finding.
 */
public final class Durability {
    /** What became of a record. If it has several copies, the first of their fates in this order applies. */
    private enum Fate {
        SERVED,
        UNDECIDED,
        LOST,
        /** Retention, compaction or a requested deletion was entitled to remove it. */
        DELETED
    }

    private final PartitionCheck partition;
    private final Records records;
    private final ReportedRecords reported;
    private final PartitionFindings found;

    private Durability(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.reported = partition.reportedRecords();
        this.found = new PartitionFindings(partition, report);
    }

    /** Call this after the checkers that find missing records. */
    public static void check(PartitionCheck partition, Report report) {
        report.add(new Durability(partition, report).count());
    }

    private RecordCounts count() {
        long acknowledged = 0;
        RecordCounts missing = RecordCounts.NONE;
        for (int row = 0; row < records.size(); row++) {
            if (records.acked(row) && !records.isCopy(row)) {
                acknowledged++;
                Fate fate = records.duplicated(row) ? fateOfCopies(row) : fate(row);
                if (fate == Fate.UNDECIDED) {
                    missing = missing.plus(new RecordCounts(0, 0, 0, 1));
                } else if (fate == Fate.LOST) {
                    boolean read = records.occurrences(row).intStream().anyMatch(records::wasRead);
                    missing = missing.plus(new RecordCounts(0, 1, read ? 1 : 0, 0));
                    reportIfUnreported(row);
                }
            }
        }
        return missing.plus(new RecordCounts(acknowledged, 0, 0, 0));
    }

    /** A copy that was rightly deleted was not lost, whatever became of the others. */
    private Fate fateOfCopies(int row) {
        return records.occurrences(row)
                .intStream()
                .mapToObj(this::fate)
                .map(fate -> fate == Fate.DELETED ? Fate.SERVED : fate)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Fate fate(int row) {
        if (partition.evidence().survived(row)) {
            return Fate.SERVED;
        }
        return partition
                .finalRead()
                .filter(read -> records.completed(row) < read.requestEvent())
                .map(read -> fateIn(read, row))
                .orElseGet(() -> fateWithoutFinalRead(row));
    }

    private Fate fateIn(PartitionFinalRead read, int row) {
        long offset = records.offset(row);
        if (records.lastRead(row) > read.requestEvent() && !reported.lost(row)) {
            // Another consumer may still return a truncated record, so two records can be read at an offset that late.
            return isContested(row, read.requestEvent()) ? Fate.UNDECIDED : Fate.SERVED;
        }
        if (offset >= read.targetOffset()) {
            // A record that nothing has replaced may still be in the log, behind an open transaction or unreplicated.
            boolean mayBePending = !reported.lost(row)
                    || (!records.conflicting(row)
                            && records.wasRead(row)
                            && !partition.rules().endOffsets().heldBack(read).isForbidden());
            return mayBePending && !partition.hasViolation(row) ? Fate.UNDECIDED : Fate.LOST;
        }
        if (reported.lost(row) || records.rowsAt(offset).intStream().anyMatch(partition.evidence()::survived)) {
            return Fate.LOST;
        }
        return ofDeletion(partition.rules().cleanup().deletion(row, Gaps.Kind.FROM_BEGINNING, read.responseEvent()));
    }

    /** Returns whether another record that is not known to be lost was read at the same offset after an event. */
    private boolean isContested(int row, long event) {
        return records.conflicting(row)
                && records.rowsAt(records.offset(row))
                        .intStream()
                        .anyMatch(other -> other != row && records.lastRead(other) > event && !reported.lost(other));
    }

    private static Fate ofDeletion(Ruling deletion) {
        return switch (deletion.answer()) {
            case PERMITTED -> Fate.DELETED;
            case UNDECIDED -> Fate.UNDECIDED;
            case FORBIDDEN -> Fate.LOST;
        };
    }

    /** A history that requires no final read, such as an imported one, shows that a record was served by any read. */
    private Fate fateWithoutFinalRead(int row) {
        if (reported.missing(row)) {
            return reported.lost(row) ? Fate.LOST : reported.mayBeLost(row) ? Fate.UNDECIDED : Fate.DELETED;
        }
        if (partition.history().wasDeletedOnRequest(partition.number())) {
            return Fate.DELETED;
        }
        boolean awaitsFinalRead =
                partition.history().requiresFinalRead() && partition.finalRead().isEmpty();
        return records.wasRead(row) && !awaitsFinalRead && !isContested(row, records.lastRead(row))
                ? Fate.SERVED
                : Fate.UNDECIDED;
    }

    private void reportIfUnreported(int row) {
        if (records.occurrences(row).intStream().allMatch(reported::missing)) {
            return;
        }
        long detectedEvent = partition
                .finalRead()
                .map(PartitionFinalRead::responseEvent)
                .orElse(partition.history().summary().events() - 1);
        Ruling ruling = partition.losses().ofVisibleRecord(row, detectedEvent);
        found.addConsequence(
                LostWrites.kind(ruling),
                ruling,
                () -> LostWrites.evidence(found, row, ", but it is no longer in the log", detectedEvent));
    }
}
