package io.sunder.harness.run;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The brokers of a cluster as those reach them who watch it, past the links. Scenarios and histories number them from 1, whatever ids
 * they have in the cluster's own answers.
 *
 * @param endpoints by number
 * @param ownIds from broker 1 on
 * @param servers where an ordinary client begins; on the links if the brokers would send it there anyway
 */
record Brokers(SortedMap<Integer, BrokerEndpoint> endpoints, List<Integer> ownIds, String servers) {
    static Brokers of(BrokerCluster cluster) {
        SortedMap<Integer, BrokerEndpoint> endpoints = new TreeMap<>();
        cluster.nodes().stream()
                .filter(Node::isBroker)
                .forEach(broker -> endpoints.put(
                        broker.id(), new BrokerEndpoint(cluster.directAddress(broker.id()), cluster.security())));
        boolean onLinks = cluster.target()
                .file()
                .filter(file -> !file.topology(1, 1).listens(Node.broker(1), Purpose.DIRECT))
                .isPresent();
        return new Brokers(
                endpoints,
                cluster.ownIds(),
                onLinks
                        ? cluster.bootstrapServers()
                        : endpoints.values().stream().map(Object::toString).collect(Collectors.joining(",")));
    }

    List<Integer> numbers() {
        return List.copyOf(endpoints.keySet());
    }

    int ownId(int number) {
        return ownIds.get(number - 1);
    }

    /** Empty for nobody known. Stateless brokers may all have one id; it means the first, or their answers would look like elections. */
    OptionalInt number(int ownId) {
        int number = ownIds.indexOf(ownId) + 1;
        return number == 0 ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /** For an admin client. */
    Map<String, Object> clientProperties() {
        Map<String, Object> properties = new HashMap<>(endpoints.get(1).security());
        properties.put("bootstrap.servers", servers);
        return properties;
    }

    BrokerConnection connect(int number, Duration patience) {
        return new BrokerConnection(endpoints.get(number), "sunder-observer", patience);
    }
}
