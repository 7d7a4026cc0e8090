package io.sunder.harness.cluster;

import io.sunder.harness.broker.Node;
import io.sunder.harness.error.ClusterException;
import io.sunder.histories.history.event.NodeEvent;
import java.util.List;
import java.util.Optional;

/**
 * Thrown when nodes are running but not serving by the deadline, or when a node exits during its first start with an
 * exception of its own. Unlike other cluster failures, this may be a bug in the target. The message includes the end of
 * the affected node's log.
 */
public final class NeverReadyException extends ClusterException {
    private static final long serialVersionUID = 1L;

    private final String summary;
    private final transient List<NodeEvent> events;

    public NeverReadyException(String summary, String logs) {
        this(summary, logs, List.of());
    }

    NeverReadyException(String failure, ClusterNode node, NodeExit exit) {
        this(
                failure + ": " + node.node() + " exited: " + exit.exception().orElseThrow(),
                node.files().logTail(),
                exit.showsDefect() ? events(node.node(), exit) : List.of());
    }

    private NeverReadyException(String summary, String logs, List<NodeEvent> events) {
        super(summary + "; " + logs);
        this.summary = summary;
        this.events = events;
    }

    private static List<NodeEvent> events(Node node, NodeExit exit) {
        NodeEvent.Role role = NodeEvent.Role.valueOf(node.role().name());
        return List.of(
                new NodeEvent.Started(node.id(), 1, role),
                new NodeEvent.Exited(
                        node.id(), 1, role, Optional.of(exit.cause()), exit.status(), exit.exception(), false));
    }

    /** Returns the events of the node's start and exit if a programming error caused the exit, and otherwise none. */
    public List<NodeEvent> events() {
        return events;
    }

    /** Returns the unmet condition, in one line. */
    public String summary() {
        return summary;
    }
}
