package io.sunder.extension.bugs;

import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds the rejection that made an idempotent producer write a record twice, or out of order.
 *
 * <p>A producer whose oldest unacknowledged batch is rejected as out of order bumps its epoch, and resends that batch
 * and all later ones. The first batch of the new epoch is therefore the rejected one, and its place in the old epoch
 * shows why the leader rejected it.
 */
final class RejectedBatches {
    /** The number of batches per producer that a Kafka broker recognizes when they are retried. */
    static final int CACHED_BATCHES = 5;

    /**
     * A bump of a producer's epoch.
     *
     * @param resent the first batch of the new epoch
     * @param row the first record of that batch
     * @param earlier the producer's batches before it, the latest first, as far as the log has no gap
     */
    record Rejection(int producerEpoch, DumpedBatch resent, int row, List<DumpedBatch> earlier) {}

    /** Two batches in log order: two copies of a record, or a record and one that it has overtaken. */
    record BatchPair(DumpedBatch first, DumpedBatch second) {
        boolean haveOneProducer() {
            return first.producer() >= 0 && first.producer() == second.producer();
        }
    }

    private final ViolatedPartition partition;
    private final Records records;

    /** For the original row of a duplicated value, its rows by offset. */
    private final Map<Integer, NavigableMap<Long, Integer>> copies = new HashMap<>();

    /** By the first offset of the new producer epoch. */
    private final Map<Long, Optional<Rejection>> rejections = new HashMap<>();

    private RejectedBatches(ViolatedPartition partition) {
        this.partition = partition;
        this.records = partition.records();
    }

    static RejectedBatches of(Violation violation, ViolatedRun run) {
        return run.of(violation.subject(), RejectedBatches.class, RejectedBatches::new);
    }

    /** Returns the batches of a duplicate or of a reordering, if the log has them. */
    Optional<BatchPair> pair(Violation violation) {
        if (!violation.hasRecord()) {
            return Optional.empty();
        }
        int row = violation.row();
        return violation.kind() == AnomalyKind.DUPLICATE
                ? previousCopy(row).flatMap(previous -> pair(previous, row))
                : overtaken(row).flatMap(late -> pair(row, late));
    }

    private Optional<Integer> previousCopy(int row) {
        NavigableMap<Long, Integer> byOffset = copies.computeIfAbsent(records.original(row), original -> {
            NavigableMap<Long, Integer> all = new TreeMap<>();
            records.occurrences(original).forEach(copy -> all.put(records.offset(copy), copy));
            return all;
        });
        return Optional.ofNullable(byOffset.lowerEntry(records.offset(row))).map(Map.Entry::getValue);
    }

    private Optional<BatchPair> pair(int first, int second) {
        return partition
                .batchOf(first)
                .flatMap(one -> partition.batchOf(second).map(other -> new BatchPair(one, other)));
    }

    /**
     * Returns a record that its producer had sent before another and still had in flight, and that has a higher offset.
     */
    private Optional<Integer> overtaken(int row) {
        long producer = partition.index().sendAttributes().producer(row);
        return IntStream.iterate(row - 1, other -> other >= 0, other -> other - 1)
                .filter(other -> partition.index().sendAttributes().producer(other) == producer
                        && !records.duplicated(other)
                        && records.offset(other) > records.offset(row))
                .boxed()
                .findFirst()
                .filter(other -> producer != Event.UNKNOWN_PRODUCER && completedEvent(other) >= records.invoked(row));
    }

    /** Returns the bump of the producer's epoch between the two batches of a violation. */
    Optional<Rejection> rejection(Violation violation) {
        return pair(violation)
                .filter(pair -> pair.haveOneProducer() && pair.first.producerEpoch() < pair.second.producerEpoch())
                .map(BatchPair::first)
                .flatMap(first -> partition
                        .log()
                        .after(first)
                        .filter(batch -> batch.producerEpoch() > first.producerEpoch())
                        .findFirst()
                        .filter(resent -> resent.sequence() == 0)
                        .flatMap(resent -> rejections.computeIfAbsent(
                                resent.first(),
                                offset -> partition.rowOf(resent).stream()
                                        .mapToObj(row -> new Rejection(
                                                first.producerEpoch(),
                                                resent,
                                                row,
                                                partition.log().before(resent).toList()))
                                        .findFirst())));
    }

    /** Returns how many batches follow the rejected one in the old epoch, if the log has it there. */
    OptionalInt laterBatches(Rejection rejection) {
        return IntStream.range(0, rejection.earlier.size())
                .takeWhile(later -> rejection.earlier.get(later).producerEpoch() == rejection.producerEpoch)
                .filter(later -> partition.rowOf(rejection.earlier.get(later)).equals(OptionalInt.of(rejection.row)))
                .findFirst();
    }

    /**
     * Returns whether the trace shows that a broker rejected the first batch of an epoch after it had received later
     * ones.
     */
    boolean wasFirstBatchSkipped(long producer, int producerEpoch, ViolatedRun run) {
        String name = TopicIncarnations.kafkaName(partition.index().name());
        return run.search(SkippedFirstBatches.class, SkippedFirstBatches::in)
                .contain(new SkippedFirstBatches.BatchSequence(name, producer, producerEpoch));
    }

    /** Like {@link #laterBatches}, but empty if the trace shows that the batch was rejected for another reason. */
    OptionalInt laterBatchesOfRetry(Rejection rejection, ViolatedRun run) {
        return wasFirstBatchSkipped(rejection.resent.producer(), rejection.producerEpoch, run)
                ? OptionalInt.empty()
                : laterBatches(rejection);
    }

    long completedEvent(int row) {
        return records.completed(row) == Records.NONE ? EventIndex.NEVER : records.completed(row);
    }
}
