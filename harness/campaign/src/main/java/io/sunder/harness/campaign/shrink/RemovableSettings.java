package io.sunder.harness.campaign.shrink;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.Target;
import io.sunder.harness.scenario.Defaults;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The settings of nodes, topics and clients that could return to Kafka's defaults: those that a scenario lists, and
 * those that {@link Defaults#SUNDER} implies.
 */
final class RemovableSettings {
    private final List<UnaryOperator<Scenario>> settings = new ArrayList<>();

    /** The scenario with Kafka's defaults, and without any of the settings. */
    private final Scenario bare;

    RemovableSettings(Scenario scenario) {
        ClusterSettings cluster = scenario.cluster();
        Target target = scenario.target();
        Map<String, String> fixed = new HashMap<>(cluster.properties());
        // The properties of an existing cluster give access to it.
        fixed.keySet()
                .removeIf(
                        name -> target.existingCluster().isEmpty() && !name.startsWith(BuiltInBroker.DEFECT_PROPERTY));
        bare = scenario.withCluster(new ClusterSettings(
                        cluster.brokers(),
                        cluster.controllers(),
                        fixed,
                        cluster.images(),
                        Map.of(),
                        Defaults.KAFKA,
                        Security.NONE,
                        cluster.jvm()))
                .withTopics(scenario.topics().stream()
                        .map(topic -> topic.withConfig(Map.of()))
                        .toList())
                .withWorkload(
                        scenario.workload().with(Workload.PRODUCER, Map.of()).with(Workload.CONSUMER, Map.of()));
        addNodes(cluster, target);
        scenario.topics().forEach(this::addTopic);
        addClients(scenario.workload(), cluster.defaults());
    }

    /** Returns each setting as the change that adds it to a scenario. Related settings are next to each other. */
    List<UnaryOperator<Scenario>> all() {
        return List.copyOf(settings);
    }

    /** Returns the scenario with Kafka's defaults, except for some of {@link #all}, which it lists. */
    Scenario only(List<UnaryOperator<Scenario>> kept) {
        Scenario scenario = bare;
        for (UnaryOperator<Scenario> setting : kept) {
            scenario = setting.apply(scenario);
        }
        return scenario;
    }

    private void addNodes(ClusterSettings cluster, Target target) {
        Map<String, String> properties = new TreeMap<>();
        if (cluster.defaults() == Defaults.SUNDER && target.jvm().isPresent()) {
            properties.putAll(
                    implied(KafkaConfiguration.tuning(cluster.brokers()), KafkaConfiguration.kafkaDefaults()));
        }
        properties.putAll(cluster.properties());
        properties.keySet().removeAll(bare.cluster().properties().keySet());
        properties.forEach((name, value) -> settings.add(to -> to.withProperties(Map.of(name, value))));
        if (!cluster.security().equals(Security.NONE)) {
            settings.add(to -> to.withCluster(to.cluster().withSecurity(cluster.security())));
        }
        new TreeMap<>(cluster.features())
                .forEach((name, level) ->
                        settings.add(to -> to.withCluster(to.cluster().withFeature(name, level))));
    }

    private void addTopic(TopicSpec topic) {
        new TreeMap<>(topic.config())
                .forEach((name, value) -> settings.add(to -> to.withTopics(to.topics().stream()
                        .map(each -> each.name().equals(topic.name())
                                ? each.withConfig(plus(each.config(), name, value))
                                : each)
                        .toList())));
    }

    private void addClients(WorkloadSettings workload, Defaults defaults) {
        WorkloadSettings kafka = defaults == Defaults.SUNDER ? workload.withKafkaDefaults() : workload;
        // A scenario has one set of properties for both kinds of producer.
        Map<String, Object> producer = new HashMap<>(workload.producerProperties());
        producer.putAll(workload.transactorProperties());
        addClient(Workload.PRODUCER, workload, implied(producer, kafka.get(Workload.PRODUCER)));
        addClient(Workload.CONSUMER, workload, implied(workload.consumerProperties(), kafka.get(Workload.CONSUMER)));
    }

    private void addClient(
            Setting<Map<String, String>> client, WorkloadSettings workload, Map<String, String> implied) {
        Map<String, String> properties = new TreeMap<>(implied);
        properties.putAll(workload.get(client));
        properties.forEach((name, value) -> settings.add(to ->
                to.withWorkload(to.workload().with(client, plus(to.workload().get(client), name, value)))));
    }

    /** Returns the current values of the settings that have another value with Kafka's defaults. */
    private static Map<String, String> implied(Map<String, ?> current, Map<String, String> withKafkaDefaults) {
        Map<String, String> implied = new HashMap<>();
        current.forEach((name, value) -> implied.put(name, value.toString()));
        implied.keySet().retainAll(withKafkaDefaults.keySet());
        implied.entrySet().removeAll(withKafkaDefaults.entrySet());
        return implied;
    }

    private static Map<String, String> plus(Map<String, String> properties, String name, String value) {
        Map<String, String> more = new HashMap<>(properties);
        more.put(name, value);
        return more;
    }
}
