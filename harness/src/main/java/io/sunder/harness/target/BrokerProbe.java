package io.sunder.harness.target;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Asks one broker, and only that one, what it knows. An ordinary client goes over to other brokers as soon as it has
 * learned of them, so its answer doesn't tell whose it was.
 */
public final class BrokerProbe {
    private static final String CLIENT_ID = "sunder-probe";
    private static final short METADATA_VERSION = 12;
    private static final short QUORUM_VERSION = 1;
    private static final int MOST_BYTES = 1 << 20;
    private static final int ANSWER_WITHIN_MS = 1000;

    private final InetSocketAddress address;
    private final int timeoutMs;

    /**
     * A probe that waits for an answer only so long.
     *
     * @param timeoutMs for connecting, and for each read
     */
    public BrokerProbe(InetSocketAddress address, int timeoutMs) {
        this.address = address;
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
        MetadataRequestData data = new MetadataRequestData().setTopics(List.of());
        try {
            AbstractResponse response = ask(ApiKeys.METADATA, new MetadataRequest(data, METADATA_VERSION));
            Set<Integer> ids = new TreeSet<>();
            ((MetadataResponse) response).brokers().forEach(node -> ids.add(node.id()));
            return Optional.of(ids);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The ids of the controllers that lead or have fetched from the leader; empty without an answer in time. */
    public Optional<Set<Integer>> liveVoters() {
        DescribeQuorumRequest request = new DescribeQuorumRequest.Builder(
                        DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0)))
                .build(QUORUM_VERSION);
        try {
            DescribeQuorumResponse response = (DescribeQuorumResponse) ask(ApiKeys.DESCRIBE_QUORUM, request);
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

    private AbstractResponse ask(ApiKeys api, AbstractRequest request) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            RequestHeader header = new RequestHeader(api, request.version(), CLIENT_ID, 1);
            ByteBuffer frame = request.serializeWithHeader(header);
            byte[] bytes = new byte[frame.remaining()];
            frame.get(bytes);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(bytes.length);
            out.write(bytes);
            out.flush();
            return AbstractResponse.parseResponse(readFrame(socket), header);
        }
    }

    private ByteBuffer readFrame(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        if (size < 0 || size > MOST_BYTES) {
            throw new IOException(address + " answered with a frame of " + size + " bytes");
        }
        return ByteBuffer.wrap(in.readNBytes(size));
    }
}
