package io.sunder.extension.hunt.template;

import io.sunder.harness.broker.InheritedSetting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A time for which Kafka promises to keep data. Brokers measure it by the time of day. */
public enum RetentionPeriod {
    RECORDS("log.retention.ms"),
    TOMBSTONES("log.cleaner.delete.retention.ms"),
    COMMITTED_OFFSETS("offsets.retention.minutes"),
    PRODUCER_IDS("producer.id.expiration.ms"),
    TRANSACTIONAL_IDS("transactional.id.expiration.ms");

    private final String property;

    RetentionPeriod(String property) {
        this.property = property;
    }

    /** Returns the node properties that set the period, in order of precedence. */
    public List<String> properties() {
        return InheritedSetting.from(property).map(InheritedSetting::properties).orElse(List.of(property));
    }

    /** Returns the unit of one of the {@link #properties()}. */
    public static Duration unitOf(String property) {
        return switch (property.substring(property.lastIndexOf('.') + 1)) {
            case "hours" -> Duration.ofHours(1);
            case "minutes" -> Duration.ofMinutes(1);
            case "ms" -> Duration.ofMillis(1);
            default -> throw new IllegalArgumentException(property + " does not end with a unit of time");
        };
    }

    /** Returns the period that the brokers of an episode have, or empty if it is unlimited. */
    Optional<Duration> in(InitialSettings settings) {
        return properties().stream()
                .flatMap(name -> settings.ofBrokers(name).stream()
                        .map(value -> unitOf(name).multipliedBy(Long.parseLong(value.strip()))))
                .findFirst()
                .filter(period -> !period.isNegative());
    }
}
