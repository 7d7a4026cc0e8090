package io.sunder.histories.check;

import io.sunder.histories.check.PartitionFindings.AnomalyEvidence;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Optional;

/**
 * Detects {@code inconsistent-offsets}: two values were read or acknowledged at one offset. There is one finding per
 * offset, unless one of the records was lost; that is reported as a lost write or a vanished read instead.
 *
 * <p>Also detects {@code duplicate}: one value is at two offsets or, in a history without offsets, is returned twice to
 * one reader. There is one finding per value, unless another value was observed at one of its offsets; that is reported
 * as a conflict instead.
 */
final class OffsetConflicts {
    private final PartitionCheck partition;
    private final Records records;
    private final PartitionFindings found;

    private OffsetConflicts(PartitionCheck partition) {
        this.partition = partition;
        this.records = partition.records();
        this.found = new PartitionFindings(partition);
    }

    static PartitionFindings check(PartitionCheck partition) {
        OffsetConflicts check = new OffsetConflicts(partition);
        for (Records.Conflict conflict : check.records.conflicts()) {
            if (!partition.reportedRecords().lost(conflict.row())
                    && !partition.reportedRecords().lost(conflict.otherRow())) {
                check.found.addAnomaly(
                        AnomalyKind.INCONSISTENT_OFFSETS, check.clause(conflict), () -> check.evidence(conflict));
            }
        }
        partition.index().readTwice().forEach(check::readTwice);
        for (Records.SecondOffset second : check.records.secondOffsets()) {
            if (!check.records.conflicting(second.row())) {
                check.duplicate(second);
            }
        }
        return check.found;
    }

    /**
     * Returns the clause that allows a conflict. A record that was only acknowledged may be lost and its offset reused
     * if the contract allows that loss. If both records were read at the offset, both were committed. A copy read at
     * another offset proves nothing: a retry writes a second copy, and the producer receives the offset of the last.
     */
    private Optional<String> clause(Records.Conflict conflict) {
        int a = conflict.row();
        int b = conflict.otherRow();
        if (records.wasReadAt(a, conflict.offset()) && records.wasReadAt(b, conflict.offset())) {
            int older = records.firstSeen(a) <= records.firstSeen(b) ? a : b;
            return partition
                    .allowances()
                    .lossOfCommitted(records.firstSeen(older), conflict.event())
                    .or(() -> partition
                            .allowances()
                            .delayedTruncation(older, conflict.offset(), records.firstSeen(older), conflict.event()));
        }
        int unread = records.wasReadAt(a, conflict.offset()) ? b : a;
        long detectedEvent = Math.max(confirmedEvent(a), confirmedEvent(b));
        return partition.allowances().loss(unread, conflict.offset(), records.completed(unread), detectedEvent);
    }

    private long confirmedEvent(int row) {
        return records.acked(row) ? records.completed(row) : records.firstRead(row);
    }

    private long acknowledged(int row) {
        return records.acked(row) ? records.completed(row) : Records.NONE;
    }

    private AnomalyEvidence evidence(Records.Conflict conflict) {
        int a = conflict.row();
        int b = conflict.otherRow();
        return found.evidence(
                conflict.offset(),
                a,
                "offset " + conflict.offset() + " of " + partition.name() + " holds two values: "
                        + describeObservation(a, conflict) + ", and " + describeObservation(b, conflict),
                acknowledged(a),
                records.firstRead(a),
                acknowledged(b),
                records.firstRead(b),
                conflict.event());
    }

    /** Describes how a value was observed. It may have been acknowledged or read at another offset first. */
    private String describeObservation(int row, Records.Conflict conflict) {
        String where = records.wasReadAt(row, conflict.offset()) ? "read in " : "read at another offset in ";
        String read = records.wasRead(row) ? where + partition.at(records.firstRead(row)) : "";
        String acked = records.acked(row) ? "acknowledged in " + partition.at(records.completed(row)) : "";
        String elsewhere = records.offset(row) == conflict.offset()
                ? ""
                : ", first observed at offset " + records.offset(row)
                        + (row == conflict.otherRow()
                                ? ", and at this offset in " + partition.at(conflict.event())
                                : "");
        return "value " + partition.value(row) + " was " + acked + (acked.isEmpty() || read.isEmpty() ? "" : " and ")
                + read + elsewhere;
    }

    private void duplicate(Records.SecondOffset second) {
        int row = second.row();
        long first = records.firstSeen(row);
        Optional<String> clause = partition
                .allowances()
                .duplicate(row, second.event())
                .or(() -> partition.allowances().lossOfCommitted(Math.min(first, second.event()), second.event()));
        found.addAnomaly(
                AnomalyKind.DUPLICATE,
                clause,
                () -> found.evidence(
                                second.offset(),
                                row,
                                "value " + partition.value(row) + " is at two offsets of " + partition.name() + ": "
                                        + records.offset(row) + " (" + partition.at(first) + ") and " + second.offset()
                                        + " ("
                                        + partition.at(second.event()) + ")",
                                records.invoked(row),
                                acknowledged(row),
                                records.firstRead(row),
                                second.event())
                        .withContext(
                                records.invoked(row) == Records.NONE ? first : records.invoked(row),
                                records.completed(row) == Records.NONE ? second.event() : records.completed(row)));
    }

    private void readTwice(PartitionIndex.ReadTwice twice) {
        if (twice.ofGroup()) {
            found.note(
                    AnomalyKind.REDELIVERY,
                    Optional.of("a group may redeliver a record after a rebalance"),
                    () -> evidence(twice));
        } else {
            found.addAnomaly(
                    AnomalyKind.DUPLICATE,
                    partition.allowances().duplicate(twice.row(), twice.event()),
                    () -> evidence(twice));
        }
    }

    private AnomalyEvidence evidence(PartitionIndex.ReadTwice twice) {
        long first = records.firstRead(twice.row());
        String text = "value " + partition.value(twice.row()) + " of " + partition.name() + " was delivered to process "
                + twice.process() + " twice (first " + partition.at(first) + ", then " + partition.at(twice.event())
                + "); the history has no offsets";
        return found.evidence(Event.UNKNOWN_OFFSET, twice.row(), text, first, twice.event());
    }
}
