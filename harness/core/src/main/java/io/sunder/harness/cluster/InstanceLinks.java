package io.sunder.harness.cluster;

import io.sunder.harness.broker.Node;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.histories.history.ClientGroupNames;
import io.sunder.histories.history.InstanceNames;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The links from each instance to each broker and service, and from each client group to each broker. They lead to the
 * brokers' direct listeners and not through the clients' links, so each message passes exactly one link. They replace
 * the addresses that the brokers advertise by their own, or by those of their {@link TlsGateway}s. Their engine runs in
 * this process, also if the cluster is in containers.
 */
public final class InstanceLinks implements AutoCloseable {
    private final BrokerCluster cluster;
    private final LinkMesh mesh;
    private final Map<LinkId, TlsGateway> gateways = new ConcurrentHashMap<>();
    private final Map<String, String> groupServers = new ConcurrentHashMap<>();

    public InstanceLinks(BrokerCluster cluster, LinkMesh mesh) {
        this.cluster = cluster;
        this.mesh = mesh;
    }

    /** Adds the links of a number of instances to the mesh, unless the cluster does not allow links. */
    public void add(int instances) {
        IntStream.rangeClosed(1, instances).mapToObj(InstanceNames::name).forEach(this::addToBrokers);
    }

    /** Adds the links of client groups to the mesh. */
    public void addClientGroups(List<String> groups) {
        groups.stream().map(ClientGroupNames::end).forEach(this::addToBrokers);
        groups.forEach(group -> groupServers.put(group, bootstrapServers(ClientGroupNames.end(group))));
    }

    /** Returns the bootstrap servers of each client group. */
    public Map<String, String> clientGroups() {
        return Map.copyOf(groupServers);
    }

    private void addToBrokers(String from) {
        if (!areAllowed()) {
            return;
        }
        Map<LinkId, Integer> brokers = brokersOf(from);
        mesh.add(brokers.entrySet().stream()
                .map(link -> new LinkEndpoint(link.getKey(), freeAddress(), cluster.directAddress(link.getValue())))
                .toList());
        Map<LinkId, String> advertised = new HashMap<>();
        brokers.forEach((link, broker) -> {
            advertised.put(link, cluster.advertisedDirectly(broker));
            InetSocketAddress listen = mesh.endpoint(link).listen();
            cluster.credentials()
                    .certificate()
                    .ifPresent(certificate -> gateways.put(
                            link,
                            new TlsGateway(
                                    certificate, new InetSocketAddress(listen.getHostString(), listen.getPort()))));
        });
        mesh.rewriteAdvertisedAddresses(advertised, this::address);
    }

    /** Adds a link from each instance to the service at a position of its application, from 0. */
    public void addService(int position, String name, InetSocketAddress address, int instances) {
        int id = Node.FIRST_APPLICATION_SERVICE + position;
        mesh.registerService(id, name);
        mesh.add(IntStream.rangeClosed(1, instances)
                .mapToObj(number -> new LinkEndpoint(
                        new LinkId(InstanceNames.name(number), Integer.toString(id)), freeAddress(), address))
                .toList());
    }

    /** A simulated network chooses the port itself, so that it does not depend on earlier runs. */
    private InetSocketAddress freeAddress() {
        return LoopbackPorts.address(cluster.programHost().isPresent() ? 0 : LoopbackPorts.next());
    }

    /** Returns how the instance with a number connects. */
    public Routes routes(int number) {
        Map<String, InetSocketAddress> services = new HashMap<>();
        mesh.services()
                .forEach((id, name) -> services.put(
                        name,
                        mesh.endpoint(new LinkId(InstanceNames.name(number), id))
                                .listen()));
        return new Routes(new ClientAccess(bootstrapServers(InstanceNames.name(number)), cluster.security()), services);
    }

    private String bootstrapServers(String from) {
        return areAllowed()
                ? brokersOf(from).keySet().stream().map(this::address).collect(Collectors.joining(","))
                : cluster.bootstrapServers();
    }

    private String address(LinkId link) {
        TlsGateway gateway = gateways.get(link);
        return gateway == null ? LinkMesh.format(mesh.endpoint(link).listen()) : gateway.address();
    }

    /** An existing cluster with TLS has no links. */
    private boolean areAllowed() {
        return !cluster.links().isEmpty();
    }

    private Map<LinkId, Integer> brokersOf(String from) {
        Map<LinkId, Integer> brokers = new LinkedHashMap<>();
        cluster.nodes().stream()
                .filter(Node::isBroker)
                .forEach(broker -> brokers.put(new LinkId(from, Integer.toString(broker.id())), broker.id()));
        return brokers;
    }

    /** Closes the gateways. The links end with the mesh. */
    @Override
    public void close() {
        gateways.values().forEach(TlsGateway::close);
    }
}
