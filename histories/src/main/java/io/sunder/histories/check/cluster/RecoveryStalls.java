package io.sunder.histories.check.cluster;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.rule.AbandonedFetches;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.RecoveryReport;
import io.sunder.histories.history.event.RecoveryReport.NodeStatus;
import io.sunder.histories.history.event.RecoveryReport.PartitionStatus;
import io.sunder.histories.history.event.RecoveryReport.ReplicaStatus;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.UnknownReason.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Judges the partitions that have not recovered after the last heal. One that has no leader, or a replica that stays
 * outside the ISR, is a violation if it has stalled while its peers are served. A slow recovery is not. During an
 * outage, so is an offline replica that stays in the ISR. An injected error can excuse the stall of a follower.
 *
 * @param reportEvent the index of the event with the report
 * @param failedNodes the nodes that have stayed down after an exit which is reported as a violation
 * @param controllerFailed whether a controller is among them
 * @param clientsChecked whether the progress of the clients is checked nonetheless
 */
record RecoveryStalls(
        RecoveryReport report,
        long reportEvent,
        List<RecordedFault> faults,
        ClusterTimeline cluster,
        Set<Integer> failedNodes,
        boolean controllerFailed,
        AbandonedFetches abandoned,
        boolean clientsChecked) {
    /** The time for a retry to take effect after its timeout. */
    static final long RETRY_MARGIN_MS = 10_000;

    /** Reports each unrecovered partition as a finding, or as a reason for an unknown verdict. */
    void check(Consumer<Anomaly> findings, Consumer<UnknownReason> unknown) {
        if (report.isStarting()) {
            List<Integer> starting = report.nodes().keySet().stream()
                    .filter(node -> report.nodes().get(node) == NodeStatus.STARTING)
                    .toList();
            unknown.accept(new UnknownReason(
                    Kind.STILL_RECOVERING,
                    "still starting when the wait for recovery ended: "
                            + (starting.isEmpty() ? "the controller" : "nodes " + starting)));
            return;
        }
        for (PartitionStatus partition : report.unrecovered()) {
            if (report.isAdvancing(partition)) {
                unknown.accept(new UnknownReason(
                        Kind.STILL_RECOVERING,
                        partition.describe() + " still advanced when the wait for recovery ended"));
            } else if (!waitsForFailedNodes(partition)) {
                Ruling ruling = ruling(partition);
                doubt(partition, ruling)
                        .ifPresentOrElse(
                                doubt -> unknown.accept(new UnknownReason(
                                        Kind.NOT_RECOVERED, "not recovered: " + partition.describe() + "; " + doubt)),
                                () -> findings.accept(finding(partition, ruling)));
            }
        }
    }

    /** Returns whether the failed nodes explain the whole stall, which is then part of their violation. */
    private boolean waitsForFailedNodes(PartitionStatus partition) {
        if (controllerFailed && report.controller() != NodeStatus.SERVING) {
            return true;
        }
        if (partition.replicas().stream().noneMatch(replica -> failedNodes.contains(replica.node()))) {
            return false;
        }
        return partition.leader().isEmpty()
                || failedNodes.contains(partition.leader().getAsInt())
                || partition.replicas().stream()
                        .filter(replica -> !failedNodes.contains(replica.node()))
                        .allMatch(replica -> replica.inSync() && !report.nodes().containsKey(replica.node()));
    }

    /** Returns the strictest ruling on the lagging followers, unless they are not all that is wrong. */
    private Ruling ruling(PartitionStatus partition) {
        if (partition.leader().isEmpty() || !offline(partition).isEmpty()) {
            return Ruling.FORBIDDEN;
        }
        return lagging(partition).stream()
                .map(replica -> ruling(partition, replica))
                .max(Comparator.comparing(Ruling::answer))
                .orElse(Ruling.FORBIDDEN);
    }

    private Ruling ruling(PartitionStatus partition, ReplicaStatus follower) {
        return abandoned.ofFollower(
                partition.name(), follower.node(), partition.leader().orElseThrow(), reportEvent);
    }

    /** Returns why a stall is neither proven to be a violation, nor excused. */
    private Optional<String> doubt(PartitionStatus partition, Ruling ruling) {
        List<ReplicaStatus> followers = partition.replicas().stream()
                .filter(replica -> replica.node() != partition.leader().orElse(-1))
                .toList();
        boolean led = partition.leader().isPresent();
        if (faults.stream()
                .anyMatch(fault -> fault.endIndex().isEmpty() || fault.problem().isPresent())) {
            return Optional.of("a fault failed or was not healed");
        }
        if (report.controller() != NodeStatus.SERVING || report.nodes().containsValue(NodeStatus.EXITED)) {
            return Optional.of("the controller does not respond, or a node is not running");
        }
        if (followers.isEmpty() && !led) {
            return Optional.of("its state is unknown");
        }
        if (led
                && (report.nodes().containsKey(partition.leader().getAsInt())
                        || (lagging(partition).isEmpty() && offline(partition).isEmpty()))) {
            return Optional.of("a member of its ISR does not respond to Sunder");
        }
        if (ruling.isPermitted()) {
            return clientsChecked
                    ? Optional.empty()
                    : ruling.clause().map(clause -> clause + ", and the progress of the clients was not tested");
        } else if (!ruling.isForbidden()) {
            return ruling.clause();
        }
        if (led && followers.stream().allMatch(replica -> replica.logEndOffset().isEmpty())) {
            return Optional.of("no follower reports its log end offset");
        }
        if (partition.replicas().stream().anyMatch(replica -> isDamaged(partition, replica.node()))) {
            return Optional.of("a fault damaged data that it needs");
        }
        if (idleMs(partition) - RETRY_MARGIN_MS < report.retryTimeoutMs()) {
            return Optional.of(
                    "a timeout of " + report.retryTimeoutMs() + " ms may explain that; raise recovery-limit");
        }
        boolean peersServed = report.partitions().stream().anyMatch(PartitionStatus::recovered)
                || (led
                        && followers.stream()
                                .anyMatch(one -> one.inSync() && !report.nodes().containsKey(one.node())));
        return peersServed ? Optional.empty() : Optional.of("no other partition or follower is served either");
    }

    /** A follower that lost its data must copy it again, but the loss of a leader's data may need an operator. */
    private boolean isDamaged(PartitionStatus partition, int node) {
        boolean mayLead = partition.leader().orElse(node) == node;
        return cluster.nodes().faults().stream()
                .anyMatch(fault -> mayLead
                        ? fault.effects().on(node, Effect.CORRUPTION, Effect.DATA_LOSS)
                        : fault.effects().on(node, Effect.CORRUPTION) && !wasInSyncAfter(fault, partition, node));
    }

    /** A follower that has been in sync since a corruption has shown that it can append to that log. */
    private boolean wasInSyncAfter(RecordedFault fault, PartitionStatus partition, int node) {
        return cluster.partition(partition.name()).rejoinedAfter(node, fault) != EventIndex.NEVER;
    }

    private List<ReplicaStatus> lagging(PartitionStatus partition) {
        return partition.replicas().stream()
                .filter(replica -> !replica.inSync() && !report.isInOutage(replica.node()))
                .toList();
    }

    /** Returns the members of the ISR that an outage has taken offline. */
    private List<Integer> offline(PartitionStatus partition) {
        return partition.replicas().stream()
                .filter(replica -> replica.inSync() && replica.logEndOffset().isEmpty())
                .map(ReplicaStatus::node)
                .filter(node -> report.isInOutage(node) && !report.nodes().containsKey(node))
                .toList();
    }

    private long idleMs(PartitionStatus partition) {
        return lagging(partition).stream().mapToLong(ReplicaStatus::idleMs).reduce(partition.idleMs(), Math::min);
    }

    private String describeStall(PartitionStatus partition, Ruling ruling) {
        if (partition.leader().isEmpty()) {
            return " had no leader";
        }
        return offline(partition).isEmpty()
                ? ": replicas "
                        + lagging(partition).stream()
                                .filter(replica -> ruling(partition, replica).answer() == ruling.answer())
                                .map(ReplicaStatus::node)
                                .toList()
                        + " neither advanced nor joined the ISR"
                : ": the offline replicas " + offline(partition) + " stayed in the ISR";
    }

    private Anomaly finding(PartitionStatus partition, Ruling ruling) {
        String period = report.outage().isPresent() ? "of an outage" : "after the last heal";
        String text = partition.describe() + describeStall(partition, ruling) + " for " + idleMs(partition) / 1000
                + " s " + period + ", while the controller and other replicas were served";
        return Anomaly.of(AnomalyKind.NO_PROGRESS, ruling, partition.name(), () -> text, reportEvent);
    }
}
