package io.sunder.extension.assess.input;

import static io.sunder.harness.broker.Node.FIRST_CONTROLLER;

import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.extension.assess.input.DeclaredCluster.Topic;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.scenario.UncheckedSettings;
import io.sunder.workloads.client.ClientDefaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Scales a {@link DeclaredCluster} down to a scenario that has the same failure modes. Not thread-safe. */
final class DeploymentScenario {

    private static final String EMPTY = """
            name: my-configuration
            defaults: kafka
            workload: {name: group, producers: 1, consumers: 1, end-offset-readers: 0, stay: 0s}
            """;

    private static final int SENDS_PER_SECOND_AND_TOPIC = 50;

    /** Topics that agree in these settings and in their replication factor survive the same failures. */
    private static final List<String> DECISIVE =
            List.of("min.insync.replicas", "unclean.leader.election.enable", "flush.messages", "flush.ms");

    private final DeclaredCluster deployment;
    private final String source;
    private final Notes notes;
    private final Map<String, String> origins = new HashMap<>();
    private final List<TopicSpec> otherTopics = new ArrayList<>();
    private final List<Node> brokers;
    private final List<Node> controllers;
    private final WeakSettings weakSettings;

    /** {@code source} names the files in an error that has no line. */
    DeploymentScenario(DeclaredCluster deployment, ClusterSize size, String source) {
        this.deployment = deployment;
        this.source = source;
        this.notes = deployment.notes;
        boolean hasBroker = deployment.nodes.stream().anyMatch(Node::broker);
        if (!hasBroker || deployment.nodes.stream().noneMatch(Node::controller)) {
            throw new ScenarioException(
                    source,
                    "the files describe no " + (hasBroker ? "controller" : "broker") + "; add the file that does");
        }
        List<Node> nodes = Zones.place(deployment.nodes, size.zones(), notes);
        this.brokers = nodes.stream()
                .filter(Node::broker)
                .sorted(Comparator.comparing(node -> !node.controller()))
                .toList();
        this.controllers = nodes.stream().filter(Node::controller).toList();
        this.weakSettings = new WeakSettings(nodes, notes);
    }

    Configuration configuration(Optional<String> target) {
        DeclaredClient producer = DeclaredClient.weakest(deployment.producers, "producer", notes);
        DeclaredClient consumer = DeclaredClient.weakest(deployment.consumers, "consumer", notes);
        Optional<DeclaredClient> autoCommitting = DeclaredClient.autoCommitting(deployment.consumers);
        autoCommitting.ifPresent(client -> {
            client.requireConsumer();
            client.settings().forEach((name, value) -> {
                if (name.equals(Risk.AUTO_COMMIT.setting)) {
                    origins.put(name, value.origin());
                }
            });
        });
        Set<Property> facts = storage();
        facts.addAll(clients(producer, consumer));
        List<TopicSpec> topics = topics();
        List<Node> testedControllers = TestedNodes.controllers(controllers, notes);
        boolean combined = controllers.stream().allMatch(Node::broker);
        if (!combined && controllers.stream().anyMatch(Node::broker)) {
            notes.assumed("all controllers have processes of their own, since only some share one with a broker");
        }
        List<Node> testedBrokers =
                TestedNodes.brokers(brokers, combined ? testedControllers : List.of(), topics, this::values, notes);
        Map<Integer, Node> nodes = byId(testedBrokers, combined ? List.of() : testedControllers);
        Map<String, String> properties = properties(nodes, testedBrokers.size(), facts.contains(Property.TRANSACTIONS));
        if (combined) {
            properties.put("process.roles", "broker,controller");
        }
        weakSettings.noteWeakerThanTested(
                deployment.mentions,
                Stream.concat(Stream.of(producer, consumer), autoCommitting.stream())
                        .toList(),
                topics);
        weakSettings.noteUnequalNodes(topics);
        weakSettings.noteShortRetention(
                declaredTopics().isEmpty()
                        ? List.of(Map.of())
                        : declaredTopics().stream().map(Topic::config).toList());
        deployment.versions.stream()
                .filter(version ->
                        target.isPresent() && !(target.get() + ".").startsWith("kafka:" + version.value() + "."))
                .forEach(version -> origins.putIfAbsent("target", version.origin()));
        ScenarioDocument file = ScenarioDocument.parse("configuration", EMPTY)
                .withTarget(target.orElseGet(() -> Releases.target(deployment.versions, notes)))
                .withAll("features", features())
                .with("brokers", testedBrokers.size())
                .with("controllers", testedControllers.size())
                .withAll("properties", properties)
                .withTopics(topics)
                .with("workload.rate", SENDS_PER_SECOND_AND_TOPIC * topics.size())
                .withAll("workload.producer", producer.values())
                .withAll("workload.consumer", consumer.values());
        ScenarioDocument checked = file.adding(
                UncheckedSettings.KEY,
                Stream.of(
                                nodes.values().stream().map(this::values),
                                topics.stream().map(TopicSpec::config),
                                Stream.concat(Stream.of(producer, consumer), autoCommitting.stream())
                                        .map(DeclaredClient::values))
                        .flatMap(all -> all)
                        .flatMap(settings -> settings.keySet().stream())
                        .filter(name -> !SettingFilter.DECIDING.contains(name))
                        .toList());
        notes.ofOwnRuns(
                Note.Kind.SCALED,
                "one partition and " + SENDS_PER_SECOND_AND_TOPIC
                        + " sends per second for each topic; one producer, one consumer, and one partition of offsets");
        return new Configuration(
                checked.compile(),
                zonesOf(nodes),
                facts,
                autoCommitting.map(DeclaredClient::values),
                origins,
                otherTopics,
                notes.list());
    }

