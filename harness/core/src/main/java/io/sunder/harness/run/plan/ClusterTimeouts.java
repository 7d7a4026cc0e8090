package io.sunder.harness.run.plan;

import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The Kafka settings that determine how long a correct node may wait before it retries or exits. */
public record ClusterTimeouts(ClusterSpec cluster) {
    private static final Duration DEFAULT_REGISTRATION_TIMEOUT = Duration.ofSeconds(60);

    /** The settings for which a node may wait after a fault, for example for the response to a dropped request. */
    private static final List<String> RETRY_SETTINGS = List.of(
            "request.timeout.ms",
            "replica.socket.timeout.ms",
            "replica.fetch.backoff.ms",
            "replica.lag.time.max.ms",
            "controller.socket.timeout.ms",
            "broker.session.timeout.ms",
            "controller.quorum.fetch.timeout.ms",
            "controller.quorum.request.timeout.ms",
            "socket.connection.setup.timeout.max.ms");

    /** Returns the time after which a starting broker exits if it has not registered with the controller. */
    public Duration registration(Node broker) {
        return setting(broker, "initial.broker.registration.timeout.ms").orElse(DEFAULT_REGISTRATION_TIMEOUT);
    }

    /** Returns the longest time for which any node may wait before it retries. Unset timeouts have Kafka's defaults. */
    public Duration longestRetry() {
        return cluster.nodes().stream()
                .flatMap(node ->
                        RETRY_SETTINGS.stream().map(name -> setting(node, name).orElseGet(() -> defaultOf(name))))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static Duration defaultOf(String name) {
        return Duration.ofMillis(
                Long.parseLong(KafkaDefinitions.BROKER.defaultOf(name).orElseThrow()));
    }

    private Optional<Duration> setting(Node node, String name) {
        return Optional.ofNullable(cluster.propertiesOf(node).get(name))
                .map(String::strip)
                .filter(value -> value.matches("\\d{1,12}"))
                .map(value -> Duration.ofMillis(Long.parseLong(value)));
    }
}
