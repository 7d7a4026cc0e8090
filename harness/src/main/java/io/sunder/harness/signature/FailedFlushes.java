package io.sunder.harness.signature;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline.Recovery;
import io.sunder.histories.check.timeline.NodeIncarnations.Incarnation;
import io.sunder.histories.check.timeline.NodeIncarnations.OfflineLogDir;
import io.sunder.histories.check.timeline.ReplicaTimeline;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.LoggedChange.CompletedMove;
import io.sunder.histories.history.LoggedChange.FailedFlush;
import io.sunder.histories.history.RecoveryReport.ReplicaStatus;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Recognizes a flush that fails on the old log of a moved replica, and its consequences. The move itself closed that
 * log (KAFKA-19571), or its deletion did; see {@code docs/findings/kafka-flush-after-deletion.md}.
 */
final class FailedFlushes {
    private static final String DELETE_DELAY = "log.segment.delete.delay.ms";
    private static final long DEFAULT_DELETE_DELAY_MS = 60_000;

    private FailedFlushes() {}

    /** Returns the signature of a broker's offline directory or of a partition's stall, if such a flush explains it. */
    static Optional<Signature> of(AnomalyKind kind, String name, HistoryIndex history) {
        Optional<Set<Fact>> facts = switch (kind) {
            case OFFLINE_LOG_DIR ->
                history.cluster().incarnations().offlineLogDirs().stream()
                        .filter(offline -> name.equals("broker-" + offline.broker()))
                        .map(offline -> between(history, offline.broker(), 0, offline.event()))
                        .filter(found -> !found.isEmpty())
                        .findFirst();
            case NO_PROGRESS -> history.cluster().recovery().flatMap(recovery -> ofStall(history, recovery, name));
            default -> Optional.empty();
        };
        return facts.filter(found -> !found.isEmpty()).map(found -> new Signature(kind, found));
    }

    /** Returns the facts of a broker that failed, between two events, to flush offsets that it had moved. */
    static Set<Fact> between(HistoryIndex history, int broker, long fromEvent, long toEvent) {
        ReplicaTimeline replicas = history.cluster().replicas();
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        for (var logged : replicas.logged(FailedFlush.class).toList()) {
            FailedFlush flush = logged.change();
            if (flush.broker() != broker
                    || flush.time() < history.times().earliestNanos(fromEvent)
                    || flush.time() > history.times().latestNanos(toEvent)) {
                continue;
            }
            for (CompletedMove move : replicas.changes(logged.partition(), CompletedMove.class)) {
                if (move.broker() == broker && move.time() <= flush.time() && move.logEnd() >= flush.offset()) {
                    facts.add(Fact.FLUSH_FAILED_AFTER_MOVE);
                    if (flush.time() - move.time() >= deleteDelayNanos(history, broker)) {
                        facts.add(Fact.AFTER_DELETE_DELAY);
                    }
                }
            }
        }
        return facts;
    }

    /** Returns the facts that all replicas outside the ISR share, if the partition has a leader. */
    private static Optional<Set<Fact>> ofStall(HistoryIndex history, Recovery recovery, String partition) {
        return Fact.common(recovery.report().unrecovered().stream()
                .filter(status ->
                        status.name().equals(partition) && status.leader().isPresent())
                .flatMap(status -> status.replicas().stream())
                .filter(replica -> !replica.inSync())
                .map(replica -> ofOfflineReplica(history, recovery, replica)));
    }

    /** A serving broker does not report the replicas of an offline directory, which stays offline until a restart. */
    private static Set<Fact> ofOfflineReplica(HistoryIndex history, Recovery recovery, ReplicaStatus replica) {
        int broker = replica.node();
        if (replica.logEndOffset().isPresent() || recovery.report().nodes().containsKey(broker)) {
            return Set.of();
        }
        long started = history.cluster().incarnations().of(broker).stream()
                .mapToLong(Incarnation::startedEvent)
                .filter(event -> event < recovery.reportEvent())
                .max()
                .orElse(0);
        List<OfflineLogDir> offline = history.cluster().incarnations().offlineLogDirs().stream()
                .filter(dir -> dir.broker() == broker && started < dir.event() && dir.event() < recovery.reportEvent())
                .toList();
        return offline.isEmpty()
                ? Set.of()
                : between(history, broker, started, offline.get(0).event());
    }

    /** Returns how long a broker keeps the old log of a moved replica. */
    private static long deleteDelayNanos(HistoryIndex history, int broker) {
        return TimeUnit.MILLISECONDS.toNanos(millis(history, DELETE_DELAY + "@" + broker)
                .or(() -> millis(history, DELETE_DELAY))
                .orElse(DEFAULT_DELETE_DELAY_MS));
    }

    private static Optional<Long> millis(HistoryIndex history, String name) {
        return history.header().flatMap(HistoryHeader::provenance).stream()
                .flatMap(provenance -> provenance.settings().stream())
                .filter(setting ->
                        setting.name().equals(name) && setting.value().matches("\\d{1,12}"))
                .map(setting -> Long.parseLong(setting.value()))
                .findFirst();
    }
}
