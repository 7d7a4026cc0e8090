package io.sunder.extension.assess.input;

import io.sunder.extension.assess.input.DeclaredCluster.Node;
import io.sunder.extension.assess.input.DeclaredCluster.Topic;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads Strimzi's resources {@code Kafka}, {@code KafkaNodePool} and {@code KafkaTopic}, which may be spread over
 * files. See https://strimzi.io/docs/operators/latest/configuring. Not thread-safe.
 */
final class StrimziResources {

    /** The prefixes of Kafka's settings that Strimzi drops from {@code config}; see its {@code KafkaClusterSpec}. */
    private static final Pattern FORBIDDEN = Pattern.compile("(?i)listeners|(advertised|broker|listener|controller)\\."
            + "|inter\\.broker\\.listener\\.name|node\\.id|process\\.roles|(metadata\\.|cordoned\\.)?log\\.dir");

    /** The exceptions to those prefixes. Settings of security are omitted from both, since none is tested. */
    private static final Set<String> PERMITTED = Set.of(
            "broker.session.timeout.ms",
            "broker.heartbeat.interval.ms",
            "controller.socket.timeout.ms",
            "controller.quorum.election.backoff.max.ms",
            "controller.quorum.election.timeout.ms",
            "controller.quorum.fetch.timeout.ms");

    private final DeclaredCluster deployment;
    private final List<YamlValue> clusters = new ArrayList<>();
    private final List<YamlValue> pools = new ArrayList<>();
    private final List<YamlValue> topics = new ArrayList<>();

    StrimziResources(DeclaredCluster deployment) {
        this.deployment = deployment;
    }

    /** Adds a resource, and returns false if it is of another kind. */
    boolean add(YamlValue resource) {
        boolean ofStrimzi = YamlPath.text(resource, "apiVersion").startsWith("kafka.strimzi.io/");
        return switch (ofStrimzi ? YamlPath.text(resource, "kind") : "") {
            case "Kafka" -> clusters.add(resource);
            case "KafkaNodePool" -> pools.add(resource);
            case "KafkaTopic" -> topics.add(resource);
            default -> false;
        };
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
        YamlPath.find(cluster, "spec", "kafka", "tieredStorage")
                .ifPresent(tiers ->
                        deployment.notes.untested(SettingFilter.untestable("tieredStorage", tiers.location())));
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
                .map(replicas -> replicas.integer(0, DeclaredCluster.MAX_REPLICAS))
                .orElseThrow(() -> DeclaredSetting.at(pool).error("this pool has no spec.replicas"));
        Zones zones = Zones.ofPod(
                YamlPath.find(pool, "spec", "template", "pod")
                        .or(() -> YamlPath.find(cluster, "spec", "kafka", "template", "pod")),
                YamlPath.find(cluster, "spec", "kafka", "rack").map(rack -> YamlPath.text(rack, "topologyKey")));
        Node node = new Node(
                roles.contains("broker"),
                roles.contains("controller"),
                isEphemeral(pool),
                zones,
                permittedSettings(cluster));
        deployment.nodes.addAll(Collections.nCopies(count, node));
    }

    private Map<String, DeclaredSetting> permittedSettings(YamlValue cluster) {
        Map<String, DeclaredSetting> settings = settings(YamlPath.entries(cluster, "spec", "kafka", "config"));
        for (String name : List.copyOf(settings.keySet())) {
            if (FORBIDDEN.matcher(name).lookingAt() && !PERMITTED.contains(name)) {
                settings.remove(name);
                deployment.notes.ignored(name, "settings that Strimzi forbids in 'config'");
            }
        }
        return settings;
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

    private static Map<String, DeclaredSetting> settings(Map<String, YamlValue> config) {
        Map<String, DeclaredSetting> settings = new LinkedHashMap<>();
        config.forEach((name, value) -> settings.put(name, DeclaredSetting.of(value)));
        return settings;
    }
}
