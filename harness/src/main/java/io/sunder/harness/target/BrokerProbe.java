package io.sunder.harness.target;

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
 * Asks one broker, and only that one, what it knows. An ordinary client goes over to other brokers as soon as it has
 * learned of them, so its answer doesn't tell whose it was.
 */
public final class BrokerProbe {
    private static final String CLIENT_ID = "sunder-probe";

    private static final int ANSWER_WITHIN_MS = 1000;

    private final BrokerEndpoint endpoint;
    private final int timeoutMs;

    /**
     * A probe that waits for an answer only so long.
     *
     * @param timeoutMs for connecting, and for each read
     */
    public BrokerProbe(InetSocketAddress address, int timeoutMs) {
        this(BrokerEndpoint.plain(address), timeoutMs);
    }

    BrokerProbe(BrokerEndpoint endpoint, int timeoutMs) {
        this.endpoint = endpoint;
        this.timeoutMs = timeoutMs;
    }

    /**
     * What is missing before every broker among the nodes lists all of these brokers as unfenced, and every controller
     * takes part in the quorum. A broker that lists itself serves: it opens its listeners only once it is unfenced.
     */
    static Optional<Target.NotReady> missing(Collection<Node> nodes, Function<Node, InetSocketAddress> listener) {
        Function<Node, BrokerProbe> probe = node -> new BrokerProbe(listener.apply(node), ANSWER_WITHIN_MS);
        List<Node> brokers = nodes.stream().filter(Node::isBroker).toList();
        Optional<Target.NotReady> broker = missingBroker(brokers, listener, probe.andThen(BrokerProbe::knownBrokers));
        Set<Integer> controllers = ids(nodes, node -> !node.isBroker());
        // A single controller has unfenced the brokers.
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
                        absent + " takes no part in the quorum; those of " + controllers + " that do: "
                                + (live.isEmpty() ? "unknown, since no broker could tell" : live)));
    }

    /** A broker that doesn't serve is to blame before those that miss it. If all serve, it is the one that knows too few. */
    static Optional<Target.NotReady> missingBroker(
            List<Node> brokers,
            Function<Node, InetSocketAddress> listener,
            Function<Node, Optional<Set<Integer>>> knownBy) {
        Set<Integer> all = ids(brokers, Node::isBroker);
        Optional<Target.NotReady> behind = Optional.empty();
        for (Node node : brokers) {
            Optional<Set<Integer>> known = knownBy.apply(node);
            if (known.isEmpty()) {
                return Optional.of(new Target.NotReady(node, node + " doesn't answer at " + listener.apply(node)));
            }
            if (!known.get().contains(node.id())
                    || (behind.isEmpty() && !known.get().containsAll(all))) {
                behind = Optional.of(
                        new Target.NotReady(node, node + " knows only the brokers " + known.get() + " of " + all));
            }
        }
        return behind;
    }

    private static Set<Integer> ids(Collection<Node> nodes, Predicate<Node> wanted) {
        return nodes.stream().filter(wanted).map(Node::id).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The ids of the unfenced brokers that this one knows; empty if it doesn't answer in time. */
    public Optional<Set<Integer>> knownBrokers() {
        try {
            return Optional.of(advertised().keySet());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The ids of the controllers that lead or have fetched from the leader; empty without an answer in time. */
    public Optional<Set<Integer>> liveVoters() {
        var request = new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0)));
        try {
            DescribeQuorumResponse response = ask(request, DescribeQuorumResponse.class);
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

    /** Where it sends clients: the address of each broker that it knows, unresolved, by the cluster's own ids. */
    SortedMap<Integer, InetSocketAddress> advertised() throws IOException {
        SortedMap<Integer, InetSocketAddress> brokers = new TreeMap<>();
        ask(new MetadataRequest.Builder(List.of(), true), MetadataResponse.class)
                .data()
                .brokers()
                .forEach(broker ->
                        brokers.put(broker.nodeId(), InetSocketAddress.createUnresolved(broker.host(), broker.port())));
        return brokers;
    }

    private <T extends AbstractResponse> T ask(AbstractRequest.Builder<?> request, Class<T> answer) throws IOException {
        try (BrokerConnection connection = new BrokerConnection(endpoint, CLIENT_ID, Duration.ofMillis(timeoutMs))) {
            return connection.ask(request, answer);
        }
    }
}
