package io.sunder.extension.assess;

import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Assigns replicas so that a failure costs the most. As in Kafka (KIP-36), a partition uses as many racks as it can.
 * Beyond that, its leader and its other replicas prefer the zone that fails, and then the brokers with the lowest
 * minimum ISR.
 */
final class Placement {

    private Placement() {}

    /**
     * Returns a scenario in which all topics have an assignment. Those that had one keep it.
     *
     * @param failing the brokers of the zone that fails, if one does
     */
    static Scenario assign(Scenario scenario, List<Integer> failing) {
        List<String> racks = Racks.of(scenario);
        List<Integer> brokers = IntStream.rangeClosed(1, racks.size())
                .boxed()
                .sorted(Comparator.<Integer, Boolean>comparing(id -> !failing.contains(id))
                        .thenComparingInt(id -> minIsr(scenario, id)))
                .toList();
        return scenario.inFull()
                .withTopics(scenario.topics().stream()
                        .map(topic -> topic.replicas().isEmpty() ? assign(topic, brokers, racks) : topic)
                        .toList())
                .compile();
    }

    private static int minIsr(Scenario scenario, int broker) {
        Map<String, String> properties = scenario.cluster().properties();
        String name = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
        String value = properties
                .getOrDefault(name + "@" + broker, properties.getOrDefault(name, "1"))
                .strip();
        return value.matches("\\d{1,9}") ? Integer.parseInt(value) : 1;
    }

    private static TopicSpec assign(TopicSpec topic, List<Integer> brokers, List<String> racks) {
        List<List<Integer>> partitions = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions(); partition++) {
            List<Integer> free = new ArrayList<>(brokers);
            Collections.rotate(free, -partition);
            List<Integer> replicas = new ArrayList<>();
            List<String> used = new ArrayList<>();
            while (replicas.size() < topic.replicationFactor()) {
                Integer next = Collections.min(
                        free, Comparator.comparingInt(id -> Collections.frequency(used, racks.get(id - 1))));
                free.remove(/* element */ next);
                replicas.add(next);
                used.add(racks.get(next - 1));
            }
            partitions.add(replicas);
        }
        return topic.withReplicas(partitions);
    }
}
