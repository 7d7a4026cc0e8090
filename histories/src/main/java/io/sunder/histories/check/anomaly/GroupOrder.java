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
import io.sunder.histories.check.rule.InjectedResets;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.LongStream;

/**
 * Checks where group members start and continue. {@code lost-commit}: a member starts below the committed offset.
 * {@code group-skip}: the group skips a record that no member received. {@code redelivery}: a rebalance moves a member
 * back, which is allowed. Without a rebalance, {@code nonmonotonic-poll} and {@code poll-skip} apply as for any
 * consumer. {@code commit-ahead}: a member commits past records that no member received.
 */
public final class GroupOrder {
    private final PartitionCheck partition;
    private final Records records;
    private final GroupProgress progress;
    private final GroupRewinds rewinds;
    private final SkippedRecords skippedAndReceived;
    private final SkippedRecords skippedByAll;
    /**
     * Events in which a member resumed below the committed offset. The resulting redeliveries are not reported
     * separately.
     */
    private final LongOpenHashSet lostCommitEvents = new LongOpenHashSet();

    /** By fetch offset, the event of the first return that each injected error has explained. */
    private final Map<Long, List<Long>> resetEvents = new HashMap<>();

    private final Report report;

    private GroupOrder(PartitionCheck partition, Report report, GroupProgress progress) {
        this.report = report;
        this.partition = partition;
        this.records = partition.records();
        this.progress = progress;
        this.rewinds = new GroupRewinds(partition, progress);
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

    public static void check(PartitionCheck partition, Report report) {
        for (GroupProgress progress : partition.index().groups()) {
            GroupOrder order = new GroupOrder(partition, report, progress);
            progress.moves().forEach(order::moved);
            progress.commitsAhead().forEach(order::ahead);
            new CoordinatorState(partition, report, progress).check();
            if (partition.overlapsChanges(progress.firstPositionEvent(), progress.lastPollEvent())) {
                report.compared(Guarantee.MONOTONIC_READS, progress.continuedPolls(), "read");
            }
            report.compared(Guarantee.PROCESSING, progress.deliveriesAfterAck(), "delivered record");
            // Without sends, nothing shows that a skipped offset had a record.
            if (partition.history().recordsSends()) {
                report.compared(Guarantee.PROCESSING, progress.continuedPolls(), "read");
            }
            report.compared(Guarantee.PROCESSING, progress.comparedCommits(), "committed offset");
        }
    }

    private void moved(Move move) {
        int row = records.at(move.to());
        boolean rebalanced = !move.hasPreviousPosition()
                || (move.movable() && !progress.group().rebalancesRecorded());
        boolean back = move.hasPreviousPosition() ? move.to() < move.from() : move.again();
        boolean below =
                move.committed().filter(commit -> move.to() < commit.offset()).isPresent();
        if ((below || back) && spendInjectedError(move, rebalanced)) {
            Note note = new Note(Optional.of("an injected OFFSET_OUT_OF_RANGE: auto.offset.reset applies"));
            report.add(backwards(AnomalyKind.REDELIVERY, note, move, row));
        } else if ((below || back) && mayHaveBeenOutOfRange(move)) {
            if (back) {
                checkRegression(move, row, true);
            }
        } else if (below && (rebalanced || back)) {
            lostCommit(move, row, rebalanced);

        } else if (back) {
            checkRegression(move, row, rebalanced);
        } else {
            if (move.again() && !lostCommitEvents.contains(move.fromEvent())) {
                checkRegression(move, row, true); // a rebalance event had reported the start offset
            }
            if (move.hasPreviousPosition() && !rebalanced) {
                skipped(move, move.from());
            } else if (move.committed().isPresent() && move.to() > move.highestCommit()) {
                skipped(move, move.highestCommit());
            } else if (move.highestCommit() != Records.NONE && move.to() > move.highestCommit()) {
                startedLate(move);
            }
        }
    }

    /**
     * Returns whether the member is at the start of the log, after an injected error for its previous position. An
     * error explains one return: a position that the group has reached again after that needs another.
     */
    private boolean spendInjectedError(Move move, boolean rebalanced) {
        long position = startOffset(move);
        String end = partition.history().clients().endOf(move.process());
        if (partition.history().faults().all().stream()
                .noneMatch(fault ->
                        fault.effects().clientEnds(Effect.INJECTED_ERROR).contains(end))) {
            return false;
        }
        InjectedResets.Errors errors = partition
                .injectedResets()
                .firstFrom(partition.name(), position, move.event())
                .orElse(null);
        if (errors == null
                || first(position, errors.offset(), true) != Records.NONE
                || first(position, errors.offset(), false) != Records.NONE
                || partition.retainedBelow(move.to(), absence(move)).isPresent()) {
            return false;
        }
        long reached = rebalanced ? move.committed().map(Commits.Floor::event).orElse(-1L) : move.fromEvent();
        List<Long> spent = resetEvents.computeIfAbsent(errors.offset(), _ -> new ArrayList<>());
        long before = spent.stream().filter(event -> event <= reached).count();
        if (before == spent.size() && before < errors.count()) {
            spent.add(move.event());
        }
        return before < errors.count();
    }

    private static long startOffset(Move move) {
        return move.hasPreviousPosition()
                ? move.from()
                : move.committed().map(Commits.Floor::offset).orElse((long) Records.NONE);
    }

    /**
     * Returns whether the member had to start at an offset that a client had committed ahead, and that the log may not
     * have reached yet. The fetch then fails with {@code OFFSET_OUT_OF_RANGE}, and {@code auto.offset.reset} applies.
     */
    private boolean mayHaveBeenOutOfRange(Move move) {
        long startOffset = startOffset(move);
        if (progress.commitsAhead().stream()
                .noneMatch(ahead -> ahead.committed() == startOffset && ahead.event() < move.event() && skips(ahead))) {
            return false;
        }
        int row = partition.firstSeenAtOrBeyond(startOffset - 1);
        return (row == Records.NONE || partition.seenEvent(row) > Math.max(move.offsetFetchAfter(), move.fromEvent()))
                && (partition.retainedBelow(move.to(), absence(move)).isEmpty() || mayBeLogEnd(move));
    }

    /** A correct client also commits beyond its last record, if transaction markers and aborted records follow it. */
    private boolean skips(CommitAhead ahead) {
        return !partition.index().hasTransactions()
                || first(ahead.from(), ahead.committed(), true) != Records.NONE
                || first(ahead.from(), ahead.committed(), false) != Records.NONE;
    }

    private void lostCommit(Move move, int row, boolean rebalanced) {
        lostCommitEvents.add(move.event());
        Commits.Floor commit = move.committed().orElseThrow();
        String text = describeMember(move) + " started " + partition.name() + " at offset " + move.to() + " ("
                + partition.at(move.event()) + "), although the group had committed " + commit.acknowledged() + " ("
                + partition.at(commit.event()) + ")";
        report.add(partition
                .anomaly(
                        AnomalyKind.LOST_COMMIT,
                        commitLoss(commit, move),
                        move.to(),
                        row,
                        () -> text,
                        commit.event(),
                        move.event())
                .consequenceIf(Processing.processedTwiceFrom(partition.transactions(), progress, move)));
        if (!rebalanced) {
            report.add(backwards(AnomalyKind.NONMONOTONIC_POLL, commitLoss(commit, move), move, row)
                    .consequenceIf(true));
        }
    }

    /**
     * Either the commit was lost, or the committed position was truncated and the member followed the truncation
     * (KIP-320).
     */
    private Ruling commitLoss(Commits.Floor commit, Move move) {
        return partition
                .rules()
                .commits()
                .loss(commit.writtenEvent(), commit.existedEvent(), move.event())
                .or(() -> partition.toLogStart(
                        partition.rules().commits().expiry(commit.existedEvent(), move.event()),
                        move.to(),
                        absence(move)))
                .or(() -> lostPosition(commit.acknowledged(), commit.event(), move))
                .or(() ->
                        move.to() < move.from() ? lostPosition(move.from(), move.fromEvent(), move) : Ruling.FORBIDDEN);
    }

    /** A client library may have committed any offset that its member reached after the truncation. */
    private Ruling lostPosition(long position, long positionEvent, Move move) {
        return progress.group().autoCommits()
                ? partition.positions().ofPosition(position, positionEvent, move.event())
                : rewinds.of(position, positionEvent, move);
    }

    private void checkRegression(Move move, int row, boolean rebalanced) {
        if (!rebalanced) {
            Ruling rewind = rewinds.of(move.from(), move.fromEvent(), move);
            report.add(backwards(AnomalyKind.NONMONOTONIC_POLL, rewind, move, row)
                    .consequenceIf(partition.hasViolation(row)
                            || Processing.processedTwiceFrom(partition.transactions(), progress, move)));
        } else if (!partition.hasViolation(row)) {
            Note note = new Note(Optional.of("assignment=subscribe: a rebalance may move a position"));
            report.add(backwards(AnomalyKind.REDELIVERY, note, move, row));
        }
    }

    private Anomaly backwards(AnomalyKind kind, Judgement ruling, Move move, int row) {
        String read = " (" + partition.at(move.event()) + ")";
        String text = describeMember(move);
        if (!move.hasPreviousPosition()) {
            text += " read offset " + move.to() + " of " + partition.name() + " again" + read;
        } else if (move.to() < move.from()) {
            text += " was at offset " + move.from() + " of " + partition.name() + " (" + partition.at(move.fromEvent())
                    + ") and then read offset " + move.to() + read;
        } else {
            text += " read offset " + move.to() + " of " + partition.name() + " again" + read
                    + ", after a rebalance had positioned it at " + move.from() + " (" + partition.at(move.fromEvent())
                    + ")";
        }
        String explanation = text;
        return partition
                .anomaly(kind, ruling, move.to(), row, () -> explanation, move.fromEvent(), move.event())
                .ofClient(partition.clients().consumer(move.process()));
    }

    /** Checks the offsets that the group skipped, from {@code from} to the end of the move. */
    private void skipped(Move move, long from) {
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
    private void startedLate(Move move) {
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
    private Absence absence(Move move) {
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
    private boolean mayBeLogEnd(Move move) {
        return partition.mayBeLogEnd(move.to(), move.offsetFetchAfter());
    }

    /** Returns the first deliverable record in an offset range that some member received, or that none received. */
    private int first(long from, long to, boolean received) {
        return records.firstBetween(from, to, row -> isCandidate(row, received));
    }

    private void ahead(CommitAhead ahead) {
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

    private String describeMember(Move move) {
        return partition.clients().consumer(move.process()) + " of "
                + progress.group().describe();
    }
}
