package io.sunder.harness.cluster;

import io.sunder.harness.broker.BootstrapTarget;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An existing cluster that Sunder did not start. Its brokers are numbered from 1 in the order of their real ids. Sunder
 * cannot control its processes. Only clients have links, and only if responses can be rewritten.
 */
public final class AttachedCluster extends BrokerCluster {
    private final SortedMap<Integer, InetSocketAddress> brokers;
    private final Map<String, String> security;
    private final LinkMesh mesh;
    private final List<Integer> linkPorts;

    /**
     * Queries the cluster for its brokers.
     *
     * @throws ClusterException if the cluster does not respond, or has an unexpected number of brokers
     */
    public AttachedCluster(BootstrapTarget target, ClusterSpec spec, LinkMesh mesh) {
        // Only the node list of these addresses is used. Nothing listens on them.
        super(spec, new LoopbackAddresses(2, 9092, spec.topology()), Credentials.NONE, List.of());
        this.security = spec.properties();
        this.mesh = mesh;
        this.brokers = target.brokers(security);
        this.linkPorts =
                Stream.generate(LoopbackPorts::next).limit(brokers.size()).toList();
        if (brokers.size() != spec.brokers()) {
            throw new ClusterException(
                    "the scenario has " + spec.brokers() + " brokers, but " + target.servers() + " reports "
                            + brokers.size() + ", with the ids " + brokers.keySet() + "; if none is down, add --adapt");
        }
    }

    private static LinkId link(Node broker) {
        return new LinkId(Addresses.CLIENT, Integer.toString(broker.id()));
    }

    private String advertised(Node broker) {
        return advertisedDirectly(broker.id());
    }

    @Override
    public String advertisedDirectly(int brokerId) {
        return BrokerEndpoint.plain(directAddress(brokerId)).toString();
    }

    @Override
    public List<LinkEndpoint> links() {
        if (!BootstrapTarget.allowsLinks(security)) {
            return List.of();
        }
        return nodes().stream()
                .map(broker -> new LinkEndpoint(
                        link(broker),
                        LoopbackPorts.address(linkPorts.get(broker.id() - 1)),
                        directAddress(broker.id())))
                .toList();
    }

    @Override
    public void start(Runnable checkProxies) {
        if (!links().isEmpty()) {
            mesh.rewriteAdvertisedAddresses(
                    nodes().stream().collect(Collectors.toMap(AttachedCluster::link, this::advertised)),
                    link -> LinkMesh.format(mesh.endpoint(link).listen()));
        }
    }

    @Override
    public String bootstrapServers() {
        return nodes().stream()
                .map(broker -> links().isEmpty()
                        ? advertised(broker)
                        : Addresses.format(mesh.endpoint(link(broker)).listen()))
                .collect(Collectors.joining(","));
    }

    @Override
    public InetSocketAddress directAddress(int brokerId) {
        return Objects.requireNonNull(brokers.get(nativeIds().get(brokerId - 1)));
    }

    @Override
    public List<Integer> nativeIds() {
        return List.copyOf(brokers.keySet());
    }

    @Override
    protected Map<String, String> security(Purpose listener) {
        return security;
    }

    /** Always returns {@code RUNNING}, because Sunder does not control the processes. */
    @Override
    public NodeState state(int id) {
        return NodeState.RUNNING;
    }

    @Override
    protected void requireLinks() {}

    @Override
    protected List<MeshCheck.NodeConnections> connections() {
        return List.of();
    }

    @Override
    protected void release(boolean allExited) {}
}
