package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.extension.assess.input.DeclaredCluster.Topic;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Scales a {@link DeclaredCluster} down to a scenario that has the same failure modes. Not thread-safe. */
final class DeploymentScenario {

    private static final String EMPTY = """
            name: my-configuration
            defaults: kafka
            workload: {name: group, producers: 1, consumers: 1, end-offset-readers: 0, stay: 0s}
            """;

    private static final int MAX_BROKERS = 6;
    private static final int MAX_CONTROLLERS = 5;
    private static final int FIRST_CONTROLLER = 101;
    private static final int SENDS_PER_SECOND_AND_TOPIC = 50;
    private static final String RACK = "broker.rack";
    private static final String OFFSETS_REPLICAS = "offsets.topic.replication.factor";

    /** Topics that agree in these settings and in their replication factor survive the same failures. */
    private static final List<String> DECISIVE =
            List.of("min.insync.replicas", "unclean.leader.election.enable", "flush.messages");

    private final DeclaredCluster deployment;
    private final String source;
    private final Notes notes;
    private final Map<String, String> origins = new HashMap<>();
    private final List<Node> brokers;
    private final List<Node> controllers;

    /** {@code source} names the files in an error that has no line. */
    DeploymentScenario(DeclaredCluster deployment, String source) {
        this.deployment = deployment;
        this.source = source;
        this.notes = deployment.notes;
        this.brokers = deployment.nodes.stream()
                .filter(Node::broker)
                .sorted(Comparator.comparing(node -> !node.controller()))
                .toList();
        this.controllers = deployment.nodes.stream().filter(Node::controller).toList();
        if (brokers.isEmpty() || controllers.isEmpty()) {
            throw new ScenarioException(
                    source,
                    "the files describe no " + (brokers.isEmpty() ? "broker" : "controller")
                            + "; add the file that does");
        }
    }

    Configuration configuration(Optional<String> target) {
        Map<String, String> producer =
                client(deployment.producer, KafkaDefinitions.PRODUCER, ProducerConfig.configDef());
        Map<String, String> consumer =
                client(deployment.consumer, KafkaDefinitions.CONSUMER, ConsumerConfig.configDef());
        notes.assumed("the consumer waits for its coordinator after every few polls, as a synchronous commit does");
        if (deployment.producer.isEmpty()) {
            notes.assumed(
                    "producers have the Java client's defaults, with acks=all; add their properties if they differ");
        }
        List<TopicSpec> topics = topics();
        List<Node> testedBrokers = testedBrokers(topics);
        List<Node> testedControllers =
                controllers.stream().limit(MAX_CONTROLLERS).toList();
        if (testedControllers.size() < controllers.size()) {
            notes.scaled(MAX_CONTROLLERS + " of " + controllers.size() + " controllers");
        }
        boolean ephemeralControllers = controllers.stream().anyMatch(node -> node.ephemeral() && !node.broker());
        if (controllers.size() < 3 && ephemeralControllers) {
            throw new ScenarioException(
                    source,
                    "one restart of a controller loses all topics, since its storage is ephemeral and the quorum has"
                            + " fewer than three voters; give it persistent storage");
        }
        boolean ephemeral = brokers.stream().anyMatch(Node::ephemeral);
        if (ephemeral) {
            notes.assumed("with ephemeral storage, every broker loses its disk whenever it fails or is restarted");
        }
        if (ephemeralControllers) {
            notes.assumed("the controllers keep their disks; their storage is ephemeral, so replacing most of them at"
                    + " once would lose all topics");
        }
        Scenario empty = ScenarioFile.parse("configuration", EMPTY);
        Scenario scenario = empty.withTarget(target.orElseGet(() -> Releases.target(deployment.versions, notes)))
                .withCluster(withMetadataVersion(empty.cluster())
                        .withBrokers(testedBrokers.size())
                        .withControllers(testedControllers.size())
                        .withProperties(properties(testedBrokers, testedControllers)))
                .withTopics(topics)
                .withWorkload(empty.workload()
                        .with(Workload.RATE, SENDS_PER_SECOND_AND_TOPIC * topics.size())
                        .with(Workload.PRODUCER, producer)
                        .with(Workload.CONSUMER, consumer));
        notes.scaled("one partition and " + SENDS_PER_SECOND_AND_TOPIC
                + " sends per second for each topic; one producer," + " one consumer, and one partition of offsets");
        return new Configuration(scenario, Map.of(), Set.of(), origins, notes.list());
    }

