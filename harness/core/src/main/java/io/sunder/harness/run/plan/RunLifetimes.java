package io.sunder.harness.run.plan;

import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Lifetimes;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Derives the {@link Lifetimes} and the delivery count limit of a topic's contract from the settings of a run. */
final class RunLifetimes {
    private RunLifetimes() {}

    /** Returns the lifetimes under a topic configuration, with the shortest times that any broker has. */
    static Lifetimes of(Map<String, String> topicConfig, Scenario scenario) {
        List<Map<String, String>> topic = List.of(topicConfig);
        List<Map<String, String>> brokers = List.of(scenario.cluster().properties(), topicConfig);
        OptionalLong offsetsMinutes = lowest(brokers, "offsets.retention.minutes");
        return new Lifetimes(
                lowest(topic, "delete.retention.ms").orElse(0),
                lowest(topic, "min.compaction.lag.ms").orElse(0),
                lowest(brokers, "producer.id.expiration.ms").orElse(Lifetimes.DEFAULT.producerIdMs()),
                offsetsMinutes.isPresent()
                        ? TimeUnit.MINUTES.toMillis(offsetsMinutes.getAsLong())
                        : Lifetimes.DEFAULT.committedOffsetMs());
    }

    /** Returns the lowest number of delivery attempts after which a broker archives a record of a share group. */
    static int deliveryCountLimit(Scenario scenario) {
        String name = "group.share.delivery.count.limit";
        Map<String, String> properties = scenario.cluster().properties();
        long fallback = Contract.DEFAULT_DELIVERY_COUNT_LIMIT;
        long lowest = lowest(List.of(properties), name).orElse(fallback);
        return (int) (properties.containsKey(name) ? lowest : Math.min(lowest, fallback));
    }

    /** A property can be set for one broker only, as in {@code producer.id.expiration.ms@2}. */
    private static OptionalLong lowest(List<Map<String, String>> configurations, String name) {
        return configurations.stream()
                .flatMap(configuration -> configuration.entrySet().stream())
                .filter(setting -> setting.getKey().split("@", 2)[0].equals(name))
                .map(setting -> setting.getValue().strip())
                .filter(value -> value.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .min();
    }
}
