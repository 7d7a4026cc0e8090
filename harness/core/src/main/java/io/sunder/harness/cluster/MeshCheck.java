package io.sunder.harness.cluster;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that the nodes of a cluster communicate only through the link mesh. ProxiedLink faults would not affect any
 * other connection.
 *
 * <p>Node i may connect to a link {@code i>j} and to itself, but not to any other address of its cluster or directly to
 * another node. Connections to external services, such as a metrics server, are ignored.
 */
public final class MeshCheck {
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * The connections of a running node.
     *
     * @param process such as {@code pid 4711}, for messages; empty for a container
     * @param connections both outgoing and accepted connections
     */
    public record NodeConnections(Node node, String process, List<TcpConnection> connections) {
        private String name() {
            return node + (process.isEmpty() ? "" : " (" + process + ")");
        }
    }

    private final Map<InetSocketAddress, LinkId> links = new HashMap<>();
    private final Map<InetAddress, Node> owners = new HashMap<>();
    private final Set<InetSocketAddress> listeners = new HashSet<>();

    /** Ports that the target declares exempt from faults. */
    private final Set<InetSocketAddress> exempt = new HashSet<>();

    private final boolean alwaysConnected;

    public MeshCheck(Addresses addresses) {
        alwaysConnected = addresses.topology().hasLinksTo(Node.Role.BROKER, Node.Role.CONTROLLER);
        for (LinkEndpoint link : addresses.links()) {
            links.put(link.listen(), link.id().withoutPort());
        }
        for (Node node : addresses.nodes()) {
            owners.put(addresses.bindAddress(node), addresses.topology().host(node));
            addresses
                    .listeners(node)
                    .forEach(each -> (each.purpose() == Purpose.OWN ? exempt : listeners)
                            .add(new InetSocketAddress(addresses.bindAddress(node), each.port())));
        }
    }

    /**
     * Polls until every running broker has a connection on a link. A broker always has one if it has a controller or
     * peer.
     *
     * @return the number of connections per link, in link order; links without connections are absent
     * @throws ClusterException if a connection bypasses the mesh, or a broker has no connection
     */
    SortedMap<LinkId, Integer> await(Supplier<List<NodeConnections>> connections) {
        List<NodeConnections> latest = new ArrayList<>();
        BooleanSupplier connected = () -> {
            latest.clear();
            latest.addAll(connections.get());
            return unconnectedBrokers(latest, check(latest)).isEmpty() || !alwaysConnected;
        };
        // A broker that is reconnecting briefly has no connections.
        if (Deadline.after(RECONNECT_TIMEOUT).await(connected, POLL_INTERVAL, "verifying the link mesh")) {
            return check(latest);
        }
        throw new ClusterException("no connection of " + unconnectedBrokers(latest, check(latest))
                + " was found, not even to a controller, so the link mesh cannot be verified; is it already partitioned,"
                + " or does the container image lack 'cat'?");
    }

    /** Counts the connections per link, and throws {@link ClusterException} if one bypasses the mesh. Does no I/O. */
    public SortedMap<LinkId, Integer> check(Collection<NodeConnections> nodes) {
        Map<InetSocketAddress, NodeConnections> holders = new HashMap<>();
        nodes.forEach(seen -> seen.connections().forEach(each -> holders.put(each.local(), seen)));
        SortedMap<LinkId, Integer> counts = new TreeMap<>();
        for (NodeConnections from : nodes) {
            for (TcpConnection connection : from.connections()) {
                LinkId link = links.get(connection.remote());
                if (link != null
                        && link.from().equals(Integer.toString(from.node().id()))) {
                    counts.merge(link, 1, Integer::sum);
                } else if (!exempt.contains(connection.local()) && !exempt.contains(connection.remote())) {
                    // An accepted connection is checked at the node that opened it.
                    boolean accepted = listeners.contains(connection.local());
                    requireNoBypass(connection, from, accepted ? null : holders.get(connection.remote()));
                }
            }
        }
        return counts;
    }

    private void requireNoBypass(TcpConnection connection, NodeConnections from, @Nullable NodeConnections holder) {
        Node owner = owners.get(connection.remote().getAddress());
        LinkId foreign = links.get(connection.remote());
        if (holder != null && !holder.node().equals(from.node())) {
            throw bypass(connection, from, holder.name() + " itself");
        }
        if (holder == null && owner != null && !owner.equals(from.node())) {
            throw bypass(connection, from, owner + " itself");
        }
        if (foreign != null) {
            throw bypass(connection, from, "the link " + foreign + ", which belongs to another node,");
        }
    }

    private static ClusterException bypass(TcpConnection connection, NodeConnections from, String to) {
        String source = (from.process().isEmpty() ? "" : from.process() + ", ") + LinkMesh.format(connection.local());
        return new ClusterException("a connection bypasses the link mesh: " + from.node() + " (" + source
                + ") is connected to " + to + " at " + LinkMesh.format(connection.remote())
                + ". Link faults would not affect it, so the run cannot continue. Check the node's hosts file and any"
                + " overridden listener property; a target file must address other nodes by $host, not $address");
    }

    /** Returns the running brokers that have no connection on any link, and so could not be verified. */
    public static List<Node> unconnectedBrokers(Collection<NodeConnections> nodes, Map<LinkId, Integer> counts) {
        return nodes.stream()
                .map(NodeConnections::node)
                .filter(node -> node.isBroker()
                        && counts.keySet().stream()
                                .noneMatch(link -> link.from().equals(Integer.toString(node.id()))))
                .toList();
    }
}
