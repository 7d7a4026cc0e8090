package io.sunder.harness.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.link.LinkEndpoint;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LoopbackAddressesTest {
    private static final Node CONTROLLER = Node.controller(101);
    private final LoopbackAddresses addresses =
            new LoopbackAddresses(7, 9092, Topology.ofKafka(List.of(Node.broker(1), Node.broker(2), CONTROLLER)));

    @Test
    void everyDirectedPairHasALinkExceptControllerToBroker() {
        assertEquals(
                List.of("1>2", "1>101", "2>1", "2>101", "client>1", "client>2"),
                addresses.links().stream().map(link -> link.id().toString()).toList());
    }

    @Test
    void controllersHaveLinksToEachOther() {
        var three = new LoopbackAddresses(7, 9092, Topology.ofKafka(List.of(CONTROLLER, Node.controller(102))));
        assertEquals(
                List.of("101>102", "102>101"),
                three.links().stream().map(link -> link.id().toString()).toList());
    }

    @Test
    void aLinkListensOnItsOwnAddressAndLeadsToTheNodes() {
        Map<String, String> links = addresses.links().stream()
                .collect(Collectors.toMap(
                        link -> link.id().toString(), link -> text(link.listen()) + " -> " + text(link.upstream())));
        assertEquals("127.7.2.1:9092 -> 127.7.1.1:9092", links.get("2>1"));
        assertEquals("127.7.2.101:9093 -> 127.7.101.101:9093", links.get("2>101"));
        assertEquals("127.7.200.2:9094 -> 127.7.2.2:9094", links.get("client>2"));
    }

    @Test
    void nothingListensTwiceOnOneAddress() {
        List<InetSocketAddress> all = addresses.all();
        assertEquals(all.size(), new HashSet<>(all).size());
        assertEquals(6 + 3 + 4, all.size());
    }

    @Test
    void hostNamesResolveToTheNodesOwnLinksAndToItself() {
        assertEquals(
                Map.of("broker-1", "127.7.2.1", "broker-2", "127.7.2.2", "controller-101", "127.7.2.101"),
                addresses.hosts(Node.broker(2)));
    }

    @Test
    void noAddressOfOneClusterIsAnAddressOfAnother() {
        var other = new LoopbackAddresses(8, 9092, Topology.ofKafka(addresses.nodes()));
        var own = addresses.links().stream().map(LinkEndpoint::listen).collect(Collectors.toSet());
        assertTrue(other.all().stream().noneMatch(own::contains));
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
