package io.sunder.harness.signature;

import io.sunder.harness.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.signature.SkippedFirstBatches.BatchSequence;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.ObservedState;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.Event;
import io.sunder.histories.history.TopicIncarnations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Derives why a record was written twice, out of order or to the wrong partition.
 *
 * <p>An idempotent producer whose oldest unacknowledged batch is rejected as out of order bumps its epoch, and resends
 * that batch and all later ones. The first batch of the new epoch is therefore the rejected one, and its place in the
 * old epoch shows why the leader rejected it.
 */
final class ProducerFacts {
    /** The number of batches per producer that a Kafka broker recognizes when they are retried. */
    private static final int CACHED_BATCHES = 5;

    private final ViolatedPartition partition;
    private final TraceFacts trace;
    private final Records records;
    private final FinalLog log;
    private final ForgottenProducers forgotten;

    /** The facts on each epoch bump, by the first offset of the new producer epoch. */
    private final Map<Long, Set<Fact>> rejections = new HashMap<>();

    ProducerFacts(ViolatedPartition partition, TraceFacts trace) {
        this.trace = trace;
        this.partition = partition;
        this.records = partition.records();
        this.log = partition.log();
        this.forgotten = new ForgottenProducers(partition);
    }

    /** Returns the facts for each copy of a record after the first. Each copy may have its own cause. */
    List<Set<Fact>> ofDuplicate(int row) {
        List<Optional<DumpedBatch>> copies = records.occurrences(row)
                .intStream()
                .boxed()
                .sorted(Comparator.comparingLong(records::offset))
                .map(partition::batchOf)
                .toList();
        List<Set<Fact>> facts = new ArrayList<>();
        for (int i = 1; i < copies.size(); i++) {
            Optional<DumpedBatch> later = copies.get(i);
            facts.add(copies.get(i - 1)
                    .flatMap(earlier -> later.map(second -> ofIdempotent(earlier, second)))
                    .orElse(Set.of()));
        }
        return facts.isEmpty() ? List.of(Set.of()) : facts;
    }

    /** Returns the facts for a record that overtook one which its producer had sent before and still had in flight. */
    Set<Fact> ofReordering(int row) {
        long producer = partition.index().sendAttributes().producer(row);
        OptionalInt overtaken = IntStream.iterate(row - 1, other -> other >= 0, other -> other - 1)
                .filter(other -> partition.index().sendAttributes().producer(other) == producer
                        && !records.duplicated(other)
                        && records.offset(other) > records.offset(row))
                .findFirst();
        if (producer == Event.UNKNOWN_PRODUCER
                || overtaken.isEmpty()
                || completedEvent(overtaken.getAsInt()) < records.invoked(row)) {
            return Set.of();
        }
        String name = partition.index().name();
        if (!partition.history().contract(name).retries()
                && trace.splitBatches(name).explain(send(overtaken.getAsInt()), send(row))) {
            return Set.of(Fact.SENT_WITHOUT_RETRIES, Fact.RESENT_AFTER_SPLIT);
        }
        Optional<DumpedBatch> late = partition.batchOf(overtaken.getAsInt());
        return partition
                .batchOf(row)
                .flatMap(early ->
                        late.map(second -> early.producer() < 0 ? ofPlain(early, second) : ofIdempotent(early, second)))
                .orElse(Set.of());
    }

    /** Returns the facts for a record that was never sent to this partition. */
    Set<Fact> ofPhantom(Violation violation) {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        for (int id = 0; id < partition.history().partitionCount(); id++) {
            PartitionIndex other = partition.history().partition(id);
            int sent = other.records().rowOf(records.value(violation.row()));
            if (sent != Records.NONE && other.records().sent(sent) && !records.sent(violation.row())) {
                facts.add(Fact.SENT_TO_ANOTHER_PARTITION);
                long producer = other.sendAttributes().producer(sent);
                if (IntStream.range(0, records.size())
                        .anyMatch(row -> partition.index().sendAttributes().producer(row) == producer
                                && !records.acked(row)
                                && records.invoked(row) < other.records().invoked(sent)
                                && completedEvent(row) < violation.lastEvent())) {
                    facts.add(Fact.SEND_EXPIRED);
                }
            }
        }
        return facts;
    }

    private Set<Fact> ofPlain(DumpedBatch first, DumpedBatch second) {
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        if (!partition.history().contract(partition.index().name()).retries()) {
            facts.add(Fact.SENT_WITHOUT_RETRIES);
        }
        List<Phase> earlier = partition.timeline().phases().stream()
                .filter(phase -> phase.state().epoch() < first.epoch())
                .toList();
        if (partition.startOf(first.epoch()).isPresent()
                && earlier.stream()
                        .map(phase -> phase.state().leader())
                        .anyMatch(leader ->
                                partition.led(leader, second.epoch()) && !partition.led(leader, first.epoch()))) {
            facts.add(Fact.APPENDED_BY_REELECTED_LEADER);
        }
        return facts;
    }

