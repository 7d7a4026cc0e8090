package io.sunder.extension.assess;

import static io.sunder.extension.assess.Settings.SOUND_COUNT;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Changes a configuration that has a single topic. Each method returns a copy. */
final class Changes {

    private Changes() {}

    static Configuration ofClient(Configuration all, Setting<Map<String, String>> client, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(all.scenario().workload().get(client));
        settings.putAll(more);
        return all.with(all.scenario().withWorkload(all.scenario().workload().with(client, settings)));
    }

    static Configuration ofTopic(Configuration all, String name, String value) {
        TopicSpec topic = all.scenario().topics().get(0);
        Map<String, String> config = new HashMap<>(topic.config());
        config.put(name, value);
        return all.with(all.scenario().withTopics(List.of(topic.withConfig(config))));
    }

    /** Sets properties on all nodes, in place of the values of single ones. */
    static Configuration ofNodes(Configuration all, Map<String, String> more) {
        Map<String, String> properties = new HashMap<>(all.scenario().cluster().properties());
        properties.keySet().removeIf(key -> more.containsKey(ClusterSpec.name(key)));
        properties.putAll(more);
        return all.with(all.scenario().withCluster(all.scenario().cluster().withProperties(properties)));
    }

    static Configuration threeReplicas(Configuration all) {
        Configuration larger = threeBrokers(all);
        TopicSpec topic = larger.scenario().topics().get(0).withReplicationFactor(SOUND_COUNT);
        return larger.with(larger.scenario().withTopics(List.of(topic)));
    }

    /** Adds brokers with the settings of the first. If the nodes are in zones, the brokers are then in three. */
    static Configuration threeBrokers(Configuration all) {
        Scenario.ClusterSettings cluster = all.scenario().cluster();
        if (cluster.brokers() >= SOUND_COUNT) {
            return all;
        }
        Configuration larger = all.with(all.scenario()
                .withCluster(cluster.withBrokers(SOUND_COUNT).withProperties(copied(cluster, 1, cluster.brokers()))));
        return all.zones().isEmpty() ? larger : spreadBrokers(larger);
    }

    static Configuration threeControllers(Configuration all) {
        Configuration base = new Settings(all.scenario()).isCombined() ? threeBrokers(all) : all;
        Scenario.ClusterSettings cluster = base.scenario().cluster();
        Configuration larger = base.with(base.scenario()
                .withCluster(cluster.withControllers(SOUND_COUNT)
                        .withProperties(copied(cluster, Node.FIRST_CONTROLLER, cluster.controllers()))));
        return all.zones().isEmpty() || new Settings(all.scenario()).isCombined() ? larger : spreadControllers(larger);
    }

    /** Returns the properties, with those of the first of some nodes repeated for the new ones, up to three. */
    private static Map<String, String> copied(Scenario.ClusterSettings cluster, int firstId, int existing) {
        Map<String, String> properties = new HashMap<>(cluster.properties());
        cluster.properties().forEach((key, value) -> {
            for (int index = existing; index < SOUND_COUNT && key.endsWith("@" + firstId); index++) {
                properties.put(ClusterSpec.name(key) + "@" + (firstId + index), value);
            }
        });
        return properties;
    }

    /** Spreads the brokers over three zones, and makes those their racks if they have any. */
    static Configuration spreadBrokers(Configuration all) {
        Configuration larger = threeBrokers(all);
        Configuration spread = new ZoneLayout(larger).spreading(new ZoneLayout(larger).brokers());
        return Racks.of(all.scenario()).contains("") ? spread : new ZoneLayout(spread).withRacks();
    }

    static Configuration spreadControllers(Configuration all) {
        return new ZoneLayout(all).spreading(new ZoneLayout(all).controllers());
    }
}
