package io.sunder.harness.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokerProbeTest {
    private static Optional<Integer> blamed(Map<Integer, Set<Integer>> metadata) {
        return BrokerProbe.checkBrokers(
                        List.of(Node.broker(1), Node.broker(2)),
                        node -> BrokerEndpoint.plain(new InetSocketAddress(9092)),
                        node -> Optional.ofNullable(metadata.get(node.id())))
                .map(missing -> missing.node().id());
    }

    @Test
    void blamesTheBrokerThatIsMissingAndNotTheOneThatMissesIt() {
        assertEquals(Optional.of(2), blamed(Map.of(1, Set.of(1))));
        assertEquals(Optional.of(2), blamed(Map.of(1, Set.of(1), 2, Set.of(1))));
    }

    @Test
    void waitsUntilAllBrokersListEachOther() {
        assertEquals(Optional.of(1), blamed(Map.of(1, Set.of(1), 2, Set.of(1, 2))));
        assertEquals(Optional.empty(), blamed(Map.of(1, Set.of(1, 2), 2, Set.of(1, 2))));
    }
}
