package io.sunder.harness.signature;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.history.LoggedChange.BegunMove;
import io.sunder.histories.history.LoggedChange.BlockedPromotion;
import io.sunder.histories.history.LoggedChange.CompletedMove;
import io.sunder.histories.history.MetadataDifference;
import io.sunder.histories.history.MetadataDifference.Aspect;
import io.sunder.histories.history.QuorumEvent.MetadataComparison;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Derives the facts of brokers with several log directories. */
final class LogDirFacts {
    private LogDirFacts() {}

    /** Returns the signature of a node's violation, if its log directories explain it. */
    static Optional<Signature> ofNode(AnomalyKind kind, String node, HistoryIndex history) {
        return kind == AnomalyKind.MISPLACED_REPLICA
                ? ofMisplacedReplicas(node, history).map(fact -> new Signature(kind, Set.of(fact)))
                : Optional.empty();
    }

    /** Returns the fact of a node's first misplaced replica, provided that each of them has one. */
    private static Optional<Fact> ofMisplacedReplicas(String node, HistoryIndex history) {
        List<Optional<Fact>> facts = history.cluster().quorum().values().stream()
                .flatMap(event -> event instanceof MetadataComparison comparison
                        ? comparison.differences().stream()
                        : Stream.empty())
                .filter(difference ->
                        difference.aspect() != Aspect.METADATA && node.equals("broker-" + difference.broker()))
                .flatMap(difference -> ofDifference(difference, history))
                .toList();
        return facts.isEmpty() || facts.contains(Optional.<Fact>empty()) ? Optional.empty() : facts.get(0);
    }

    /** Returns the fact, if any, of each replica in a difference. */
    private static Stream<Optional<Fact>> ofDifference(MetadataDifference difference, HistoryIndex history) {
        if (wasAdded(difference, history)) {
            return Stream.of(Optional.of(Fact.ADDED_REPLICA_NOT_REPORTED));
        }
        return difference.misplaced().isEmpty()
                ? Stream.of(Optional.empty())
                : difference.misplaced().stream().map(partition -> ofReplica(history, difference.broker(), partition));
    }

    private static Optional<Fact> ofReplica(HistoryIndex history, int broker, String partition) {
        if (wasAddedAfterRepair(history, broker, partition)) {
            return Optional.of(Fact.ADDED_AFTER_DIR_REPAIR);
        }
        return completedRepeatedMove(history.cluster().replicas(), broker, partition)
                ? Optional.of(Fact.REPEATED_MOVE_NOT_REPORTED)
                : Optional.empty();
    }

    /**
     * Returns whether a broker began a reassigned partition with an empty log in its last incarnation, after a
     * directory had failed in an earlier one, and has not moved it since. Until the broker has registered again, the
     * controller records the surviving directory for an added replica; see
     * {@code docs/findings/kafka-unassigned-directory.md}.
     */
    private static boolean wasAddedAfterRepair(HistoryIndex history, int broker, String partition) {
        long lastExit = history.cluster().incarnations().exits().stream()
                .filter(exit -> exit.node() == broker)
                .mapToLong(Exit::exitedEvent)
                .max()
                .orElse(-1);
        List<RecordedFault> faults = history.faults().all();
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

    /**
     * Returns whether a broker completed its last move of a replica, and had begun another before, whose response it
     * can have applied to the last; see {@code docs/findings/kafka-unreported-move.md}.
     */
    private static boolean completedRepeatedMove(ReplicaTimeline replicas, int broker, String partition) {
        List<BegunMove> begun = replicas.changes(partition, BegunMove.class).stream()
                .filter(move -> move.broker() == broker)
                .toList();
        return begun.size() > 1
                && replicas.changes(partition, CompletedMove.class).stream()
                        .anyMatch(move -> move.broker() == broker
                                && move.time() > begun.get(begun.size() - 1).time());
    }

    /**
     * Returns whether a replica was reassigned and has no directory; see
     * {@code docs/findings/kafka-unassigned-directory.md}.
     */
    private static boolean wasAdded(MetadataDifference difference, HistoryIndex history) {
        return difference.aspect() == Aspect.UNASSIGNED_DIR
                && history.faults().all().stream()
                        .anyMatch(fault -> fault.effects().on(difference.subject(), Effect.REASSIGNMENT));
    }

    /**
     * Returns whether the incarnation that exited had found a future log beside its current log; see
     * {@code docs/findings/kafka-leftover-future-log.md}.
     */
    static boolean followsBlockedPromotion(HistoryIndex history, Exit exit) {
        long startNanos = history.times().earliestNanos(exit.startedEvent());
        long exitNanos = history.times().latestNanos(exit.exitedEvent());
        return history.cluster()
                .replicas()
                .logged(BlockedPromotion.class)
                .map(ReplicaTimeline.Logged::change)
                .anyMatch(promotion -> promotion.broker() == exit.node()
                        && startNanos <= promotion.time()
                        && promotion.time() <= exitNanos);
    }

    /**
     * Returns whether a broker that still led a partition at a time had completed a move before it appended a record.
     * A future log learns leader epochs only from records, so it then lacks the current one (KAFKA-20961).
     */
    static boolean movedInEmptyEpoch(ReplicaTimeline replicas, String partition, long nanos) {
        return replicas.changes(partition, CompletedMove.class).stream()
                .anyMatch(move -> move.time() <= nanos && isInEmptyEpoch(move, replicas, partition, nanos));
    }

    private static boolean isInEmptyEpoch(CompletedMove move, ReplicaTimeline replicas, String partition, long nanos) {
        return replicas.roles(partition).stream()
                .filter(role -> role.broker() == move.broker() && role.time() <= nanos)
                .reduce((earlier, later) -> later)
                .filter(role -> role.leads() && role.time() <= move.time() && role.logEnd() == move.logEnd())
                .isPresent();
    }
}
