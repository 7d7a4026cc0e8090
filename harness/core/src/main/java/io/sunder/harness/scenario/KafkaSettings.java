package io.sunder.harness.scenario;

import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.io.yaml.DictionarySyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.Suggestion;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The syntax of Kafka settings, which are validated against Kafka's definitions before anything starts. Kafka's clients
 * ignore unknown names, so a typo would silently change the test.
 */
final class KafkaSettings {
    private static final Set<String> TOPIC_SETTINGS = Arrays.stream(TopicConfig.class.getFields())
            .filter(field -> field.getName().endsWith("_CONFIG"))
            .map(KafkaSettings::value)
            .collect(Collectors.toUnmodifiableSet());

    /** Node properties. Their names depend on the target, so {@link TargetErrors} checks them. */
    static final Syntax NODE =
            new DictionarySyntax(ScalarSyntax.TEXT, () -> KafkaDefinitions.BROKER.names(), (name, value) -> {});

    static final Syntax TOPIC = new DictionarySyntax(
            ScalarSyntax.TEXT,
            () -> TOPIC_SETTINGS,
            (name, value) -> requireNoTypo(name, TOPIC_SETTINGS, "not a topic setting"));

    /** Producer properties. The transactional id is rejected, because workloads set it. */
    static final Syntax PRODUCER =
            ofClient("producer", ProducerConfig::configDef, Set.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG));

    static final Syntax CONSUMER = ofClient("consumer", ConsumerConfig::configDef, Set.of());

    private KafkaSettings() {}

    private static Syntax ofClient(String client, Supplier<ConfigDef> definition, Set<String> reserved) {
        Supplier<Collection<String>> allowed = () -> definition.get().names().stream()
                .filter(name -> !reserved.contains(name))
                .toList();
        return new NamedSyntax(client, new DictionarySyntax(ScalarSyntax.TEXT, allowed, (name, value) -> {
            if (reserved.contains(name.text())) {
                throw name.error("cannot be set in a scenario");
            }
            ConfigDef known = definition.get();
            requireNoTypo(name, known.names(), "not a setting of Kafka's " + client);
            Optional.ofNullable(known.configKeys().get(name.text())).ifPresent(key -> requireValid(key, value));
        }));
    }

    private static void requireValid(ConfigDef.ConfigKey key, YamlValue value) {
        for (ConfigValue checked : new ConfigDef().define(key).validate(Map.of(key.name, value.text()))) {
            if (!checked.errorMessages().isEmpty()) {
                throw value.error(checked.errorMessages().get(0));
            }
        }
    }

    /** Rejects only likely typos, because plug-ins and other versions may define other names. */
    private static void requireNoTypo(YamlValue name, Set<String> known, String problem) {
        if (!known.contains(name.text())) {
            Suggestion.nearest(name.text(), known).ifPresent(suggestion -> {
                throw name.error(problem + "; did you mean '" + suggestion + "'?");
            });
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
