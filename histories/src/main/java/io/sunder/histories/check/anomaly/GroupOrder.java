package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Commits;
import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.GroupProgress.CommitAhead;
import io.sunder.histories.check.index.GroupProgress.Move;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.InjectedResets;
import io.sunder.histories.check.rule.Judgement;
import io.sunder.histories.check.rule.Judgement.Note;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks where group members start and continue. {@code lost-commit}: a member starts below the committed offset.
 * {@code redelivery}: a rebalance moves a member back, which is allowed. Without a rebalance, {@code nonmonotonic-poll}
 * applies as for any consumer. {@link GroupSkips} checks the moves that go ahead.
 */
public final class GroupOrder {
    private final PartitionCheck partition;
    private final Records records;
    private final GroupProgress progress;
    private final GroupRewinds rewinds;
    private final GroupSkips skips;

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
        this.skips = new GroupSkips(partition, report, progress);
    }

    public static void check(PartitionCheck partition, Report report) {
        for (GroupProgress progress : partition.index().groups()) {
            GroupOrder order = new GroupOrder(partition, report, progress);
            progress.moves().forEach(order::moved);
            progress.commitsAhead().forEach(order.skips::ahead);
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
                skips.skipped(move, move.from());
            } else if (move.committed().isPresent() && move.to() > move.highestCommit()) {
                skips.skipped(move, move.highestCommit());
            } else if (move.highestCommit() != Records.NONE && move.to() > move.highestCommit()) {
                skips.startedLate(move);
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
                || skips.first(position, errors.offset(), true) != Records.NONE
                || skips.first(position, errors.offset(), false) != Records.NONE
                || partition.retainedBelow(move.to(), skips.absence(move)).isPresent()) {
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
                .noneMatch(ahead ->
                        ahead.committed() == startOffset && ahead.event() < move.event() && passesRecords(ahead))) {
            return false;
        }
        int row = partition.firstSeenAtOrBeyond(startOffset - 1);
        return (row == Records.NONE || partition.seenEvent(row) > Math.max(move.offsetFetchAfter(), move.fromEvent()))
                && (partition.retainedBelow(move.to(), skips.absence(move)).isEmpty() || skips.mayBeLogEnd(move));
    }

    /** A correct client also commits beyond its last record, if transaction markers and aborted records follow it. */
    private boolean passesRecords(CommitAhead ahead) {
        return !partition.index().hasTransactions()
                || skips.first(ahead.from(), ahead.committed(), true) != Records.NONE
                || skips.first(ahead.from(), ahead.committed(), false) != Records.NONE;
    }

    private void lostCommit(Move move, int row, boolean rebalanced) {
        lostCommitEvents.add(move.event());
        Commits.Floor commit = move.committed().orElseThrow();
        String text = skips.describeMember(move) + " started " + partition.name() + " at offset " + move.to() + " ("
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
                        skips.absence(move)))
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
        String text = skips.describeMember(move);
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
}