    /** A version such as {@code 3.9} stands for its last level. An old one lacks features such as eligible leaders. */
    private ClusterSettings withMetadataVersion(ClusterSettings cluster) {
        return deployment
                .metadataVersion
                .map(version -> cluster.withFeature(
                        QuorumSettings.METADATA_VERSION,
                        KafkaValues.metadataLevel(version.value())
                                .orElseThrow(() -> version.error(
                                        "the metadata version " + version.value() + " is unknown; one from 3.3 to "
                                                + ApacheKafka.DEFAULT_VERSION + " was expected"))))
                .orElse(cluster);
    }

    private Map<String, DeclaredSetting> tested(Map<String, DeclaredSetting> settings, KafkaDefinitions known) {
        Map<String, DeclaredSetting> tested = SettingFilter.tested(settings, known, notes);
        tested.forEach((name, setting) -> origins.putIfAbsent(name, setting.origin()));
        return tested;
    }

    private Map<String, String> client(
            Map<String, DeclaredSetting> settings, KafkaDefinitions known, ConfigDef definition) {
        Map<String, DeclaredSetting> tested = tested(settings, known);
        tested.forEach((name, setting) -> new ConfigDef()
                .define(definition.configKeys().get(name)).validate(Map.of(name, setting.value())).stream()
                        .flatMap(checked -> checked.errorMessages().stream())
                        .findFirst()
                        .ifPresent(problem -> {
                            throw setting.error(problem);
                        }));
        return SettingFilter.values(tested);
    }

    /** Returns one topic for each combination of the settings that decide a loss. */
    private List<TopicSpec> topics() {
        List<Topic> declared = deployment.topics.stream()
                .filter(topic -> !topic.name().value().startsWith("__"))
                .toList();
        if (declared.isEmpty()) {
            int replicas = defaultReplicas();
            notes.assumed("no file has a topic, so 'orders' has the cluster's defaults, with a replication factor of "
                    + replicas);
            int ofControllers = lowestDefault(controllers).orElse(1);
            if (replicas != ofControllers) {
                notes.assumed("topics are created automatically; those of an administrator get the controller's"
                        + " default.replication.factor, which is " + ofControllers);
            }
            return List.of(new TopicSpec("orders", 1, replicas, List.of(), Map.of()));
        }
        Map<List<Object>, TopicSpec> byKind = new LinkedHashMap<>();
        for (Topic topic : declared) {
            String name = topic.name().resolved("the name").value();
            if (!name.matches("[A-Za-z0-9._-]{1,249}")) {
                throw topic.name().error("'" + name + "' is not a valid topic name");
            }
            int replicas = topic.replicas()
                    .map(this::replicas)
                    .orElseGet(() -> lowestDefault(controllers).orElse(1));
            Map<String, String> config = SettingFilter.values(tested(topic.config(), KafkaDefinitions.TOPIC));
            List<Object> kind = List.of(
                    replicas,
                    DECISIVE.stream().map(key -> config.getOrDefault(key, "")).toList());
            if (byKind.values().stream().anyMatch(other -> other.name().equals(name)) && !byKind.containsKey(kind)) {
                throw topic.name()
                        .error("the topic " + name + " is declared twice, with different settings; remove one");
            }
            TopicSpec same = byKind.putIfAbsent(kind, new TopicSpec(name, 1, replicas, List.of(), config));
            if (same != null && !same.name().equals(name)) {
                notes.ignored(name, "topics that are replicated like " + same.name());
            }
        }
        if (createsTopics()
                && byKind.values().stream().noneMatch(topic -> topic.replicationFactor() == defaultReplicas())) {
            notes.assumed("clients use only the declared topics; any other is created automatically, with a"
                    + " replication factor of " + defaultReplicas());
        }
        return List.copyOf(byKind.values());
    }

    private int replicas(DeclaredSetting setting) {
        int count = setting.count("the replication factor");
        if (count < 1 || count > brokers.size()) {
            throw setting.error("a replication factor of " + count + " needs as many brokers, but the files have "
                    + brokers.size() + "; lower it, or add the files of the other brokers");
        }
        if (count < 3) {
            origins.putIfAbsent(Configuration.FEW_REPLICAS, setting.origin());
        }
        return count;
    }

