package io.sunder.harness.scenario;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;

/** Finds the nodes whose value of a property that decides durability takes effect. */
final class PropertyUsers {
    private PropertyUsers() {}

    /** Returns the first node that uses a property, and does not set it. */
    static Optional<Node> firstWithout(ClusterSpec cluster, String property) {
        return cluster.topology().nodes().stream()
                .filter(node -> uses(cluster, node, property)
                        && !cluster.propertiesOf(node).containsKey(property))
                .findFirst();
    }

    /** With eligible leader replicas (KIP-966), the controller's minimum ISR replaces that of every broker. */
    private static boolean uses(ClusterSpec cluster, Node node, String property) {
        return switch (property) {
            case TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG -> !node.isBroker();
            case TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG ->
                node.isBroker()
                        || (cluster.target() instanceof ApacheKafka kafka
                                && !new KafkaValues(kafka).isOlderThan("4.1"));
            default -> node.isBroker();
        };
    }
}
