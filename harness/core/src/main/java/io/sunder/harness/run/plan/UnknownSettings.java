package io.sunder.harness.run.plan;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Target;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.UncheckedSettings;
import io.sunder.histories.history.Suggestion;
import io.sunder.workloads.workload.Workload;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings of a scenario that no topic or client knows. Kafka's clients ignore those silently. */
public final class UnknownSettings {
    /** The names that Kafka passes on to a listener or a plug-in. */
    private static final Pattern DELEGATED =
            Pattern.compile("(listener\\.name|config\\.providers|rsm\\.config|rlmm\\.config)\\..+");

    private UnknownSettings() {}

    /**
     * Returns a message for each. Other releases have other topic settings, and reject unknown ones themselves. Other
     * clients than the built-in one are asked during the run.
     */
    static Stream<String> in(Scenario scenario, Target target) {
        boolean topicNamesKnown = target.jvm().isPresent()
                && target.expectedVersion().stream().allMatch(ApacheKafka.DEFAULT_VERSION::equals);
        Stream<String> ofTopics = scenario.topics().stream()
                .filter(_ -> topicNamesKnown)
                .flatMap(topic -> among(scenario, "a topic", topic.config(), KafkaDefinitions.TOPIC));
        if (!ClientChoice.isBuiltIn(scenario)) {
            return ofTopics.distinct();
        }
        Map<String, String> producer = scenario.workload().get(Workload.PRODUCER);
        Map<String, String> consumer = scenario.workload().get(Workload.CONSUMER);
        return Stream.of(
                        ofTopics.distinct(),
                        among(scenario, "the producer", producer, KafkaDefinitions.PRODUCER),
                        among(scenario, "the consumer", consumer, KafkaDefinitions.CONSUMER))
                .flatMap(messages -> messages);
    }

    private static Stream<String> among(
            Scenario scenario, String owner, Map<String, String> settings, KafkaDefinitions known) {
        return settings.keySet().stream()
                .filter(name -> !known.names().contains(name))
                .sorted()
                .flatMap(name -> describe(scenario, owner, name, known.names()).stream());
    }

    /**
     * Says that the owner does not know a name, unless that name is meant for a plug-in. Suggests the setting that a
     * variable of a container image stands for, such as {@code KAFKA_NUM_PARTITIONS}.
     */
    public static Optional<String> describe(Scenario scenario, String owner, String name, Set<String> known) {
        if (DELEGATED.matcher(name).matches() || scenario.limits().unchecked().covers(name)) {
            return Optional.empty();
        }
        String dotted = name.toLowerCase(Locale.ROOT)
                .replaceAll("[_-]", ".")
                .replaceFirst("^(spring\\.)?kafka\\.((cfg|producer|consumer)\\.)?", "");
        return Optional.of(owner + " has no setting '" + name + "'; "
                + (known.contains(name) ? "" : Suggestion.of(dotted, known))
                + "if a plug-in reads it, list it in '" + UncheckedSettings.KEY + "'");
    }
}
