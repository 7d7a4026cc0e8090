package io.sunder.testkit.history;

import static io.sunder.testkit.history.Mutator.violation;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.PartitionReport.Leadership;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import io.sunder.testkit.history.Mutator.Location;
import io.sunder.testkit.history.SendsAndReads.Read;
import io.sunder.testkit.history.SendsAndReads.Send;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Mutators of single records, after which all consumers read something other than what was sent and acknowledged. */
final class RecordMutators {
    static final List<Mutator> ALL = List.of(
            violation(
                    AnomalyKind.LOST_WRITE,
                    edits -> edits.random().nextInt(3) > 0
                            ? lose(edits)
                            : append(edits, edits.index().finalRequest())),
            violation(AnomalyKind.VANISHED_READ, RecordMutators::dropFromFinalRead),
            violation(AnomalyKind.DUPLICATE, RecordMutators::writeTwice),
            violation(AnomalyKind.PHANTOM, RecordMutators::addUnsent),
            violation(AnomalyKind.G1A, RecordMutators::failAfterAll),
            violation(AnomalyKind.UNSEEN, edits -> append(edits, edits.events().size()))
                    .as(AnomalyClass.NOTE),
            violation(AnomalyKind.TORN_TXN, RecordMutators::tear)
                    .where(shape -> shape.transactions() && shape.contract().isolation() == Isolation.READ_COMMITTED),
            new Mutator(
                    AnomalyKind.LEGAL_LOSS,
                    AnomalyClass.ALLOWED,
                    RecordMutators::allowsLeaderOnlyLoss,
                    RecordMutators::loseLegally));

    private RecordMutators() {}

    /** An acknowledged record is missing from all polls, although consumers read past its offset. */
    private static Optional<Location> lose(HistoryEditor edits) {
        return edits.atAny(edits.index().passedByFinalReader(), edits::lose);
    }

    /** A record that was read earlier is missing from the final read. */
    private static Optional<Location> dropFromFinalRead(HistoryEditor edits) {
        SendsAndReads index = edits.index();
        List<Send> readBefore = index.passedByFinalReader().stream()
                .filter(send -> index.earlierReads().stream().anyMatch(send::isReadBy))
                .toList();
        return edits.atAny(readBefore, vanished -> {
            edits.removeRead(vanished.partition(), vanished.value(), i -> i > index.finalRequest());
            return vanished.location();
        });
    }

    /** A record has a second copy at a higher offset, which all consumers read. */
    private static Optional<Location> writeTwice(HistoryEditor edits) {
        SendsAndReads index = edits.index();
        return edits.atAny(index.passedByFinalReader(), twice -> {
            List<Read> later = index.finalReads(twice.partition()).stream()
                    .filter(read -> read.offset() >= twice.at())
                    .toList();
            long copy = edits.any(later).offset() + 1;
            edits.makeRoom(twice.partition(), copy, 1, index.finalRequest());
            edits.insertReadsAfter(twice.partition(), copy - 1, List.of(new MicroOp.Polled(copy, twice.value())));
            return new Location(Set.of(twice.partition()), Set.of(twice.at(), copy), Set.of(twice.value()));
        });
    }

    /** All consumers read a record that was never sent. */
    private static Optional<Location> addUnsent(HistoryEditor edits) {
        SendsAndReads index = edits.index();
        List<Read> reads = new ArrayList<>();
        index.partitionsRead().forEach(partition -> reads.addAll(index.finalReads(partition)));
        return edits.atAny(reads, before -> {
            long offset = before.offset() + 1;
            long value = index.freshValue();
            edits.makeRoom(before.partition(), offset, 1, index.finalRequest());
            edits.insertReadsAfter(before.partition(), before.offset(), List.of(new MicroOp.Polled(offset, value)));
            return new Location(before.partition(), offset, value);
        });
    }

