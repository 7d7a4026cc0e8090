package io.sunder.harness.fault.node;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Roles;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Waits for a restarted node to rejoin. A broker must serve requests and be in the ISR of all its partitions. A
 * controller must lead the quorum, or have fetched from the leader since its restart.
 */
final class Rejoining {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final BrokerCluster cluster;
    private final Roles roles;
    private final int id;
    private final OptionalLong lastFetchMs;

    /** Must be called after the node has exited and before it is restarted. */
    Rejoining(BrokerCluster cluster, Roles roles, int id) {
        this.cluster = cluster;
        this.roles = roles;
        this.id = id;
        this.lastFetchMs = id < Node.FIRST_CONTROLLER ? OptionalLong.empty() : roles.lastFetchMs(id);
    }

    /**
     * Waits until the node has rejoined.
     *
     * @throws FaultException on timeout, naming the unmet condition
     * @throws RuntimeException if the node exits or does not become ready in time
     */
    void await(Duration timeout) throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        if (id < Node.FIRST_CONTROLLER) {
            cluster.awaitBrokerReady(id, timeout);
        }
        if (!deadline.await(this::hasRejoined, POLL_INTERVAL)) {
            throw new FaultException(
                    Node.nameOf(id) + " had not rejoined " + timeout.toSeconds() + " s after its start: "
                            + (id < Node.FIRST_CONTROLLER
                                    ? "not in the ISR of " + missing()
                                    : "it does not participate in the quorum"));
        }
    }

    private boolean hasRejoined() {
        if (cluster.state(id) != NodeState.RUNNING) {
            throw new FaultException(Node.nameOf(id) + " exited after its restart");
        }
        return id < Node.FIRST_CONTROLLER ? missing().isEmpty() : id >= Node.FIRST_SERVICE || isInQuorum();
    }

    /** Returns the partitions whose ISR the node has yet to join, including leaderless ones, whose ISR is unknown. */
    private List<String> missing() {
        return roles.partitions().stream()
                .filter(partition -> roles.leader(partition).isEmpty()
                        || (cluster.target().recoveryCriterion() == Target.RecoveryCriterion.ISR
                                && roles.replicas(partition).contains(id)
                                && !roles.isr(partition).contains(id)))
                .toList();
    }

    private boolean isInQuorum() {
        if (roles.controller().equals(OptionalInt.of(id))) {
            return true;
        }
        OptionalLong now = roles.lastFetchMs(id);
        return now.isPresent() && now.getAsLong() > lastFetchMs.orElse(0);
    }
}
