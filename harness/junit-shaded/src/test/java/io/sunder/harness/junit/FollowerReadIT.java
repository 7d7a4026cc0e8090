package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Verifies from the consumers' own metrics which replica serves them in the {@code follower-read} workload on Kafka.
 */
@SunderTest(target = "kafka", settings = """
        racks: [a, b, c]
        topics: [{name: orders, partitions: 1, replication-factor: 3, config: {min.insync.replicas: 2}}]
        workload: {name: follower-read, producers: 2, consumers: 3, rate: 150}
        """)
@ResourceLock("Kafka clients of this JVM")
@Tag("scenarios")
class FollowerReadIT {
    private static final MBeanServer METRICS = ManagementFactory.getPlatformMBeanServer();

    @Test
    void eachConsumerIsServedByTheReplicaInItsRack(Run run) throws JMException {
        run.awaitAcknowledged(500, Duration.ofSeconds(30));
        Map<String, Map<String, Double>> before = bytesByConsumerAndNode();
        run.continueFor(Duration.ofSeconds(5));
        Map<String, Map<String, Double>> after = bytesByConsumerAndNode();

        Map<String, String> servedBy = new TreeMap<>();
        after.forEach((consumer, nodes) -> servedBy.put(
                consumer,
                busiest(
                        nodes,
                        node -> nodes.get(node)
                                - before.getOrDefault(consumer, Map.of()).getOrDefault(node, 0.0))));
        // Racks are assigned in the order in which the consumers start.
        assertEquals(
                List.of("node-1", "node-2", "node-3"),
                servedBy.values().stream().sorted().toList(),
                servedBy::toString);
        assertThat(run.history()).isValid();
    }

    private static String busiest(Map<String, Double> nodes, ToDoubleFunction<String> bytes) {
        return nodes.keySet().stream().max(Comparator.comparingDouble(bytes)).orElseThrow();
    }

    /** Returns the bytes received, by client id and node. */
    private static Map<String, Map<String, Double>> bytesByConsumerAndNode() throws JMException {
        Map<String, Map<String, Double>> bytes = new HashMap<>();
        for (ObjectName name :
                METRICS.queryNames(new ObjectName("kafka.consumer:type=consumer-node-metrics,*"), null)) {
            String consumer = name.getKeyProperty("client-id");
            if (consumer.contains("consumer")) {
                bytes.computeIfAbsent(consumer, id -> new HashMap<>()).put(name.getKeyProperty("node-id"), (Double)
                        METRICS.getAttribute(name, "incoming-byte-total"));
            }
        }
        return bytes;
    }
}
