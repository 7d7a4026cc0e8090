package io.sunder.harness.run.plan;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Provenance.ChangedSetting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the settings of a run that differ from Kafka's defaults. Secrets are masked. */
final class ChangedSettings {
    /** The client properties that only identify a client or its cluster. */
    private static final Set<String> IDENTIFIERS =
            Set.of("bootstrap.servers", "client.id", "group.id", "transactional.id");

    private final Scenario scenario;
    private final ClusterSpec cluster;
    private final List<ChangedSetting> changed = new ArrayList<>();

    private ChangedSettings(RunSettings settings) {
        this.scenario = settings.scenario();
        this.cluster = settings.cluster();
    }

    /**
     * Returns the settings of the nodes, the topics and the clients, in this order.
     *
     * @param defaults the definitions of the nodes' settings
     * @param reported the configuration that a broker reports; used only if Sunder does not configure the nodes
     */
    static List<ChangedSetting> of(RunSettings settings, KafkaDefinitions defaults, Map<String, String> reported) {
        ChangedSettings all = new ChangedSettings(settings);
        all.addNodes(defaults, reported);
        all.addTopics();
        all.addClients();
        return all.changed;
    }

    private void addNodes(KafkaDefinitions defaults, Map<String, String> reported) {
        Map<String, String> values = new TreeMap<>();
        if (cluster.target().jvm().isPresent()) {
            values.putAll(KafkaConfiguration.tuning(cluster.brokers()));
        } else {
            values.putAll(reported);
            values.keySet()
                    .removeIf(name -> ClusterSpec.isReserved(name)
                            || name.equals(LogDirs.PROPERTY)
                            || !defaults.names().contains(name));
        }
        if (cluster.target().existingCluster().isEmpty()) {
            values.putAll(cluster.properties());
        }
        values.remove(BuiltInBroker.DEFECT_PROPERTY);
        values.remove(QuorumSettings.METADATA_VERSION);
        add("broker", values, defaults, scenario.cluster().properties().keySet());
        new TreeMap<>(scenario.cluster().features())
                .forEach((name, level) ->
                        changed.add(new ChangedSetting("feature", name, level.toString(), Optional.empty(), true)));
    }

    /** Names the topic only if the topics differ, so that runs with other topic names have equal settings. */
    private void addTopics() {
        Map<String, String> values = new TreeMap<>();
        for (TopicSpec topic : scenario.topics()) {
            topic.config().forEach((name, value) -> {
                boolean common = scenario.topics().stream()
                        .allMatch(other -> value.equals(other.config().get(name)));
                values.put(common ? name : name + "@" + topic.name(), value);
            });
        }
        add("topic", values, KafkaDefinitions.TOPIC, values.keySet());
    }

    private void addClients() {
        Map<String, String> security = cluster.target().existingCluster().isPresent() ? cluster.properties() : Map.of();
        WorkloadSettings workload = RunWorkload.settings(scenario, security);
        Set<String> ofProducers = scenario.workload().get(Workload.PRODUCER).keySet();
        Set<String> ofConsumers = scenario.workload().get(Workload.CONSUMER).keySet();
        Map<String, String> producer = text(workload.producerProperties());
        add("producer", producer, KafkaDefinitions.PRODUCER, ofProducers);
        if (!workload.get(Workload.PRODUCER_ACKS).isEmpty()) {
            String acks = workload.get(Workload.PRODUCER_ACKS).stream()
                    .map(each -> each.json())
                    .collect(Collectors.joining(", "));
            add("producer", Map.of("acks", acks), KafkaDefinitions.PRODUCER, Set.of("acks"));
        }
        Map<String, String> transactor = text(workload.transactorProperties());
        transactor.entrySet().removeAll(producer.entrySet());
        add("transactional-producer", transactor, KafkaDefinitions.PRODUCER, ofProducers);
        add("consumer", text(workload.consumerProperties()), KafkaDefinitions.CONSUMER, ofConsumers);
    }

    private static Map<String, String> text(Map<String, Object> properties) {
        Map<String, String> text = new TreeMap<>();
        properties.forEach((name, value) -> text.put(name, value.toString()));
        text.keySet().removeAll(IDENTIFIERS);
        return text;
    }

    private void add(String scope, Map<String, String> values, KafkaDefinitions defaults, Set<String> inScenario) {
        SecretSettings.masked(values).forEach((key, value) -> {
            String name = ClusterSpec.name(key);
            Optional<String> kafkaDefault = defaults.defaultOf(name);
            // A node that alone has the default value still differs from the other nodes.
            boolean exception = !name.equals(key) && values.containsKey(name);
            if (exception || !kafkaDefault.orElse("").equalsIgnoreCase(value.strip())) {
                changed.add(new ChangedSetting(scope, key, value, kafkaDefault, inScenario.contains(key)));
            }
        });
    }
}
