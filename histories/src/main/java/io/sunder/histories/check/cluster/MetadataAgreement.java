package io.sunder.histories.check.cluster;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.MetadataDifference;
import io.sunder.histories.history.event.QuorumEvent.MetadataComparison;
import io.sunder.histories.history.event.QuorumEvent.MetadataRecovery;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Detects {@code metadata-divergence}, {@code misplaced-replica} and {@code stalled-move}: in a healed cluster, a
 * broker's state does not converge on the committed metadata log. A broker may lag, so a difference must outlast every
 * retry.
 */
record MetadataAgreement(ClusterTimeline cluster) {
    /** Reports the oldest difference of each broker and aspect as a finding, or as a reason for an unknown verdict. */
    void check(long event, MetadataComparison comparison, Consumer<Anomaly> findings, Consumer<UnknownReason> unknown) {
        if (wasMetadataLogDamaged()) {
            return;
        }
        Set<List<?>> reported = new HashSet<>();
        comparison.differences().stream()
                .filter(difference -> !isReportedAsBehind(difference.broker()))
                .sorted(Comparator.comparingLong(MetadataDifference::idleMs).reversed())
                .filter(difference -> reported.add(List.of(difference.broker(), difference.aspect())))
                .forEach(difference -> {
                    String text =
                            "for " + difference.idleMs() / 1000 + " s after the last heal, " + difference.describe();
                    doubt(difference)
                            .ifPresentOrElse(
                                    doubt -> unknown.accept(
                                            new UnknownReason(UnknownReason.Kind.NOT_RECOVERED, text + "; " + doubt)),
                                    () -> findings.accept(Anomaly.violation(
                                            kind(difference), "broker-" + difference.broker(), text, event)));
                });
    }

    private static AnomalyKind kind(MetadataDifference difference) {
        return switch (difference.aspect()) {
            case METADATA -> AnomalyKind.METADATA_DIVERGENCE;
            case LOG_DIRS, UNASSIGNED_DIR -> AnomalyKind.MISPLACED_REPLICA;
            case MOVE -> AnomalyKind.STALLED_MOVE;
        };
    }

    /** A broker keeps the records that the controllers have lost. */
    private boolean wasMetadataLogDamaged() {
        return cluster.incarnations().controllers().stream()
                .anyMatch(controller -> !cluster.nodes()
                        .faultsOn(controller, Effect.DATA_LOSS, Effect.CORRUPTION)
                        .isEmpty());
    }

    /** {@link QuorumHealth} judges a broker that receives no changes at all. */
    private boolean isReportedAsBehind(int broker) {
        return cluster.quorum().values().stream()
                .anyMatch(event -> event instanceof MetadataRecovery recovery
                        && recovery.behind().contains(broker));
    }

    private Optional<String> doubt(MetadataDifference difference) {
        if (cluster.faults().all().stream().anyMatch(MetadataAgreement::mayStillDelay)) {
            return Optional.of("a fault failed or was not healed");
        }
        long retryTimeoutMs = cluster.recovery()
                .map(recovery -> recovery.report().retryTimeoutMs())
                .orElse(Long.MAX_VALUE);
        return difference.idleMs() - RecoveryStalls.RETRY_MARGIN_MS < retryTimeoutMs
                ? Optional.of("a timeout may explain that; raise recovery-limit")
                : Optional.empty();
    }

    /** A change of a topic can fail because of the difference, and holds back no broker. */
    private static boolean mayStillDelay(RecordedFault fault) {
        return (fault.endIndex().isEmpty() || fault.problem().isPresent())
                && fault.effects()
                        .any(
                                Effect.PARTITION,
                                Effect.CONTROLLER_PARTITION,
                                Effect.PAUSE,
                                Effect.SLOWDOWN,
                                Effect.LOG_DIR_FAILURE,
                                Effect.EXIT);
    }
}
