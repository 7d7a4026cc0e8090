package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.DUPLICATE;
import static io.sunder.histories.verdict.AnomalyKind.NONMONOTONIC_SEND;

import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.Records;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes KAFKA-15591. */
final class SkippedFirstBatch implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "KAFKA-15591",
                "A broker accepts any sequence number from an unknown producer, and then rejects the retry of the first batch.",
                "..4.4.0",
                DUPLICATE,
                NONMONOTONIC_SEND);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        RejectedBatches batches = RejectedBatches.of(violation, run);
        ViolatedPartition partition = run.partition(violation.subject());
        // Retention can remove the producer's state, and the leader then accepts the batch that it had rejected.
        Stream<Integer> appendedLate = batches.pair(violation).stream()
                .filter(pair -> violation.kind() == NONMONOTONIC_SEND
                        && pair.haveOneProducer()
                        && pair.first().producerEpoch() == pair.second().producerEpoch()
                        && pair.second().sequence() < pair.first().sequence()
                        && batches.wasFirstBatchSkipped(
                                pair.first().producer(), pair.first().producerEpoch(), run))
                .flatMap(pair -> partition.rowOf(pair.second()).stream().boxed());
        Stream<Integer> resent = batches.rejection(violation).stream()
                .filter(rejection -> batches.wasFirstBatchSkipped(
                                rejection.resent().producer(), rejection.producerEpoch(), run)
                        || (batches.laterBatches(rejection).isEmpty() && startsWithLaterSends(rejection, partition)))
                .map(RejectedBatches.Rejection::row);
        return Stream.concat(appendedLate, resent)
                .map(row -> BugOccurrence.at(
                        violation, OptionalInt.empty(), partition.records().invoked(row)));
    }

    /**
     * Returns whether the producer's batches in the log were all sent after the rejected one, and start above
     * sequence 0.
     */
    private static boolean startsWithLaterSends(RejectedBatches.Rejection rejection, ViolatedPartition partition) {
        Records records = partition.records();
        List<DumpedBatch> earlier = rejection.earlier();
        return !earlier.isEmpty()
                && earlier.stream()
                        .allMatch(batch -> batch.producerEpoch() == rejection.producerEpoch()
                                && partition.rowOf(batch).stream()
                                        .anyMatch(row -> records.invoked(rejection.row()) < records.invoked(row)))
                && earlier.getLast().sequence() > 0
                && partition.log().isCompleteBefore(earlier.getLast());
    }
}
