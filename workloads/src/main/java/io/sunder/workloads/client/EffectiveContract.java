package io.sunder.workloads.client;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.Contract.RetentionLimits;
import io.sunder.histories.history.Lifetimes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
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
     * @param retention the retention settings, or empty if they delete no record during the run
     */
    public record TopicGuarantees(
            int replicationFactor,
            int minInsyncReplicas,
            boolean uncleanLeaderElection,
            CleanupPolicy cleanupPolicy,
            Optional<RetentionLimits> retention) {
        /** The assumed maximum age of a record in a run without a time limit. */
        public static final Duration DEFAULT_MAX_AGE = Duration.ofDays(1);

        private static final long KAFKA_DEFAULT_RETENTION_MS =
                Duration.ofDays(7).toMillis();

        /**
         * Reads a topic's configuration, for records of any size and at most {@link #DEFAULT_MAX_AGE}.
         *
         * @throws IllegalArgumentException if a numeric property is malformed
         */
        public static TopicGuarantees of(int replicationFactor, Map<String, String> config) {
            return of(replicationFactor, config, DEFAULT_MAX_AGE, OptionalLong.empty());
        }

        /**
         * Reads a topic's configuration. Absent properties have Kafka's defaults.
         *
         * @param maxAge the maximum age of the run's records, by any broker's clock
         * @param maxRecordBytes the maximum size of a record in the log; if empty, {@code max.message.bytes}
         * @throws IllegalArgumentException if a numeric property is malformed
         */
        public static TopicGuarantees of(
                int replicationFactor, Map<String, String> config, Duration maxAge, OptionalLong maxRecordBytes) {
            long minInsync = number(config, "min.insync.replicas", 1);
            String cleanup = config.getOrDefault("cleanup.policy", "delete").toLowerCase(Locale.ROOT);
            long maxMessageBytes = number(config, "max.message.bytes", RetentionLimits.DEFAULT_MAX_RECORD_BYTES);
            RetentionLimits limits = new RetentionLimits(
                    number(config, "retention.ms", KAFKA_DEFAULT_RETENTION_MS),
                    number(config, "retention.bytes", RetentionLimits.NO_LIMIT),
                    maxRecordBytes.orElse(Math.max(1, maxMessageBytes)));
            boolean expires = limits.retentionMs() >= 0 && limits.retentionMs() < maxAge.toMillis();
            boolean deletes = cleanup.contains("delete") && (expires || limits.retentionBytes() >= 0);
            return new TopicGuarantees(
                    replicationFactor,
                    (int) Math.max(1, Math.min(minInsync, replicationFactor)),
                    Boolean.parseBoolean(config.getOrDefault("unclean.leader.election.enable", "false")),
                    cleanup.contains("compact") ? CleanupPolicy.COMPACT : CleanupPolicy.DELETE,
                    deletes ? Optional.of(limits) : Optional.empty());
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
                topic.retention().isPresent() ? RecordRetention.LIMITED : RecordRetention.UNLIMITED,
                assignment,
                !consumerConfig.getString(ConsumerConfig.CLIENT_RACK_CONFIG).isBlank(),
                producerConfig.getInt(ProducerConfig.RETRIES_CONFIG) > 0,
                true,
                topic.retention(),
                true,
                Lifetimes.DEFAULT,
                false,
                Contract.DEFAULT_DELIVERY_COUNT_LIMIT,
                Contract.NEVER_FLUSHED,
                Set.of());
    }

    /** Returns whether a producer with these properties is effectively idempotent. */
    static boolean isIdempotent(Map<String, Object> producer) {
        return new ProducerConfig(complete(producer, PRODUCER_SERIALIZERS))
                .getBoolean(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG);
    }

    /** Makes {@code acks} and idempotence explicit, for client libraries whose defaults differ from Kafka's. */
    public static Map<String, Object> withExplicitGuarantees(Map<String, Object> producer) {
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
