package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.extension.assess.input.DeclaredCluster.Topic;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads Strimzi's resources {@code Kafka}, {@code KafkaNodePool} and {@code KafkaTopic}, which may be spread over
 * files. See https://strimzi.io/docs/operators/latest/configuring. Not thread-safe.
 */
final class StrimziResources {

    private static final List<String> USUAL_ZONES = List.of("zone-a", "zone-b", "zone-c");
    private static final int MAX_POOL_SIZE = 1_000;

    private final DeclaredCluster deployment;
    private final List<YamlValue> clusters = new ArrayList<>();
    private final List<YamlValue> pools = new ArrayList<>();
    private final List<YamlValue> topics = new ArrayList<>();

    StrimziResources(DeclaredCluster deployment) {
        this.deployment = deployment;
    }

    static boolean isResource(YamlValue document) {
        return YamlPath.find(document, "apiVersion").isPresent()
                && YamlPath.find(document, "kind").isPresent();
    }

    void add(YamlValue resource) {
        String kind = YamlPath.text(resource, "kind");
        switch (YamlPath.text(resource, "apiVersion").startsWith("kafka.strimzi.io/") ? kind : "") {
            case "Kafka" -> clusters.add(resource);
            case "KafkaNodePool" -> pools.add(resource);
            case "KafkaTopic" -> topics.add(resource);
            default -> {
                if (kind.equals("List")) {
                    YamlPath.items(resource, "items").forEach(this::add);
                } else {
                    deployment.notes.ignored(kind, "other resources");
                }
            }
        }
    }

    /** Adds the nodes and topics of all resources. */
    void finish() {
        if (clusters.size() > 1) {
            throw DeclaredSetting.at(clusters.get(1))
                    .error("another Kafka is at " + clusters.get(0).location() + "; assess one cluster at a time");
        } else if (clusters.isEmpty() && !pools.isEmpty()) {
            throw DeclaredSetting.at(pools.get(0))
                    .error("this node pool has no Kafka resource; add the file that has it");
        }
        clusters.forEach(this::addCluster);
        for (YamlValue topic : topics.stream().filter(this::belongsToCluster).toList()) {
            YamlValue name = YamlPath.find(topic, "spec", "topicName")
                    .or(() -> YamlPath.find(topic, "metadata", "name"))
                    .orElseThrow(() -> DeclaredSetting.at(topic).error("this topic has no metadata.name"));
            deployment.topics.add(new Topic(
                    DeclaredSetting.of(name),
                    YamlPath.find(topic, "spec", "replicas").map(DeclaredSetting::of),
                    settings(YamlPath.entries(topic, "spec", "config"))));
        }
    }

    private boolean belongsToCluster(YamlValue resource) {
        String label = YamlPath.text(resource, "metadata", "labels", "strimzi.io/cluster");
        if (label.isEmpty() || clusters.isEmpty() || label.equals(YamlPath.text(clusters.get(0), "metadata", "name"))) {
            return true;
        }
        throw DeclaredSetting.at(resource)
                .error("this resource belongs to the cluster '" + label + "', unlike the Kafka at "
                        + clusters.get(0).location() + "; assess one cluster at a time");
    }

    private void addCluster(YamlValue cluster) {
        String kraft = YamlPath.text(cluster, "metadata", "annotations", "strimzi.io/kraft");
        Optional<YamlValue> zooKeeper = YamlPath.find(cluster, "spec", "zookeeper");
        if (zooKeeper.isPresent() && !kraft.equals("enabled")) {
            throw DeclaredCluster.usesZooKeeper(zooKeeper.get().location());
        } else if (pools.isEmpty()) {
            throw DeclaredSetting.at(cluster)
                    .error("this cluster has no KafkaNodePool; add the file that has its pools");
        }
        YamlPath.find(cluster, "spec", "kafka", "version")
                .map(DeclaredSetting::of)
                .ifPresent(deployment.versions::add);
        deployment.metadataVersion =
                YamlPath.find(cluster, "spec", "kafka", "metadataVersion").map(DeclaredSetting::of);
        pools.stream().filter(this::belongsToCluster).forEach(pool -> addPool(pool, cluster));
    }

    private void addPool(YamlValue pool, YamlValue cluster) {
        List<String> roles = YamlPath.items(pool, "spec", "roles").stream()
                .map(YamlValue::text)
                .toList();
        if (roles.isEmpty() || !List.of("broker", "controller").containsAll(roles)) {
            throw DeclaredSetting.at(pool).error("this pool's spec.roles must be broker, controller or both");
        }
        int count = YamlPath.find(pool, "spec", "replicas")
                .map(replicas -> replicas.integer(0, MAX_POOL_SIZE))
                .orElseThrow(() -> DeclaredSetting.at(pool).error("this pool has no spec.replicas"));
        boolean ephemeral = isEphemeral(pool);
        List<DeclaredSetting> zones = zones(pool, cluster);
        for (int i = 0; i < count; i++) {
            Map<String, DeclaredSetting> settings = settings(YamlPath.entries(cluster, "spec", "kafka", "config"));
            if (!zones.isEmpty() && roles.contains("broker")) {
                int brokers = Math.toIntExact(
                        deployment.nodes.stream().filter(Node::broker).count());
                settings.put("broker.rack", zones.get(brokers % zones.size()));
            }
            deployment.nodes.add(new Node(roles.contains("broker"), roles.contains("controller"), ephemeral, settings));
        }
    }

    private boolean isEphemeral(YamlValue pool) {
        List<YamlValue> volumes = YamlPath.items(pool, "spec", "storage", "volumes");
        if (volumes.size() > 1) {
            deployment.notes.scaled("each node has one disk, not " + volumes.size());
        }
        return YamlPath.text(pool, "spec", "storage", "type").equals("ephemeral")
                || volumes.stream()
                        .anyMatch(volume -> YamlPath.text(volume, "type").equals("ephemeral"));
    }

    /** Returns the zones of a pool; none unless the cluster is aware of racks. Only a node affinity names them. */
    private List<DeclaredSetting> zones(YamlValue pool, YamlValue cluster) {
        Optional<YamlValue> rack = YamlPath.find(cluster, "spec", "kafka", "rack");
        if (rack.isEmpty()) {
            return List.of();
        }
        String key = YamlPath.text(rack.get(), "topologyKey");
        List<DeclaredSetting> named = YamlPath.find(pool, "spec", "template", "pod")
                .or(() -> YamlPath.find(cluster, "spec", "kafka", "template", "pod"))
                .stream()
                .flatMap(pod -> YamlPath.items(
                        pod,
                        "affinity",
                        "nodeAffinity",
                        "requiredDuringSchedulingIgnoredDuringExecution",
                        "nodeSelectorTerms")
                        .stream())
                .flatMap(term -> YamlPath.items(term, "matchExpressions").stream())
                .filter(match -> YamlPath.text(match, "key").equals(key)
                        && YamlPath.text(match, "operator").equals("In"))
                .flatMap(match -> YamlPath.items(match, "values").stream())
                .map(DeclaredSetting::of)
                .toList();
        if (!named.isEmpty()) {
            return named;
        }
        deployment.notes.assumed("the nodes are spread over three zones; a node affinity can name others");
        return USUAL_ZONES.stream()
                .map(DeclaredSetting.at(rack.get())::withValue)
                .toList();
    }

    private static Map<String, DeclaredSetting> settings(Map<String, YamlValue> config) {
        Map<String, DeclaredSetting> settings = new LinkedHashMap<>();
        config.forEach((name, value) -> settings.put(name, DeclaredSetting.of(value)));
        return settings;
    }
}
