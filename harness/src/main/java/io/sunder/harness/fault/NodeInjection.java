package io.sunder.harness.fault;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.target.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Something done to nodes: what all such faults share. */
abstract class NodeInjection implements Injection {
    final BrokerCluster cluster;

    /** One node for each process that is struck. */
    final List<Integer> ids;

    /** All nodes in those processes. */
    final List<Integer> affected;

    /** The nodes that this fault itself hit: only they are its witnesses, and only they are its to heal. */
    final List<Integer> struck = new ArrayList<>();

    NodeInjection(FaultContext context, Selector nodes) {
        this.cluster = context.cluster();
        this.ids = nodes.ids().stream()
                .map(id -> cluster.together(id).get(0))
                .distinct()
                .toList();
        this.affected =
                ids.stream().flatMap(id -> cluster.together(id).stream()).toList();
    }

    @Override
    public List<String> targets() {
        return affected.stream()
                .flatMap(id -> cluster.nodes().stream().filter(node -> node.id() == id))
                .map(Node::name)
                .toList();
    }

    /** A node as events and reports name it: {@code broker-2}, {@code controller-101}. */
    static String name(int id) {
        return new Node(id, Node.Role.of(id)).name();
    }

    /** @throws FaultException unless the node runs; {@code what} can't be done then */
    void requireRunning(int id, String what) {
        if (cluster.state(id) != NodeState.RUNNING) {
            throw new FaultException(name(id) + " can't be " + what + ": it isn't running");
        }
    }

    /** Whether its process is there. */
    boolean isAlive(int id) {
        NodeState state = cluster.state(id);
        return state == NodeState.RUNNING || state == NodeState.PAUSED;
    }

    /** Starts the node unless its process is there: somebody else may have started it, or it was never ended. */
    void startIfEnded(int id) {
        if (!isAlive(id)) {
            cluster.start(id);
        }
    }

    /** One proof for each node, or none at all. */
    Optional<String> fromAll(List<String> proofs) {
        return proofs.size() == ids.size() ? Optional.of(String.join("; ", proofs)) : Optional.empty();
    }
}
