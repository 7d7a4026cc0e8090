package io.sunder.workloads.client;

import io.sunder.histories.history.Contract.Acks;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Default client properties for runs with faults. They are Kafka's defaults, except where those would hide a fault for
 * half a minute. All can be overridden. Kafka's default is given in parentheses.
 *
 * <p>All clients:
 *
 * <ul>
 * <li>{@code request.timeout.ms=2000} (30000): a request to a paused or blackholed broker is retried while the fault is
 *     still active. It is longer than a short ISR timeout, so an acks=all request survives an ISR shrink.
 * <li>{@code metadata.max.age.ms=1000} (5 min): an idle client, or one with an unresponsive leader, finds the new
 *     leader.
 * <li>{@code reconnect.backoff} and {@code retry.backoff} 50..500 ms (50..1000, 100..1000): clients resume soon after a
 *     heal, without spinning on a refused port.
 * <li>{@code socket.connection.setup.timeout} 1..2 s (10..30 s): a blackholed connection attempt is abandoned.
 * <li>{@code enable.metrics.push=false}: telemetry requests are not part of the workload.
 * </ul>
 *
 * <p>Producers: {@code delivery.timeout.ms=20000} (120000) outlasts a typical fault and failover, so most sends have a
 * definite outcome, yet lets a run finish. {@code max.block.ms=3000} (60000) bounds {@code send()} without metadata.
 * {@code linger.ms=5} forms batches while pipelining. {@code acks} and {@code enable.idempotence} are not set (all,
 * true): with explicit idempotence, an override of {@code acks=1} would be a configuration error instead of silently
 * disabling it, as it does for users.
 *
 * <p>Consumers: {@code isolation.level=read_committed}, and no group or auto-commit, since they assign their
 * partitions. With {@code auto.offset.reset=none}, an out-of-range offset or a detected truncation fails the poll, and
 * the consumer restarts from the beginning as a new process. A silent reset would look like offsets that go backwards
 * ({@code earliest}) or skip ({@code latest}). {@code default.api.timeout.ms=4000} bounds commits and end-offset
 * requests, and {@code fetch.max.wait.ms=250} is below the request timeout.
 *
 * <p>Group members: {@code auto.offset.reset=earliest}, since a new group has no position and a member may legally lose
 * one. {@code session.timeout.ms=6000} (45000) is the minimum that brokers accept; with
 * {@code heartbeat.interval.ms=1000}, a failed member is replaced quickly. {@code max.poll.records=50} makes commits
 * frequent.
 *
 * <p>Transactional producers: {@code transaction.timeout.ms=10000} (60000) bounds how long an open transaction blocks
 * readers. {@code delivery.timeout.ms=8000} is shorter, so that the client aborts before the coordinator does.
 */
public final class ClientDefaults {

    private static final Map<String, Object> COMMON = Map.of(
            CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, 2000,
            CommonClientConfigs.METADATA_MAX_AGE_CONFIG, 1000,
            CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, 50,
            CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, 500,
            CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, 50,
            CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, 500,
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, 1000,
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, 2000,
            CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);

    /** For each time that grows exponentially, the property that limits it. */
    private static final Map<String, String> MAXIMUMS = Map.of(
            CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG,
            CommonClientConfigs.RETRY_BACKOFF_MS_CONFIG, CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG,
            CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
                    CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG);

    private static final Map<String, Object> PRODUCER = Map.of(
            ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, 20_000,
            ProducerConfig.MAX_BLOCK_MS_CONFIG, 3000,
            ProducerConfig.LINGER_MS_CONFIG, 5);

    private static final Map<String, Object> CONSUMER = Map.of(
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            "read_committed",
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            "none",
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            false,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
            false,
            ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
            4000,
            ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
            250);

    /** For the classic group protocol only. In the newer protocol, the broker controls these timeouts. */
    private static final Map<String, String> CLASSIC_MEMBER = Map.of(
            ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, "6000",
            ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, "1000");

    private static final String GROUP = "sunder";

    private static final Map<String, String> MEMBER = Map.of(
            ConsumerConfig.GROUP_ID_CONFIG, GROUP,
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
            ConsumerConfig.MAX_POLL_RECORDS_CONFIG, "50");

    private static final Map<String, String> TRANSACTIONAL = Map.of(
            ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, "10000", ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, "8000");

    /** The properties that define what a workload reads and commits, so that the checks rely on them. */
    private static final Set<String> REQUIRED = Set.of(
            ConsumerConfig.GROUP_ID_CONFIG,
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG);

