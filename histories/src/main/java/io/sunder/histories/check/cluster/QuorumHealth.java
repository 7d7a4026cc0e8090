package io.sunder.histories.check.cluster;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.NodeIncarnations;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.QuorumEvent;
import io.sunder.histories.history.event.QuorumEvent.CommittedVoterSet;
import io.sunder.histories.history.event.QuorumEvent.LeaderVoterSet;
import io.sunder.histories.history.event.QuorumEvent.MetadataComparison;
import io.sunder.histories.history.event.QuorumEvent.MetadataRecovery;
import io.sunder.histories.history.event.QuorumEvent.MetadataWrite;
import io.sunder.histories.history.event.RecoveryReport.NodeStatus;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Judges the controller quorum and the metadata that it replicates. No fault excuses a violation, because no fault may
 * remove what a controller has fsynced.
 */
final class QuorumHealth {
    private final HistoryIndex history;
    private final Consumer<Anomaly> findings;
    private final Consumer<UnknownReason> unknown;

    QuorumHealth(HistoryIndex history, Consumer<Anomaly> findings, Consumer<UnknownReason> unknown) {
        this.history = history;
        this.findings = findings;
        this.unknown = unknown;
    }

    /**
     * Reports the violations, and the reasons for an unknown verdict.
     *
     * @param failedNodes the nodes that have stayed down after an exit which is reported as a violation
     */
    void check(Set<Integer> failedNodes) {
        Map<Long, QuorumEvent> events = history.cluster().quorum();
        LostMetadata.check(events).forEach(findings);
        checkVoters(events);
        checkRemovedLeader(events);
        events.forEach((index, event) -> {
            if (event instanceof MetadataRecovery recovery) {
                checkRecovery(index, recovery, failedNodes);
            } else if (event instanceof MetadataComparison comparison) {
                new MetadataAgreement(history.cluster()).check(index, comparison, findings, unknown);
            }
        });
    }

    /** A replica uses the latest voter set in its log (KIP-853). With another one, two majorities need not overlap. */
    private void checkVoters(Map<Long, QuorumEvent> events) {
        List<Integer> logged = List.of();
        long loggedEvent = 0;
        for (Map.Entry<Long, QuorumEvent> event : events.entrySet()) {
            if (event.getValue() instanceof CommittedVoterSet committed) {
                logged = committed.voters();
                loggedEvent = event.getKey();
            } else if (event.getValue() instanceof LeaderVoterSet leader
                    && !logged.isEmpty()
                    && !leader.voters().equals(logged)) {
                findings.accept(Anomaly.violation(
                        AnomalyKind.STALE_VOTERS,
                        "controller-" + leader.controller(),
                        leader.describe() + ", although its log has the voters " + logged,
                        loggedEvent,
                        event.getKey()));
            }
        }
    }

    /**
     * A leader resigns when its own removal is committed (KIP-853). Its own description of the quorum shows if it has
     * not. So does a write that it acknowledges, but voter sets are observed late, and only the last one proves that
     * the controller had not been added again.
     */
    private void checkRemovedLeader(Map<Long, QuorumEvent> events) {
        List<Integer> voters = List.of();
        long votersEvent = 0;
        Map<MetadataWrite, Long> invoked = new HashMap<>();
        Map<Integer, Anomaly> found = new TreeMap<>();
        Map<Integer, Anomaly> described = new TreeMap<>();
        for (Map.Entry<Long, QuorumEvent> event : events.entrySet()) {
            if (event.getValue() instanceof CommittedVoterSet committed) {
                voters = committed.voters();
                votersEvent = event.getKey();
                invoked.clear();
                found.clear();
            } else if (event.getValue() instanceof LeaderVoterSet leader
                    && !voters.isEmpty()
                    && leader.voters().equals(voters)
                    && !voters.contains(leader.controller())) {
                described.putIfAbsent(
                        leader.controller(),
                        Anomaly.violation(
                                AnomalyKind.REMOVED_LEADER,
                                "controller-" + leader.controller(),
                                leader.describe() + ", although its removal is committed",
                                votersEvent,
                                event.getKey()));
            } else if (event.getValue() instanceof MetadataWrite write
                    && !voters.isEmpty()
                    && !voters.contains(write.controller())) {
                if (write.type() == EventType.INVOKE) {
                    invoked.put(write.completed(EventType.OK), event.getKey());
                } else if (invoked.containsKey(write)) {
                    found.putIfAbsent(
                            write.controller(),
                            Anomaly.violation(
                                    AnomalyKind.REMOVED_LEADER,
                                    "controller-" + write.controller(),
                                    "controller " + write.controller()
                                            + " acknowledged a write that was sent after the voters " + voters
                                            + " had been committed",
                                    votersEvent,
                                    invoked.get(write),
                                    event.getKey()));
                }
            }
        }
        described.forEach(found::putIfAbsent);
        found.values().forEach(findings);
    }

    private void checkRecovery(long event, MetadataRecovery recovery, Set<Integer> failedNodes) {
        if (recovery.current().isEmpty()) {
            unknown.accept(new UnknownReason(
                    UnknownReason.Kind.NOT_RECOVERED,
                    "no metadata write was acknowledged and replicated after the last heal"));
            return;
        }
        for (int node : recovery.behind()) {
            String name =
                    (history.cluster().incarnations().controllers().contains(node) ? "controller-" : "broker-") + node;
            String text = name + " had not received a metadata write " + recovery.waitedMs() / 1000
                    + " s after it was acknowledged, although the nodes " + recovery.current() + " had";
            if (isStalled(node, recovery)) {
                findings.accept(Anomaly.violation(AnomalyKind.STALLED_METADATA, name, text, event));
            } else if (!failedNodes.contains(node) && !hasExitedWithItsBroker(node)) {
                unknown.accept(new UnknownReason(UnknownReason.Kind.NOT_RECOVERED, text));
            }
        }
    }

    /** The exit of a combined node is recorded and judged as that of its broker. */
    private boolean hasExitedWithItsBroker(int node) {
        NodeIncarnations incarnations = history.cluster().incarnations();
        return !incarnations.of(node).isEmpty()
                && !isRunning(node)
                && incarnations.exits().stream().noneMatch(exit -> exit.node() == node);
    }

    private boolean isRunning(int node) {
        return history.cluster().incarnations().of(node).stream()
                .anyMatch(incarnation -> incarnation.exitedEvent() == EventIndex.NEVER);
    }

    /** Returns whether a node has run in a healed cluster for longer than any of its timeouts can explain. */
    private boolean isStalled(int node, MetadataRecovery recovery) {
        boolean healed = history.faults().all().stream()
                .allMatch(
                        fault -> fault.endIndex().isPresent() && fault.problem().isEmpty());
        return healed
                && isRunning(node)
                && history.cluster()
                        .recovery()
                        .map(ClusterTimeline.Recovery::report)
                        .filter(report -> report.nodes().get(node) != NodeStatus.STARTING)
                        .filter(report ->
                                recovery.waitedMs() - RecoveryStalls.RETRY_MARGIN_MS >= report.retryTimeoutMs())
                        .isPresent();
    }
}
