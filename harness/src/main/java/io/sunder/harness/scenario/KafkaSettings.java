package io.sunder.harness.scenario;

import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Parses Kafka settings and validates them against Kafka's definitions before anything starts. Kafka's clients ignore
 * unknown names, so a typo would silently change the test.
 */
final class KafkaSettings {
    private static final Set<String> TOPIC_SETTINGS = Arrays.stream(TopicConfig.class.getFields())
            .filter(field -> field.getName().endsWith("_CONFIG"))
            .map(KafkaSettings::value)
            .collect(Collectors.toUnmodifiableSet());

    private KafkaSettings() {}

    /** Parses producer properties. The transactional id is rejected, because workloads set it. */
    static Map<String, String> ofProducer(YamlValue properties) {
        if (properties.map().containsKey(ProducerConfig.TRANSACTIONAL_ID_CONFIG)) {
            throw properties.key(ProducerConfig.TRANSACTIONAL_ID_CONFIG).error("cannot be set in a scenario");
        }
        return ofClient(properties, ProducerConfig.configDef(), "producer");
    }

    /** Parses consumer properties. */
    static Map<String, String> ofConsumer(YamlValue properties) {
        return ofClient(properties, ConsumerConfig.configDef(), "consumer");
    }

    private static Map<String, String> ofClient(YamlValue properties, ConfigDef known, String client) {
        Map<String, String> configured = properties.strings();
        requireNoTypo(properties, configured.keySet(), known.names(), "not a setting of Kafka's " + client);
        for (ConfigValue value : known.validate(configured)) {
            if (configured.containsKey(value.name()) && !value.errorMessages().isEmpty()) {
                YamlValue invalid = properties.map().get(value.name());
                throw invalid.error(value.errorMessages().get(0));
            }
        }
        return configured;
    }

    /** Parses a topic configuration. */
    static Map<String, String> ofTopic(YamlValue config) {
        Map<String, String> configured = config.strings();
        requireNoTypo(config, configured.keySet(), TOPIC_SETTINGS, "not a topic setting");
        return configured;
    }

    /** Rejects only likely typos, because plug-ins and other versions may define other names. */
    private static void requireNoTypo(YamlValue settings, Set<String> configured, Set<String> known, String problem) {
        for (String name : configured) {
            Optional<String> suggestion = known.contains(name) ? Optional.empty() : Suggestion.nearest(name, known);
            if (suggestion.isPresent()) {
                throw settings.key(name).error(problem + "; did you mean '" + suggestion.get() + "'?");
            }
        }
    }

    private static String value(Field field) {
        try {
            return String.valueOf(field.get(null));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read a public field", e);
        }
    }
}
