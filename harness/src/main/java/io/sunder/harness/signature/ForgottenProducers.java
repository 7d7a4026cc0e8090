package io.sunder.harness.signature;

import io.sunder.harness.evidence.ReplicaDump.DumpedBatch;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeIncarnations.Incarnation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Derives why a leader did not know a producer that had written to the partition before. It then accepts any sequence
 * number. A broker that reloads the state of its producers cannot replay the batches below its log start offset.
 */
final class ForgottenProducers {
    private final ViolatedPartition partition;
    private final Records records;

    ForgottenProducers(ViolatedPartition partition) {
        this.partition = partition;
        this.records = partition.records();
    }

    /** Returns the facts of a batch that was appended twice with one sequence number. */
    Set<Fact> ofRepeatedSequence(DumpedBatch first, DumpedBatch second) {
        Set<Fact> facts = EnumSet.of(Fact.APPENDED_WITH_SAME_SEQUENCE);
        if (wasDeleted(first, second)) {
            facts.add(Fact.FIRST_COPY_DELETED);
            if (wasReloaded(first, second)) {
                facts.add(Fact.PRODUCER_STATE_RELOADED);
            }
        }
        return facts;
    }

    /** Returns the facts of a batch that was appended although it does not follow its producer's previous one. */
    Set<Fact> ofSkippedSequence(DumpedBatch previous, DumpedBatch accepted) {
        return wasDeleted(previous, accepted) && wasReloaded(previous, accepted)
                ? Set.of(Fact.LATER_SEQUENCE_SKIPPED, Fact.PREVIOUS_BATCH_DELETED, Fact.PRODUCER_STATE_RELOADED)
                : Set.of(Fact.LATER_SEQUENCE_SKIPPED);
    }

    /** Returns whether a node restarted between two events. */
    boolean restarted(int node, long fromEvent, long toEvent) {
        List<Incarnation> all = partition.history().cluster().incarnations().of(node);
        return IntStream.range(1, all.size())
                .anyMatch(i ->
                        all.get(i - 1).exitedEvent() > fromEvent && all.get(i).startedEvent() < toEvent);
    }

    /** The history has the requested deletions. Only the trace shows how far retention had advanced. */
    private boolean wasDeleted(DumpedBatch earlier, DumpedBatch later) {
        String name = partition.index().name();
        return hasSends(earlier, later)
                && earlier.last()
                        < Math.max(
                                partition.history().faults().deletedBefore(name, completedEvent(later)),
                                partition.traced().logStartAtFirstFetch(later.first()));
    }

    /** Returns whether the leader that appended the later batch had reloaded its state since the earlier was sent. */
    private boolean wasReloaded(DumpedBatch earlier, DumpedBatch later) {
        long fromEvent = sentEvent(earlier);
        long toEvent = completedEvent(later);
        return partition
                .startOf(later.epoch())
                .map(phase -> phase.state().leader())
                .filter(leader -> restarted(leader, fromEvent, toEvent)
                        || partition.truncations(fromEvent, toEvent).anyMatch(cut -> cut.broker() == leader))
                .isPresent();
    }

    private boolean hasSends(DumpedBatch earlier, DumpedBatch later) {
        return partition.rowOf(earlier).isPresent() && partition.rowOf(later).isPresent();
    }

    private long sentEvent(DumpedBatch batch) {
        return records.invoked(partition.rowOf(batch).orElseThrow());
    }

    private long completedEvent(DumpedBatch batch) {
        long event = records.completed(partition.rowOf(batch).orElseThrow());
        return event == Records.NONE ? EventIndex.NEVER : event;
    }
}
