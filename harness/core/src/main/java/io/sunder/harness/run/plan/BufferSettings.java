package io.sunder.harness.run.plan;

import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.SocketBuffers;
import io.sunder.harness.link.SocketBuffers.End;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the socket buffers of each link in Kafka's settings. A link has connections of several kinds. Those that carry
 * records count: the producers' requests, and the responses to consumers and to replica fetchers.
 *
 * @param reported the configuration that a broker of an existing cluster reports
 * @param hasExternalClients whether the user's own clients share the links of the workload
 */
public record BufferSettings(
        ClusterSpec cluster, Map<String, String> reported, WorkloadSettings workload, boolean hasExternalClients) {
    private static final String SEND = "socket.send.buffer.bytes";
    private static final String RECEIVE = "socket.receive.buffer.bytes";
    private static final String REPLICA_RECEIVE = "replica.socket.receive.buffer.bytes";

    public SocketBuffers of(LinkId link) {
        int to = Integer.parseInt(link.withoutPort().to());
        if (Node.Role.of(to) == Node.Role.SERVICE) {
            return new SocketBuffers(End.tuned("services"), End.tuned("services"));
        }
        End accepting = ofNode(to, Optional.of(SEND), RECEIVE);
        if (link.isFromClient()) {
            return new SocketBuffers(ofClients(link), accepting);
        }
        // A node never sets the send buffer of a connection that it opens.
        String receive = Node.Role.of(to) == Node.Role.BROKER ? REPLICA_RECEIVE : RECEIVE;
        return new SocketBuffers(ofNode(Integer.parseInt(link.from()), Optional.empty(), receive), accepting);
    }

    private End ofNode(int id, Optional<String> send, String receive) {
        boolean existing = cluster.target().existingCluster().isPresent();
        if (!existing && cluster.target().file().isPresent()) {
            return End.tuned("the nodes");
        }
        Map<String, String> set = existing ? reported : cluster.propertiesOf(processOf(id));
        boolean known = Stream.concat(send.stream(), Stream.of(receive))
                .allMatch(name -> set.containsKey(name) ? number(set.get(name)).isPresent() : !existing);
        return new End(
                send.map(name -> bytes(name, set, KafkaDefinitions.BROKER)).orElse(SocketBuffers.TUNED),
                bytes(receive, set, KafkaDefinitions.BROKER),
                known ? Optional.empty() : Optional.of("Kafka's default socket buffers on the brokers"));
    }

    /** Returns the node whose properties apply: on a combined node, the broker. */
    private Node processOf(int id) {
        return cluster.topology().inSameProcess(new Node(id, Node.Role.of(id))).getFirst();
    }

    private End ofClients(LinkId link) {
        String client = workload.get(Workload.CLIENT);
        boolean known = !hasExternalClients && !link.isFromInstance() && !ClientChoice.isCommand(client);
        long send = bytes("send.buffer.bytes", workload.get(Workload.PRODUCER), KafkaDefinitions.PRODUCER);
        long receive = bytes("receive.buffer.bytes", workload.get(Workload.CONSUMER), KafkaDefinitions.CONSUMER);
        String assumed =
                "that the clients' socket buffers are " + size(send) + " to send and " + size(receive) + " to receive";
        return new End(send, receive, known ? Optional.empty() : Optional.of(assumed));
    }

    private static String size(long bytes) {
        return bytes < 0 ? "tuned" : bytes + " bytes";
    }

    private static long bytes(String name, Map<String, String> set, KafkaDefinitions definitions) {
        return number(set.getOrDefault(name, ""))
                .orElseGet(() -> Long.parseLong(definitions.defaultOf(name).orElseThrow()));
    }

    /** A node's value can be other text, which it resolves through a configuration provider, or refuses. */
    private static Optional<Long> number(String value) {
        return value.strip().matches("[+-]?\\d{1,18}") ? Optional.of(Long.valueOf(value.strip())) : Optional.empty();
    }
}
