package io.sunder.harness.campaign.shrink;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of nodes, topics and clients that could return to Kafka's defaults: those that a scenario lists, and
 * those that {@link Defaults#SUNDER} implies.
 */
final class RemovableSettings {

    private final List<String> paths = new ArrayList<>();

    /** The scenario with Kafka's defaults, in which all of the settings are listed. */
    private ScenarioDocument listing;

    RemovableSettings(Scenario scenario) {
        ClusterSettings cluster = scenario.cluster();
        WorkloadSettings workload = scenario.workload();
        boolean isTuned = cluster.defaults() == Defaults.SUNDER;
        listing = scenario.inFull().with("defaults", Defaults.KAFKA);
        // The properties of an existing cluster give access to it.
        if (scenario.startsNodes()) {
            boolean tunesNodes = isTuned && scenario.target().jvm().isPresent();
            add(
                    "properties",
                    cluster.properties(),
                    tunesNodes ? KafkaConfiguration.tuning(cluster.brokers()) : Map.of(),
                    KafkaConfiguration.kafkaDefaults());
            paths.removeIf(path -> path.startsWith("properties." + BuiltInBroker.DEFECT_PROPERTY));
        }
        listing.at("security").ifPresent(_ -> paths.add("security"));
        add("features", cluster.features(), Map.of(), Map.of());
        for (int i = 0; i < scenario.topics().size(); i++) {
            add("topics[" + i + "].config", scenario.topics().get(i).config(), Map.of(), Map.of());
        }
        WorkloadSettings kafka = isTuned ? workload.withKafkaDefaults() : workload;
        // A scenario has one set of properties for both kinds of producer.
        Map<String, Object> producer = new HashMap<>(workload.producerProperties());
        producer.putAll(workload.transactorProperties());
        add("workload.producer", workload.get(Workload.PRODUCER), producer, kafka.get(Workload.PRODUCER));
        add(
                "workload.consumer",
                workload.get(Workload.CONSUMER),
                workload.consumerProperties(),
                kafka.get(Workload.CONSUMER));
    }

    /** Adds the written settings of a mapping, and the current ones that have another value with Kafka's defaults. */
    private void add(String path, Map<String, ?> written, Map<String, ?> current, Map<String, String> ofKafka) {
        Map<String, Object> settings = new TreeMap<>();
        current.forEach((name, value) -> settings.put(name, value.toString()));
        settings.keySet().retainAll(ofKafka.keySet());
        settings.entrySet().removeIf(setting -> setting.getValue().equals(ofKafka.get(setting.getKey())));
        settings.putAll(written);
        listing = listing.withAll(path, settings);
        settings.keySet().forEach(name -> paths.add(path + "." + name));
    }

    /** Returns the path of each setting. Related settings are next to each other. */
    List<String> all() {
        return List.copyOf(paths);
    }

    /** Returns the scenario with Kafka's defaults, which lists {@link #all} settings except these. */
    ScenarioDocument without(List<String> removed) {
        ScenarioDocument edited = listing;
        for (String path : removed) {
            edited = edited.without(path);
        }
        return edited;
    }
}
