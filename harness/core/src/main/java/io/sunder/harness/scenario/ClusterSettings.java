package io.sunder.harness.scenario;

import io.sunder.harness.broker.InheritedSetting;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.workloads.workload.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The numbers and settings of the nodes.
 *
 * @param properties Kafka node properties, which override the harness's defaults
 * @param images overrides of the container images {@code kafka}, {@code target-broker} and {@code toxiproxy}
 * @param features levels of features such as {@code transaction.version}; others keep the release's default
 * @param defaults the settings of the nodes, and also of the clients, where the scenario sets none
 * @param security the TLS and SASL of the brokers
 */
public record ClusterSettings(
        int brokers,
        int controllers,
        Map<String, String> properties,
        Map<String, String> images,
        Map<String, Integer> features,
        Defaults defaults,
        Security security,
        NodeJvm jvm) {
    /** Creates settings with the release's default feature levels, and with Sunder's timeouts. */
    public ClusterSettings(int brokers, int controllers, Map<String, String> properties, Map<String, String> images) {
        this(brokers, controllers, properties, images, Map.of(), Defaults.SUNDER, Security.NONE, NodeJvm.DEFAULT);
    }

    public ClusterSettings {
        properties = withNodeIds(properties);
        images = Map.copyOf(images);
        features = Map.copyOf(features);
    }

    private static Map<String, String> withNodeIds(Map<String, String> properties) {
        Map<String, String> byId = new HashMap<>();
        new TreeMap<>(properties).forEach((key, value) -> byId.put(withNodeId(key), value));
        return Map.copyOf(byId);
    }

    /** Replaces the name of a node with its id, so that {@code NAME@broker-2} equals {@code NAME@2}. */
    private static String withNodeId(String key) {
        String[] parts = key.split("@", 2);
        OptionalInt id = parts.length == 2 ? Node.idOf(parts[1]) : OptionalInt.empty();
        return id.isPresent() ? parts[0] + "@" + id.getAsInt() : key;
    }

    /**
     * Returns whether an overriding property replaces another one for the same nodes. It does if the other has the
     * same name, or a name that Kafka would prefer, as it prefers {@code log.roll.ms} to {@code log.roll.hours}.
     */
    static boolean replaces(String override, String other) {
        return replacedBy(override).contains(withNodeId(other));
    }

    /** Like {@link #replaces}, but a property for all nodes also replaces those of single nodes. */
    public static boolean covers(String override, String other) {
        return replaces(override, other) || replaces(override, ClusterSpec.name(other));
    }

    private static List<String> replacedBy(String override) {
        String name = ClusterSpec.name(override);
        String nodes = withNodeId(override).substring(name.length());
        return Stream.concat(Stream.of(name), InheritedSetting.preferredTo(name).stream())
                .map(replaced -> replaced + nodes)
                .toList();
    }

    /**
     * Returns the properties for other numbers of nodes. Further nodes repeat the settings of the existing ones.
     *
     * @param separate whether combined nodes are split into a broker and a controller with the same settings
     */
    public Map<String, String> propertiesFor(int newBrokers, int newControllers, boolean separate) {
        Map<Integer, Integer> models = new HashMap<>();
        for (int i = 0; i < newBrokers; i++) {
            models.put(1 + i, 1 + i % brokers);
        }
        for (int i = 0; i < newControllers; i++) {
            models.put(Node.FIRST_CONTROLLER + i, Node.FIRST_CONTROLLER + i % controllers);
        }
        Map<String, String> moved = new HashMap<>();
        properties.forEach((key, value) -> {
            String name = ClusterSpec.name(key);
            models.forEach((id, model) -> {
                if (key.equals(name) || key.equals(name + "@" + model)) {
                    moved.put(key.equals(name) ? name : name + "@" + id, value);
                }
            });
        });
        if (separate && Topology.isCombined(properties)) {
            moved.remove(Topology.ROLES_PROPERTY);
            for (int i = 0; i < newControllers; i++) {
                String ofBroker = "@" + (1 + i % controllers);
                String ofController = "@" + (Node.FIRST_CONTROLLER + i);
                properties.keySet().stream()
                        .filter(key -> key.endsWith(ofBroker))
                        .forEach(key -> moved.putIfAbsent(ClusterSpec.name(key) + ofController, properties.get(key)));
            }
        }
        return moved;
    }

    /**
     * Returns a cluster with these nodes and properties.
     *
     * @throws IllegalArgumentException if a property is reserved, or names an unknown node
     */
    public ClusterSpec specOn(Target target) {
        return ClusterSpec.of(target)
                .withBrokers(brokers)
                .withControllers(controllers)
                .withProperties(properties);
    }

    /** Returns a copy with another number of controllers. */
    public ClusterSettings withControllers(int count) {
        return new ClusterSettings(brokers, count, properties, images, features, defaults, security, jvm);
    }

    /** Returns the internal topics that the nodes use, followed by those of a workload's coordinators. */
    public List<String> internalTopics(Workload workload) {
        return Stream.concat(RemoteStore.internalTopics(properties).stream(), workload.coordinatorTopics().stream())
                .toList();
    }

    /** Returns a copy with another number of brokers. */
    public ClusterSettings withBrokers(int count) {
        return new ClusterSettings(count, controllers, properties, images, features, defaults, security, jvm);
    }

    /** Returns a copy with the level of one feature. */
    public ClusterSettings withFeature(String name, int level) {
        Map<String, Integer> levels = new HashMap<>(features);
        levels.put(name, level);
        return new ClusterSettings(brokers, controllers, properties, images, levels, defaults, security, jvm);
    }

    ClusterSettings withoutSecrets() {
        Map<String, String> masked = SecretSettings.masked(properties);
        return new ClusterSettings(
                brokers, controllers, masked, images, features, defaults, security, jvm.withoutSecrets());
    }

    /** Returns a copy with other node properties. */
    public ClusterSettings withProperties(Map<String, String> newProperties) {
        return new ClusterSettings(brokers, controllers, newProperties, images, features, defaults, security, jvm);
    }

    /** Returns a copy with additional node properties, which override those of the same name or meaning. */
    public ClusterSettings overriding(Map<String, String> overrides) {
        Map<String, String> all = new HashMap<>(properties);
        overrides.keySet().forEach(override -> replacedBy(override).forEach(all::remove));
        all.putAll(withNodeIds(overrides));
        return withProperties(all);
    }
}
