package io.sunder.harness.run.admin;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClientAccess;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The direct addresses of a cluster's brokers, which bypass the links. Scenarios and histories number brokers from 1,
 * regardless of their node ids in the cluster.
 *
 * @param endpoints the endpoints by broker number
 * @param nodeIds the node ids, starting with that of broker 1
 * @param servers the bootstrap servers; these are link addresses if the brokers advertise only those
 */
public record Brokers(SortedMap<Integer, BrokerEndpoint> endpoints, List<Integer> nodeIds, String servers) {
    public static Brokers of(BrokerCluster cluster) {
        SortedMap<Integer, BrokerEndpoint> endpoints = new TreeMap<>();
        cluster.nodes().stream()
                .filter(Node::isBroker)
                .forEach(broker -> endpoints.put(broker.id(), cluster.directEndpoint(broker.id())));
        boolean onLinks = cluster.target()
                .file()
                .filter(file -> !file.topology(1, 1).listens(Node.broker(1), Purpose.DIRECT))
                .isPresent();
        return new Brokers(
                endpoints,
                cluster.nativeIds(),
                onLinks
                        ? cluster.bootstrapServers()
                        : endpoints.values().stream().map(Object::toString).collect(Collectors.joining(",")));
    }

    public List<Integer> numbers() {
        return List.copyOf(endpoints.keySet());
    }

    public int nodeId(int number) {
        return nodeIds.get(number - 1);
    }

    /**
     * Returns the broker number of a node id, or empty if the id is unknown. Stateless brokers may share one id. It
     * maps to the first of them, because their responses would otherwise look like elections.
     */
    public OptionalInt number(int nodeId) {
        int number = nodeIds.indexOf(nodeId) + 1;
        return number == 0 ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /** Returns how a command of the user connects to the brokers directly. */
    public ClientAccess access() {
        return new ClientAccess(servers, endpoint(1).security());
    }

    /** Returns the connection properties for an admin client. */
    public Map<String, Object> clientProperties() {
        Map<String, Object> properties = new HashMap<>(endpoint(1).security());
        properties.put("bootstrap.servers", servers);
        return properties;
    }

    public BrokerConnection connect(int number, Duration timeout) {
        return new BrokerConnection(endpoint(number), "sunder-observer", timeout);
    }

    private BrokerEndpoint endpoint(int number) {
        return Objects.requireNonNull(endpoints.get(number));
    }
}