    /**
     * A broker applies its own default to the topics that it creates automatically. For others, the controller's
     * counts.
     */
    private int defaultReplicas() {
        return lowestDefault(brokers)
                .filter(any -> createsTopics())
                .or(() -> lowestDefault(controllers))
                .orElse(1);
    }

    private boolean createsTopics() {
        return brokers.stream()
                .anyMatch(node -> node.find("auto.create.topics.enable")
                        .filter(enabled -> enabled.value().equalsIgnoreCase("false"))
                        .isEmpty());
    }

    private Optional<Integer> lowestDefault(List<Node> nodes) {
        List<Optional<Integer>> values = nodes.stream()
                .map(node -> node.find(TopicSpec.DEFAULT_REPLICAS).map(this::replicas))
                .toList();
        return values.stream().anyMatch(Optional::isPresent)
                ? values.stream().map(value -> value.orElse(1)).reduce(Math::min)
                : Optional.empty();
    }

    /** Prefers the combined nodes, and then the brokers whose settings, such as the rack, are still rare. */
    private List<Node> testedBrokers(List<TopicSpec> topics) {
        int limit = topics.stream().mapToInt(TopicSpec::replicationFactor).reduce(MAX_BROKERS, Math::max);
        if (brokers.size() <= limit) {
            return brokers;
        }
        notes.scaled(limit + " of " + brokers.size() + " brokers");
        List<Node> chosen = new ArrayList<>();
        List<Node> others = new ArrayList<>(brokers);
        while (chosen.size() < limit) {
            Node next = others.stream()
                    .min(Comparator.<Node, Boolean>comparing(node -> !node.controller())
                            .thenComparing(node -> chosen.stream()
                                    .filter(other -> values(other).equals(values(node)))
                                    .count()))
                    .orElseThrow();
            others.remove(next);
            chosen.add(next);
        }
        return chosen;
    }

    private Map<String, String> values(Node node) {
        Map<String, String> values = SettingFilter.values(tested(node.settings(), KafkaDefinitions.BROKER));
        if (!node.broker()) {
            values.remove(RACK);
        }
        return values;
    }

    /** Returns the properties of all nodes. One that differs between them keeps its node, as in {@code NAME@2}. */
    private Map<String, String> properties(List<Node> testedBrokers, List<Node> testedControllers) {
        boolean combined = controllers.stream().allMatch(Node::broker);
        if (!combined && controllers.stream().anyMatch(Node::broker)) {
            notes.assumed("all controllers have processes of their own, since only some share one with a broker");
        }
        Map<Integer, Map<String, String>> byId = new TreeMap<>();
        testedBrokers.forEach(node -> byId.put(byId.size() + 1, values(node)));
        for (int i = 0; !combined && i < testedControllers.size(); i++) {
            byId.put(FIRST_CONTROLLER + i, values(testedControllers.get(i)));
        }
        byId.forEach((id, values) -> {
            values.put("offsets.topic.num.partitions", "1");
            fitOffsetsTopic(values, testedBrokers.size(), id < FIRST_CONTROLLER);
        });
        Map<String, String> properties = new TreeMap<>();
        byId.forEach((id, values) -> values.forEach((name, value) -> properties.put(
                byId.values().stream().allMatch(other -> value.equals(other.get(name))) ? name : name + "@" + id,
                value)));
        if (combined) {
            properties.put("process.roles", "broker,controller");
        }
        return properties;
    }

    private void fitOffsetsTopic(Map<String, String> values, int available, boolean broker) {
        int replicas = new DeclaredSetting(
                        values.getOrDefault(OFFSETS_REPLICAS, "3"), origins.getOrDefault(OFFSETS_REPLICAS, ""))
                .count(OFFSETS_REPLICAS);
        if (replicas > available) {
            values.put(OFFSETS_REPLICAS, Integer.toString(available));
        }
        if (broker && replicas > brokers.size()) {
            notes.assumed(
                    OFFSETS_REPLICAS + "=" + available + "; with " + replicas + ", no consumer group could start");
        }
    }
}
