package io.sunder.harness.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.NodeLayout.ControllerAddress;
import io.sunder.harness.broker.NodeLayout.NodeListener;
import io.sunder.harness.broker.NodeLayout.Purpose;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class KafkaConfigurationTest {
    private static final List<ControllerAddress> CONTROLLERS = List.of(
            new ControllerAddress(Node.controller(101), 9193), new ControllerAddress(Node.controller(102), 9193));

    @Test
    void aBrokerAdvertisesItsNameToBrokersAndALinkToClients() {
        Map<String, String> properties = properties(Node.broker(2), 2);
        assertEquals(
                "INTERNAL://127.5.2.2:9192,CLIENT://127.5.2.2:9194,DIRECT://127.5.2.2:9195",
                properties.get("listeners"));
        assertEquals(
                "INTERNAL://broker-2:9192,CLIENT://127.5.200.2:9194,DIRECT://127.5.2.2:9195",
                properties.get("advertised.listeners"));
    }

    @Test
    void theBootstrapServersAreAllControllersUnlessSomeAreChosen() {
        String key = "controller.quorum.bootstrap.servers";
        assertTrue(text(Map.of()).contains(key + "=controller-101:9193,controller-102:9193\n"));
        assertTrue(text(Map.of(key, "102")).contains(key + "=controller-102:9193\n"));
        assertTrue(QuorumSettings.namesControllers("101, 102", 2));
        assertFalse(QuorumSettings.namesControllers("101,103", 2));
        assertFalse(QuorumSettings.namesControllers("controller-101:9193", 2));
    }

    @Test
    void aMetadataVersionFromBeforeTheDynamicQuorumGivesAStaticOne() {
        Map<String, String> old = Map.of("metadata.version", "20");
        assertTrue(text(old).contains("controller.quorum.voters=101@controller-101:9193,102@controller-102:9193\n"));
        assertFalse(text(old).contains("bootstrap.servers"));
        assertEquals(List.of("--feature", "metadata.version=20"), formatOptions(old));
        assertEquals(
                List.of("--no-initial-controllers", "--feature", "metadata.version=21"),
                formatOptions(Map.of("metadata.version", "21")));
    }

    private static List<String> formatOptions(Map<String, String> overrides) {
        return KafkaConfiguration.formatArguments(place(Node.broker(1), 2), overrides, "c").stream()
                .skip(2)
                .toList();
    }

    private static String text(Map<String, String> overrides) {
        return String.valueOf(
                KafkaConfiguration.files(place(Node.broker(1), 2), overrides).get("server.properties"));
    }

    @Test
    void aControllerListensForControllersAndBrokersOnly() {
        Map<String, String> properties = properties(Node.controller(101), 2);
        assertEquals("CONTROLLER://127.5.101.101:9193", properties.get("listeners"));
        assertEquals("CONTROLLER://controller-101:9193", properties.get("advertised.listeners"));
        assertEquals("controller", properties.get("process.roles"));
    }

    @Test
    void anOverrideWins() {
        Map<String, String> files = KafkaConfiguration.files(place(Node.broker(1), 2), Map.of("num.io.threads", "9"));
        assertTrue(String.valueOf(files.get("server.properties")).contains("\nnum.io.threads=9\n"));
    }

    @Test
    void internalTopicsDontAskForMoreReplicasThanThereAreBrokers() {
        assertEquals("2", properties(Node.broker(1), 2).get("offsets.topic.replication.factor"));
        assertEquals("3", properties(Node.broker(1), 5).get("offsets.topic.replication.factor"));
    }

    @Test
    void specialCharactersRoundTrip() throws Exception {
        Map<String, String> odd =
                Map.of("a key=with:all", " leading space, back\\slash, #!=: and \u00fc\u20ac\n\tend ");
        Properties read = new Properties();
        read.load(new StringReader(KafkaConfiguration.text(odd)));
        assertEquals(odd, read);
    }

    private static Map<String, String> properties(Node node, int brokers) {
        return KafkaConfiguration.properties(place(node, brokers));
    }

    private static NodeLayout place(Node node, int brokers) {
        List<NodeListener> listeners = node.isBroker()
                ? List.of(
                        new NodeListener(Purpose.INTERNAL, 9192, node + ":9192"),
                        new NodeListener(Purpose.CLIENT, 9194, "127.5.200.2:9194"),
                        new NodeListener(Purpose.DIRECT, 9195, "127.5.2.2:9195"))
                : List.of(new NodeListener(Purpose.CONTROLLER, 9193, node + ":9193"));
        String address = node.isBroker() ? "127.5.2.2" : "127.5.101.101";
        return new NodeLayout(node, "/data", address, listeners, CONTROLLERS, brokers);
    }

    @Test
    void idsAreValidKafkaUuidsWithoutALeadingDash() {
        for (int i = 0; i < 10_000; i++) {
            String id = KafkaConfiguration.id("run " + i);
            assertEquals(id, Uuid.fromString(id).toString());
            assertNotEquals('-', id.charAt(0));
        }
    }

    @Test
    void idsAreDeterministic() {
        assertNotEquals(KafkaConfiguration.id("a"), KafkaConfiguration.id("b"));
        assertEquals(KafkaConfiguration.id("a"), KafkaConfiguration.id("a"));
    }
}
