package io.sunder.testkit.history;

import static io.sunder.testkit.history.Mutator.violation;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import io.sunder.testkit.history.Mutator.Place;
import io.sunder.testkit.history.SendsAndReads.Read;
import io.sunder.testkit.history.SendsAndReads.Send;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Mutators of single records: all readers see something else than was sent and acknowledged. */
final class RecordMutators {
    static final List<Mutator> ALL = List.of(
            violation(AnomalyKind.LOST_WRITE, RecordMutators::lose),
            violation(AnomalyKind.VANISHED_READ, RecordMutators::forget),
            violation(AnomalyKind.DUPLICATE, RecordMutators::writeTwice),
            violation(AnomalyKind.PHANTOM, RecordMutators::addUnsent),
            violation(AnomalyKind.G1A, RecordMutators::failAfterAll),
            violation(AnomalyKind.UNSEEN, RecordMutators::cutOffTail),
            violation(AnomalyKind.TORN_TXN, RecordMutators::tear)
                    .where(shape -> shape.transactions() && shape.contract().isolation() == Isolation.READ_COMMITTED),
            new Mutator(
                    AnomalyKind.LEGAL_LOSS,
                    AnomalyClass.ALLOWED,
                    RecordMutators::leadersAloneAcknowledge,
                    RecordMutators::loseLegally));

    private RecordMutators() {}

    /** An acknowledged record is in nobody's polls, though readers go past its place. */
    private static Optional<Place> lose(Edits edits) {
        return edits.atAny(edits.found().passedByFinalReader(), edits::lose);
    }

    /** A record that somebody had read is missing in the final read. */
    private static Optional<Place> forget(Edits edits) {
        SendsAndReads found = edits.found();
        List<Send> readBefore = found.passedByFinalReader().stream()
                .filter(send -> found.earlierReads().stream().anyMatch(send::isReadBy))
                .toList();
        return edits.atAny(readBefore, gone -> {
            edits.unread(gone.key(), gone.value(), i -> i > found.finalQuestion());
            return gone.place();
        });
    }

    /** A record has a second copy further on in the log, which all readers see. */
    private static Optional<Place> writeTwice(Edits edits) {
        SendsAndReads found = edits.found();
        return edits.atAny(found.passedByFinalReader(), twice -> {
            List<Read> behind = found.finalReads(twice.key()).stream()
                    .filter(read -> read.offset() >= twice.at())
                    .toList();
            long copy = edits.any(behind).offset() + 1;
            edits.makeRoom(twice.key(), copy, 1, found.finalQuestion());
            edits.readBehind(twice.key(), copy - 1, List.of(new MicroOp.Polled(copy, twice.value())));
            return new Place(Set.of(twice.key()), Set.of(twice.at(), copy), Set.of(twice.value()));
        });
    }

    /** All readers see a record that nobody sent. */
    private static Optional<Place> addUnsent(Edits edits) {
        SendsAndReads found = edits.found();
        List<Read> reads = new ArrayList<>();
        found.keysRead().forEach(key -> reads.addAll(found.finalReads(key)));
        return edits.atAny(reads, before -> {
            long offset = before.offset() + 1;
            long value = found.freshValue();
            edits.makeRoom(before.key(), offset, 1, found.finalQuestion());
            edits.readBehind(before.key(), before.offset(), List.of(new MicroOp.Polled(offset, value)));
            return new Place(before.key(), offset, value);
        });
    }

    /** The client of a record that is read was told that its send failed for certain. */
    private static Optional<Place> failAfterAll(Edits edits) {
        return edits.atAny(edits.found().passedByFinalReader(), failed -> {
            Row.Records row = (Row.Records) edits.row(failed.completed());
            List<MicroOp> untold = List.of(new MicroOp.Send(failed.key(), failed.value()));
            edits.replace(failed.completed(), row.with(EventType.FAIL, untold));
            return failed.place();
        });
    }

    /** A record is acknowledged at the end of the log, and the log ends before it when the final reader asks. */
    private static Optional<Place> cutOffTail(Edits edits) {
        SendsAndReads found = edits.found();
        int question = found.finalQuestion();
        return edits.atAny(List.copyOf(found.keysRead()), key -> {
            long end = ((Row.EndOffsets) edits.row(question + 1)).offsets().get(key);
            long value = found.freshValue();
            edits.insert(
                    question,
                    edits.send(question, found.freshProcess(), key, value, EventType.OK, OptionalLong.of(end)));
            return new Place(key, end, value);
        });
    }

    /** A record of a committed transaction is in nobody's polls, though readers go past its place and see another of it. */
    private static Optional<Place> tear(Edits edits) {
        SendsAndReads found = edits.found();
        Set<String> readInTransactions = found.keysReadInTransactions();
        List<Send> candidates = found.sends().stream()
                .filter(send -> send.kind() == OperationKind.TXN && send.type() == EventType.OK)
                .filter(send -> send.offset().isPresent() && !readInTransactions.contains(send.key()))
                .filter(send -> passed(send, found) && othersRead(send, found))
                .toList();
        return edits.atAny(candidates, edits::lose);
    }

    private static boolean passed(Send send, SendsAndReads found) {
        return found.finalReads(send.key()).stream().anyMatch(read -> read.offset() > send.at());
    }

    private static boolean othersRead(Send send, SendsAndReads found) {
        return found.sends().stream()
                .filter(other -> other.invoked() == send.invoked() && !other.equals(send))
                .anyMatch(other -> found.finalReads(other.key()).stream().anyMatch(other::isReadBy));
    }

    private static boolean leadersAloneAcknowledge(HistoryShape shape) {
        return shape.contract().acks() == Acks.LEADER
                && shape.faults()
                && shape.contract().cleanupPolicy() == CleanupPolicy.DELETE
                && shape.contract().retention() == RecordRetention.UNLIMITED;
    }

    /** A record that only its leader had acknowledged is gone, and the leader changed after the acknowledgement. */
    private static Optional<Place> loseLegally(Edits edits) {
        List<Send> candidates = edits.found().passedByFinalReader().stream()
                .filter(send -> leaderChangesAfter(edits.rows(), send))
                .filter(send -> aloneAtOneOffset(edits.found(), send))
                .toList();
        return edits.atAny(candidates, edits::lose);
    }

    private static boolean leaderChangesAfter(List<Row> rows, Send send) {
        return rows.subList(send.completed(), rows.size()).stream()
                        .map(row -> leader(row, send.key()))
                        .filter(leader -> leader > 0)
                        .distinct()
                        .count()
                > 1;
    }

    private static int leader(Row row, String key) {
        return row instanceof Row.Observation seen
                        && seen.partitions().get(key) instanceof Map<?, ?> state
                        && state.get("leader") instanceof Integer leader
                ? leader
                : 0;
    }

    /** A retry may have written it twice, and an election may have given its offset to another. */
    private static boolean aloneAtOneOffset(SendsAndReads found, Send send) {
        boolean read = found.reads().stream()
                .filter(r -> r.key().equals(send.key()))
                .allMatch(r -> (r.value() == send.value()) == (r.offset() == send.at()));
        return read
                && found.sends().stream()
                        .filter(s -> s.key().equals(send.key()) && s.value() != send.value())
                        .noneMatch(s -> s.offset().isPresent() && s.at() == send.at());
    }
}
