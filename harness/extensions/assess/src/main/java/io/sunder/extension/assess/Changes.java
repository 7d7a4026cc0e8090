package io.sunder.extension.assess;

import static io.sunder.extension.assess.Settings.SOUND_COUNT;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.workload.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Changes a configuration that has a single topic. Each method returns a copy. */
final class Changes {

    private Changes() {}

    static Configuration ofClient(Configuration all, Setting<Map<String, String>> client, Map<String, String> more) {
        // A scenario cannot have both the acks of all producers and those of single ones.
        return all.with(file -> (more.containsKey("acks") ? file.without("workload.producer-acks") : file)
                .withAll("workload." + client.key(), more));
    }

    static Configuration ofTopic(Configuration all, String name, String value) {
        return all.with(file -> file.with("topics[0].config." + name, value));
    }

    /** Sets properties on all nodes, in place of the values of single ones. */
    static Configuration ofNodes(Configuration all, Map<String, String> more) {
        return all.with(file -> file.withoutKeys("properties", key -> more.containsKey(ClusterSpec.name(key)))
                .withAll("properties", more));
    }

    static Configuration threeReplicas(Configuration all) {
        Configuration larger = threeBrokers(all);
        TopicSpec topic = larger.scenario().topics().get(0).withReplicationFactor(SOUND_COUNT);
        return larger.with(file -> file.withTopics(List.of(topic)));
    }

    /** Adds brokers with the settings of the first. If the nodes are in zones, the brokers are then in three. */
    static Configuration threeBrokers(Configuration all) {
        ClusterSettings cluster = all.scenario().cluster();
        if (cluster.brokers() >= SOUND_COUNT) {
            return all;
        }
        Configuration larger = all.with(
                file -> file.with("brokers", SOUND_COUNT).with("properties", copied(cluster, 1, cluster.brokers())));
        return all.zones().isEmpty() ? larger : spreadBrokers(larger);
    }

    static Configuration threeControllers(Configuration all) {
        Configuration base = new Settings(all.scenario()).isCombined() ? threeBrokers(all) : all;
        ClusterSettings cluster = base.scenario().cluster();
        Configuration larger = base.with(file -> file.with("controllers", SOUND_COUNT)
                .with("properties", copied(cluster, Node.FIRST_CONTROLLER, cluster.controllers())));
        return all.zones().isEmpty() || new Settings(all.scenario()).isCombined() ? larger : spreadControllers(larger);
    }

    /** Returns the properties, with those of the first of some nodes repeated for the new ones, up to three. */
    private static Map<String, String> copied(ClusterSettings cluster, int firstId, int existing) {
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