    /** Compares two batches in log order. */
    private Set<Fact> ofIdempotent(DumpedBatch first, DumpedBatch second) {
        if (first.producer() < 0
                || first.producer() != second.producer()
                || first.producerEpoch() > second.producerEpoch()) {
            return Set.of();
        }
        if (first.producerEpoch() == second.producerEpoch()) {
            if (first.sequence() == second.sequence()) {
                return forgotten.ofRepeatedSequence(first, second);
            }
            // Retention can remove the producer's state, and the leader then accepts the batch that it had rejected.
            return second.sequence() < first.sequence() && skippedFirstBatch(first.producer(), first.producerEpoch())
                    ? Set.of(Fact.APPENDED_OUT_OF_SEQUENCE, Fact.FIRST_SEQUENCE_SKIPPED)
                    : Set.of(Fact.APPENDED_OUT_OF_SEQUENCE);
        }
        Set<Fact> facts = EnumSet.of(Fact.RESENT_IN_NEW_PRODUCER_EPOCH);
        log.after(first)
                .filter(batch -> batch.producerEpoch() > first.producerEpoch())
                .findFirst()
                .filter(resent -> resent.sequence() == 0)
                .map(resent -> rejections.computeIfAbsent(
                        resent.first(), offset -> ofRejection(resent, first.producerEpoch())))
                .ifPresent(facts::addAll);
        return facts;
    }

    /** Returns the facts on the rejection of a batch in a producer epoch. */
    private Set<Fact> ofRejection(DumpedBatch resent, int producerEpoch) {
        if (skippedFirstBatch(resent.producer(), producerEpoch)) {
            return Set.of(Fact.FIRST_SEQUENCE_SKIPPED);
        }
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        OptionalInt row = partition.rowOf(resent);
        if (row.isEmpty()) {
            return facts;
        }
        List<DumpedBatch> latestFirst = log.before(resent).toList();
        for (int later = 0;
                later < latestFirst.size() && latestFirst.get(later).producerEpoch() == producerEpoch;
                later++) {
            DumpedBatch original = latestFirst.get(later);
            if (partition.rowOf(original).equals(row)) {
                facts.add(
                        later >= CACHED_BATCHES
                                ? Fact.RETRY_OLDER_THAN_FIVE_BATCHES
                                : Fact.RETRY_AMONG_LAST_FIVE_BATCHES);
                if (later < CACHED_BATCHES) {
                    addLeaderState(original, resent, row.getAsInt(), later, facts);
                }
                return facts;
            }
        }
        return ofUnappended(row.getAsInt(), latestFirst, producerEpoch);
    }

    /** Returns the facts on a record that the log lacked in a producer epoch, if a later send skipped its sequence. */
    private Set<Fact> ofUnappended(int row, List<DumpedBatch> latestFirst, int producerEpoch) {
        int later = (int) latestFirst.stream()
                .takeWhile(batch -> batch.producerEpoch() == producerEpoch
                        && partition.rowOf(batch).stream()
                                .anyMatch(other -> records.invoked(row) < records.invoked(other)))
                .count();
        if (later == 0) {
            return Set.of();
        }
        DumpedBatch accepted = latestFirst.get(later - 1);
        if (later == latestFirst.size()) {
            return log.isCompleteBefore(accepted) && accepted.sequence() > 0
                    ? Set.of(Fact.FIRST_SEQUENCE_SKIPPED)
                    : Set.of();
        }
        DumpedBatch previous = latestFirst.get(later);
        long nextSequence = previous.producerEpoch() == producerEpoch
                ? previous.sequence() + previous.last() - previous.first() + 1
                : 0;
        return accepted.sequence() > nextSequence ? forgotten.ofSkippedSequence(previous, accepted) : Set.of();
    }

    private boolean skippedFirstBatch(long producer, int producerEpoch) {
        String name = TopicIncarnations.kafkaName(partition.index().name());
        return trace.skippedFirstBatch(new BatchSequence(name, producer, producerEpoch));
    }

    /** A broker reloads its producer state from a snapshot, which has only the last batch of each producer. */
    private void addLeaderState(DumpedBatch original, DumpedBatch resent, int row, int laterBatches, Set<Fact> facts) {
        Set<Integer> leaders = partition.timeline().phases().stream()
                .map(Phase::state)
                .filter(state ->
                        state.hasLeader() && original.epoch() <= state.epoch() && state.epoch() <= resent.epoch())
                .map(ObservedState::leader)
                .collect(Collectors.toSet());
        long sentEvent = records.invoked(row);
        long resentEvent = completedEvent(row);
        boolean truncated = partition
                .truncations(sentEvent, resentEvent)
                .anyMatch(report -> leaders.contains(report.broker()) && report.truncatedTo() > original.last());
        boolean restarted = leaders.stream().anyMatch(leader -> forgotten.restarted(leader, sentEvent, resentEvent));
        if (truncated || (restarted && laterBatches > 0)) {
            facts.add(Fact.PRODUCER_STATE_RELOADED);
        } else if (!restarted && !leaders.isEmpty()) {
            facts.add(Fact.PRODUCER_STATE_KEPT);
            addDeposedLeader(original, row, facts);
        }
    }

    /** A deposed leader rejects a batch if it lacks the previous one. */
    private void addDeposedLeader(DumpedBatch original, int row, Set<Fact> facts) {
        int previousEpoch =
                log.before(original).findFirst().map(DumpedBatch::epoch).orElse(-1);
        if (partition.leadersAfter(records.invoked(row)).anyMatch(report -> report.epoch() < previousEpoch)) {
            facts.add(Fact.DEPOSED_LEADER_ACTIVE);
            partition.rebootstrap("producer").ifPresent(facts::add);
        }
    }

    private SplitBatches.Send send(int row) {
        return new SplitBatches.Send(
                records.invoked(row),
                completedEvent(row),
                records.offset(row),
                partition.batchOf(row).map(DumpedBatch::crc));
    }

    private long completedEvent(int row) {
        return records.completed(row) == Records.NONE ? EventIndex.NEVER : records.completed(row);
    }
}