    /** Properties that a share consumer rejects, because the broker or the group controls them. */
    private static final Set<String> UNSUPPORTED_BY_SHARE_CONSUMERS = Set.of(
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            ConsumerConfig.GROUP_INSTANCE_ID_CONFIG,
            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
            ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG,
            ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG,
            ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG,
            ConsumerConfig.GROUP_PROTOCOL_CONFIG,
            ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG);

    private ClientDefaults() {}

    /** Returns whether a group has a name that Sunder's clients use by default. */
    public static boolean isOwnGroup(String id) {
        return id.equals(GROUP) || id.startsWith(GROUP + "-");
    }

    /** Returns the id of the group that members with these overrides join. */
    public static String group(Map<String, String> overrides) {
        return overrides.getOrDefault(ConsumerConfig.GROUP_ID_CONFIG, GROUP);
    }

    /**
     * Returns the properties of a share consumer with explicit acknowledgement, by default in the group {@code sunder}.
     * Overrides take precedence, and properties that share consumers reject are removed.
     */
    public static Map<String, Object> shareConsumer(
            String bootstrapServers, String clientId, Map<String, String> overrides) {
        Map<String, String> properties = new HashMap<>(MEMBER);
        properties.put(ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit");
        properties.putAll(overrides);
        Map<String, Object> all = merged(bootstrapServers, clientId, CONSUMER, properties);
        all.keySet().removeAll(UNSUPPORTED_BY_SHARE_CONSUMERS);
        return Collections.unmodifiableMap(all);
    }

    /** Returns the properties of a group member, by default in the group {@code sunder}. Overrides take precedence. */
    public static Map<String, Object> member(String bootstrapServers, String clientId, Map<String, String> overrides) {
        Map<String, String> properties = new HashMap<>(MEMBER);
        if (isClassic(overrides)) {
            properties.putAll(CLASSIC_MEMBER);
        }
        properties.putAll(overrides);
        return Collections.unmodifiableMap(merged(bootstrapServers, clientId, CONSUMER, properties));
    }

    /** Returns the {@code default.api.timeout.ms} of a consumer with these overrides. */
    static Duration apiTimeout(Map<String, String> overrides) {
        String key = ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG;
        return Duration.ofMillis(Long.parseLong(
                overrides.getOrDefault(key, String.valueOf(CONSUMER.get(key))).strip()));
    }

    /** Returns whether members with these overrides start at the log start offset if their group has no offset. */
    public static boolean resetsToEarliest(Map<String, String> overrides) {
        String key = ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;
        return overrides
                .getOrDefault(key, Objects.requireNonNull(MEMBER.get(key)))
                .trim()
                .equalsIgnoreCase("earliest");
    }

    /** Returns whether the client library commits the offsets of members with these overrides. */
    public static boolean autoCommits(Map<String, String> overrides) {
        return Boolean.parseBoolean(overrides
                .getOrDefault(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "")
                .trim());
    }

    /**
     * Returns the properties of a transactional producer. Overrides take precedence, except for {@code acks} and
     * {@code enable.idempotence}, which transactions require.
     */
    public static Map<String, Object> transactional(
            String bootstrapServers, String clientId, String transactionalId, Map<String, String> overrides) {
        Map<String, String> properties = new HashMap<>(TRANSACTIONAL);
        properties.putAll(overrides);
        properties.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId);
        properties.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "true");
        return producer(bootstrapServers, clientId, properties, Optional.of(Acks.ALL));
    }

    /** Returns the properties of a producer. Overrides take precedence, except over {@code acks} if it is present. */
    public static Map<String, Object> producer(
            String bootstrapServers, String clientId, Map<String, String> overrides, Optional<Acks> acks) {
        Map<String, Object> merged = merged(bootstrapServers, clientId, PRODUCER, overrides);
        acks.ifPresent(value -> merged.put(ProducerConfig.ACKS_CONFIG, value.json()));
        return Collections.unmodifiableMap(merged);
    }

    /**
     * Returns the properties of a consumer outside the group, which never commits. Overrides take precedence, even over
     * {@code rack} (client.rack).
     */
    public static Map<String, Object> consumer(
            String bootstrapServers, String clientId, Map<String, String> overrides, Optional<String> rack) {
        Map<String, Object> merged = merged(bootstrapServers, clientId, CONSUMER, overrides);
        rack.ifPresent(value -> merged.putIfAbsent(ConsumerConfig.CLIENT_RACK_CONFIG, value));
        merged.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        merged.remove(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        merged.remove(ConsumerConfig.SHARE_ACQUIRE_MODE_CONFIG);
        if (isClassic(overrides)) {
            merged.remove(ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG);
        }
        return Collections.unmodifiableMap(merged);
    }

    /**
     * Returns the properties of the consumer that performs a final read. Of the overrides, it takes the isolation level
     * of the contract, and the connection settings: those that an admin client has too, and those of plug-ins. So it
     * reads from the leader, has no interceptors, and fails instead of resetting its position. It also takes the fetch
     * size, which cannot hide a record: some bugs, such as KAFKA-17801, show only in small fetches of old segments.
     */
    public static Map<String, Object> finalReader(
            String bootstrapServers, String clientId, Map<String, String> overrides) {
        Set<String> ignored = new HashSet<>(ConsumerConfig.configNames());
        ignored.removeAll(AdminClientConfig.configNames());
        ignored.remove(ConsumerConfig.ISOLATION_LEVEL_CONFIG);
        ignored.remove(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG);
        Map<String, String> kept = new HashMap<>(overrides);
        kept.keySet().removeAll(ignored);
        return consumer(bootstrapServers, clientId, kept, Optional.empty());
    }

    /** Returns whether members with these overrides use the classic group protocol. */
    public static boolean isClassic(Map<String, String> overrides) {
        String protocol = overrides.getOrDefault(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
        return protocol.trim().equalsIgnoreCase("classic");
    }

    /** Returns a producer's overrides, extended so that everything that this class sets has Kafka's default again. */
    public static Map<String, String> withKafkaProducerDefaults(Map<String, String> overrides, boolean transactional) {
        Map<String, String> properties = withKafkaDefaults(
                overrides,
                ProducerConfig.configDef(),
                List.of(COMMON, PRODUCER, transactional ? TRANSACTIONAL : Map.of()));
        // The client raises its default delivery timeout to fit one request, but rejects an explicit one that does not.
        long oneRequestMs = Stream.of(ProducerConfig.LINGER_MS_CONFIG, ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG)
                .map(name -> properties.getOrDefault(name, "").strip())
                .filter(ms -> ms.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .sum();
        if (!overrides.containsKey(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG)) {
            properties.computeIfPresent(
                    ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                    (name, ms) ->
                            Long.toString(Math.min(Math.max(Long.parseLong(ms), oneRequestMs), Integer.MAX_VALUE)));
        }
        return properties;
    }

    /** Returns a consumer's overrides, extended so that only what the checks rely on differs from Kafka's defaults. */
    public static Map<String, String> withKafkaConsumerDefaults(Map<String, String> overrides) {
        return withKafkaDefaults(
                overrides,
                ConsumerConfig.configDef(),
                List.of(COMMON, CONSUMER, MEMBER, isClassic(overrides) ? CLASSIC_MEMBER : Map.of()));
    }

    /** Returns the override that gives a consumer Kafka's default {@code metadata.max.age.ms}. */
    public static Map<String, String> kafkaMetadataAge() {
        String name = ConsumerConfig.METADATA_MAX_AGE_CONFIG;
        return Map.of(
                name, String.valueOf(ConsumerConfig.configDef().defaultValues().get(name)));
    }

    private static Map<String, String> withKafkaDefaults(
            Map<String, String> overrides, ConfigDef definition, List<Map<String, ?>> tuned) {
        Map<String, Object> defaults = definition.defaultValues();
        Map<String, String> properties = new HashMap<>(overrides);
        // Kafka's default for the maximum is the backoff itself, if that is set.
        Optional.ofNullable(overrides.get(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG))
                .ifPresent(ms -> properties.putIfAbsent(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, ms));
        tuned.stream()
                .flatMap(group -> group.keySet().stream())
                .filter(name -> !REQUIRED.contains(name))
                .forEach(name -> properties.putIfAbsent(name, String.valueOf(defaults.get(name))));
        return properties;
    }

    private static Map<String, Object> merged(
            String bootstrapServers, String clientId, Map<String, Object> defaults, Map<String, String> overrides) {
        Map<String, Object> merged = new HashMap<>(COMMON);
        merged.putAll(defaults);
        merged.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        merged.put(CommonClientConfigs.CLIENT_ID_CONFIG, clientId);
        // A default maximum must not shorten a time that the user has set.
        MAXIMUMS.forEach((initial, maximum) -> {
            String ms = overrides.getOrDefault(initial, "").strip();
            if (ms.matches("\\d{1,18}") && Long.parseLong(ms) > Long.parseLong(String.valueOf(COMMON.get(maximum)))) {
                merged.put(maximum, ms);
            }
        });
        merged.putAll(overrides);
        return merged;
    }
}
