package io.sunder.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.LoopbackAddresses;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CombinedNodesTest {
    private static final Map<String, String> ROLES = Map.of("process.roles", "broker,controller");
    private static final ClusterSpec SPEC = ClusterSpec.of(Target.parse("kafka"))
            .withBrokers(4)
            .withControllers(3)
            .withProperties(Map.of("process.roles", "broker,controller", "num.io.threads@102", "5"));

    private final Addresses addresses = new LoopbackAddresses(2, 9092, SPEC.topology());

    private String properties(int broker) {
        Node node = Node.broker(broker);
        return SPEC.target()
                .jvm()
                .orElseThrow()
                .files(addresses.layout(node, "/data"), SPEC.propertiesOf(node))
                .get("server.properties");
    }

    @Test
    void theFirstBrokersAreAlsoTheVoters() {
        assertThat(SPEC.topology().hosts()).map(Node::id).containsExactly(1, 2, 3, 4);
        assertThat(properties(2))
                .contains(
                        "node.id=2\n",
                        "process.roles=broker,controller\n",
                        "CONTROLLER://127.2.2.2:9093",
                        "num.io.threads=5");
        assertThat(properties(4)).contains("process.roles=broker\n").doesNotContain("CONTROLLER://");
        assertThat(String.join(
                        " ",
                        SPEC.target()
                                .jvm()
                                .orElseThrow()
                                .formatArguments(addresses.layout(Node.broker(2), "/data"), Map.of(), "c")))
                .contains("--initial-controllers 1@controller-101:9093:", ",3@controller-103:9093:");
    }

    @Test
    void everyConnectionToAControllerUsesALinkOfTheBroker() {
        assertThat(addresses.links())
                .map(link -> link.id().toString())
                .contains("1>101", "1>102", "4>103")
                .noneMatch(link -> link.startsWith("10"));
        assertThat(addresses.hosts(Node.broker(1))).containsEntry("controller-101", "127.2.1.101");
    }

    @Test
    void aClusterThatCannotHaveCombinedNodesIsRejected() {
        assertThatThrownBy(() -> SPEC.withControllers(5)).hasMessageContaining("at least as many brokers");
        assertThatThrownBy(() -> SPEC.withProperties(Map.of("process.roles", "broker")))
                .hasMessageContaining("except to broker,controller");
        assertThatThrownBy(() -> ClusterSpec.of(Target.parse("target-broker")).withProperties(ROLES))
                .hasMessageContaining("need Apache Kafka");
    }
}
