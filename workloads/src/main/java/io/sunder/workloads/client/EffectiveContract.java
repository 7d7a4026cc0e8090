package io.sunder.workloads.client;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Derives the contract from the producer, consumer and topic configuration.
 *
 * <p>Client properties are parsed by kafka-clients itself, because it adjusts some of them: {@code acks=1} or
 * {@code retries=0} silently disables idempotence unless it was enabled explicitly.
 */
public final class EffectiveContract {
    /** Normally added by the client's constructor; parsing fails without them. */
    private static final Map<String, Object> PRODUCER_SERIALIZERS = Map.of(
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);

    private static final Map<String, Object> CONSUMER_DESERIALIZERS = Map.of(
            ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class,
            ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);

    private EffectiveContract() {}

    /**
     * The guarantees of a topic's configuration.
     *
     * @param replicationFactor the number of replicas of each partition
     * @param minInsyncReplicas {@code min.insync.replicas}, capped at the replication factor
     * @param uncleanLeaderElection the value of {@code unclean.leader.election.enable}
     * @param cleanupPolicy {@code COMPACT} if {@code cleanup.policy} contains compact
     * @param retention {@code LIMITED} if records may be deleted during a run
     */
    public record TopicGuarantees(
            int replicationFactor,
            int minInsyncReplicas,
            boolean uncleanLeaderElection,
            CleanupPolicy cleanupPolicy,
            RecordRetention retention) {
        /** Runs are much shorter than this, so such a {@code retention.ms} deletes none of their records. */
        private static final long UNLIMITED_FROM_MS = Duration.ofDays(1).toMillis();

        private static final long KAFKA_DEFAULT_RETENTION_MS =
                Duration.ofDays(7).toMillis();

        /**
         * Reads a topic's configuration. Absent properties have Kafka's defaults.
         *
         * @throws IllegalArgumentException if a numeric property is malformed
         */
        public static TopicGuarantees of(int replicationFactor, Map<String, String> config) {
            long minInsync = number(config, "min.insync.replicas", 1);
            String cleanup = config.getOrDefault("cleanup.policy", "delete").toLowerCase(Locale.ROOT);
            long retentionMs = number(config, "retention.ms", KAFKA_DEFAULT_RETENTION_MS);
            boolean kept =
                    number(config, "retention.bytes", -1) < 0 && (retentionMs < 0 || retentionMs >= UNLIMITED_FROM_MS);
            return new TopicGuarantees(
                    replicationFactor,
                    (int) Math.max(1, Math.min(minInsync, replicationFactor)),
                    Boolean.parseBoolean(config.getOrDefault("unclean.leader.election.enable", "false")),
                    cleanup.contains("compact") ? CleanupPolicy.COMPACT : CleanupPolicy.DELETE,
                    kept || !cleanup.contains("delete") ? RecordRetention.UNLIMITED : RecordRetention.LIMITED);
        }

        private static long number(Map<String, String> config, String property, long kafkaDefault) {
            String text = config.get(property);
            if (text == null) {
                return kafkaDefault;
            }
            try {
                return Long.parseLong(text.trim());
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException(
                        "topic configuration " + property + " must be an integer, but is '" + text + "'", e);
            }
        }

        /**
         * Describes the first guarantee in which another topic differs. All topics of a run must have the same
         * guarantees.
         *
         * @return for example {@code min-insync-replicas 2 and 1}, or empty if there is no difference
         */
        public Optional<String> differenceFrom(TopicGuarantees other) {
            Map<String, Object> others = other.byName();
            return byName().entrySet().stream()
                    .filter(guarantee -> !guarantee.getValue().equals(others.get(guarantee.getKey())))
                    .map(guarantee ->
                            guarantee.getKey() + " " + guarantee.getValue() + " and " + others.get(guarantee.getKey()))
                    .findFirst();
        }

        /** Returns the guarantees under the names used in claims and verdicts. */
        private Map<String, Object> byName() {
            Map<String, Object> guarantees = new LinkedHashMap<>();
            guarantees.put("replication-factor", replicationFactor);
            guarantees.put("min-insync-replicas", minInsyncReplicas);
            guarantees.put("unclean-leader-election", uncleanLeaderElection);
            guarantees.put("cleanup-policy", cleanupPolicy.json());
            guarantees.put("retention", retention.json());
            return guarantees;
        }
    }

    /**
     * Computes the contract.
     *
     * @param producer the complete producer properties, as passed to the client
     * @param consumer the complete consumer properties, as passed to the client
     * @param assignment how consumers get their partitions; {@code SUBSCRIBE} if any of them is a group member
     * @throws org.apache.kafka.common.config.ConfigException if kafka-clients rejects the properties
     */
    public static Contract of(
            Map<String, Object> producer, Map<String, Object> consumer, Assignment assignment, TopicGuarantees topic) {
        ProducerConfig producerConfig = new ProducerConfig(complete(producer, PRODUCER_SERIALIZERS));
        ConsumerConfig consumerConfig = new ConsumerConfig(complete(consumer, CONSUMER_DESERIALIZERS));
        return new Contract(
                acks(producerConfig.getString(ProducerConfig.ACKS_CONFIG)),
                producerConfig.getBoolean(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG),
                Isolation.valueOf(consumerConfig
                        .getString(ConsumerConfig.ISOLATION_LEVEL_CONFIG)
                        .toUpperCase(Locale.ROOT)),
                topic.uncleanLeaderElection(),
                topic.minInsyncReplicas(),
                topic.replicationFactor(),
                topic.cleanupPolicy(),
                topic.retention(),
                assignment,
                !consumerConfig.getString(ConsumerConfig.CLIENT_RACK_CONFIG).isBlank(),
                producerConfig.getInt(ProducerConfig.RETRIES_CONFIG) > 0,
                true);
    }

    /** Makes {@code acks} and idempotence explicit, for client libraries whose defaults differ from Kafka's. */
    static Map<String, Object> withExplicitGuarantees(Map<String, Object> producer) {
        ProducerConfig producerConfig = new ProducerConfig(complete(producer, PRODUCER_SERIALIZERS));
        return complete(
                producer,
                Map.of(
                        ProducerConfig.ACKS_CONFIG,
                        producerConfig.getString(ProducerConfig.ACKS_CONFIG),
                        ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
                        producerConfig.getBoolean(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG)));
    }

    private static Map<String, Object> complete(Map<String, Object> properties, Map<String, Object> added) {
        Map<String, Object> complete = new HashMap<>(properties);
        complete.putAll(added);
        return complete;
    }

    private static Acks acks(String value) {
        return switch (value.trim()) {
            case "0" -> Acks.NONE;
            case "1" -> Acks.LEADER;
            // kafka-clients accepts only 0, 1, all and -1; the last two are equivalent
            default -> Acks.ALL;
        };
    }
}
