package io.sunder.harness.cluster;

import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace.Purpose;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that the nodes of a cluster talk through the link mesh alone; faults on links would not reach any other
 * connection.
 *
 * <p>Node i may connect to the entrance of a link {@code i>j} and to itself, to no other address of its cluster, and to
 * no other node by any address. What goes elsewhere (a metrics service of the user's, say) is no link.
 */
public final class MeshCheck {
    private static final Duration RECONNECT_WITHIN = Duration.ofSeconds(10);
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);

    /**
     * What was seen of a running node.
     *
     * @param process {@code pid 4711}, for messages; empty for a container
     * @param connections both those that it opened and those that it accepted
     */
    public record NodeConnections(Node node, String process, List<TcpConnection> connections) {
        private String name() {
            return node + (process.isEmpty() ? "" : " (" + process + ")");
        }
    }

    private final Map<InetSocketAddress, LinkId> links = new HashMap<>();
    private final Map<InetAddress, Node> owners = new HashMap<>();
    private final Set<InetSocketAddress> listeners = new HashSet<>();

    /** Ports that the target says no fault is meant for. */
    private final Set<InetSocketAddress> unconcerned = new HashSet<>();

    private final boolean alwaysConnected;

    /** A check of one cluster. */
    public MeshCheck(Addresses addresses) {
        alwaysConnected = addresses.topology().hasLinksTo(Node.Role.BROKER, Node.Role.CONTROLLER);
        for (LinkEndpoint link : addresses.links()) {
            links.put(link.listen(), link.id().withoutPort());
        }
        for (Node node : addresses.nodes()) {
            owners.put(addresses.own(node), addresses.topology().host(node));
            addresses
                    .listeners(node)
                    .forEach(each -> (each.purpose() == Purpose.OWN ? unconcerned : listeners)
                            .add(new InetSocketAddress(addresses.own(node), each.port())));
        }
    }

    /**
     * Looks until each running broker has been seen with a connection, which it always has to a controller or a peer, if there is one.
     *
     * @return how many connections each link has, in link order; links without one are absent
     * @throws ClusterException if a connection goes past the mesh (naming both ends), or if nothing can be told
     */
    SortedMap<LinkId, Integer> await(Supplier<List<NodeConnections>> look) {
        AtomicReference<SortedMap<LinkId, Integer>> found = new AtomicReference<>(new TreeMap<>());
        AtomicReference<List<Node>> silent = new AtomicReference<>(List.of());
        try {
            // A broker that is just reconnecting shows nothing for an instant.
            boolean complete = Deadline.after(RECONNECT_WITHIN)
                    .await(
                            () -> {
                                List<NodeConnections> seen = look.get();
                                found.set(check(seen));
                                silent.set(silentBrokers(seen, found.get()));
                                return silent.get().isEmpty() || !alwaysConnected;
                            },
                            LOOK_EVERY);
            if (complete) {
                return found.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while proving the link mesh", e);
        }
        throw new ClusterException("no connection of " + silent.get()
                + " was seen, not even to a controller, so nothing is proven about the link mesh; is it cut off already,"
                + " or has a container's image no 'cat'?");
    }

    /** The connections of each link. A pure function: it looks at nothing but its arguments. */
    public SortedMap<LinkId, Integer> check(Collection<NodeConnections> nodes) {
        Map<InetSocketAddress, NodeConnections> holders = new HashMap<>();
        nodes.forEach(seen -> seen.connections().forEach(each -> holders.put(each.local(), seen)));
        SortedMap<LinkId, Integer> proven = new TreeMap<>();
        for (NodeConnections from : nodes) {
            for (TcpConnection connection : from.connections()) {
                LinkId link = links.get(connection.remote());
                if (link != null
                        && link.from().equals(Integer.toString(from.node().id()))) {
                    proven.merge(link, 1, Integer::sum);
                } else if (!unconcerned.contains(connection.local()) && !unconcerned.contains(connection.remote())) {
                    // Of a connection that the node accepted, the other end tells who opened it.
                    boolean accepted = listeners.contains(connection.local());
                    requireHarmless(connection, from, accepted ? null : holders.get(connection.remote()));
                }
            }
        }
        return proven;
    }

    private void requireHarmless(TcpConnection connection, NodeConnections from, @Nullable NodeConnections holder) {
        Node owner = owners.get(connection.remote().getAddress());
        LinkId foreign = links.get(connection.remote());
        if (holder != null && !holder.node().equals(from.node())) {
            throw bypass(connection, from, holder.name() + " itself");
        }
        if (holder == null && owner != null && !owner.equals(from.node())) {
            throw bypass(connection, from, owner + " itself");
        }
        if (foreign != null) {
            throw bypass(connection, from, "the link " + foreign + ", which is another's");
        }
    }

    private static ClusterException bypass(TcpConnection connection, NodeConnections from, String to) {
        String end = (from.process().isEmpty() ? "" : from.process() + ", ") + text(connection.local());
        return new ClusterException("a connection goes past the link mesh: " + from.node() + " (" + end
                + ") is connected to " + to + " at " + text(connection.remote())
                + ". Faults on links would not reach it, so the run can't go on. Check the node's hosts file and any"
                + " overridden listener property; a target file has to name other nodes by $host, not $address");
    }

    /** Running brokers of which no connection was seen: nothing is proven about them. */
    public static List<Node> silentBrokers(Collection<NodeConnections> nodes, Map<LinkId, Integer> proven) {
        return nodes.stream()
                .map(NodeConnections::node)
                .filter(node -> node.isBroker()
                        && proven.keySet().stream()
                                .noneMatch(link -> link.from().equals(Integer.toString(node.id()))))
                .toList();
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