    private Set<Property> storage() {
        Set<Property> facts = EnumSet.noneOf(Property.class);
        if (brokers.stream().anyMatch(Node::ephemeral)) {
            facts.add(Property.EPHEMERAL_BROKERS);
            notes.ofOwnRuns(
                    Note.Kind.ASSUMED,
                    "with ephemeral storage, every broker loses its disk whenever it fails or is restarted");
        }
        if (controllers.stream().anyMatch(node -> node.ephemeral() && !node.broker())) {
            if (controllers.size() < 3) {
                throw new ScenarioException(
                        source,
                        "one restart of a controller loses all topics, since its storage is ephemeral and the quorum has"
                                + " fewer than three voters; give it persistent storage");
            }
            facts.add(Property.EPHEMERAL_CONTROLLERS);
            notes.assumed("the controllers keep their disks; their storage is ephemeral, so replacing most of them at"
                    + " once would lose all topics");
        }
        return facts;
    }

    private Set<Property> clients(DeclaredClient producer, DeclaredClient consumer) {
        boolean transactions = deployment.producers.stream().anyMatch(DeclaredClient::transactional);
        producer.requireProducer(transactions);
        consumer.requireConsumer();
        List.of(producer, consumer)
                .forEach(client ->
                        client.settings().forEach((name, value) -> origins.putIfAbsent(name, value.origin())));
        if (!ClientDefaults.autoCommits(consumer.values())) {
            notes.ofOwnRuns(
                    Note.Kind.ASSUMED,
                    "the consumer waits for its coordinator after every few polls, as a synchronous commit does");
        }
        if (producer.settings().isEmpty()) {
            notes.assumed(
                    "producers have the Java client's defaults, with acks=all; add their properties if they differ");
        }
        if (transactions) {
            return Set.of(Property.TRANSACTIONS);
        }
        return producer.settings().isEmpty() ? Set.of(Property.DEFAULT_CLIENT) : Set.of();
    }

    private List<Topic> declaredTopics() {
        return deployment.topics.stream()
                .filter(topic -> !topic.name().value().startsWith("__"))
                .toList();
    }

    /** Numbers the nodes as a scenario does. */
    static Map<Integer, Node> byId(List<Node> brokers, List<Node> separateControllers) {
        Map<Integer, Node> byId = new TreeMap<>();
        brokers.forEach(node -> byId.put(byId.size() + 1, node));
        separateControllers.forEach(node -> byId.put(FIRST_CONTROLLER + byId.size() - brokers.size(), node));
        return byId;
    }

