package io.sunder.harness.scenario;

import io.sunder.harness.scenario.Scenario.ClusterSettings;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.workloads.client.EffectiveContract.TopicPromise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A topic of a run.
 *
 * @param name its name
 * @param partitions number of partitions
 * @param replicationFactor replicas of each
 * @param replicas which brokers have each partition's replicas, the preferred leader first; empty if the cluster may choose
 * @param config topic configurations by Kafka's names
 * @param given whether a cluster that runs already has it; else the run creates it
 */
public record TopicSpec(
        String name,
        int partitions,
        int replicationFactor,
        List<List<Integer>> replicas,
        Map<String, String> config,
        boolean given) {
    private static final Set<String> KEYS =
            Set.of("name", "partitions", "replication-factor", "replicas", "config", "given");
    private static final TopicSpec STANDARD =
            new TopicSpec("orders", 2, 3, List.of(), Map.of("min.insync.replicas", "2"));

    /** What a topic has of its brokers where its own configuration is silent: node property, topic configuration. */
    private static final Map<String, String> INHERITED = Map.of(
            "min.insync.replicas", "min.insync.replicas",
            "unclean.leader.election.enable", "unclean.leader.election.enable",
            "log.cleanup.policy", "cleanup.policy",
            "log.retention.ms", "retention.ms",
            "log.retention.bytes", "retention.bytes");

    /** One that the run creates. */
    public TopicSpec(
            String name,
            int partitions,
            int replicationFactor,
            List<List<Integer>> replicas,
            Map<String, String> config) {
        this(name, partitions, replicationFactor, replicas, config, false);
    }

    public TopicSpec {
        replicas = replicas.stream().map(List::copyOf).toList();
        config = Map.copyOf(config);
    }

    /** The keys of the topic's partitions: {@code orders-0}, {@code orders-1}.. */
    public Stream<String> keys() {
        return IntStream.range(0, partitions).mapToObj(partition -> name + "-" + partition);
    }

    /** The same with its replicas placed. */
    public TopicSpec withReplicas(List<List<Integer>> newReplicas) {
        return new TopicSpec(name, partitions, replicationFactor, newReplicas, config, given);
    }

    /** The same with another number of replicas, which the cluster places; it asks for no more of them to be in sync than there are. */
    public TopicSpec withReplicationFactor(int factor) {
        Map<String, String> fitting = new HashMap<>(config);
        fitting.computeIfPresent(
                "min.insync.replicas",
                (key, least) -> Integer.toString(Math.min(factor, Integer.parseInt(least.strip()))));
        return new TopicSpec(name, partitions, factor, List.of(), fitting, given);
    }

    /**
     * Reads the {@code topics} of a scenario, and sees to it that the cluster can have them and that they promise the same.
     *
     * @param root the whole scenario
     * @param list its topics; without any there is a standard one
     */
    static List<TopicSpec> parse(YamlValue root, Optional<YamlValue> list, ClusterSettings cluster) {
        if (list.isEmpty()) {
            return List.of(STANDARD.fitting(cluster, root));
        }
        List<TopicSpec> topics = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (YamlValue item : list.get().list()) {
            TopicSpec topic = parse(item, cluster).fitting(cluster, item);
            if (!names.add(topic.name())) {
                throw item.error("the topic '" + topic.name() + "' stands twice");
            }
            if (!topics.isEmpty()) {
                topic.requireSamePromises(topics.get(0), cluster, item);
            }
            topics.add(topic);
        }
        if (topics.isEmpty()) {
            throw list.get().error("at least one topic was expected");
        }
        return topics;
    }

    /** As {@link #parse} reads it back equal. */
    Map<String, Object> entries() {
        Map<String, Object> entries = new LinkedHashMap<>();
        entries.put("name", name);
        entries.put("partitions", partitions);
        entries.put("replication-factor", replicationFactor);
        if (!replicas.isEmpty()) {
            entries.put("replicas", replicas);
        }
        if (given) {
            entries.put("given", true);
        }
        if (!config.isEmpty()) {
            entries.put("config", new TreeMap<>(config));
        }
        return entries;
    }

    private static TopicSpec parse(YamlValue item, ClusterSettings cluster) {
        Map<String, YamlValue> topic = item.map(KEYS);
        if (!topic.containsKey("name")) {
            throw item.error("the key 'name' is missing");
        }
        String name = topic.get("name").text();
        if (!name.matches("[A-Za-z0-9._-]{1,249}") || name.equals(".") || name.equals("..")) {
            throw topic.get("name").error("'" + name + "' can't name a topic");
        }
        TopicSpec spec = new TopicSpec(
                name,
                topic.containsKey("partitions") ? topic.get("partitions").integer(1, 1_000) : 1,
                topic.containsKey("replication-factor")
                        ? topic.get("replication-factor").integer(1, 99)
                        : 3,
                List.of(),
                topic.containsKey("config") ? KafkaSettings.ofTopic(topic.get("config")) : Map.of(),
                topic.containsKey("given") && topic.get("given").truth());
        return topic.containsKey("replicas") ? spec.placed(topic.get("replicas"), cluster) : spec;
    }

    /** With its replicas on one list of brokers for each partition, as in {@code [[1, 2, 3], [2, 3, 1]]}. */
    private TopicSpec placed(YamlValue value, ClusterSettings cluster) {
        List<List<Integer>> placed = new ArrayList<>();
        for (YamlValue partition : value.list()) {
            List<Integer> ids = partition.list().stream()
                    .map(id -> id.integer(1, cluster.brokers()))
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
            throw at.error("replication factor " + replicationFactor + " needs as many brokers; there are "
                    + cluster.brokers());
        }
        return this;
    }

    /** One contract judges a run: the weakest of several would excuse in one topic what only another allows. */
    private void requireSamePromises(TopicSpec first, ClusterSettings cluster, YamlValue at) {
        Optional<String> difference;
        try {
            difference = first.promise(cluster).differenceFrom(promise(cluster));
        } catch (IllegalArgumentException e) {
            throw at.error(e.getMessage());
        }
        difference.ifPresent(found -> {
            throw at.error("the topics '" + first.name + "' and '" + name + "' promise different things (" + found
                    + "), and one contract judges a run; run them as scenarios of their own");
        });
    }

    private TopicPromise promise(ClusterSettings cluster) {
        Map<String, String> inForce = new HashMap<>();
        INHERITED.forEach((property, own) -> {
            String value = cluster.properties().get(property);
            if (value != null) {
                inForce.put(own, value);
            }
        });
        inForce.putAll(config);
        return TopicPromise.of(replicationFactor, inForce);
    }
}
