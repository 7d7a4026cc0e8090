package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.NODE_EXIT;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.QuorumEvent.CommittedVoterSet;
import io.sunder.histories.trace.MetadataChange;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Recognizes {@code docs/findings/kafka-observer-crash-loop.md}. */
final class ObserverCrashLoop implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "kafka-observer-crash-loop",
                "A broker that knows the leader of a dynamic quorum, but not a voter set with it, exits at every start.",
                "..4.4.0",
                NODE_EXIT);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        return violation.exit().stream()
                .filter(exit -> violation.isExitWith("Expected to be Follower, but the current state is Unattached"))
                .flatMap(exit -> causes(exit.node(), run)
                        .map(event -> BugOccurrence.at(violation, OptionalInt.of(exit.node()), event)));
    }

    /** Returns the events at which a broker may have lost the voter set, or at which that changed. */
    private static Stream<Long> causes(int node, ViolatedRun run) {
        HistoryIndex history = run.history();
        Stream<Long> losses = history.cluster().nodes().faultsOn(node, Effect.DATA_LOSS, Effect.CORRUPTION).stream()
                .map(RecordedFault::beginIndex);
        Stream<Long> deletions = RecoveryDeletesLog.deletions(MetadataChange.LOG, history)
                .filter(cut -> cut.broker() == node)
                .map(cut -> run.firstEventFrom(cut.time()));
        Stream<Long> changes = history.cluster().quorum().entrySet().stream()
                .filter(event -> event.getValue() instanceof CommittedVoterSet)
                .map(Map.Entry::getKey)
                .skip(1);
        return Stream.of(losses, deletions, changes).flatMap(events -> events);
    }
}
