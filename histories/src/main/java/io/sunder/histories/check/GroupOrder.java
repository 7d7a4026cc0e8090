package io.sunder.histories.check;

import io.sunder.histories.check.GroupProgress.Ahead;
import io.sunder.histories.check.GroupProgress.Commits;
import io.sunder.histories.check.GroupProgress.Forgotten;
import io.sunder.histories.check.GroupProgress.Move;
import io.sunder.histories.check.KeyFindings.AnomalyEvidence;
import io.sunder.histories.verdict.AnomalyKind;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.Optional;

/**
 * Where members of groups start and go on. {@code lost-commit}: below what the group had committed. {@code group-skip}: past a
 * record that none of its members received. {@code redelivery}: a rebalance put a member back, as it may. Where there was none,
 * {@code nonmonotonic-poll} and {@code poll-skip} are what they are for any reader. {@code commit-ahead}: somebody committed
 * what nobody had been given.
 */
final class GroupOrder {
    private final KeyCheck key;
    private final Records records;
    private final GroupProgress progress;
    /** Events that started a member below the commit: what it read again from there is no finding of its own. */
    private final LongOpenHashSet lostAt = new LongOpenHashSet();

    private final KeyFindings found;

    private GroupOrder(KeyFindings found, GroupProgress progress) {
        this.found = found;
        this.key = found.key();
        this.records = key.records();
        this.progress = progress;
    }

    static KeyFindings check(KeyCheck key) {
        KeyFindings found = new KeyFindings(key);
        for (GroupProgress progress : key.index().groups()) {
            GroupOrder order = new GroupOrder(found, progress);
            progress.moves().forEach(order::moved);
            progress.aheads().forEach(order::ahead);
            progress.forgotten().forEach(order::forgotten);
        }
        return found;
    }

    private void moved(Move move) {
        int row = records.at(move.to());
        boolean rebalanced =
                !move.stood() || (move.movable() && !progress.group().rebalancesTold());
        boolean back = move.stood() ? move.to() < move.from() : move.again();
        boolean below =
                move.committed().filter(commit -> move.to() < commit.offset()).isPresent();
        if (below && (rebalanced || back)) {
            lostCommit(move, row);
        } else if (back) {
            wentBack(move, row, rebalanced);
        } else {
            if (move.again() && !lostAt.contains(move.fromEvent())) {
                wentBack(move, row, true); // a rebalance had told where it starts
            }
            if (move.stood() && !rebalanced) {
                skipped(move, move.from());
            } else if (move.committed().isPresent() && move.to() > move.highestCommit()) {
                skipped(move, move.highestCommit());
            }
        }
    }

    private void lostCommit(Move move, int row) {
        lostAt.add(move.event());
        Commits.Floor commit = move.committed().orElseThrow();
        if (Processing.twiceFrom(key.transactions(), progress, move)) {
            return;
        }
        String text = who(move) + " started " + key.name() + " at offset " + move.to() + " (" + key.at(move.event())
                + "), though the group had committed " + commit.acknowledged() + " (" + key.at(commit.event()) + ")";
        found.judged(
                AnomalyKind.LOST_COMMIT,
                key.allowances().lossOfCommit(commit.event(), move.event()),
                () -> found.evidence(move.to(), row, text, commit.event(), move.event()));
    }

    /** KIP-932: an acknowledgement is replicated before it is answered, and an acknowledged record is not delivered again. */
    private void forgotten(Forgotten record) {
        int row = records.at(record.offset());
        found.judged(
                AnomalyKind.LOST_COMMIT,
                key.allowances().lossOfCommit(record.acknowledged(), record.event()),
                () -> found.evidence(
                        record.offset(),
                        row,
                        "process " + record.process() + " of the share group received offset " + record.offset()
                                + " of "
                                + key.name() + " (" + key.at(record.event())
                                + "), though a member had acknowledged it ("
                                + key.at(record.acknowledged()) + ")",
                        record.acknowledged(),
                        record.event()));
    }

    private void wentBack(Move move, int row, boolean rebalanced) {
        if (row != Records.NONE && key.odd(row)) {
            return;
        }
        if (rebalanced) {
            redelivered(move, row);
            return;
        }
        if (Processing.twiceFrom(key.transactions(), progress, move)) {
            return;
        }
        found.judged(
                AnomalyKind.NONMONOTONIC_POLL,
                key.allowances().stepBack(move.from(), move.fromEvent(), move.to(), move.event()),
                () -> backwards(move, row));
    }

