package io.sunder.harness.broker;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The names and default values of one group of Kafka's settings, as Kafka's {@link ConfigDef} defines them.
 *
 * <p>Those of brokers and topics are read from a resource, so that they are available without the server's jars.
 * {@code KafkaDefinitionsIT} generates it from the release {@value ApacheKafka#DEFAULT_VERSION}, and verifies it.
 *
 * @param defaults the default of each setting in the notation of DescribeConfigs; empty if the setting has none
 */
public record KafkaDefinitions(Map<String, Optional<String>> defaults) {
    /** The settings of brokers and controllers. */
    public static final KafkaDefinitions BROKER = read("broker");

    /** The settings of topics. */
    public static final KafkaDefinitions TOPIC = read("topic");

    /** The settings of the built-in client's producer. */
    public static final KafkaDefinitions PRODUCER = of(ProducerConfig.configDef());

    /** The settings of the built-in client's consumer. */
    public static final KafkaDefinitions CONSUMER = of(ConsumerConfig.configDef());

    /**
     * One line per setting: the group, the name and, if there is one, the default, separated by tabs. Further groups
     * belong to {@link KafkaValues} and {@link InheritedSetting}.
     */
    static final String RESOURCE = "kafka-settings.tsv";

    public KafkaDefinitions {
        defaults = Collections.unmodifiableMap(new TreeMap<>(defaults));
    }

    /** Returns the names of all settings, including internal ones. */
    public Set<String> names() {
        return defaults.keySet();
    }

    /** Returns the default of a setting, or empty if it has none or is unknown. */
    public Optional<String> defaultOf(String name) {
        return defaults.getOrDefault(name, Optional.empty());
    }

    /** Returns a copy in which the defaults that a running broker reports replace those of the default version. */
    public KafkaDefinitions with(Map<String, Optional<String>> reported) {
        Map<String, Optional<String>> all = new TreeMap<>(defaults);
        all.putAll(reported);
        return new KafkaDefinitions(all);
    }

    private static KafkaDefinitions of(ConfigDef definition) {
        Map<String, Optional<String>> defaults = new TreeMap<>();
        definition
                .configKeys()
                .forEach((name, key) -> defaults.put(
                        name,
                        key.hasDefault()
                                ? Optional.ofNullable(ConfigDef.convertToString(key.defaultValue, key.type))
                                : Optional.empty()));
        return new KafkaDefinitions(defaults);
    }

    private static KafkaDefinitions read(String group) {
        return new KafkaDefinitions(entries(group));
    }

    /** Returns the lines of a group in the resource: the rest of each line by the name in it. */
    static Map<String, Optional<String>> entries(String group) {
        try (InputStream in = Objects.requireNonNull(KafkaDefinitions.class.getResourceAsStream(RESOURCE))) {
            Map<String, Optional<String>> defaults = new TreeMap<>();
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> List.of(line.split("\t", 3)))
                    .filter(columns -> columns.get(0).equals(group))
                    .forEach(columns -> defaults.put(
                            columns.get(1), columns.stream().skip(2).findFirst()));
            return defaults;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
