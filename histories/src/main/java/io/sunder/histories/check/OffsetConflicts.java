package io.sunder.histories.check;

import io.sunder.histories.check.KeyFindings.AnomalyEvidence;
import io.sunder.histories.history.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Optional;

/**
 * {@code inconsistent-offsets}: two values seen or acknowledged at one offset. One finding per offset, and none where one
 * of the two was lost: that is a lost write or a vanished read, whatever took its place.
 *
 * <p>{@code duplicate}: one value at two offsets, or, where nobody tells offsets, handed out twice to one reader. One
 * finding per value, and none where another value was seen at one of its offsets: then it moved, and that is the finding.
 */
final class OffsetConflicts {
    private final KeyCheck key;
    private final Records records;
    private final KeyFindings found;

    private OffsetConflicts(KeyCheck key) {
        this.key = key;
        this.records = key.records();
        this.found = new KeyFindings(key);
    }

    static KeyFindings check(KeyCheck key) {
        OffsetConflicts check = new OffsetConflicts(key);
        for (Records.Conflict conflict : check.records.conflicts()) {
            if (!key.explained().lost(conflict.row()) && !key.explained().lost(conflict.otherRow())) {
                check.found.judged(
                        AnomalyKind.INCONSISTENT_OFFSETS, check.clause(conflict), () -> check.evidence(conflict));
            }
        }
        key.index().readTwice().forEach(check::readTwice);
        for (Records.Second second : check.records.seconds()) {
            if (!check.records.conflicting(second.row())) {
                check.duplicate(second);
            }
        }
        return check.found;
    }

    /**
     * A record that was only acknowledged may have been lost, and its offset used again, as far as the contract allows
     * the loss of an acknowledged record. Two records that were both read there were both committed. A copy that was
     * read elsewhere proves nothing: a retry writes one, and the sender is told of the last.
     */
    private Optional<String> clause(Records.Conflict conflict) {
        int a = conflict.row();
        int b = conflict.otherRow();
        if (records.wasReadAt(a, conflict.offset()) && records.wasReadAt(b, conflict.offset())) {
            int older = records.firstSeen(a) <= records.firstSeen(b) ? a : b;
            return key.allowances()
                    .lossOfCommitted(records.firstSeen(older), conflict.event())
                    .or(() -> key.allowances()
                            .lossHeardOfLate(older, conflict.offset(), records.firstSeen(older), conflict.event()));
        }
        int unread = records.wasReadAt(a, conflict.offset()) ? b : a;
        long shown = Math.max(told(a), told(b));
        return key.allowances().loss(unread, conflict.offset(), records.completed(unread), shown);
    }

    private long told(int row) {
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
                "offset " + conflict.offset() + " of " + key.name() + " holds two values: " + seen(a, conflict)
                        + ", and " + seen(b, conflict),
                acknowledged(a),
                records.firstRead(a),
                acknowledged(b),
                records.firstRead(b),
                conflict.event());
    }

    /** A value may have been acknowledged or read at another offset first, and met at this one only later. */
    private String seen(int row, Records.Conflict conflict) {
        String where = records.wasReadAt(row, conflict.offset()) ? "read in " : "read at another offset in ";
        String read = records.wasRead(row) ? where + key.at(records.firstRead(row)) : "";
        String acked = records.acked(row) ? "acknowledged in " + key.at(records.completed(row)) : "";
        String elsewhere = records.offset(row) == conflict.offset()
                ? ""
                : ", at first at offset " + records.offset(row)
                        + (row == conflict.otherRow() ? ", and met here in " + key.at(conflict.event()) : "");
        return "value " + key.value(row) + " was " + acked + (acked.isEmpty() || read.isEmpty() ? "" : " and ") + read
                + elsewhere;
    }

    private void duplicate(Records.Second second) {
        int row = second.row();
        long first = records.firstSeen(row);
        Optional<String> clause = key.allowances()
                .duplicate(row, second.event())
                .or(() -> key.allowances().lossOfCommitted(Math.min(first, second.event()), second.event()));
        found.judged(
                AnomalyKind.DUPLICATE,
                clause,
                () -> found.evidence(
                                second.offset(),
                                row,
                                "value " + key.value(row) + " is at two offsets of " + key.name() + ": "
                                        + records.offset(row) + " (" + key.at(first) + ") and " + second.offset() + " ("
                                        + key.at(second.event()) + ")",
                                records.invoked(row),
                                acknowledged(row),
                                records.firstRead(row),
                                second.event())
                        .around(
                                records.invoked(row) == Records.NONE ? first : records.invoked(row),
                                records.completed(row) == Records.NONE ? second.event() : records.completed(row)));
    }

    private void readTwice(KeyIndex.ReadTwice twice) {
        if (twice.ofGroup()) {
            found.note(
                    AnomalyKind.REDELIVERY,
                    Optional.of("a group may hand out a record again after a rebalance"),
                    () -> evidence(twice));
        } else {
            found.judged(
                    AnomalyKind.DUPLICATE,
                    key.allowances().duplicate(twice.row(), twice.event()),
                    () -> evidence(twice));
        }
    }

    private AnomalyEvidence evidence(KeyIndex.ReadTwice twice) {
        long first = records.firstRead(twice.row());
        String text = "value " + key.value(twice.row()) + " of " + key.name() + " came to process " + twice.process()
                + " twice (first " + key.at(first) + ", then " + key.at(twice.event()) + "), and nobody tells offsets";
        return found.evidence(Event.UNKNOWN_OFFSET, twice.row(), text, first, twice.event());
    }
}
