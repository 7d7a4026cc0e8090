package io.sunder.histories.check.anomaly;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Commits;
import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.GroupProgress.CommitAhead;
import io.sunder.histories.check.index.GroupProgress.Move;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Absence;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/**
 * Checks the records that a group passes over. {@code group-skip}: it skips a record that no member received.
 * {@code poll-skip}: a member skips one without a rebalance. {@code commit-ahead}: a member commits past records that
 * no member received.
 */
final class GroupSkips {
    private final PartitionCheck partition;
    private final Records records;
    private final GroupProgress progress;
    private final SkippedRecords skippedAndReceived;
    private final SkippedRecords skippedByAll;
    private final Report report;

    GroupSkips(PartitionCheck partition, Report report, GroupProgress progress) {
        this.report = report;
        this.partition = partition;
        this.records = partition.records();
        this.progress = progress;
        this.skippedAndReceived = new SkippedRecords(partition, rows -> forEachSkippable(true, rows), any -> true);
        this.skippedByAll = new SkippedRecords(partition, rows -> forEachSkippable(false, rows), any -> true);
    }

    /** Visits the range in which the members have moved. */
    private void forEachSkippable(boolean received, IntConsumer action) {
        LongSummaryStatistics range = progress.moves().stream()
                .flatMapToLong(move -> LongStream.of(move.from(), move.highestCommit(), move.to()))
                .filter(offset -> offset >= 0)
                .summaryStatistics();
        records.forEachBetween(range.getMin(), range.getMax(), row -> {
            if (isSkippable(row, received)) {
                action.accept(row);
            }
        });
    }

    /** Checks the offsets that the group skipped, from {@code from} to the end of the move. */
    void skipped(Move move, long from) {
        int unreceived = skippedByAll.first(from, move.to(), row -> isCandidate(row, false));
        if (unreceived == Records.NONE) {
            unreceived = skippedByAll.first(
                    from,
                    move.to(),
                    row -> !partition
                            .rules()
                            .cleanup()
                            .deletion(row, absence(move))
                            .isPermitted());
        }
        if (unreceived == Records.NONE) {
            if (move.hasPreviousPosition()
                    && from == move.from()
                    && skippedAndReceived.first(from, move.to(), any -> true) != Records.NONE) {
                reportSkip(AnomalyKind.POLL_SKIP, move, from, true, "which other members received");
            }
            return;
        }
        if (Processing.skipped(partition.transactions(), progress, records.offset(unreceived))) {
            return; // a record that transactions skip is reported as lost-processing
        }

        if (from == move.from() || !mayBeLogEnd(move)) {
            reportSkip(AnomalyKind.GROUP_SKIP, move, from, false, "which no member received");
        } else {
            reportSkip(
                    AnomalyKind.LOST_COMMIT,
                    move,
                    from,
                    false,
                    "as if nothing had been committed and auto.offset.reset were latest");
        }
    }

    /** Checks a member that started beyond every commit of its group, although it resets to the earliest offset. */
    void startedLate(Move move) {
        long from = move.highestCommit();
        IntFunction<Ruling> rule = row -> partition.skip(
                row,
                () -> partition.positions().ofPosition(from, EventIndex.NONE, move.event()),
                move.to(),
                absence(move));
        partition
                .strictest(
                        from,
                        move.to(),
                        row -> isSkippable(row, false)
                                && !partition.newlyReported().skipped(progress, records.offset(row)),
                        rule)
                .ifPresent(skipped -> {
                    int row = skipped.row();
                    if (skipped.ruling().isForbidden()) {
                        partition.newlyReported().addSkipped(progress, from, move.to());
                    }
                    String text = describeMember(move) + " started " + partition.name() + " at offset " + move.to()
                            + " (" + partition.at(move.event())
                            + "), which the group had not committed, and skipped value " + partition.value(row)
                            + " at offset " + records.offset(row) + ", which no member received";
                    report.add(partition
                            .anomaly(
                                    AnomalyKind.GROUP_SKIP,
                                    skipped.ruling(),
                                    records.offset(row),
                                    row,
                                    () -> text,
                                    partition.existedEvent(row),
                                    move.event())
                            .upTo(skipped.lastOffset()));
                });
    }

