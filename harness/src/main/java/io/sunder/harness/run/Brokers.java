package io.sunder.harness.run;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.target.Node;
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
 */
record Brokers(SortedMap<Integer, BrokerEndpoint> endpoints, List<Integer> ownIds) {
    static Brokers of(BrokerCluster cluster) {
        SortedMap<Integer, BrokerEndpoint> endpoints = new TreeMap<>();
        cluster.nodes().stream()
                .filter(Node::isBroker)
                .forEach(broker -> endpoints.put(
                        broker.id(), new BrokerEndpoint(cluster.directAddress(broker.id()), cluster.security())));
        return new Brokers(endpoints, cluster.ownIds());
    }

    List<Integer> numbers() {
        return List.copyOf(endpoints.keySet());
    }

    int ownId(int number) {
        return ownIds.get(number - 1);
    }

    /** Whom a broker means by an id; empty for nobody known. Stateless brokers may all have one id, and then each means itself. */
    OptionalInt number(int ownId, int speaker) {
        int number = ownId(speaker) == ownId ? speaker : ownIds.indexOf(ownId) + 1;
        return number == 0 ? OptionalInt.empty() : OptionalInt.of(number);
    }

    /** For a client that goes past the links. */
    Map<String, Object> clientProperties() {
        Map<String, Object> properties = new HashMap<>(endpoints.get(1).security());
        properties.put(
                "bootstrap.servers",
                endpoints.values().stream().map(Object::toString).collect(Collectors.joining(",")));
        return properties;
    }

    BrokerConnection connect(int number, Duration patience) {
        return new BrokerConnection(endpoints.get(number), "sunder-observer", patience);
    }
}