    private void redelivered(Move move, int row) {
        found.note(
                AnomalyKind.REDELIVERY,
                Optional.of("assignment=subscribe: a rebalance may move a position"),
                () -> backwards(move, row));
    }

    private AnomalyEvidence backwards(Move move, int row) {
        String read = " (" + key.at(move.event()) + ")";
        String text = who(move);
        if (!move.stood()) {
            text += " read offset " + move.to() + " of " + key.name() + " again" + read;
        } else if (move.to() < move.from()) {
            text += " stood at offset " + move.from() + " of " + key.name() + " (" + key.at(move.fromEvent())
                    + ") and then read offset " + move.to() + read;
        } else {
            text += " read offset " + move.to() + " of " + key.name() + " again" + read
                    + ", since a rebalance had put it at " + move.from() + " (" + key.at(move.fromEvent()) + ")";
        }
        String explanation = text;
        return found.evidence(move.to(), row, explanation, move.fromEvent(), move.event());
    }

    /** The group went from one offset on to where the move ends. */
    private void skipped(Move move, long from) {
        int unreceived = first(from, move.to(), false);
        if (unreceived == Records.NONE) {
            int elsewhere = move.stood() && from == move.from() ? first(from, move.to(), true) : Records.NONE;
            if (elsewhere != Records.NONE) {
                passedOver(AnomalyKind.POLL_SKIP, move, from, elsewhere, "which others read");
            }
            return;
        }
        if (Processing.passed(key.transactions(), progress, records.offset(unreceived))) {
            return; // what transactions leave out is lost-processing
        }
        found.explained().addPassed(progress, from, move.to());
        if (from == move.from() || !mayBeTheEnd(move)) {
            passedOver(AnomalyKind.GROUP_SKIP, move, from, unreceived, "which no member received");
        } else {
            passedOver(
                    AnomalyKind.LOST_COMMIT,
                    move,
                    from,
                    unreceived,
                    "as if nothing had been committed and auto.offset.reset were latest");
        }
    }

    private void passedOver(AnomalyKind kind, Move move, long from, int row, String how) {
        long known = from == move.from()
                ? move.fromEvent()
                : move.committed().orElseThrow().event();
        Optional<String> clause = key.compaction()
                .deletion(Gaps.Kind.BETWEEN_POLLS, row, move.event())
                .or(() -> kind == AnomalyKind.LOST_COMMIT
                        ? key.allowances()
                                .retention(from + 1, move.event())
                                .or(() -> key.allowances().lossOfCommit(known, move.event()))
                        : Optional.empty())
                .or(() -> key.allowances().lossOfCommitted(records.firstRead(row), move.event()));
        String text = who(move) + " went on at offset " + move.to() + " of " + key.name() + " (" + key.at(move.event())
                + "), though " + (from == move.from() ? "it stood at " : "the group had committed ") + from + " ("
                + key.at(known) + "), and passed over value " + key.value(row) + " at offset " + records.offset(row)
                + ", " + how;
        found.judged(
                kind,
                clause,
                () -> found.evidence(records.offset(row), row, text, known, records.firstRead(row), move.event())
                        .around(known, move.event()));
    }

    /** Whether the log may have ended where a member started when it asked: then it started at the latest offset. */
    private boolean mayBeTheEnd(Move move) {
        int row = key.firstAckedAtOrBeyond(move.to());
        return row == Records.NONE || records.completed(row) >= move.asked();
    }

    /** The first sound record between two offsets that some member received, or that none did. */
    private int first(long from, long to, boolean received) {
        return key.firstBetween(
                from, to, row -> key.sound(row) && progress.received().has(records.offset(row)) == received);
    }

    private void ahead(Ahead ahead) {
        int row = first(ahead.from(), ahead.committed(), false);
        if (row != Records.NONE) {
            found.note(
                    AnomalyKind.COMMIT_AHEAD,
                    Optional.of("a client may commit what it likes, and its group goes on there"),
                    () -> found.evidence(
                            records.offset(row),
                            row,
                            "process " + ahead.process() + " committed offset " + ahead.committed() + " of "
                                    + key.name() + " (" + key.at(ahead.event())
                                    + "), though it had been given nothing from "
                                    + ahead.from() + " on; value " + key.value(row) + " at offset "
                                    + records.offset(row) + " went to no member of "
                                    + progress.group().words(),
                            ahead.event()));
        }
    }

    private String who(Move move) {
        return "process " + move.process() + " of " + progress.group().words();
    }
}