    /** A record is read although its send definitely failed. */
    private static Optional<Location> failAfterAll(HistoryEditor edits) {
        return edits.atAny(edits.index().passedByFinalReader(), failed -> {
            GeneratedEvent.Records event = (GeneratedEvent.Records) edits.event(failed.completed());
            List<MicroOp> withoutOffset = List.of(new MicroOp.Send(failed.partition(), failed.value()));
            edits.replace(failed.completed(), event.with(EventType.FAIL, withoutOffset));
            return failed.location();
        });
    }

    /**
     * A record is acknowledged at the final end offset. It is lost if that happens before the final read, and otherwise
     * only unseen.
     */
    private static Optional<Location> append(HistoryEditor edits, int position) {
        SendsAndReads index = edits.index();
        int finalRequest = index.finalRequest();
        return edits.atAny(List.copyOf(index.partitionsRead()), partition -> {
            var ends = (GeneratedEvent.EndOffsets) edits.event(finalRequest + 1);
            long end = Objects.requireNonNull(ends.offsets().get(partition));
            long value = index.freshValue();
            edits.insert(
                    position,
                    edits.send(position, index.freshProcess(), partition, value, EventType.OK, OptionalLong.of(end)));
            return new Location(partition, end, value);
        });
    }

    /**
     * One record of a committed transaction is missing, although consumers read past it and read another of its
     * records.
     */
    private static Optional<Location> tear(HistoryEditor edits) {
        SendsAndReads index = edits.index();
        Set<String> readInTransactions = index.partitionsReadInTransactions();
        List<Send> candidates = index.sends().stream()
                .filter(send -> send.kind() == OperationKind.TXN && send.type() == EventType.OK)
                .filter(send -> send.offset().isPresent() && !readInTransactions.contains(send.partition()))
                .filter(send -> passed(send, index) && othersRead(send, index))
                .toList();
        return edits.atAny(candidates, edits::lose);
    }

    private static boolean passed(Send send, SendsAndReads index) {
        return index.finalReads(send.partition()).stream().anyMatch(read -> read.offset() > send.at());
    }

    private static boolean othersRead(Send send, SendsAndReads index) {
        return index.sends().stream()
                .filter(other -> other.invoked() == send.invoked() && !other.equals(send))
                .anyMatch(other -> index.finalReads(other.partition()).stream().anyMatch(other::isReadBy));
    }

    private static boolean allowsLeaderOnlyLoss(HistoryShape shape) {
        return shape.contract().acks() == Acks.LEADER
                && shape.faults()
                && shape.contract().cleanupPolicy() == CleanupPolicy.DELETE
                && shape.contract().retention() == RecordRetention.UNLIMITED;
    }

    /** A record is acknowledged with acks=1, the leader changes, and a later record takes its offset. */
    private static Optional<Location> loseLegally(HistoryEditor edits) {
        SendsAndReads index = edits.index();
        List<Send> successors = index.passedByFinalReader().stream()
                .filter(send -> lastLeaderChangeBefore(edits.events(), send) > 0)
                .toList();
        return edits.atAny(successors, successor -> {
            // The event before a leader change is the last report of the old leader.
            int position = lastLeaderChangeBefore(edits.events(), successor) - 1;
            long value = index.freshValue();
            edits.insert(
                    position,
                    edits.send(
                            position,
                            index.freshProcess(),
                            successor.partition(),
                            value,
                            EventType.OK,
                            successor.offset()));
            return new Location(successor.partition(), successor.at(), value);
        });
    }

    /** Returns the position of the last report of a new leader before a send, or 0 if there is none. */
    private static int lastLeaderChangeBefore(List<GeneratedEvent> events, Send send) {
        for (int i = send.invoked(); i > 0; i--) {
            int previous = leader(events.get(i - 1), send.partition());
            int next = leader(events.get(i), send.partition());
            if (previous > 0 && next > 0 && previous != next) {
                return i;
            }
        }
        return 0;
    }

    private static int leader(GeneratedEvent event, String partition) {
        return event instanceof GeneratedEvent.OfRun ofRun
                        && ofRun.event() instanceof PartitionReports seen
                        && seen.reports().get(new PartitionName(partition)) instanceof Leadership state
                ? state.leader()
                : 0;
    }
}
