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
 * The contract that producer, consumer and topic configuration give in effect.
 *
 * <p>Client properties are parsed by kafka-clients itself, because it changes some on its way: a producer with {@code
 * acks=1} or {@code retries=0} loses idempotence without an error unless idempotence was asked for by name.
 */
public final class EffectiveContract {
    /** What the client's constructor adds; parsing fails without it. */
    private static final Map<String, Object> PRODUCER_SERIALIZERS = Map.of(
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);

    private static final Map<String, Object> CONSUMER_DESERIALIZERS = Map.of(
            ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class,
            ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);

    private EffectiveContract() {}

    /**
     * What the configuration of a topic promises.
     *
     * @param replicationFactor replicas of each partition
     * @param minInsyncReplicas the effective minimum: {@code min.insync.replicas}, at most the replication factor
     * @param uncleanLeaderElection whether {@code unclean.leader.election.enable} is on
     * @param cleanupPolicy {@code COMPACT} where {@code cleanup.policy} contains compact
     * @param retention {@code LIMITED} where records may be deleted while a run lasts
     */
    public record TopicPromise(
            int replicationFactor,
            int minInsyncReplicas,
            boolean uncleanLeaderElection,
            CleanupPolicy cleanupPolicy,
            RecordRetention retention) {
        /** A run is far shorter, so {@code retention.ms} from here on deletes nothing that it wrote. */
        private static final long UNLIMITED_FROM_MS = Duration.ofDays(1).toMillis();

        private static final long KAFKA_DEFAULT_RETENTION_MS =
                Duration.ofDays(7).toMillis();

        /**
         * Reads the topic's configuration; a property that is absent has Kafka's default.
         *
         * @throws IllegalArgumentException where a number is none, naming the property
         */
        public static TopicPromise of(int replicationFactor, Map<String, String> config) {
            long minInsync = number(config, "min.insync.replicas", 1);
            String cleanup = config.getOrDefault("cleanup.policy", "delete").toLowerCase(Locale.ROOT);
            long retentionMs = number(config, "retention.ms", KAFKA_DEFAULT_RETENTION_MS);
            boolean kept =
                    number(config, "retention.bytes", -1) < 0 && (retentionMs < 0 || retentionMs >= UNLIMITED_FROM_MS);
            return new TopicPromise(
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
                        "topic configuration " + property + " must be a whole number, but is '" + text + "'", e);
            }
        }

        /**
         * Where another topic promises something else; one contract judges a run, so its topics must not.
         *
         * @return for instance {@code min-insync-replicas 2 and 1}; empty where they promise the same
         */
        public Optional<String> differenceFrom(TopicPromise other) {
            Map<String, Object> others = other.byName();
            return byName().entrySet().stream()
                    .filter(promise -> !promise.getValue().equals(others.get(promise.getKey())))
                    .map(promise ->
                            promise.getKey() + " " + promise.getValue() + " and " + others.get(promise.getKey()))
                    .findFirst();
        }

        /** As claims and verdicts have them. */
        private Map<String, Object> byName() {
            Map<String, Object> promises = new LinkedHashMap<>();
            promises.put("replication-factor", replicationFactor);
            promises.put("min-insync-replicas", minInsyncReplicas);
            promises.put("unclean-leader-election", uncleanLeaderElection);
            promises.put("cleanup-policy", cleanupPolicy.json());
            promises.put("retention", retention.json());
            return promises;
        }
    }

    /**
     * Computes the contract.
     *
     * @param producer complete producer properties, as handed to the client
     * @param consumer complete consumer properties, as handed to the client
     * @param assignment how consumers get their partitions; {@code SUBSCRIBE} where any of them is a member of a group
     * @throws org.apache.kafka.common.config.ConfigException where kafka-clients refuses the properties
     */
    public static Contract of(
            Map<String, Object> producer, Map<String, Object> consumer, Assignment assignment, TopicPromise topic) {
        ProducerConfig sending = new ProducerConfig(complete(producer, PRODUCER_SERIALIZERS));
        ConsumerConfig reading = new ConsumerConfig(complete(consumer, CONSUMER_DESERIALIZERS));
        return new Contract(
                acks(sending.getString(ProducerConfig.ACKS_CONFIG)),
                sending.getBoolean(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG),
                Isolation.valueOf(
                        reading.getString(ConsumerConfig.ISOLATION_LEVEL_CONFIG).toUpperCase(Locale.ROOT)),
                topic.uncleanLeaderElection(),
                topic.minInsyncReplicas(),
                topic.replicationFactor(),
                topic.cleanupPolicy(),
                topic.retention(),
                assignment,
                !reading.getString(ConsumerConfig.CLIENT_RACK_CONFIG).isBlank(),
                sending.getInt(ProducerConfig.RETRIES_CONFIG) > 0,
                true);
    }

    /** Producer properties that spell out what the contract rests on, for clients whose defaults differ from Kafka's. */
    static Map<String, Object> spelledOut(Map<String, Object> producer) {
        ProducerConfig sending = new ProducerConfig(complete(producer, PRODUCER_SERIALIZERS));
        return complete(
                producer,
                Map.of(
                        ProducerConfig.ACKS_CONFIG,
                        sending.getString(ProducerConfig.ACKS_CONFIG),
                        ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
                        sending.getBoolean(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG)));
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
            // kafka-clients accepts only 0, 1, all and -1, the last two being the same
            default -> Acks.ALL;
        };
    }
}
