package io.sunder.harness.signature;

import static io.sunder.histories.verdict.AnomalyKind.NODE_EXIT;

import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes {@code docs/findings/kafka-removed-voter-ack.md}. Only the faulty line throws its exception. */
final class RemovedVoterAck implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "kafka-removed-voter-ack",
                "The active controller exits when it receives a BeginQuorumEpoch response from a voter that it has removed.",
                "..4.4.0",
                NODE_EXIT);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        return violation.exit().stream()
                .filter(exit -> violation.isExitWith("Unexpected acknowledgement from non-voter"))
                .map(exit -> BugOccurrence.at(violation, OptionalInt.of(exit.node()), exit.startedEvent()));
    }
}
