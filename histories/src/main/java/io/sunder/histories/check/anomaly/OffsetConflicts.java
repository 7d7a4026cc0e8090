package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.ReportedRecords;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.Losses;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Detects {@code inconsistent-offsets}: two values were read or acknowledged at one offset. There is one finding per
 * offset. Records that {@link Fates} finds lost for another reason do not count.
 *
 * <p>Also detects {@code duplicate}: one value is at two offsets or, in a history without offsets, is returned twice to
 * one reader. There is one finding per value. A truncation excuses it only if it removed one of the copies.
 */
final class OffsetConflicts {

    private final PartitionCheck partition;
    private final Records records;
    private final Report report;

    private OffsetConflicts(PartitionCheck partition, Report report) {
        this.partition = partition;
        this.records = partition.records();
        this.report = report;
    }

    static void check(PartitionCheck partition, Fates fates, Report report) {
        OffsetConflicts check = new OffsetConflicts(partition, report);
        for (Records.Conflict conflict : check.records.conflicts()) {
            long offset = conflict.offset();
            fates.contestAt(offset)
                    .ifPresentOrElse(contest -> check.conflict(offset, contest), () -> check.afterLoss(offset));
        }
        partition.index().readTwice().forEach(check::readTwice);
        Map<Integer, List<Records.SecondOffset>> byValue = check.records.secondOffsets().stream()
                .collect(Collectors.groupingBy(Records.SecondOffset::row, LinkedHashMap::new, Collectors.toList()));
        byValue.values().forEach(check::duplicate);
        check.countComparisons(report);
    }

    /** A read is compared with its send, or with another read. Without offsets, a group's duplicate is a redelivery. */
    private void countComparisons(Report report) {
        long withSend = 0;
        long withRead = 0;
        for (int row = 0; row < records.size(); row++) {
            if (records.wasRead(row) && records.sent(row)) {
                withSend++;
            } else if (records.lastRead(row) != records.firstRead(row)) {
                withRead++;
            }
        }
        boolean hasOffsets = !records.hasReadsWithoutOffset();
        if (hasOffsets) {
            report.compared(Guarantee.CONSISTENT_READS, withSend + withRead, "record");
        }
        if (hasOffsets || partition.history().groups().isEmpty()) {
            report.compared(Guarantee.NO_DUPLICATES, withSend, "record");
        } else {
            report.untested(Guarantee.NO_DUPLICATES, "the reads of groups", "the history has reads without offsets");
        }
    }

    /** If the conflict is forbidden, the replicas may differ, so their checkers still examine all its records. */
    private void conflict(long offset, Fates.Contest contest) {
        Ruling ruling = contest.ruling();
        List<Integer> rows = contest.rows();
        rows.forEach(row -> partition.newlyReported().add(row, ruling.anomalyClass()));
        if (!ruling.isForbidden()) {
            rows.stream().skip(1).forEach(row -> partition.newlyReported().addMissing(row, AnomalyClass.VIOLATION));
        }
        int[] pair = records.rowsAt(offset)
                .intStream()
                .filter(rows.subList(0, 2)::contains)
                .toArray();
        Records.Conflict conflict = new Records.Conflict(offset, pair[0], pair[1], records.firstSeen(pair[1]));
        report.add(inconsistent(ruling, conflict));
    }

    /** Examines an offset of which all records but one are reported as lost. */
    private void afterLoss(long offset) {
        unexplainedDivergence(offset).ifPresentOrElse(report::add, () -> conflictWithLostRecord(offset));
    }

    /**
     * The logs must have diverged when both records had been seen. A later truncation explains only the loss of one.
     */
    private Optional<Anomaly> unexplainedDivergence(long offset) {
        int[] rows = records.rowsAt(offset).toIntArray();
        if (IntStream.of(rows).anyMatch(partition::hasViolation)) {
            return Optional.empty();
        }
        Optional<Records.Conflict> strictest = Optional.empty();
        Ruling.Answer answer = Ruling.Answer.PERMITTED;
        int[] candidates = stricterThan(answer, rows);
        for (int row : rows) {
            for (int later : candidates) {
                Records.Conflict pair = new Records.Conflict(offset, row, later, partition.seenEvent(later));
                if (partition.seenEvent(row) < pair.event()
                        && divergence(pair).answer().compareTo(answer) > 0) {
                    strictest = Optional.of(pair);
                    answer = divergence(pair).answer();
                    candidates = stricterThan(answer, candidates);
                }
            }
        }
        return strictest.map(pair -> inconsistent(divergence(pair), pair)
                .consequenceIf(!divergence(pair).isForbidden()));
    }

    /** Returns the rows that can be the later one in a {@link #divergence} with a stricter answer. */
    private int[] stricterThan(Ruling.Answer answer, int[] rows) {
        return IntStream.of(rows)
                .filter(row -> partition
                                .losses()
                                .ofRecord(row, partition.seenEvent(row))
                                .answer()
                                .compareTo(answer)
                        > 0)
                .toArray();
    }

    private Ruling divergence(Records.Conflict pair) {
        Losses losses = partition.losses();
        return losses.ofRecord(pair.row(), pair.event())
                .or(() -> losses.ofRecord(pair.otherRow(), pair.event()))
                .or(() -> losses.ofRestoration(pair.row(), pair.otherRow(), pair.event()))
                .or(() -> losses.ofRestoration(pair.otherRow(), pair.row(), pair.event()));
    }

