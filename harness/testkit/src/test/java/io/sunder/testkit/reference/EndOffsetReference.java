package io.sunder.testkit.reference;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.EventType;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.testkit.history.GeneratedEvent;
import io.sunder.testkit.history.GeneratedHistory;
import io.sunder.testkit.reference.PartitionEvents.EndOffsetResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The reference for the end offsets of one partition, and for the evidence that an offset was committed. */
final class EndOffsetReference {
    /** An event that shows the offsets below {@code endOffset} committed and, if {@code visible}, readable. */
    record Evidence(long endOffset, int event, boolean visible) {}

    private final ReferenceChecker checker;
    private final PartitionEvents story;
    private final Isolation isolation;
    private final List<Evidence> evidence = new ArrayList<>();

    EndOffsetReference(ReferenceChecker checker, GeneratedHistory history, PartitionEvents story) {
        this.checker = checker;
        this.story = story;
        this.isolation = history.header().contract().isolation();
        story.reads.forEach(read -> evidence.add(new Evidence(read.offset() + 1, read.event(), true)));
        story.answers.forEach(response -> evidence.add(new Evidence(response.endOffset(), response.event(), true)));
        story.occurrences.stream()
                .filter(this::acknowledgedByAll)
                .forEach(o -> evidence.add(new Evidence(o.offset() + 1, o.completed(), false)));
        for (int at = 0; at < history.events().size(); at++) {
            if (history.events().get(at) instanceof GeneratedEvent.ReplicaRead read
                    && read.logs().containsKey(story.key)) {
                evidence.add(new Evidence(read.logs().get(story.key).highWatermark(), at, false));
            }
        }
    }

    private boolean acknowledgedByAll(Occurrence record) {
        return record.hasOffset() && record.acknowledged() && checker.acks(record) == Acks.ALL;
    }

    /** Returns the first evidence before an event that an offset was committed, or that it was visible. */
    Optional<Evidence> first(long offset, boolean visible, int beforeEvent) {
        return evidence.stream()
                .filter(e -> e.endOffset > offset && e.event < beforeEvent && (e.visible || !visible))
                .min(Comparator.comparingInt(Evidence::event).thenComparingLong(Evidence::endOffset));
    }

    void run() {
        for (EndOffsetResponse response : story.answers) {
            Optional<EndOffsetResponse> higher = story.answers.stream()
                    .filter(a -> a.process() == response.process() && a.event() < response.event())
                    .reduce((a, b) -> b)
                    .filter(a -> a.endOffset() > response.endOffset());
            if (higher.isEmpty()) {
                first(response.endOffset(), false, response.requested()).ifPresent(e -> stale(response, e));
            } else if (!explained(response.endOffset(), higher.get().endOffset(), false)) {
                checker.addAnomaly(AnomalyKind.END_OFFSET_REGRESSION, false, response.endOffset(), 0);
            }
        }
    }

    private void stale(EndOffsetResponse response, Evidence committed) {
        long end = response.endOffset();
        boolean held = mayHoldBack(end, committed.event);
        Optional<Evidence> binding = first(end, held, response.requested());
        Evidence shown = binding.orElse(committed);
        if (!explained(end, shown.endOffset, binding.isEmpty())) {
            Optional<Occurrence> record = story.between(end, shown.endOffset)
                    .filter(o -> o.firstRead() == shown.event || o.completed() == shown.event)
                    .findFirst();
            checker.addAnomaly(
                    AnomalyKind.STALE_END_OFFSET,
                    binding.isEmpty(),
                    record.map(Occurrence::offset).orElse(end),
                    record.map(Occurrence::value).orElse(0L));
        }
    }

    /** Returns whether the finding on a record explains an end offset. Only a violation explains a violation. */
    private boolean explained(long fromOffset, long toOffset, boolean allowed) {
        return story.between(fromOffset, toOffset)
                .anyMatch(o -> (checker.isLost(o) && allowed)
                        || (checker.hasViolation(o)
                                && (checker.isLost(o) || story.sharesOffset(o) || !o.sendSucceeded()))
                        || (o.inTransaction() && !o.failed() && !o.readTooEarly() && isReadByItself(o)));
    }

    private static boolean isReadByItself(Occurrence record) {
        return record.reads().stream().anyMatch(read -> read.event() == record.completed());
    }

    /** Returns whether an open transaction may have kept a response from reaching the records at its end offset. */
    boolean heldBack(EndOffsetResponse response) {
        return first(response.endOffset(), true, response.requested()).isEmpty()
                && mayHoldBack(response.endOffset(), response.event());
    }

    /**
     * Returns whether a transaction that began by an event may have its first record at an offset. Either that is
     * known, or nothing committed is known there and a transaction with unknown offsets was still open.
     */
    private boolean mayHoldBack(long offset, int event) {
        List<Occurrence> transactional = story.occurrences.stream()
                .filter(o -> o.inTransaction() && isolation == Isolation.READ_COMMITTED)
                .toList();
        List<Occurrence> there =
                transactional.stream().filter(o -> o.claimedOffset() == offset).toList();
        if (!there.isEmpty()) {
            return there.stream()
                    .anyMatch(o -> o.invoked() <= event
                            && transactional.stream()
                                    .filter(other -> other.invoked() == o.invoked())
                                    .noneMatch(other -> other.claimedOffset() != PartitionEvents.UNKNOWN
                                            && other.claimedOffset() < offset));
        }
        int sentBelow = story.between(0, offset)
                .reduce((a, b) -> b)
                .flatMap(below ->
                        story.at(below.offset()).map(Occurrence::invoked).min(Integer::compare))
                .orElse(PartitionEvents.NEVER);
        return story.at(offset).noneMatch(o -> o.wasRead() || acknowledgedByAll(o))
                && transactional.stream()
                        .filter(o -> o.claimedOffset() == PartitionEvents.UNKNOWN && o.invoked() <= event)
                        .anyMatch(o -> o.send().orElseThrow().type() == EventType.INFO || o.completed() > sentBelow);
    }
}
