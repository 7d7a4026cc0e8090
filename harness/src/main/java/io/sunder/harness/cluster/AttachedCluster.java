package io.sunder.harness.cluster;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.target.BootstrapTarget;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * A cluster that somebody else has started. Its brokers are numbered from 1 in the order of their own ids. It has no processes
 * that could be ended, and links only from clients, if their answers can be rewritten.
 */
public final class AttachedCluster extends BrokerCluster {
    private final SortedMap<Integer, InetSocketAddress> brokers;
    private final Map<String, String> security;
    private final LinkMesh mesh;

    /**
     * Asks it for its brokers.
     *
     * @throws ClusterException if it doesn't answer, or has another number of them
     */
    public AttachedCluster(BootstrapTarget target, ClusterSpec spec, LinkMesh mesh) {
        // Of these addresses only the nodes count: nothing listens on them.
        super(spec, new LoopbackAddresses(2, 9092, spec.topology()), List.of());
        this.security = spec.properties();
        this.mesh = mesh;
        this.brokers = target.brokers(security);
        if (brokers.size() != spec.brokers()) {
            throw new ClusterException(
                    "the scenario has " + spec.brokers() + " brokers, but " + target.servers() + " knows "
                            + brokers.size() + ", with the ids " + brokers.keySet() + "; if none is down, add --adapt");
        }
    }

    private static LinkId link(Node broker) {
        return new LinkId(Addresses.CLIENT, Integer.toString(broker.id()));
    }

    private String advertised(Node broker) {
        return BrokerEndpoint.plain(directAddress(broker.id())).toString();
    }

    @Override
    public List<LinkEndpoint> links() {
        return BootstrapTarget.allowsLinks(security)
                ? nodes().stream()
                        .map(broker -> new LinkEndpoint(
                                link(broker),
                                InetSocketAddress.createUnresolved("127.0.0.1", 0),
                                directAddress(broker.id())))
                        .toList()
                : List.of();
    }

    @Override
    public void start() {
        if (!links().isEmpty()) {
            mesh.readdress(nodes().stream().collect(Collectors.toMap(AttachedCluster::link, this::advertised)));
        }
    }

    @Override
    public String bootstrapServers() {
        return nodes().stream()
                .map(broker -> links().isEmpty()
                        ? advertised(broker)
                        : Addresses.text(mesh.endpoint(link(broker)).listen()))
                .collect(Collectors.joining(","));
    }

    @Override
    public InetSocketAddress directAddress(int brokerId) {
        return brokers.get(ownIds().get(brokerId - 1));
    }

    @Override
    public List<Integer> ownIds() {
        return List.copyOf(brokers.keySet());
    }

    @Override
    public Map<String, String> security() {
        return security;
    }

    /** For all that Sunder has done to it. */
    @Override
    public NodeState state(int id) {
        return NodeState.RUNNING;
    }

    @Override
    protected void requireLinks() {}

    @Override
    protected List<MeshCheck.NodeConnections> look() {
        return List.of();
    }

    @Override
    protected void release(boolean allEnded) {}
}
