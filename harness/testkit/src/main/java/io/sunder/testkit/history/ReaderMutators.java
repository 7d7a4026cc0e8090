package io.sunder.testkit.history;

import static io.sunder.testkit.history.Mutator.violation;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import io.sunder.testkit.history.Mutator.Place;
import io.sunder.testkit.history.SendsAndReads.Read;
import io.sunder.testkit.history.SendsAndReads.Send;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Mutators of one reader: its polls, or the end offsets that it is told, do not go together with the rest. */
final class ReaderMutators {
    static final List<Mutator> ALL = List.of(
            violation(AnomalyKind.INCONSISTENT_OFFSETS, ReaderMutators::readOtherValue),
            violation(AnomalyKind.POLL_SKIP, edits -> skip(edits, false)),
            violation(AnomalyKind.INT_POLL_SKIP, edits -> skip(edits, true)),
            violation(AnomalyKind.INT_NONMONOTONIC_POLL, ReaderMutators::swapWithinPoll),
            violation(AnomalyKind.NONMONOTONIC_POLL, edits -> readAgain(edits, false))
                    .where(shape -> !subscribes(shape)),
            violation(AnomalyKind.REDELIVERY, edits -> readAgain(edits, true))
                    .as(AnomalyClass.NOTE)
                    .where(ReaderMutators::subscribes),
            violation(AnomalyKind.END_OFFSET_REGRESSION, ReaderMutators::lowerEndOffset),
            // An old leader may answer with what it has, and an open transaction holds the answer back.
            violation(AnomalyKind.STALE_END_OFFSET, ReaderMutators::answerTooEarly)
                    .where(shape -> !shape.faults() && !shape.transactions()));

    private ReaderMutators() {}

    private static boolean subscribes(HistoryShape shape) {
        return shape.contract().assignment() == Contract.Assignment.SUBSCRIBE;
    }

    /** One reader sees another value, of a send that timed out, where everybody else sees the record. */
    private static Optional<Place> readOtherValue(Edits edits) {
        SendsAndReads found = edits.found();
        return edits.atAny(acknowledged(found), read -> {
            long other = found.freshValue();
            int before = found.invocationOf(read.row());
            edits.polled(
                    read.key(),
                    i -> i == read.row(),
                    all -> all.stream()
                            .map(r -> r.value() == read.value() ? new MicroOp.Polled(r.offset(), other) : r)
                            .toList());
            edits.insert(
                    before,
                    edits.send(before, found.freshProcess(), read.key(), other, EventType.INFO, OptionalLong.empty()));
            return new Place(read.key(), read.offset(), Set.of(read.value(), other));
        });
    }

    private static List<Read> acknowledged(SendsAndReads found) {
        return found.earlierReads().stream()
                .filter(read -> found.send(read.key(), read.value()).plainlyAcked())
                .toList();
    }

    /**
     * One reader passes over a record that the final reader still sees: within a poll, or between two, where the poll begins
     * behind the record.
     */
    private static Optional<Place> skip(Edits edits, boolean withinPoll) {
        SendsAndReads found = edits.found();
        List<Read> candidates = acknowledged(found).stream()
                .filter(read -> withinPoll
                        ? read.nth() > 0 && read.nth() < read.of() - 1
                        : read.nth() == 0 && read.of() > 1 && hasItsPlace(edits.rows(), found, read))
                .toList();
        return edits.atAny(candidates, skipped -> {
            edits.unread(skipped.key(), skipped.value(), i -> i == skipped.row());
            return skipped.place();
        });
    }

    /** Whether a reader assigned itself and has its place in the key from before a poll. */
    private static boolean hasItsPlace(List<Row> rows, SendsAndReads found, Read read) {
        for (int i = read.row() - 1; i >= 0; i--) {
            Row row = rows.get(i);
            if (row instanceof Row.Assignment assignment
                    && assignment.process() == read.process()
                    && assignment.type() == EventType.OK) {
                return assignment.kind() == OperationKind.ASSIGN && assignment.toBeginning();
            }
            boolean unsettled = row instanceof Row.Records records
                    && records.process() == read.process()
                    && records.kind() == OperationKind.TXN
                    && records.type() == EventType.FAIL;
            if (unsettled) {
                return false;
            }
            int at = i;
            boolean placed = found.earlierReads().stream()
                    .anyMatch(r -> r.row() == at
                            && r.process() == read.process()
                            && r.key().equals(read.key()));
            if (placed) {
                return rows.stream()
                        .noneMatch(other -> other instanceof Row.Assignment assignment
                                && assignment.process() == read.process()
                                && assignment.kind() == OperationKind.SUBSCRIBE);
            }
        }
        return false;
    }