    /** The loss is listed. Readers have disagreed nevertheless, if they received both the lost record and another. */
    private void conflictWithLostRecord(long offset) {
        int[] read = records.rowsAt(offset).intStream().filter(records::wasRead).toArray();
        if (read.length > 1) {
            boolean forbidden = IntStream.of(read).anyMatch(partition::hasViolation);
            Records.Conflict conflict = new Records.Conflict(offset, read[0], read[1], records.firstSeen(read[1]));
            Ruling loss = Ruling.anyOf(records.rowsAt(offset)
                    .intStream()
                    .filter(partition.reportedRecords()::lost)
                    .mapToObj(row -> partition.losses().ofVisibleRecord(row, EventIndex.NEVER)));
            report.add(
                    inconsistent(forbidden ? Ruling.FORBIDDEN : loss, conflict).consequenceIf(true));
        }
    }

    private long acknowledged(int row) {
        return records.acked(row) || records.ackedWithOffset(row) ? records.completed(row) : Records.NONE;
    }

    private Anomaly inconsistent(Ruling ruling, Records.Conflict conflict) {
        int a = conflict.row();
        int b = conflict.otherRow();
        return partition.anomaly(
                AnomalyKind.INCONSISTENT_OFFSETS,
                ruling,
                conflict.offset(),
                a,
                () -> "offset " + conflict.offset() + " of " + partition.name() + " holds two values: "
                        + describeObservation(a) + ", and " + describeObservation(b),
                acknowledged(a),
                records.firstRead(a),
                acknowledged(b),
                records.firstRead(b),
                conflict.event());
    }

    /** Describes how a value was observed at an offset. It may also have been observed at another. */
    private String describeObservation(int row) {
        String read = records.wasRead(row) ? "read in " + partition.at(records.firstRead(row)) : "";
        String verb = partition.evidence().acks(row) == Acks.NONE ? "sent in " : "acknowledged in ";
        String acked = records.isAcknowledgedOccurrence(row) ? verb + partition.at(records.completed(row)) : "";
        String elsewhere =
                records.isCopy(row) ? ", and first observed at offset " + records.offset(records.original(row)) : "";
        return "value " + partition.value(row) + " was " + acked + (acked.isEmpty() || read.isEmpty() ? "" : " and ")
                + read + elsewhere;
    }

    private void duplicate(List<Records.SecondOffset> copies) {
        Records.SecondOffset second = copies.get(0);
        int row = second.row();
        long first = records.firstSeen(row);
        long detectedEvent = copies.get(copies.size() - 1).event();
        IntList rows = records.occurrences(row);
        Ruling ruling = partition
                .rules()
                .retries()
                .duplicate(row, second.event())
                .or(() -> partition.losses().ofAllButOne(rows, detectedEvent));
        ReportedRecords conflicts = partition.newlyReported();
        boolean consequence = rows.intStream()
                .anyMatch(copy -> conflicts.hasViolation(copy)
                        || partition.reportedRecords().hasViolation(copy)
                        || (ruling.isPermitted() && conflicts.lost(copy)));
        if (!consequence) {
            rows.forEach(copy -> conflicts.add(copy, ruling.anomalyClass()));
        } else if (rows.intStream().filter(records::wasRead).count() < 2) {
            return; // the first copy was lost before anyone had read it
        }
        report.add(partition
                .anomaly(
                        AnomalyKind.DUPLICATE,
                        ruling,
                        records.offset(second.copy()),
                        row,
                        () -> "value " + partition.value(row) + " is at two offsets of " + partition.name() + ": "
                                + records.offset(row) + " (" + partition.at(first) + ") and "
                                + records.offset(second.copy())
                                + " ("
                                + partition.at(second.event()) + ")" + describeSend(row),
                        records.invoked(row),
                        acknowledged(row),
                        records.firstRead(row),
                        second.event())
                .withContext(
                        records.invoked(row) == Records.NONE ? first : records.invoked(row),
                        records.completed(row) == Records.NONE ? second.event() : records.completed(row))
                .consequenceIf(consequence));
    }

    /** Says who sent a duplicated value, and which of its copies was acknowledged. */
    private String describeSend(int row) {
        if (!records.sent(row)) {
            return "";
        }
        String outcome = records.occurrences(row)
                .intStream()
                .filter(records::ackedWithOffset)
                .mapToObj(copy -> "offset " + records.offset(copy) + " was acknowledged")
                .findFirst()
                .orElse("received no offset");
        return "; " + partition.clients().producer(records.process(row)) + " sent it once ("
                + partition.at(records.invoked(row)) + "), and " + outcome;
    }

    private void readTwice(PartitionIndex.ReadTwice twice) {
        if (twice.ofGroup()) {
            report.add(readTwice(
                    AnomalyKind.REDELIVERY,
                    new Note(Optional.of("a group may redeliver a record after a rebalance")),
                    twice));
        } else {
            report.add(readTwice(
                    AnomalyKind.DUPLICATE, partition.rules().retries().duplicate(twice.row(), twice.event()), twice));
        }
    }

    private Anomaly readTwice(AnomalyKind kind, Judgement ruling, PartitionIndex.ReadTwice twice) {
        long first = records.firstRead(twice.row());
        String text = "value " + partition.value(twice.row()) + " of " + partition.name() + " was delivered to "
                + partition.clients().consumer(twice.process()) + " twice (first " + partition.at(first) + ", then "
                + partition.at(twice.event())
                + "); the history has no offsets";
        return partition.anomaly(kind, ruling, Event.UNKNOWN_OFFSET, twice.row(), () -> text, first, twice.event());
    }
}
