package io.sunder.harness.application;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.target.Node;
import io.sunder.histories.history.InstanceNames;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The links from each instance to each broker. They lead to the brokers' direct listeners and not through the clients'
 * links, so each message passes exactly one link. They replace the addresses that the brokers advertise by their own.
 * Their engine runs in this process, also if the cluster is in containers.
 */
public record InstanceLinks(BrokerCluster cluster, LinkMesh mesh) {
    /** Outgoing connections never use this address, so they cannot take the port of a link while it is cut. */
    private static final InetSocketAddress ANY_PORT = InetSocketAddress.createUnresolved("127.1.0.1", 0);

    /** Adds the links of a number of instances to the mesh, unless the cluster does not allow links. */
    public void add(int instances) {
        for (int number = 1; number <= instances && areAllowed(); number++) {
            Map<LinkId, Integer> brokers = brokersOf(number);
            mesh.add(brokers.entrySet().stream()
                    .map(link -> new LinkEndpoint(link.getKey(), ANY_PORT, cluster.directAddress(link.getValue())))
                    .toList());
            mesh.rewriteAdvertisedAddresses(brokers.entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, link -> cluster.advertisedDirectly(link.getValue()))));
        }
    }

    /** Returns {@code host:port,...} for the instance with a number. */
    public String bootstrapServers(int number) {
        return areAllowed()
                ? brokersOf(number).keySet().stream()
                        .map(link -> LinkMesh.format(mesh.endpoint(link).listen()))
                        .collect(Collectors.joining(","))
                : cluster.bootstrapServers();
    }

    /** An existing cluster with TLS has no links. */
    private boolean areAllowed() {
        return !cluster.links().isEmpty();
    }

    private Map<LinkId, Integer> brokersOf(int number) {
        Map<LinkId, Integer> brokers = new LinkedHashMap<>();
        cluster.nodes().stream()
                .filter(Node::isBroker)
                .forEach(broker -> brokers.put(
                        new LinkId(InstanceNames.name(number), Integer.toString(broker.id())), broker.id()));
        return brokers;
    }
}
