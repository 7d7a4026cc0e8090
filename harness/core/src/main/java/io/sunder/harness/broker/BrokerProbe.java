package io.sunder.harness.broker;

import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * Queries one specific broker. An ordinary client switches to other brokers once it has metadata, so the source of its
 * responses is unknown.
 */
public record BrokerProbe(BrokerEndpoint endpoint, int timeoutMs) {
    private static final String CLIENT_ID = "sunder-probe";

    private static final int REQUEST_TIMEOUT_MS = 1000;

    /** Creates a plaintext probe. The timeout applies to connecting and to each read. */
    public BrokerProbe(InetSocketAddress address, int timeoutMs) {
        this(BrokerEndpoint.plain(address), timeoutMs);
    }

    /**
     * Checks that every broker lists all brokers as unfenced, and that every controller participates in the quorum. A
     * broker that lists itself is serving, because it opens its listeners only after it is unfenced.
     */
    static Optional<Target.NotReady> checkReady(Collection<Node> nodes, Function<Node, BrokerEndpoint> listener) {
        Function<Node, BrokerProbe> probe = node -> new BrokerProbe(listener.apply(node), REQUEST_TIMEOUT_MS);
        List<Node> brokers = nodes.stream().filter(Node::isBroker).toList();
        Optional<Target.NotReady> broker = checkBrokers(brokers, listener, probe.andThen(BrokerProbe::knownBrokers));
        Set<Integer> controllers = ids(nodes, node -> !node.isBroker());
        // A single controller must be up, because it has unfenced the brokers.
        if (broker.isPresent() || controllers.size() <= 1) {
            return broker;
        }
        Set<Integer> live = brokers.stream()
                .map(node -> probe.apply(node).liveVoters().orElse(Set.of()))
                .filter(voters -> !voters.isEmpty())
                .findFirst()
                .orElse(Set.of());
        return nodes.stream()
                .filter(node -> !node.isBroker() && !live.contains(node.id()))
                .findFirst()
                .map(absent -> new Target.NotReady(
                        absent,
                        absent + " is not participating in the quorum; the controllers of " + controllers
                                + " that are: "
                                + (live.isEmpty() ? "unknown, because no broker reported them" : live)));
    }

    /** Blames a broker that is not serving, if any, and otherwise one whose metadata lacks other brokers. */
    static Optional<Target.NotReady> checkBrokers(
            List<Node> brokers,
            Function<Node, BrokerEndpoint> listener,
            Function<Node, Optional<Set<Integer>>> knownBy) {
        Set<Integer> all = ids(brokers, Node::isBroker);
        Optional<Target.NotReady> behind = Optional.empty();
        for (Node node : brokers) {
            Optional<Set<Integer>> known = knownBy.apply(node);
            if (known.isEmpty()) {
                return Optional.of(new Target.NotReady(node, node + " does not respond at " + listener.apply(node)));
            }
            if (!known.get().contains(node.id())
                    || (behind.isEmpty() && !known.get().containsAll(all))) {
                behind = Optional.of(
                        new Target.NotReady(node, node + " lists only the brokers " + known.get() + " of " + all));
            }
        }
        return behind;
    }

    private static Set<Integer> ids(Collection<Node> nodes, Predicate<Node> filter) {
        return nodes.stream().filter(filter).map(Node::id).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the ids of the unfenced brokers in this broker's metadata; empty if the request fails. */
    public Optional<Set<Integer>> knownBrokers() {
        try {
            return Optional.of(advertised().keySet());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the ids of the quorum leader and of the voters that have fetched from it; empty if the request fails. */
    public Optional<Set<Integer>> liveVoters() {
        var request = new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0)));
        try {
            DescribeQuorumResponse response = send(request, DescribeQuorumResponse.class);
            return Optional.of(liveVoters(response.data()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Set<Integer> liveVoters(DescribeQuorumResponseData data) {
        Set<Integer> ids = new TreeSet<>();
        for (var topic : data.topics()) {
            for (var partition : topic.partitions()) {
                for (ReplicaState voter : partition.currentVoters()) {
                    if (voter.replicaId() == partition.leaderId() || voter.lastFetchTimestamp() > 0) {
                        ids.add(voter.replicaId());
                    }
                }
            }
        }
        return ids;
    }

    /** Returns the unresolved advertised address of each broker, by real broker id. */
    SortedMap<Integer, InetSocketAddress> advertised() throws IOException {
        SortedMap<Integer, InetSocketAddress> brokers = new TreeMap<>();
        send(new MetadataRequest.Builder(List.of(), true), MetadataResponse.class)
                .data()
                .brokers()
                .forEach(broker ->
                        brokers.put(broker.nodeId(), InetSocketAddress.createUnresolved(broker.host(), broker.port())));
        return brokers;
    }

    private <T extends AbstractResponse> T send(AbstractRequest.Builder<?> request, Class<T> responseType)
            throws IOException {
        try (BrokerConnection connection = new BrokerConnection(endpoint, CLIENT_ID, Duration.ofMillis(timeoutMs))) {
            return connection.send(request, responseType);
        }
    }
}
