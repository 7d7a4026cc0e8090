package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.NONMONOTONIC_SEND;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedPartition;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes {@code docs/findings/kafka-reorder-without-retries.md}. */
final class ReorderWithoutRetries implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "kafka-reorder-without-retries",
                "A re-elected leader appends a produce request that was sent to it in an earlier epoch.",
                "..4.4.0",
                NONMONOTONIC_SEND);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        ViolatedPartition partition = run.partition(violation.subject());
        return RejectedBatches.of(violation, run).pair(violation).stream()
                .filter(pair -> pair.first().producer() < 0
                        && !run.history().contract(violation.subject()).retries()
                        && partition.startOf(pair.first().epoch()).isPresent())
                .flatMap(pair -> partition.timeline().phases().stream()
                        .filter(phase -> phase.state().epoch() < pair.first().epoch()
                                && partition.led(
                                        phase.state().leader(), pair.second().epoch())
                                && !partition.led(
                                        phase.state().leader(), pair.first().epoch())))
                .map(earlier -> BugOccurrence.at(
                        violation, OptionalInt.of(earlier.state().leader()), earlier.earliestEvent()));
    }
}
