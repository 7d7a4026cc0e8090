package io.sunder.extension.hunt.template;

import io.sunder.harness.broker.InheritedSetting;
import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.RemoteStore;
import io.sunder.harness.scenario.ClusterSettings;
import io.sunder.harness.scenario.TopicSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The settings with which an episode starts.
 *
 * @param properties the node properties, including Sunder's own
 * @param topicConfig the settings of the topic at which faults are aimed
 */
public record InitialSettings(Target target, Map<String, String> properties, Map<String, String> topicConfig) {
    public InitialSettings {
        properties = Map.copyOf(properties);
        topicConfig = Map.copyOf(topicConfig);
    }

    /** Adds the properties that Sunder gives to the nodes of this cluster. */
    public static InitialSettings of(Target target, ClusterSettings cluster, TopicSpec topic) {
        Map<String, String> properties = new HashMap<>(KafkaConfiguration.tuning(cluster.brokers()));
        if (RemoteStore.isUsed(cluster.properties())) {
            properties.putAll(RemoteStore.TUNING);
        }
        properties.putAll(cluster.properties());
        return new InitialSettings(target, properties, topic.config());
    }

    /** Returns the value of a node property, or else Kafka's default if there is one. */
    Optional<String> ofBrokers(String name) {
        return Optional.ofNullable(properties.get(name)).or(() -> KafkaDefinitions.BROKER.defaultOf(name));
    }

    /** Returns the value of a topic setting, or else of the node property with its unit, or else Kafka's default. */
    Optional<String> ofTopic(String name) {
        return Optional.ofNullable(topicConfig.get(name))
                .or(() -> properties.keySet().stream()
                        .flatMap(property -> InheritedSetting.from(property).stream())
                        .filter(inherited -> inherited.name().equals(name))
                        .findAny()
                        .map(inherited -> properties.get(inherited.properties().get(0))))
                .or(() -> KafkaDefinitions.TOPIC.defaultOf(name));
    }
}
