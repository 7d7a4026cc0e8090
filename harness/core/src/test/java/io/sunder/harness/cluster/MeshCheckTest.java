package io.sunder.harness.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkIds;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Uses cluster number 2, with brokers 1 and 2 (pids 11 and 12) and controller 101 (pid 19). */
class MeshCheckTest {
    private static final LoopbackAddresses ADDRESSES = new LoopbackAddresses(
            2, 9092, Topology.ofKafka(List.of(Node.broker(1), Node.broker(2), Node.controller(101))));
    private static final Map<Integer, Node> NODES =
            Map.of(11, Node.broker(1), 12, Node.broker(2), 19, Node.controller(101));

    /** One endpoint of a connection, and the process that owns it. */
    private record End(int pid, InetSocketAddress local, InetSocketAddress remote) {}

    /** The connections of an idle cluster: each broker connects to the controller through the mesh. */
    private static final List<End> QUIET = List.of(
            new End(11, at("127.0.0.1:40001"), at("127.2.1.101:9093")),
            new End(12, at("127.0.0.1:40002"), at("127.2.2.101:9093")),
            new End(19, at("127.2.101.101:9093"), at("127.0.0.1:40011")),
            new End(19, at("127.2.101.101:9093"), at("127.0.0.1:40012")));

    @Test
    void countsTheConnectionsOfEachLink() {
        Map<LinkId, Integer> links = check(
                new End(12, at("127.0.0.1:40003"), at("127.2.2.1:9092")),
                new End(12, at("127.0.0.1:40004"), at("127.2.2.1:9092")));
        assertEquals(Map.of(link("1>101"), 1, link("2>101"), 1, link("2>1"), 2), links);
    }

    @Test
    void aConnectionToAnothersOwnListenerIsABypass() {
        String message = refusal(
                new End(12, at("127.0.0.1:40003"), at("127.2.1.1:9092")),
                new End(11, at("127.2.1.1:9092"), at("127.0.0.1:40003")));
        assertTrue(message.contains("broker-2 (pid 12"), message);
        assertTrue(message.contains("broker-1 (pid 11)"), message);
        assertTrue(message.contains("127.2.1.1:9092"), message);
    }

    @Test
    void aBypassIsDetectedFromTheConnectingSideAlone() {
        assertTrue(refusal(new End(12, at("127.0.0.1:40003"), at("127.2.101.101:9093")))
                .contains("controller-101"));
    }

    @Test
    void aBypassIsDetectedOnAnUnknownPort() {
        String message = refusal(
                new End(12, at("127.0.0.1:40003"), at("127.0.0.1:5005")),
                new End(11, at("127.0.0.1:5005"), at("127.0.0.1:40003")));
        assertTrue(message.contains("broker-1 (pid 11") && message.contains("broker-2 (pid 12"), message);
    }

    @Test
    void anothersLinkIsABypassToo() {
        assertTrue(refusal(new End(12, at("127.0.0.1:40003"), at("127.2.1.101:9093")))
                .contains("1>101"));
    }

    @Test
    void aClientsLinkIsABypassForANode() {
        assertTrue(refusal(new End(12, at("127.0.0.1:40003"), at("127.2.200.1:9094")))
                .contains("client>1"));
    }

    @Test
    void aNodeMayTalkToItselfAndToTheOutside() {
        Map<LinkId, Integer> links = check(
                new End(11, at("127.0.0.1:40003"), at("127.2.1.1:9092")),
                new End(11, at("127.2.1.1:9092"), at("127.0.0.1:40003")),
                new End(11, at("10.1.1.1:40004"), at("10.9.9.9:443")));
        assertEquals(Set.of(link("1>101"), link("2>101")), links.keySet());
    }

    @Test
    void aBrokerWithoutConnectionsIsNotVerified() {
        assertEquals(List.of(), silentBrokers(QUIET));
        assertEquals(List.of(Node.broker(2)), silentBrokers(QUIET.subList(0, 1)));
    }

    private static List<Node> silentBrokers(List<End> ends) {
        return MeshCheck.unconnectedBrokers(seen(ends), new MeshCheck(ADDRESSES).check(seen(ends)));
    }

    /** Includes every node, even those without connections. */
    private static List<MeshCheck.NodeConnections> seen(List<End> ends) {
        return NODES.keySet().stream()
                .sorted()
                .map(pid -> new MeshCheck.NodeConnections(
                        NODES.get(pid),
                        "pid " + pid,
                        ends.stream()
                                .filter(end -> end.pid() == pid)
                                .map(end -> new TcpConnection(end.local(), end.remote()))
                                .toList()))
                .toList();
    }

    private static String refusal(End... more) {
        return assertThrows(ClusterException.class, () -> check(more)).getMessage();
    }

    private static Map<LinkId, Integer> check(End... more) {
        List<End> all = new ArrayList<>(QUIET);
        all.addAll(List.of(more));
        return new MeshCheck(ADDRESSES).check(seen(all));
    }

    private static InetSocketAddress at(String text) {
        int colon = text.indexOf(':');
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    private static LinkId link(String text) {
        return LinkIds.parse(text);
    }
}
