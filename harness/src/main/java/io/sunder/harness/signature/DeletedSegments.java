package io.sunder.harness.signature;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations.Exit;
import io.sunder.histories.check.timeline.ReplicaTimeline.ReplicaReport;
import io.sunder.histories.check.timeline.ReplicaTimeline.TruncatedBy;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.trace.MetadataChange;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the segments that log recovery deleted while the node's disk was failing; see
 * {@code docs/findings/kafka-recovery-deletes-log.md}. Kafka logs the same message for a segment that is really
 * corrupt.
 */
final class DeletedSegments {
    private DeletedSegments() {}

    /** Returns whether a truncation is such a deletion, and has removed an offset that existed before it. */
    static boolean removes(HistoryIndex history, ReplicaReport truncation, long offset) {
        return truncation.truncatedTo() <= offset
                && diskFaults(history, truncation).findAny().isPresent();
    }

    /** Returns whether such a deletion, before a time, removed an offset that some replica had reached. */
    static boolean removedBefore(HistoryIndex history, String partition, long offset, long nanos) {
        var reports = history.cluster().replicas().of(partition);
        return reports.stream()
                .filter(cut -> cut.time() <= nanos && removes(history, cut, offset))
                .anyMatch(cut -> cut.truncatedTo() == offset
                        || reports.stream().anyMatch(seen -> seen.time() <= cut.time() && seen.logEnd() >= offset));
    }

    /** Returns whether a node had deleted a segment of its metadata log before it exited. */
    static boolean precede(HistoryIndex history, Exit exit) {
        long exitNanos = history.times().latestNanos(exit.exitedEvent());
        return history.cluster().replicas().of(MetadataChange.LOG).stream()
                .anyMatch(cut -> cut.broker() == exit.node()
                        && cut.time() <= exitNanos
                        && diskFaults(history, cut).findAny().isPresent());
    }

    /** Returns whether a controller has deleted a segment. A combined node logs with the id of its broker. */
    static boolean ofController(HistoryIndex history) {
        Set<Integer> controllers = history.cluster().incarnations().controllers();
        return history.cluster().replicas().of(MetadataChange.LOG).stream()
                .flatMap(cut -> diskFaults(history, cut))
                .anyMatch(fault -> fault.effects().nodes(Effect.EXIT).stream().anyMatch(controllers::contains));
    }

    private static Stream<RecordedFault> diskFaults(HistoryIndex history, ReplicaReport truncation) {
        return truncation.truncatedBy() != TruncatedBy.RECOVERY
                ? Stream.empty()
                : history.cluster().nodes().faults().stream()
                        .filter(fault -> fault.tookEffect()
                                && fault.effects().on(truncation.broker(), Effect.EXIT)
                                && !fault.effects().any(Effect.PARTITION)
                                && fault.activeBetween(truncation.time(), truncation.time()));
    }
}
