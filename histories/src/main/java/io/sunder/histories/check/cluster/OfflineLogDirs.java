package io.sunder.histories.check.cluster;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.check.timeline.NodeIncarnations;
import io.sunder.histories.check.timeline.NodeIncarnations.OfflineLogDir;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;

/**
 * Detects {@code offline-log-dir}. A broker takes a log directory offline only after an I/O error or damaged data, and
 * keeps it offline until it restarts (KIP-112). With a single directory it exits instead; see {@link NodeExits}.
 */
final class OfflineLogDirs {
    private OfflineLogDirs() {}

    /** Returns a violation for each directory whose failure no fault explains. */
    static List<Anomaly> check(NodeIncarnations incarnations, List<RecordedFault> faults) {
        return incarnations.offlineLogDirs().stream()
                .filter(offline -> faults.stream().noneMatch(fault -> explains(fault, offline, incarnations)))
                .map(offline -> Anomaly.violation(
                        AnomalyKind.OFFLINE_LOG_DIR,
                        "broker-" + offline.broker(),
                        "broker-" + offline.broker() + " reported its log directory " + offline.name()
                                + " as offline, although no fault had made its disk fail",
                        offline.event()))
                .toList();
    }

    private static boolean explains(RecordedFault fault, OfflineLogDir offline, NodeIncarnations incarnations) {
        if (fault.beginIndex() > offline.event()) {
            return false;
        }
        // A heal repairs the disk before it restarts the broker.
        long healEvent = fault.healInvokedEvent().orElse(fault.endEventOrNever());
        boolean repaired = fault.endEventOrNever() < offline.asOfEvent()
                && fault.problem().isEmpty()
                && incarnations.of(offline.broker()).stream()
                        .anyMatch(later ->
                                later.startedEvent() > healEvent && later.startedEvent() < offline.asOfEvent());
        return fault.effects().on(offline.broker(), Effect.CORRUPTION)
                || (fault.effects().on(offline.broker(), Effect.LOG_DIR_FAILURE, Effect.EXIT) && !repaired);
    }
}