    private void reportSkip(AnomalyKind kind, Move move, long from, boolean received, String detail) {
        long positionEvent = from == move.from()
                ? move.fromEvent()
                : move.committed().orElseThrow().event();
        long writtenEvent = Math.min(
                positionEvent, move.committed().map(Commits.Floor::writtenEvent).orElse(positionEvent));
        Ruling reset = kind == AnomalyKind.LOST_COMMIT
                ? partition
                        .rules()
                        .cleanup()
                        .retention(from, move.event())
                        .or(() -> partition.rules().commits().loss(writtenEvent, positionEvent, move.event()))
                        .or(() -> partition.rules().commits().expiry(positionEvent, move.event()))
                : partition.resetToEnd(from, move.to(), move.offsetFetchAfter(), move.event());
        Optional<RuledRecord> strictest = (received ? skippedAndReceived : skippedByAll)
                .strictest(
                        from,
                        move.to(),
                        any -> true,
                        row -> partition
                                .skip(
                                        row,
                                        () -> partition.contract().resetsToEarliest()
                                                ? partition.resetInDiscardedLog(row, positionEvent, move.event())
                                                : partition
                                                        .positions()
                                                        .ofMember(progress, from, positionEvent, move.event()),
                                        move.to(),
                                        absence(move))
                                .or(() -> reset));
        if (strictest.isEmpty()) {
            return;
        }
        RuledRecord skipped = strictest.get();
        int row = skipped.row();
        if (!received && skipped.ruling().isForbidden()) {
            partition.newlyReported().addSkipped(progress, from, move.to());
        }
        String text = describeMember(move) + " continued at offset " + move.to() + " of " + partition.name() + " ("
                + partition.at(move.event()) + "), although "
                + (from == move.from() ? "its position was " : "the group had committed ") + from + " ("
                + partition.at(positionEvent)
                + "), and skipped value " + partition.value(row) + " at offset " + records.offset(row) + ", " + detail
                + (skipped.count() > 1 ? "; it skipped " + counted(skipped.count(), "record") + " in all" : "");
        Function<AnomalyKind, Anomaly> anomaly = reported -> partition
                .anomaly(
                        reported,
                        skipped.ruling(),
                        records.offset(row),
                        row,
                        () -> text,
                        positionEvent,
                        partition.existedEvent(row),
                        move.event())
                .withContext(positionEvent, move.event());
        if (kind != AnomalyKind.GROUP_SKIP) {
            report.add(anomaly.apply(kind));
        }
        if (!received) {
            report.add(anomaly.apply(AnomalyKind.GROUP_SKIP)
                    .upTo(skipped.lastOffset())
                    .consequenceIf(kind == AnomalyKind.LOST_COMMIT));
        }
    }

    /** With auto-commit, another member may have passed the offsets, and committed the position beyond them. */
    Absence absence(Move move) {
        return progress.group().autoCommits()
                ? Absence.by(move.event())
                : Absence.between(partition.history().fetchedAfterEvent(move.process(), move.event()), move.event());
    }

    /** A record that is deleted before anyone reads it can still be skipped too early. */
    private boolean isSkippable(int row, boolean received) {
        return isCandidate(row, received) || (!received && !records.wasRead(row) && partition.wasDeleted(row));
    }

    private boolean isCandidate(int row, boolean received) {
        return partition.isDeliverable(row) && progress.received().has(records.offset(row)) == received;
    }

    /**
     * Returns whether the member's start offset may have been the log end offset, as with a reset to the latest offset.
     */
    boolean mayBeLogEnd(Move move) {
        return partition.mayBeLogEnd(move.to(), move.offsetFetchAfter());
    }

    /** Returns the first deliverable record in an offset range that some member received, or that none received. */
    int first(long from, long to, boolean received) {
        return records.firstBetween(from, to, row -> isCandidate(row, received));
    }

    void ahead(CommitAhead ahead) {
        int row = first(ahead.from(), ahead.committed(), false);
        if (row != Records.NONE) {
            report.add(partition.anomaly(
                    AnomalyKind.COMMIT_AHEAD,
                    new Note(Optional.of("a client may commit any offset, and its group resumes there")),
                    records.offset(row),
                    row,
                    () -> partition.clients().consumer(ahead.process()) + " committed offset " + ahead.committed()
                            + " of "
                            + partition.name() + " (" + partition.at(ahead.event())
                            + "), although it had received no records from offset "
                            + ahead.from() + " on; value " + partition.value(row) + " at offset "
                            + records.offset(row) + " was not delivered to any member of "
                            + progress.group().describe(),
                    ahead.event()));
        }
    }

    String describeMember(Move move) {
        return partition.clients().consumer(move.process()) + " of "
                + progress.group().describe();
    }
}
