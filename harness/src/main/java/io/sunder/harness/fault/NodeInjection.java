package io.sunder.harness.fault;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.target.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Base class of injections that act on nodes. */
abstract class NodeInjection implements Injection {
    final BrokerCluster cluster;

    /** One node id for each targeted process. */
    final List<Integer> ids;

    /** All nodes that run in the targeted processes. */
    final List<Integer> affected;

    /** The nodes that this fault has changed. It witnesses and heals only these. */
    final List<Integer> injected = new ArrayList<>();

    NodeInjection(FaultContext context, Selector nodes) {
        this.cluster = context.cluster();
        this.ids = nodes.ids().stream()
                .map(id -> cluster.nodesInSameProcess(id).get(0))
                .distinct()
                .toList();
        this.affected = ids.stream()
                .flatMap(id -> cluster.nodesInSameProcess(id).stream())
                .toList();
    }

    @Override
    public List<String> targets() {
        return affected.stream()
                .flatMap(id -> cluster.nodes().stream().filter(node -> node.id() == id))
                .map(Node::name)
                .toList();
    }

    /** Returns a node's name in events and reports, such as {@code broker-2} or {@code controller-101}. */
    static String name(int id) {
        return new Node(id, Node.Role.of(id)).name();
    }

    /** Throws a {@link FaultException} that names the action if the node is not running. */
    void requireRunning(int id, String action) {
        if (cluster.state(id) != NodeState.RUNNING) {
            throw new FaultException("cannot " + action + " " + name(id) + ": it is not running");
        }
    }

    /** Returns whether the node's process exists. */
    boolean isAlive(int id) {
        NodeState state = cluster.state(id);
        return state == NodeState.RUNNING || state == NodeState.PAUSED;
    }

    /** Starts the node unless it is alive: it may never have exited, or another fault may have restarted it. */
    void startIfExited(int id) {
        if (!isAlive(id)) {
            cluster.node(id).start();
        }
    }

    /** Joins the proofs if there is one for each node, and returns empty otherwise. */
    Optional<String> fromAll(List<String> proofs) {
        return proofs.size() == ids.size() ? Optional.of(String.join("; ", proofs)) : Optional.empty();
    }
}
