package io.sunder.harness.runtime.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.MeshCheck;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkIds;
import io.sunder.harness.runtime.container.RunNetwork.Subnet;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerAddressesTest {
    private static final List<Node> NODES =
            ClusterSpec.of(Target.parse("kafka")).nodes();
    private final ContainerAddresses addresses =
            new ContainerAddresses(Subnet.parse("172.20.0.0/16"), Topology.ofKafka(NODES), InetSocketAddress::new);

    @Test
    void theNameOfATargetLeadsEachNodeToItsOwnLink() {
        Map<String, LinkEndpoint> links = new HashMap<>();
        addresses.links().forEach(link -> links.put(link.id().toString(), link));
        for (Node from : addresses.brokers()) {
            for (Node to : NODES) {
                if (!from.equals(to)) {
                    InetSocketAddress reached =
                            new InetSocketAddress(addresses.hosts(from).get(to.name()), 10_000 + to.id());
                    LinkEndpoint link = links.get(from.id() + ">" + to.id());
                    assertEquals(reached, link.listen());
                    assertEquals(new InetSocketAddress(addresses.bindAddress(to), reached.getPort()), link.upstream());
                }
            }
        }
    }

    @Test
    void aNodesOwnNameLeadsToItself() {
        NODES.forEach(node -> assertEquals(
                addresses.bindAddress(node).getHostAddress(),
                addresses.hosts(node).get(node.name())));
    }

    @Test
    void noAddressIsGivenTwice() {
        Set<InetAddress> given = new HashSet<>(List.of(addresses.clientEngine()));
        NODES.forEach(node -> assertTrue(given.add(addresses.bindAddress(node)) && given.add(addresses.engine(node))));
        assertEquals(2 * NODES.size() + 1, given.size());
    }

    @Test
    void aNetworkThatIsTooSmallIsRefusedAtOnce() {
        assertThrows(
                ClusterException.class,
                () -> new ContainerAddresses(
                        Subnet.parse("10.0.0.0/29"), Topology.ofKafka(NODES), InetSocketAddress::new));
    }

    @Test
    void givesOutItsAddressesInOrder() {
        Subnet subnet = Subnet.parse("192.168.255.0/23");
        assertEquals("192.168.255.2", subnet.address(2).getHostAddress());
        assertEquals("192.169.0.1", subnet.address(257).getHostAddress());
        assertEquals("192.168.255.0/23", subnet.toString());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 8})
    void rejectsIndexesOutsideTheHostRange(int place) {
        Subnet subnet = Subnet.parse("10.0.0.0/29");
        assertEquals("10.0.0.6", subnet.address(6).getHostAddress());
        ClusterException refused = assertThrows(ClusterException.class, () -> subnet.address(place));
        assertTrue(String.valueOf(refused.getMessage()).contains("only 6 addresses"), refused.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"fd00::/64", "10.0.0.0", "10.0.0.0/x", ""})
    void rejectsInvalidSubnets(String text) {
        assertThrows(ClusterException.class, () -> Subnet.parse(text));
    }

    private static final Node ONE = Node.broker(1);
    private static final Node TWO = Node.broker(2);
    private final MeshCheck check = new MeshCheck(addresses);

    @Test
    void connectionsToTheNodesOwnLinksAreCounted() {
        Map<LinkId, Integer> links = check.check(
                seen(TWO, List.of(from(TWO, addresses.engine(TWO), 10001), from(TWO, addresses.engine(TWO), 10001))));
        assertEquals(Map.of(LinkIds.parse("2>1"), 2), links);
    }

    @Test
    void aConnectionToAnotherNodeItselfIsABypassSeenFromEitherEnd() {
        var opened = seen(TWO, List.of(from(TWO, addresses.bindAddress(ONE), 10001)));
        var refused = assertThrows(ClusterException.class, () -> check.check(opened));
        assertTrue(String.valueOf(refused.getMessage()).contains("broker-2"), refused.getMessage());
        assertTrue(String.valueOf(refused.getMessage()).contains("broker-1 itself"), refused.getMessage());
        var accepted = seen(
                ONE,
                List.of(new TcpConnection(
                        new InetSocketAddress(addresses.bindAddress(ONE), 10001),
                        new InetSocketAddress(addresses.bindAddress(TWO), 44444))));
        assertThrows(ClusterException.class, () -> check.check(accepted));
    }

    @Test
    void aConnectionToAnothersLinkIsABypass() {
        var seen = seen(TWO, List.of(from(TWO, addresses.engine(ONE), 10101)));
        var refused = assertThrows(ClusterException.class, () -> check.check(seen));
        assertTrue(String.valueOf(refused.getMessage()).contains("the link 1>101"), refused.getMessage());
    }

    @Test
    void proxiedAndExternalConnectionsAreAllowed() {
        var accepted = new TcpConnection(
                new InetSocketAddress(addresses.bindAddress(ONE), 20001),
                new InetSocketAddress(addresses.clientEngine(), 50000));
        var toItself = from(ONE, addresses.bindAddress(ONE), 10001);
        var elsewhere = from(ONE, InetAddress.getLoopbackAddress(), 9999);
        Map<LinkId, Integer> links = check.check(seen(ONE, List.of(accepted, toItself, elsewhere)));
        assertEquals(Map.of(), links);
    }

    private TcpConnection from(Node node, InetAddress to, int port) {
        return new TcpConnection(
                new InetSocketAddress(addresses.bindAddress(node), 40000), new InetSocketAddress(to, port));
    }

    private static List<MeshCheck.NodeConnections> seen(Node node, List<TcpConnection> connections) {
        return List.of(new MeshCheck.NodeConnections(node, "", connections));
    }
}