    static Map<Integer, String> zonesOf(Map<Integer, Node> nodes) {
        return nodes.entrySet().stream()
                .filter(node -> !node.getValue().zone().isEmpty())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, node -> node.getValue().zone()));
    }

    /** A version such as {@code 3.9} stands for its last level. An old one lacks features such as eligible leaders. */
    private Map<String, Integer> features() {
        return deployment
                .metadataVersion
                .map(version -> Map.of(
                        QuorumSettings.METADATA_VERSION,
                        KafkaValues.metadataLevel(version.value())
                                .orElseThrow(() -> version.error(
                                        "the metadata version " + version.value() + " is unknown; one from 3.3 to "
                                                + ApacheKafka.DEFAULT_VERSION + " was expected"))))
                .orElse(Map.of());
    }

    private Map<String, DeclaredSetting> tested(Map<String, DeclaredSetting> settings, KafkaDefinitions known) {
        Map<String, DeclaredSetting> tested = SettingFilter.tested(settings, known, notes);
        tested.forEach((name, setting) -> origins.putIfAbsent(name, setting.origin()));
        return tested;
    }

    /** Returns one topic for each combination of the settings that decide a loss. */
    private List<TopicSpec> topics() {
        List<Topic> declared = declaredTopics();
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
                    .filter(count -> !count.value().equals("-1"))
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
            TopicSpec spec = new TopicSpec(name, 1, replicas, List.of(), config);
            TopicSpec same = byKind.putIfAbsent(kind, spec);
            if (same != null && !same.name().equals(name)) {
                otherTopics.add(spec);
                notes.ignored(name, "topics that are replicated like " + same.name());
            }
        }
        List<TopicSpec> kinds = new ArrayList<>(byKind.values());
        if (createsTopics()) {
            automaticTopic(kinds).ifPresent(kinds::add);
        }
        return kinds;
    }

    /** Returns a topic that a broker creates on its first use, if the files make that weaker than all declared ones. */
    private Optional<TopicSpec> automaticTopic(List<TopicSpec> declared) {
        TopicSpec automatic = new TopicSpec("auto-created", 1, defaultReplicas(), List.of(), Map.of());
        boolean weaker = Stream.of(Risk.values())
                .filter(Risk::isOfTopics)
                .filter(risk -> brokers.stream()
                        .anyMatch(
                                node -> node.find(risk == Risk.REPLICATION ? TopicSpec.DEFAULT_REPLICAS : risk.setting)
                                        .isPresent()))
                .anyMatch(risk -> declared.stream()
                        .allMatch(
                                topic -> weakSettings.weakness(risk, topic) < weakSettings.weakness(risk, automatic)));
        if (weaker) {
            notes.assumed("'auto-created' stands for the topics that no file declares; auto.create.topics.enable=false"
                    + " prevents those");
        } else if (declared.stream().noneMatch(topic -> topic.replicationFactor() == defaultReplicas())) {
            notes.assumed("clients use only the declared topics; any other is created automatically, with a"
                    + " replication factor of " + defaultReplicas());
        }
        return weaker ? Optional.of(automatic) : Optional.empty();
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

    private Map<String, String> values(Node node) {
        return SettingFilter.values(tested(node.settings(), KafkaDefinitions.BROKER));
    }

    /** Returns the properties of all nodes. One that differs between them keeps its node, as in {@code NAME@2}. */
    private Map<String, String> properties(Map<Integer, Node> nodes, int testedBrokers, boolean transactions) {
        Map<Integer, Map<String, String>> byId = new TreeMap<>();
        nodes.forEach((id, node) -> {
            Map<String, String> values = values(node);
            if (id < FIRST_CONTROLLER && node.zones().setsRack()) {
                values.put(Racks.RACK, node.zone());
            }
            values.put("offsets.topic.num.partitions", "1");
            values.put("transaction.state.log.num.partitions", "1");
            fit(values, "offsets.topic.replication.factor", testedBrokers, id, "no consumer group");
            if (transactions) {
                fit(values, "transaction.state.log.replication.factor", testedBrokers, id, "no transaction");
                fit(values, "transaction.state.log.min.isr", testedBrokers, id, "no transaction");
            }
            byId.put(id, values);
        });
        Map<String, String> properties = new TreeMap<>();
        byId.forEach((id, values) -> values.forEach((name, value) -> properties.put(
                byId.values().stream().allMatch(other -> value.equals(other.get(name))) ? name : name + "@" + id,
                value)));
        return properties;
    }

    /**
     * Lowers a number of replicas of an internal topic to the number of available brokers. If the user's own cluster
     * has too few brokers as well, notes that {@code what}, a phrase that begins with "no", could start there.
     */
    private void fit(Map<String, String> values, String name, int available, int id, String what) {
        String value = values.getOrDefault(
                name, KafkaDefinitions.BROKER.defaultOf(name).orElseThrow());
        int replicas = new DeclaredSetting(value, origins.getOrDefault(name, "")).count(name);
        if (replicas > available) {
            values.put(name, Integer.toString(available));
        }
        if (id < FIRST_CONTROLLER && replicas > brokers.size()) {
            notes.assumed(name + "=" + available + "; with " + replicas + ", " + what + " could start");
        }
    }
}
