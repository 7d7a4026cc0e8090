package io.sunder.harness.broker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A topic setting whose default comes from the brokers, as Kafka's {@code ServerTopicConfigSynonyms} lists it.
 *
 * @param properties the node properties in order of precedence, such as {@code log.roll.ms} and {@code log.roll.hours};
 *     the first has the unit of the topic setting
 */
public record InheritedSetting(String name, List<String> properties) {
    private static final List<InheritedSetting> ALL = KafkaDefinitions.entries("topic-synonyms").entrySet().stream()
            .map(entry -> new InheritedSetting(
                    entry.getKey(), List.of(entry.getValue().orElseThrow().split(",", -1))))
            .toList();

    /** Returns the topic setting for which a node property is the default. */
    public static Optional<InheritedSetting> from(String property) {
        return ALL.stream().filter(one -> one.properties.contains(property)).findFirst();
    }

    /** Returns the name of a topic setting, and those of the node properties that give its default. */
    public static Stream<String> namesOf(String setting) {
        return Stream.concat(
                Stream.of(setting),
                ALL.stream().filter(one -> one.name.equals(setting)).flatMap(one -> one.properties.stream()));
    }

    /** Returns the node properties that take precedence over one. */
    public static List<String> preferredTo(String property) {
        return from(property)
                .map(one -> one.properties.subList(0, one.properties.indexOf(property)))
                .orElse(List.of());
    }
}
