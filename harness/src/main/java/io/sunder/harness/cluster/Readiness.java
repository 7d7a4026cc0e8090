package io.sunder.harness.cluster;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.Target.NotReady;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Waits until nodes serve, as their target sees it, and tells what is missing when they don't. */
final class Readiness {
    private static final Duration ASK_EVERY = Duration.ofMillis(25);
    private static final int CONTROLLER_LINES = 5;

    private final Target target;
    private final Collection<ClusterNode> nodes;
    private final Function<Node, InetSocketAddress> listener;
    private Optional<NotReady> missing = Optional.empty();

    /**
     * For these nodes.
     *
     * @param listener where a broker is asked
     */
    Readiness(Target target, Collection<ClusterNode> nodes, Function<Node, InetSocketAddress> listener) {
        this.target = target;
        this.nodes = nodes;
        this.listener = listener;
    }

    /**
     * Returns when nothing is missing.
     *
     * @param failure what a failure's message begins with
     * @throws ClusterException as soon as a node has ended
     * @throws NeverReadyException at the deadline
     */
    void await(String failure, Duration limit) {
        List<Node> members = nodes.stream().map(ClusterNode::node).toList();
        try {
            boolean held = Deadline.after(limit)
                    .await(
                            () -> {
                                requireAlive(failure);
                                missing = nodes.stream()
                                        .flatMap(node -> node.missing().stream())
                                        .findFirst()
                                        .or(() -> target.missing(members, listener));
                                return missing.isEmpty();
                            },
                            ASK_EVERY);
            if (!held) {
                throw new NeverReadyException(failure + " after " + limit.toMillis() + " ms: " + what(), logs());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting: " + failure + ": " + what(), e);
        }
    }

    private String what() {
        return missing.map(NotReady::what).orElse("");
    }

    private void requireAlive(String failure) {
        for (ClusterNode node : nodes) {
            NodeState state = node.state();
            if (state == NodeState.CRASHED) {
                throw new ClusterException(failure + ": " + node.crash().orElse(node.node() + " ended by itself"));
            }
            if (state == NodeState.STOPPED) {
                throw new ClusterException(
                        failure + ": " + node.node() + " doesn't run; it was ended, or never started");
            }
        }
    }

    /** The culprit's, and the controllers': a broker that can't register may wait for one of them. */
    private String logs() {
        StringBuilder logs = new StringBuilder();
        Optional<Node> culprit = missing.map(NotReady::node);
        nodes.stream()
                .filter(node -> culprit.equals(Optional.of(node.node())))
                .forEach(node -> logs.append(node.files().logTail()));
        nodes.stream()
                .filter(node -> !node.node().isBroker() && !culprit.equals(Optional.of(node.node())))
                .forEach(node -> logs.append('\n').append(node.files().logTail(CONTROLLER_LINES)));
        return logs.toString();
    }
}
