package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.index.GroupProgress;
import io.sunder.histories.check.index.GroupProgress.Move;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Positions.Rewind;
import io.sunder.histories.check.rule.Ruling;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.Optional;

/** Rules on the members of a group that went back because a truncation had removed their position (KIP-320). */
final class GroupRewinds {
    /** The position from which a member went back, and the index of the event that shows it. */
    private record Origin(long position, long event) {}

    private final PartitionCheck partition;
    private final GroupProgress progress;

    GroupRewinds(PartitionCheck partition, GroupProgress progress) {
        this.partition = partition;
        this.progress = progress;
    }

    /** Rules on a move from the position that an event shows. */
    Ruling of(long position, long positionEvent, Move move) {
        IntList rows = partition.records().rowsAt(move.to());
        int row = rows.size() == 1 ? rows.getInt(0) : Records.NONE;
        // After an aborted transaction, a member seeks to wherever it began.
        boolean anywhere = !partition.contract().resetsToEarliest()
                || partition.index().hasTransactions()
                || (move.movable() && !progress.group().rebalancesRecorded());
        return partition.rewind(
                partition.positions().ofMember(progress, position, positionEvent, move.event()),
                new Rewind(position, positionEvent, move.to(), row, move.event(), anywhere));
    }

    /**
     * Rules on the moves after a commit that took the group back to an offset or below it, from another position than
     * the committed one.
     */
    Ruling after(long committed, long commitEvent, long offset, long untilEvent) {
        return Ruling.anyOf(progress.moves().stream()
                .filter(move -> commitEvent < move.event() && move.event() <= untilEvent && move.to() <= offset)
                .flatMap(move -> origin(move)
                        .filter(origin -> !origin.equals(new Origin(committed, commitEvent)))
                        .map(origin -> of(origin.position(), origin.event(), move))
                        .stream()));
    }

    private static Optional<Origin> origin(Move move) {
        return move.hasPreviousPosition() && move.to() < move.from()
                ? Optional.of(new Origin(move.from(), move.fromEvent()))
                : move.committed()
                        .filter(commit -> move.to() < commit.offset())
                        .map(commit -> new Origin(commit.acknowledged(), commit.event()));
    }
}
