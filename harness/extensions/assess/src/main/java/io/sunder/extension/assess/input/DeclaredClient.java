package io.sunder.extension.assess.input;

import io.sunder.harness.error.ScenarioException;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * A producer or a consumer in the user's files.
 *
 * @param settings those that can be tested, in the names of the Java client
 * @param origin the place of its first setting
 */
record DeclaredClient(Map<String, DeclaredSetting> settings, boolean transactional, String origin) {

    static final String TRANSACTIONAL_ID = "transactional.id";

    /** Nothing listens here, and a client is closed before it has reason to connect. */
    private static final String UNREACHABLE = "127.0.0.1:1";

    /** Returns the client that loses data soonest, or one without settings. {@code role} names it in a note. */
    static DeclaredClient weakest(List<DeclaredClient> clients, String role, Notes notes) {
        Comparator<DeclaredClient> order = Stream.of(Risk.values())
                .map(risk -> Comparator.<DeclaredClient>comparingLong(client -> client.weakness(risk)))
                .reduce(Comparator::thenComparing)
                .orElseThrow();
        DeclaredClient weakest = clients.stream()
                .max(order.thenComparingInt(client -> client.settings.size()))
                .orElse(new DeclaredClient(Map.of(), false, role));
        if (clients.stream()
                .anyMatch(other -> !other.settings.isEmpty() && !other.values().equals(weakest.values()))) {
            notes.assumed("the " + role + "s differ; the one at " + weakest.origin + " is tested, as the weakest");
        }
        return weakest;
    }

    /**
     * Returns the consumer whose automatic commits skip records soonest, if any has them. With the protocol {@code
     * consumer}, the client commits in the background.
     */
    static Optional<DeclaredClient> autoCommitting(List<DeclaredClient> consumers) {
        return consumers.stream()
                .filter(consumer -> ClientDefaults.autoCommits(consumer.values()))
                .max(Comparator.comparing(consumer ->
                        "consumer".equalsIgnoreCase(consumer.values().get("group.protocol"))));
    }

    Map<String, String> values() {
        return SettingFilter.values(settings);
    }

    /** The Java client turns idempotence off if {@code acks} or {@code retries} rule it out. */
    long weakness(Risk risk) {
        Map<String, String> values = values();
        boolean impliedOff = risk == Risk.IDEMPOTENCE && (weakness(Risk.ACKS) > 0 || "0".equals(values.get("retries")));
        return risk.weakness(impliedOff ? "false" : values.getOrDefault(risk.setting, ""));
    }

    /** Throws a {@link ScenarioException} if a run could not construct this producer. */
    void requireProducer(boolean withTransactions) {
        Map<String, String> plain = new HashMap<>(ClientDefaults.withKafkaProducerDefaults(values(), false));
        if (transactional) {
            plain.put(TRANSACTIONAL_ID, "assess");
        }
        construct(() -> KafkaClients.network()
                .producer(ClientDefaults.producer(UNREACHABLE, "assess", plain, Optional.empty()))
                .close(Duration.ZERO));
        if (withTransactions && !transactional) {
            Map<String, String> overrides = ClientDefaults.withKafkaProducerDefaults(values(), true);
            construct(() -> KafkaClients.network()
                    .producer(ClientDefaults.transactional(UNREACHABLE, "assess", "assess", overrides))
                    .close(Duration.ZERO));
        }
    }

    /** Throws a {@link ScenarioException} if a run could not construct this consumer. */
    void requireConsumer() {
        Map<String, String> overrides = ClientDefaults.withKafkaConsumerDefaults(values());
        construct(() -> KafkaClients.network()
                .consumer(ClientDefaults.member(UNREACHABLE, "assess", overrides))
                .close(Duration.ZERO));
    }

    /** Reports a failure at the setting that Kafka's message names first. */
    private void construct(Runnable client) {
        try {
            if (!settings.isEmpty()) {
                client.run();
            }
        } catch (KafkaException | IllegalArgumentException e) {
            String problem = String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage());
            throw new ScenarioException(
                    settings.entrySet().stream()
                            .filter(setting -> problem.contains(setting.getKey()))
                            .min(Comparator.comparingInt(setting -> problem.indexOf(setting.getKey())))
                            .map(setting -> setting.getValue().origin())
                            .orElse(origin),
                    "Kafka's Java client rejects these settings: " + problem);
        }
    }
}
