package io.sunder.harness.scenario;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.metadata.DynamicSettings;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.client.EffectiveContract.TopicGuarantees;
import io.sunder.workloads.client.RunNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;

/**
 * A topic of a run.
 *
 * @param replicas the brokers of each partition, preferred leader first; empty to let the cluster choose
 * @param config the Kafka topic configuration
 * @param existing whether the topic is already in an existing cluster; otherwise the run creates it
 * @param unique whether the run adds its own prefix to the name in an existing cluster
 */
public record TopicSpec(
        String name,
        int partitions,
        int replicationFactor,
        List<List<Integer>> replicas,
        Map<String, String> config,
        boolean existing,
        boolean unique) {
    public static final Syntax NAME =
            ScalarSyntax.matching("(?!\\.\\.?$)[A-Za-z0-9._-]{1,249}", "is not a valid topic name");

    static final MappingSyntax SYNTAX = MappingSyntax.of(
            key("name", NAME, "The topic's name.").required(),
            key("partitions", ScalarSyntax.integer(1, 1_000), "The number of partitions; overrides num.partitions.")
                    .orElse(1),
            key(
                            "replication-factor",
                            ScalarSyntax.integer(1, 99),
                            "The number of replicas of each partition; overrides default.replication.factor.")
                    .orElse(3)
                    .withSynonyms("replication", "rf"),
            key(
                    "replicas",
                    new ListSyntax(new ListSyntax(NameSyntax.BROKER_ID, 1), 1),
                    "The brokers of each partition, preferred leader first: [[3, 1, 2], [1, 2, 3]]."),
            key("config", KafkaSettings.TOPIC, "Topic settings. Note that Kafka's min.insync.replicas is 1.")
                    .withSynonyms("properties", "settings"),
            key("existing", ScalarSyntax.BOOLEAN, "Whether the topic is already present in an existing cluster."),
            key(
                    "unique",
                    ScalarSyntax.BOOLEAN,
                    "Whether each run on an existing cluster adds its own prefix to the name."));

    /** The node property with the default number of partitions. */
    public static final String DEFAULT_PARTITIONS = "num.partitions";

    /** The node property with the default replication factor. */
    public static final String DEFAULT_REPLICAS = "default.replication.factor";

    static final String DEFAULT_NAME = "orders";

    /** Defines a topic that the run creates. */
    public TopicSpec(
            String name,
            int partitions,
            int replicationFactor,
            List<List<Integer>> replicas,
            Map<String, String> config) {
        this(name, partitions, replicationFactor, replicas, config, false, false);
    }

    public TopicSpec {
        replicas = replicas.stream().map(List::copyOf).toList();
        config = Map.copyOf(config);
    }

    /** Returns the names of the topic's partitions: {@code orders-0}, {@code orders-1} and so on. */
    public Stream<String> partitionNames() {
        return IntStream.range(0, partitions).mapToObj(partition -> name + "-" + partition);
    }

    /** Returns whether the topic moves its segments to a remote store (KIP-405). */
    public boolean isTiered() {
        return Boolean.parseBoolean(config.getOrDefault(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG, "")
                .strip());
    }

    TopicSpec withoutSecrets() {
        return withConfig(SecretSettings.masked(config));
    }

    public TopicSpec withName(String newName) {
        return new TopicSpec(newName, partitions, replicationFactor, replicas, config, existing, unique);
    }

    public TopicSpec withUnique(boolean isUnique) {
        return new TopicSpec(name, partitions, replicationFactor, replicas, config, existing, isUnique);
    }

    /** Returns the topic for a later run, once it has been created. */
    public TopicSpec asExisting() {
        return new TopicSpec(name, partitions, replicationFactor, replicas, config, true, false);
    }

    /** Returns a copy with another topic configuration. */
    public TopicSpec withConfig(Map<String, String> newConfig) {
        return new TopicSpec(name, partitions, replicationFactor, replicas, newConfig, existing, unique);
    }

    /** Returns a copy with another number of partitions. An explicit assignment is shortened or repeated. */
    public TopicSpec withPartitions(int count) {
        List<List<Integer>> placed = IntStream.range(0, replicas.isEmpty() ? 0 : count)
                .mapToObj(partition -> replicas.get(partition % replicas.size()))
                .toList();
        return new TopicSpec(name, count, replicationFactor, placed, config, existing, unique);
    }

    /** Returns a copy with an explicit replica assignment. */
    public TopicSpec withReplicas(List<List<Integer>> newReplicas) {
        return new TopicSpec(name, partitions, replicationFactor, newReplicas, config, existing, unique);
    }

    /** Returns a copy with another replication factor, no assignment, and {@code min.insync.replicas} capped. */
    public TopicSpec withReplicationFactor(int factor) {
        Map<String, String> fitting = new HashMap<>(config);
        fitting.computeIfPresent(
                "min.insync.replicas",
                (key, minIsr) -> Integer.toString(Math.min(factor, Integer.parseInt(minIsr.strip()))));
        return new TopicSpec(name, partitions, factor, List.of(), fitting, existing, unique);
    }

    /**
     * Parses the {@code topics} of a scenario, and checks that they fit the cluster.
     *
     * @param root the entire scenario
     * @param list the topics; if empty, a default topic is used
     * @param required the topics that the workload names; those that are not listed are added with the defaults
     */
    static List<TopicSpec> parse(
            YamlValue root, Optional<YamlValue> list, List<String> required, ClusterSettings cluster) {
        if (list.isEmpty() && required.isEmpty()) {
            return List.of(unlisted(DEFAULT_NAME, cluster).fitting(cluster, root));
        }
        ParseErrors errors = new ParseErrors();
        List<TopicSpec> topics = new ArrayList<>();
        for (YamlValue item : list.map(YamlValue::list).orElse(List.of())) {
            errors.read(() -> parse(item, !required.isEmpty(), cluster, errors)).ifPresent(topic -> {
                if (topics.stream().anyMatch(other -> other.name.equals(topic.name))) {
                    errors.add(item.error("the topic '" + topic.name + "' appears twice"));
                }
                topics.add(topic);
            });
        }
        errors.throwAny();
        unlisted(required, topics, cluster).forEach(topic -> topics.add(topic.fitting(cluster, root)));
        return topics;
    }

    /** Returns a topic like the default one for each required name that is not listed. */
    private static List<TopicSpec> unlisted(List<String> required, List<TopicSpec> listed, ClusterSettings cluster) {
        return required.stream()
                .filter(name -> listed.stream()
                        .noneMatch(topic -> topic.name.equals(name)
                                || (topic.unique && RunNames.plain(topic.name).equals(name))))
                .map(name -> unlisted(name, cluster))
                .toList();
    }

    /** Returns a topic with Sunder's defaults, wherever the node properties give none. */
    private static TopicSpec unlisted(String name, ClusterSettings cluster) {
        int partitions = count(cluster, DEFAULT_PARTITIONS).orElse(2);
        int replicas = count(cluster, DEFAULT_REPLICAS).orElse(Math.min(3, cluster.brokers()));
        Map<String, String> config = Map.of("min.insync.replicas", Integer.toString(Math.min(2, replicas)));
        return new TopicSpec(name, partitions, replicas, List.of(), config).inheriting(cluster.properties());
    }

    /** Returns a copy that inherits its minimum ISR and its election setting, if node properties give them. */
    public TopicSpec inheriting(Map<String, String> properties) {
        Map<String, String> own = new HashMap<>(config);
        properties.keySet().stream()
                .map(ClusterSpec::name)
                .filter(List.of("min.insync.replicas", "unclean.leader.election.enable")::contains)
                .forEach(own::remove);
        return withConfig(own);
    }

    /** Returns a property of the first controller, which applies the defaults of topics, if it is from 1 to 1,000. */
    private static Optional<Integer> count(ClusterSettings cluster, String property) {
        Map<String, String> all = cluster.properties();
        String value = all.getOrDefault(property + "@101", all.getOrDefault(property, ""))
                .strip();
        return value.matches("[1-9]\\d{0,2}|1000") ? Optional.of(Integer.valueOf(value)) : Optional.empty();
    }

    private static int partitionCount(Entries topic, ClusterSettings cluster) {
        if (topic.has("partitions")) {
            return topic.integer("partitions");
        }
        return topic.has("replicas")
                ? topic.required("replicas").list().size()
                : count(cluster, DEFAULT_PARTITIONS).orElse(topic.integer("partitions"));
    }

    private static int replicaCount(Entries topic, boolean ofApplication, ClusterSettings cluster) {
        int factor = topic.integer("replication-factor");
        if (topic.has("replication-factor")) {
            return factor;
        }
        return topic.has("replicas")
                ? topic.required("replicas").list().get(0).list().size()
                : count(cluster, DEFAULT_REPLICAS).orElse(ofApplication ? Math.min(factor, cluster.brokers()) : factor);
    }

    /** Returns the partitions of the {@code topics}, even if other keys are invalid; empty if they are unknown. */
    static List<String> partitionsOf(Optional<YamlValue> list, List<String> required, ClusterSettings cluster) {
        return new ParseErrors()
                .read(() -> list.map(YamlValue::list)
                        .map(items -> items.stream()
                                .map(SYNTAX::entries)
                                .map(topic -> new TopicSpec(
                                                topic.text("name"),
                                                partitionCount(topic, cluster),
                                                1,
                                                List.of(),
                                                Map.of())
                                        .withUnique(topic.flag("unique"))))
                        .orElse(required.isEmpty() ? Stream.of(unlisted(DEFAULT_NAME, cluster)) : Stream.empty())
                        .toList())
                .map(listed -> Stream.concat(listed.stream(), unlisted(required, listed, cluster).stream())
                        .flatMap(TopicSpec::partitionNames)
                        .toList())
                .orElse(List.of());
    }

    /** Returns the mapping that {@link #parse} reads back as an equal topic. */
    Map<String, Object> entries() {
        return YamlMapping.of(
                "name",
                name,
                "partitions",
                partitions,
                "replication-factor",
                replicationFactor,
                "replicas",
                YamlMapping.unless(List.of(), replicas),
                "existing",
                YamlMapping.unless(false, existing),
                "unique",
                YamlMapping.unless(false, unique),
                "config",
                YamlMapping.unless(Map.of(), new TreeMap<>(config)));
    }

    private static TopicSpec parse(YamlValue item, boolean ofApplication, ClusterSettings cluster, ParseErrors errors) {
        Entries topic = SYNTAX.entries(item);
        TopicSpec spec = new TopicSpec(
                topic.text("name"),
                partitionCount(topic, cluster),
                replicaCount(topic, ofApplication, cluster),
                List.of(),
                errors.read(() -> topic.find("config").map(YamlValue::strings).orElse(Map.of()))
                        .orElse(Map.of()),
                topic.flag("existing"),
                topic.flag("unique"));
        if (spec.unique
                && (spec.existing
                        || (ofApplication && !RunNames.plain(spec.name).equals(Application.PROBE_TOPIC)))) {
            errors.add(item.error("an existing topic, or that of an application, must keep its name; remove 'unique'"));
        }
        errors.read(() -> spec.fitting(cluster, item));
        errors.read(() -> spec.withValidGuarantees(cluster, item));
        return topic.has("replicas") ? spec.placed(topic.required("replicas"), cluster) : spec;
    }

    /** Parses a replica assignment with one list of brokers per partition, such as {@code [[1, 2, 3], [2, 3, 1]]}. */
    private TopicSpec placed(YamlValue value, ClusterSettings cluster) {
        List<List<Integer>> placed = new ArrayList<>();
        for (YamlValue partition : value.list()) {
            List<Integer> ids = partition.list().stream()
                    .map(id -> ClusterNames.broker(id, cluster.brokers()))
                    .toList();
            if (new HashSet<>(ids).size() != replicationFactor || ids.size() != replicationFactor) {
                throw partition.error("the replication factor is " + replicationFactor
                        + ": that many different brokers were expected");
            }
            placed.add(ids);
        }
        if (placed.size() != partitions) {
            throw value.error("one list of brokers for each of " + partitions + " partitions was expected");
        }
        return withReplicas(placed);
    }

    private TopicSpec fitting(ClusterSettings cluster, YamlValue at) {
        if (replicationFactor > cluster.brokers()) {
            throw at.error(
                    "replication factor " + replicationFactor + " needs as many brokers; there are " + cluster.brokers()
                            + "; add brokers, or give " + name + " a lower 'replication-factor' under 'topics'");
        }
        return this;
    }

    /** Rejects a malformed value in a setting that determines the contract. */
    private TopicSpec withValidGuarantees(ClusterSettings cluster, YamlValue at) {
        Map<String, String> effective = new HashMap<>(DynamicSettings.inherited(cluster.properties()));
        effective.putAll(config);
        try {
            TopicGuarantees.of(replicationFactor, effective);
            return this;
        } catch (IllegalArgumentException e) {
            throw at.error(String.valueOf(e.getMessage()));
        }
    }
}
