package io.sunder.harness.scenario;

import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.workloads.workload.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;

/** Converts racks to node properties: {@code racks: [a, b, c]} puts broker 1 in rack a, and so on. */
public final class Racks {
    /** The node property that names the rack of a broker. */
    public static final String RACK = "broker.rack";

    private static final String SELECTOR = "replica.selector.class";

    private Racks() {}

    /** Returns the properties with the scenario's {@code racks} added. Explicit properties take precedence. */
    static Map<String, String> addTo(Map<String, String> properties, Optional<YamlValue> racks, int brokers) {
        if (racks.isEmpty()) {
            return properties;
        }
        List<String> names = racks.get().list().stream().map(YamlValue::text).toList();
        Map<String, String> more = new LinkedHashMap<>();
        more.put(SELECTOR, "org.apache.kafka.common.replica.RackAwareReplicaSelector");
        for (int broker = 1; broker <= brokers; broker++) {
            more.put(RACK + "@" + broker, names.get((broker - 1) % names.size()));
        }
        more.putAll(properties);
        return more;
    }

    /** Returns whether the brokers select replicas by rack, or the consumers expect an existing cluster to do so. */
    public static boolean allowFollowerReads(Scenario scenario) {
        return scenario.cluster().properties().keySet().stream().anyMatch(name -> name.startsWith(SELECTOR))
                || scenario.workload().get(Workload.CONSUMER).containsKey(ConsumerConfig.CLIENT_RACK_CONFIG);
    }

    /** Returns the rack of each broker, starting with broker 1. A broker without a rack has an empty string. */
    public static List<String> of(Scenario scenario) {
        Map<String, String> properties = scenario.cluster().properties();
        return IntStream.rangeClosed(1, scenario.cluster().brokers())
                .mapToObj(broker -> properties.getOrDefault(RACK + "@" + broker, properties.getOrDefault(RACK, "")))
                .toList();
    }
}
