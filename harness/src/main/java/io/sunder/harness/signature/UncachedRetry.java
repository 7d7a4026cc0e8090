package io.sunder.harness.signature;

import static io.sunder.histories.verdict.AnomalyKind.DUPLICATE;
import static io.sunder.histories.verdict.AnomalyKind.NONMONOTONIC_SEND;

import io.sunder.histories.check.index.Records;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes KAFKA-9199. */
final class UncachedRetry implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "KAFKA-9199",
                "After an election, a producer has more batches in flight than the five that a broker recognizes.",
                "..4.4.0",
                DUPLICATE,
                NONMONOTONIC_SEND);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        RejectedBatches batches = RejectedBatches.of(violation, run);
        Records records = run.partition(violation.subject()).records();
        return batches.rejection(violation).stream()
                .filter(rejection ->
                        batches.laterBatchesOfRetry(rejection, run).orElse(0) >= RejectedBatches.CACHED_BATCHES)
                .map(rejection -> BugOccurrence.at(violation, OptionalInt.empty(), records.invoked(rejection.row())));
    }
}
