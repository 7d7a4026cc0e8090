package io.sunder.testkit.history;

import static io.sunder.testkit.history.Mutator.violation;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import io.sunder.testkit.history.Mutator.Location;
import io.sunder.testkit.history.SendsAndReads.Read;
import io.sunder.testkit.history.SendsAndReads.Send;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Mutators that make one consumer's polls or end offsets inconsistent with the rest of the history. */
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
            // A deposed leader may return a stale end offset, and an open transaction holds it back.
            violation(AnomalyKind.STALE_END_OFFSET, ReaderMutators::staleEndOffset)
                    .where(shape -> !shape.faults() && !shape.transactions()));

    private ReaderMutators() {}

    private static boolean subscribes(HistoryShape shape) {
        return shape.contract().assignment() == Contract.Assignment.SUBSCRIBE;
    }

    /** One consumer reads the value of a timed-out send at an offset where all others read the acknowledged record. */
    private static Optional<Location> readOtherValue(HistoryEditor edits) {
        SendsAndReads index = edits.index();
        return edits.atAny(acknowledged(index), read -> {
            long other = index.freshValue();
            int before = index.invocationOf(read.event());
            edits.polled(
                    read.partition(),
                    i -> i == read.event(),
                    all -> all.stream()
                            .map(r -> r.value() == read.value() ? new MicroOp.Polled(r.offset(), other) : r)
                            .toList());
            edits.insert(
                    before,
                    edits.send(
                            before,
                            index.freshProcess(),
                            read.partition(),
                            other,
                            EventType.INFO,
                            OptionalLong.empty()));
            return new Location(read.partition(), read.offset(), Set.of(read.value(), other));
        });
    }

    private static List<Read> acknowledged(SendsAndReads index) {
        return index.earlierReads().stream()
                .filter(read -> index.send(read.partition(), read.value()).plainlyAcked())
                .toList();
    }

    /** One consumer skips a record that the final read still returns, either within a poll or between two polls. */
    private static Optional<Location> skip(HistoryEditor edits, boolean withinPoll) {
        SendsAndReads index = edits.index();
        List<Read> candidates = acknowledged(index).stream()
                .filter(read -> withinPoll
                        ? read.nth() > 0 && read.nth() < read.of() - 1
                        : read.nth() == 0 && read.of() > 1 && hasPosition(edits.events(), index, read))
                .toList();
        return edits.atAny(candidates, skipped -> {
            edits.removeRead(skipped.partition(), skipped.value(), i -> i == skipped.event());
            return skipped.location();
        });
    }

    /** Returns whether a consumer uses manual assignment and had a defined position in the partition before a poll. */
    private static boolean hasPosition(List<GeneratedEvent> events, SendsAndReads index, Read read) {
        for (int i = read.event() - 1; i >= 0; i--) {
            GeneratedEvent event = events.get(i);
            if (event instanceof GeneratedEvent.Assignment assignment
                    && assignment.process() == read.process()
                    && assignment.type() == EventType.OK) {
                return assignment.kind() == OperationKind.ASSIGN && assignment.toBeginning();
            }
            boolean unsettled = event instanceof GeneratedEvent.Records records
                    && records.process() == read.process()
                    && records.kind() == OperationKind.TXN
                    && records.type() == EventType.FAIL;
            if (unsettled) {
                return false;
            }
            int at = i;
            boolean positioned = index.earlierReads().stream()
                    .anyMatch(r -> r.event() == at
                            && r.process() == read.process()
                            && r.partition().equals(read.partition()));
            if (positioned) {
                return events.stream()
                        .noneMatch(other -> other instanceof GeneratedEvent.Assignment assignment
                                && assignment.process() == read.process()
                                && assignment.kind() == OperationKind.SUBSCRIBE);
            }
        }
        return false;
    }

    /** A poll returns two records in the wrong order, or repeats the first after the second. */
    private static Optional<Location> swapWithinPoll(HistoryEditor edits) {
        List<Read> candidates = edits.index().reads().stream()
                .filter(read -> read.nth() < read.of() - 1)
                .toList();
        return edits.atAny(candidates, late -> {
            boolean twice = edits.random().nextBoolean();
            edits.polled(late.partition(), i -> i == late.event(), all -> {
                List<MicroOp.Polled> records = new ArrayList<>(all);
                if (twice) {
                    records.add(late.nth() + 2, records.get(late.nth()));
                } else {
                    Collections.swap(records, late.nth(), late.nth() + 1);
                }
                return records;
            });
            return late.location();
        });
    }

    /** A consumer's next poll returns a record again: a violation with manual assignment, a redelivery in a group. */
    private static Optional<Location> readAgain(HistoryEditor edits, boolean inGroup) {
        List<Read> candidates = edits.index().earlierReads().stream()
                .filter(read -> edits.event(read.event()) instanceof GeneratedEvent.Records event
                        && event.kind() == OperationKind.POLL)
                .filter(read -> !inGroup || (read.nth() == read.of() - 1 && isUncommitted(edits.events(), read)))
                .toList();
        return edits.atAny(candidates, again -> {
            int after = again.event() + 1;
            List<GeneratedEvent> poll = new ArrayList<>();
            if (inGroup && edits.events().stream().anyMatch(event -> event instanceof GeneratedEvent.Rebalance)) {
                Map<String, Long> start = Map.of(again.partition(), again.offset());
                poll.add(new GeneratedEvent.Rebalance(edits.timeAt(after), again.process(), start, List.of()));
            }
            poll.addAll(edits.poll(after, again.process(), again.partition(), again.offset(), again.value()));
            edits.insert(after, poll);
            return again.location();
        });
    }

    /** A rebalance never moves a member below the committed offset. */
    private static boolean isUncommitted(List<GeneratedEvent> events, Read read) {
        return events.subList(0, read.event()).stream()
                .noneMatch(event -> event instanceof GeneratedEvent.Commit commit
                        && commit.offsets().getOrDefault(read.partition(), 0L) > read.offset());
    }

    /** An end offset response, and the previous end offset that the same process received. */
    private record Response(int event, String partition, long previous) {}

    /** A process receives an end offset below the one that it received before. */
    private static Optional<Location> lowerEndOffset(HistoryEditor edits) {
        List<Response> candidates = new ArrayList<>();
        Map<String, Long> lastEndOffsets = new HashMap<>();
        for (int i = 0; i < edits.events().size(); i++) {
            if (edits.event(i) instanceof GeneratedEvent.EndOffsets event) {
                for (Map.Entry<String, Long> entry : event.offsets().entrySet()) {
                    Long previous = lastEndOffsets.put(event.process() + " " + entry.getKey(), entry.getValue());
                    if (previous != null && previous > 0) {
                        candidates.add(new Response(i, entry.getKey(), previous));
                    }
                }
            }
        }
        return edits.atAny(candidates, response -> {
            long lower = response.previous - 1 - edits.random().nextInt((int) Math.min(response.previous, 5));
            edits.replace(
                    response.event,
                    ((GeneratedEvent.EndOffsets) edits.event(response.event)).withEndOffset(response.partition, lower));
            return new Location(response.partition, lower, Set.of());
        });
    }

    /** A client's first end offset response does not include the newest acknowledged record. */
    private static Optional<Location> staleEndOffset(HistoryEditor edits) {
        SendsAndReads index = edits.index();
        List<Send> candidates = index.passedByFinalReader().stream()
                .filter(send -> isFirstEvidence(edits, send))
                .toList();
        return edits.atAny(candidates, newest -> {
            int after = newest.completed() + 1;
            edits.insert(after, edits.endOffsetRequest(after, index.freshProcess(), newest.partition(), newest.at()));
            return newest.location();
        });
    }

    /** Returns whether an acknowledgement is the first event that shows its offset committed. */
    private static boolean isFirstEvidence(HistoryEditor edits, Send send) {
        return edits.index().sends().stream()
                        .filter(other -> other.partition().equals(send.partition()) && other.plainlyAcked())
                        .noneMatch(other -> other.completed() < send.completed() && other.at() > send.at())
                && edits.index().reads().stream()
                        .filter(read -> read.partition().equals(send.partition()))
                        .noneMatch(read -> read.event() < send.completed() && read.offset() >= send.at())
                && edits.events().subList(0, send.completed()).stream()
                        .noneMatch(event -> event instanceof GeneratedEvent.EndOffsets response
                                && response.offsets().getOrDefault(send.partition(), 0L) > send.at());
    }
}