    /** A poll returns two records in the wrong order, or one of them once more behind the other. */
    private static Optional<Place> swapWithinPoll(Edits edits) {
        List<Read> candidates = edits.found().reads().stream()
                .filter(read -> read.nth() < read.of() - 1)
                .toList();
        return edits.atAny(candidates, late -> {
            boolean twice = edits.random().nextBoolean();
            edits.polled(late.key(), i -> i == late.row(), all -> {
                List<MicroOp.Polled> records = new ArrayList<>(all);
                if (twice) {
                    records.add(late.nth() + 2, records.get(late.nth()));
                } else {
                    Collections.swap(records, late.nth(), late.nth() + 1);
                }
                return records;
            });
            return late.place();
        });
    }

    /** A reader's next poll returns a record again: wrong where it assigned itself, a redelivery in a group. */
    private static Optional<Place> readAgain(Edits edits, boolean inGroup) {
        List<Read> candidates = edits.found().earlierReads().stream()
                .filter(read -> edits.row(read.row()) instanceof Row.Records row && row.kind() == OperationKind.POLL)
                .filter(read -> !inGroup || (read.nth() == read.of() - 1 && isUncommitted(edits.rows(), read)))
                .toList();
        return edits.atAny(candidates, again -> {
            int behind = again.row() + 1;
            List<Row> poll = new ArrayList<>();
            if (inGroup && edits.rows().stream().anyMatch(row -> row instanceof Row.Rebalance)) {
                Map<String, Long> start = Map.of(again.key(), again.offset());
                poll.add(new Row.Rebalance(edits.timeAt(behind), again.process(), start, List.of()));
            }
            poll.addAll(edits.poll(behind, again.process(), again.key(), again.offset(), again.value()));
            edits.insert(behind, poll);
            return again.place();
        });
    }

    /** A rebalance never puts a member below what was committed. */
    private static boolean isUncommitted(List<Row> rows, Read read) {
        return rows.subList(0, read.row()).stream()
                .noneMatch(row -> row instanceof Row.Commit commit
                        && commit.offsets().getOrDefault(read.key(), 0L) > read.offset());
    }

    /** What a process was told, and what it had been told before. */
    private record Answer(int row, String key, long previous) {}

    /** A process is told an end offset below the one that it had been told before. */
    private static Optional<Place> lowerEndOffset(Edits edits) {
        List<Answer> candidates = new ArrayList<>();
        Map<String, Long> told = new HashMap<>();
        for (int i = 0; i < edits.rows().size(); i++) {
            if (edits.row(i) instanceof Row.EndOffsets row) {
                for (Map.Entry<String, Long> entry : row.offsets().entrySet()) {
                    Long previous = told.put(row.process() + " " + entry.getKey(), entry.getValue());
                    if (previous != null && previous > 0) {
                        candidates.add(new Answer(i, entry.getKey(), previous));
                    }
                }
            }
        }
        return edits.atAny(candidates, answer -> {
            long lower = answer.previous - 1 - edits.random().nextInt((int) Math.min(answer.previous, 5));
            edits.replace(answer.row, ((Row.EndOffsets) edits.row(answer.row)).answering(answer.key, lower));
            return new Place(answer.key, lower, Set.of());
        });
    }

    /** A client asks for the end offset for the first time, and the answer does not cover the newest acknowledged record. */
    private static Optional<Place> answerTooEarly(Edits edits) {
        SendsAndReads found = edits.found();
        return edits.atAny(found.passedByFinalReader(), chosen -> {
            Send newest = chosen;
            int after = chosen.completed() + 1;
            for (Send send : found.sends()) { // one acknowledged earlier may lie further on
                boolean beyond = send.key().equals(newest.key())
                        && send.plainlyAcked()
                        && send.completed() < after
                        && send.at() > newest.at();
                newest = beyond ? send : newest;
            }
            edits.insert(after, edits.question(after, found.freshProcess(), newest.key(), newest.at()));
            return newest.place();
        });
    }
}
