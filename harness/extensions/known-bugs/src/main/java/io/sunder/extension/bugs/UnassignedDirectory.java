package io.sunder.extension.bugs;

import static io.sunder.histories.verdict.AnomalyKind.MISPLACED_REPLICA;

import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizer;
import io.sunder.harness.diagnosis.evidence.BugOccurrence;
import io.sunder.harness.diagnosis.evidence.ViolatedRun;
import io.sunder.harness.diagnosis.evidence.Violation;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.LoggedChange.BegunMove;
import io.sunder.histories.history.event.MetadataDifference;
import io.sunder.histories.history.event.MetadataDifference.Aspect;
import io.sunder.histories.history.event.QuorumEvent.MetadataComparison;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Recognizes {@code docs/findings/kafka-unassigned-directory.md}, if it explains all misplaced replicas of a broker.
 */
final class UnassignedDirectory implements Recognizer {
    @Override
    public KnownBug bug() {
        return new KnownBug(
                "kafka-unassigned-directory",
                "A broker does not report the log directory of a replica that a reassignment adds.",
                "..4.4.0",
                MISPLACED_REPLICA);
    }

    @Override
    public Stream<BugOccurrence> explain(Violation violation, ViolatedRun run) {

        HistoryIndex history = run.history();
        List<MetadataDifference> differences = history.cluster().quorum().values().stream()
                .flatMap(event -> event instanceof MetadataComparison comparison
                        ? comparison.differences().stream()
                        : Stream.empty())
                .filter(difference -> difference.aspect() != Aspect.METADATA
                        && violation.subject().equals("broker-" + difference.broker()))
                .toList();
        boolean explained = differences.stream()
                .allMatch(difference -> wasAdded(difference, history)
                        || (!difference.misplaced().isEmpty()
                                && difference.misplaced().stream()
                                        .allMatch(partition ->
                                                wasAddedAfterRepair(history, difference.broker(), partition))));
        return differences.stream()
                .filter(any -> explained)
                .flatMap(difference -> history.cluster().nodes().faults().stream()
                        .filter(fault -> fault.effects().any(Effect.REASSIGNMENT))
                        .map(fault ->
                                BugOccurrence.at(violation, OptionalInt.of(difference.broker()), fault.beginIndex())));
    }

    /**
     * Returns whether a replica was reassigned and has no directory.
     */
    private static boolean wasAdded(MetadataDifference difference, HistoryIndex history) {
        return difference.aspect() == Aspect.UNASSIGNED_DIR
                && history.cluster().nodes().faults().stream()
                        .anyMatch(fault -> fault.effects().on(difference.subject(), Effect.REASSIGNMENT));
    }

    /**
     * Returns whether a broker began a reassigned partition with an empty log in its last incarnation, after a
     * directory had failed in an earlier one, and has not moved it since. Until the broker has registered again, the
     * controller records the surviving directory for an added replica.
     */
    private static boolean wasAddedAfterRepair(HistoryIndex history, int broker, String partition) {
        long lastExit = history.cluster().incarnations().exits().stream()
                .filter(exit -> exit.node() == broker)
                .mapToLong(Exit::exitedEvent)
                .max()
                .orElse(-1);
        List<RecordedFault> faults = history.cluster().nodes().faults();
        if (faults.stream()
                .noneMatch(
                        fault -> fault.effects().on(broker, Effect.LOG_DIR_FAILURE) && fault.beginIndex() < lastExit)) {
            return false;
        }
        ReplicaTimeline replicas = history.cluster().replicas();
        return replicas.roles(partition).stream()
                .filter(role -> role.broker() == broker && role.logEnd() == 0)
                .filter(role -> role.time() >= history.times().earliestNanos(lastExit))
                .filter(role -> replicas.changes(partition, BegunMove.class).stream()
                        .noneMatch(move -> move.broker() == broker && move.time() >= role.time()))
                .anyMatch(role -> faults.stream()
                        .anyMatch(fault -> fault.effects().on(partition, Effect.REASSIGNMENT)
                                && fault.beginTime() <= role.time()));
    }
}
