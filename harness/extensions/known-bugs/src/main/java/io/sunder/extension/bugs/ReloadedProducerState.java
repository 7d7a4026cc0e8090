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
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.NodeIncarnations.Incarnation;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Recognizes KAFKA-12207. */
final class ReloadedProducerState implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "KAFKA-12207",
                "A producer state snapshot has only the last batch of each producer, so the retry of an earlier one is rejected.",
                "..4.4.0",
                DUPLICATE,
                NONMONOTONIC_SEND);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        RejectedBatches batches = RejectedBatches.of(violation, run);
        ViolatedPartition partition = run.partition(violation.subject());
        return batches.rejection(violation).stream().flatMap(rejection -> {
            int later = batches.laterBatchesOfRetry(rejection, run).orElse(RejectedBatches.CACHED_BATCHES);
            if (later >= RejectedBatches.CACHED_BATCHES) {
                return Stream.empty();
            }
            DumpedBatch original = rejection.earlier().get(later);
            long sentEvent = partition.records().invoked(rejection.row());
            long resentEvent = batches.completedEvent(rejection.row());
            Stream<BugOccurrence> afterTruncations = partition
                    .truncations(sentEvent, resentEvent)
                    .filter(cut -> cut.truncatedTo() > original.last())
                    .map(cut ->
                            BugOccurrence.at(violation, OptionalInt.of(cut.broker()), run.firstEventFrom(cut.time())));
            // A snapshot has the last batch.
            Stream<BugOccurrence> afterRestarts = restarts(run.history(), sentEvent, resentEvent)
                    .filter(start -> later > 0)
                    .map(start -> BugOccurrence.at(violation, OptionalInt.of(start.node()), start.startedEvent()));
            return Stream.concat(afterTruncations, afterRestarts)
                    .filter(reload -> LongStream.rangeClosed(
                                    original.epoch(), rejection.resent().epoch())
                            .anyMatch(epoch -> partition.led(reload.node().orElseThrow(), epoch)));
        });
    }

    /** Returns the incarnations that replaced another between two events. */
    private static Stream<Incarnation> restarts(HistoryIndex history, long fromEvent, long toEvent) {
        return history.cluster().incarnations().nodes().stream()
                .map(history.cluster().incarnations()::of)
                .flatMap(all -> IntStream.range(1, all.size())
                        .filter(i -> all.get(i - 1).exitedEvent() > fromEvent
                                && all.get(i).startedEvent() < toEvent)
                        .mapToObj(all::get));
    }
}
