package io.sunder.histories.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.Contract.RetentionLimits;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts a {@link Contract} to and from the JSON object that histories and verdicts contain. */
public final class ContractJson {
    /** The field under which {@link #parseFields} returns the fields of single topics. */
    public static final String TOPICS = "topics";

    static final String ORDERED_SENDS = "ordered-sends";
    static final String RESETS_TO_EARLIEST = "resets-to-earliest";
    static final String DELIVERY_COUNT_LIMIT = "delivery-count-limit";

    static final String FLUSH_MESSAGES = "flush-messages";
    private static final String RETENTION_MS = "retention-ms";
    private static final String RETENTION_BYTES = "retention-bytes";
    private static final String MAX_RECORD_BYTES = "max-record-bytes";
    private static final String DELETE_RETENTION_MS = "delete-retention-ms";
    private static final String MIN_COMPACTION_LAG_MS = "min-compaction-lag-ms";
    private static final String PRODUCER_ID_EXPIRATION_MS = "producer-id-expiration-ms";
    private static final String OFFSETS_RETENTION_MS = "offsets-retention-ms";
    /** The fields that only a compacted topic has. */
    static final List<String> COMPACTION_FIELDS = List.of(DELETE_RETENTION_MS, MIN_COMPACTION_LAG_MS);

    private static final RetentionLimits NO_LIMITS = new RetentionLimits(
            RetentionLimits.NO_LIMIT, RetentionLimits.NO_LIMIT, RetentionLimits.DEFAULT_MAX_RECORD_BYTES);

    /** The fields by the names of the Kafka settings that they stand for. */
    public static final SortedMap<String, String> KAFKA_NAMES =
            Collections.unmodifiableSortedMap(new TreeMap<>(Map.ofEntries(
                    Map.entry("enable.idempotence", "idempotence"),
                    Map.entry("isolation.level", "isolation"),
                    Map.entry("unclean.leader.election.enable", "unclean-leader-election"),
                    Map.entry("min.insync.replicas", "min-insync-replicas"),
                    Map.entry("replication.factor", "replication-factor"),
                    Map.entry("cleanup.policy", "cleanup-policy"),
                    Map.entry("flush.messages", FLUSH_MESSAGES),
                    Map.entry("retention.ms", RETENTION_MS),
                    Map.entry("retention.bytes", RETENTION_BYTES),
                    Map.entry("delete.retention.ms", DELETE_RETENTION_MS),
                    Map.entry("min.compaction.lag.ms", MIN_COMPACTION_LAG_MS),
                    Map.entry("producer.id.expiration.ms", PRODUCER_ID_EXPIRATION_MS))));

    /** A value of each field. */
    private static final ObjectNode ALL_FIELDS = allFields();

    private ContractJson() {}

    /** Returns Kafka's name of the setting that a field stands for, and any other name unchanged. */
    public static String kafkaName(String field) {
        return KAFKA_NAMES.entrySet().stream()
                .filter(name -> name.getValue().equals(field))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(field);
    }

    /**
     * Returns the JSON form: {@code {"acks":"all","idempotence":true,"isolation":"read_committed",
     * "unclean-leader-election":false,"min-insync-replicas":2,"replication-factor":3,"cleanup-policy":"delete",
     * "retention":"unlimited","assignment":"assign","follower-reads":false,"retries":true,
     * "eligible-leader-replicas":true}}. Known retention settings add {@code retention-ms}, {@code retention-bytes} and
     * {@code max-record-bytes}. {@code ordered-sends} is present only if it is false, and {@code resets-to-earliest} if
     * it is true. A compacted topic has {@code delete-retention-ms} and {@code min-compaction-lag-ms}. The other
     * {@link Lifetimes}, {@code delivery-count-limit} and {@code flush-messages} are present if they differ from
     * Kafka's defaults, and each {@link ClientTrait} if it is true.
     */
    public static ObjectNode write(Contract contract) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("acks", contract.acks().json());
        node.put("idempotence", contract.idempotence());
        node.put("isolation", contract.isolation().json());
        node.put("unclean-leader-election", contract.uncleanLeaderElection());
        node.put("min-insync-replicas", contract.minInsyncReplicas());
        node.put("replication-factor", contract.replicationFactor());
        node.put("cleanup-policy", contract.cleanupPolicy().json());
        node.put("retention", contract.retention().json());
        node.put("assignment", contract.assignment().json());
        node.put("follower-reads", contract.followerReads());
        node.put("retries", contract.retries());
        node.put("eligible-leader-replicas", contract.eligibleLeaderReplicas());
        contract.retentionLimits().ifPresent(limits -> write(limits, node));
        if (contract.resetsToEarliest()) {
            node.put(RESETS_TO_EARLIEST, true);
        }
        if (contract.deliveryCountLimit() != Contract.DEFAULT_DELIVERY_COUNT_LIMIT) {
            node.put(DELIVERY_COUNT_LIMIT, contract.deliveryCountLimit());
        }
        if (contract.flushMessages() != Contract.NEVER_FLUSHED) {
            node.put(FLUSH_MESSAGES, contract.flushMessages());
        }
        if (!contract.orderedSends()) {
            node.put(ORDERED_SENDS, false);
        }
        Stream.of(ClientTrait.values()).filter(contract::has).forEach(trait -> node.put(trait.json(), true));
        write(contract.lifetimes(), node);
        if (contract.cleanupPolicy() != CleanupPolicy.COMPACT) {
            node.remove(COMPACTION_FIELDS);
        }
        if (contract.lifetimes().withCompaction(0, 0).equals(Lifetimes.DEFAULT)) {
            node.remove(List.of(PRODUCER_ID_EXPIRATION_MS, OFFSETS_RETENTION_MS));
        }
        return node;
    }

    static ObjectNode write(Lifetimes lifetimes, ObjectNode node) {
        return node.put(DELETE_RETENTION_MS, lifetimes.tombstoneMs())
                .put(MIN_COMPACTION_LAG_MS, lifetimes.uncompactedMs())
                .put(PRODUCER_ID_EXPIRATION_MS, lifetimes.producerIdMs())
                .put(OFFSETS_RETENTION_MS, lifetimes.committedOffsetMs());
    }

    private static void write(RetentionLimits limits, ObjectNode node) {
        node.put(RETENTION_MS, limits.retentionMs());
        node.put(RETENTION_BYTES, limits.retentionBytes());
        node.put(MAX_RECORD_BYTES, limits.maxRecordBytes());
    }

    /**
     * Reads a contract from JSON. Missing fields take default values, so an override can list only what it changes.
     *
     * @param written a JSON object, whose fields may have the {@link #KAFKA_NAMES} of their settings
     * @param defaults supplies the values of missing fields
     * @throws IllegalArgumentException if a field is unknown or invalid; the message names it and what is valid
     */
    public static Contract read(JsonNode written, Contract defaults) {
        JsonNode node = normalized(written);
        RecordRetention impliedRetention = hasRetentionSetting(node) ? RecordRetention.LIMITED : defaults.retention();
        return new Contract(
                choice(node, "acks", Acks.values(), Acks::json, defaults.acks()),
                flag(node, "idempotence", defaults.idempotence()),
                choice(node, "isolation", Isolation.values(), Isolation::json, defaults.isolation()),
                flag(node, "unclean-leader-election", defaults.uncleanLeaderElection()),
                count(node, "min-insync-replicas", defaults.minInsyncReplicas()),
                count(node, "replication-factor", defaults.replicationFactor()),
                choice(node, "cleanup-policy", CleanupPolicy.values(), CleanupPolicy::json, defaults.cleanupPolicy()),
                choice(node, "retention", RecordRetention.values(), RecordRetention::json, impliedRetention),
                choice(node, "assignment", Assignment.values(), Assignment::json, defaults.assignment()),
                flag(node, "follower-reads", defaults.followerReads()),
                flag(node, "retries", defaults.retries()),
                flag(node, "eligible-leader-replicas", defaults.eligibleLeaderReplicas()),
                retentionLimits(node, defaults.retentionLimits()),
                flag(node, ORDERED_SENDS, defaults.orderedSends()),
                lifetimes(node, defaults.lifetimes()),
                flag(node, RESETS_TO_EARLIEST, defaults.resetsToEarliest()),
                count(node, DELIVERY_COUNT_LIMIT, defaults.deliveryCountLimit()),
                number(node, FLUSH_MESSAGES, defaults.flushMessages()),
                Stream.of(ClientTrait.values())
                        .filter(trait -> flag(node, trait.json(), defaults.has(trait)))
                        .collect(Collectors.toSet()));
    }

    /**
     * Returns the fields under their own names. Values may be written as Kafka prints them, such as {@code "2"}.
     *
     * @throws IllegalArgumentException if a field is unknown, or is given under both of its names
     */
    static ObjectNode normalized(JsonNode written) {
        if (!written.isObject()) {
            throw new IllegalArgumentException("a contract must be a JSON object, found " + written);
        }
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        written.forEachEntry((name, value) -> {
            String field = KAFKA_NAMES.getOrDefault(name, name);
            JsonNode example = requireField(field);
            boolean fromKafka = !field.equals(name) || field.equals("acks");
            if (node.replace(field, fromKafka && value.isValueNode() ? parse(field, value.asString(), example) : value)
                    != null) {
                throw new IllegalArgumentException("contract field " + field + " is given twice, once by Kafka's name");
            }
        });
        return node;
    }

    private static Lifetimes lifetimes(JsonNode node, Lifetimes defaults) {
        return new Lifetimes(
                number(node, DELETE_RETENTION_MS, defaults.tombstoneMs()),
                number(node, MIN_COMPACTION_LAG_MS, defaults.uncompactedMs()),
                number(node, PRODUCER_ID_EXPIRATION_MS, defaults.producerIdMs()),
                number(node, OFFSETS_RETENTION_MS, defaults.committedOffsetMs()));
    }

    private static boolean hasRetentionSetting(JsonNode node) {
        return node.has(RETENTION_MS) || node.has(RETENTION_BYTES);
    }

    private static Optional<RetentionLimits> retentionLimits(JsonNode node, Optional<RetentionLimits> defaults) {
        RetentionLimits inherited = defaults.orElse(NO_LIMITS);
        RetentionLimits limits = new RetentionLimits(
                number(node, RETENTION_MS, inherited.retentionMs()),
                number(node, RETENTION_BYTES, inherited.retentionBytes()),
                number(node, MAX_RECORD_BYTES, inherited.maxRecordBytes()));
        return hasRetentionSetting(node) || defaults.isPresent() ? Optional.of(limits) : Optional.empty();
    }

    private static <E extends Enum<E>> E choice(
            JsonNode node, String field, E[] choices, Function<E, String> json, E otherwise) {
        JsonNode found = node.get(field);
        if (found == null) {
            return otherwise;
        }
        for (E choice : choices) {
            if (found.isValueNode() && json.apply(choice).equals(found.asString())) {
                return choice;
            }
        }
        String known = Arrays.stream(choices).map(json).collect(Collectors.joining(", "));
        throw new IllegalArgumentException("contract field " + field + " must be one of " + known + ", found " + found);
    }

    private static boolean flag(JsonNode node, String field, boolean otherwise) {
        return node.has(field) ? value(node, field, Boolean.class) : otherwise;
    }

    private static int count(JsonNode node, String field, int otherwise) {
        return node.has(field) ? value(node, field, Integer.class) : otherwise;
    }

    private static long number(JsonNode node, String field, long otherwise) {
        return node.has(field) ? value(node, field, Long.class) : otherwise;
    }

    private static <T> T value(JsonNode node, String field, Class<T> type) {
        try {
            return StrictJson.read(node.path(field), "contract field " + field, type);
        } catch (MalformedEventException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Converts contract fields, or the {@link #KAFKA_NAMES} of their settings, from text to JSON. A field named
     * {@code TOPIC:FIELD} applies to one topic, and is returned as {@code {"topics":{"TOPIC":{"FIELD":...}}}}.
     *
     * @throws IllegalArgumentException if a field is unknown or its value is invalid
     */
    public static ObjectNode parseFields(Map<String, String> fields) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        fields.forEach((name, value) -> {
            int colon = name.indexOf(':');
            ObjectNode owner =
                    colon < 1 ? node : node.withObjectProperty(TOPICS).withObjectProperty(name.substring(0, colon));
            String written = colon < 1 ? name : name.substring(colon + 1);
            String field = KAFKA_NAMES.getOrDefault(written, written);
            owner.set(field, parse(field, value, requireField(field)));
            read(owner.deepCopy().retain(field), Contract.strictest());
        });
        return node;
    }

    /** Returns the contract of all topics from the result of {@link #parseFields}. */
    public static Contract ofAllTopics(ObjectNode fields) {
        return read(fields.deepCopy().without(TOPICS), Contract.strictest());
    }

    /** Returns the names of all fields of a contract. */
    public static List<String> fieldNames() {
        return List.copyOf(ALL_FIELDS.propertyNames());
    }

    private static ObjectNode allFields() {
        ObjectNode all = write(Contract.strictest())
                .put(ORDERED_SENDS, true)
                .put(RESETS_TO_EARLIEST, true)
                .put(FLUSH_MESSAGES, Contract.NEVER_FLUSHED)
                .put(DELIVERY_COUNT_LIMIT, Contract.DEFAULT_DELIVERY_COUNT_LIMIT);
        Stream.of(ClientTrait.values()).forEach(trait -> all.put(trait.json(), true));
        write(NO_LIMITS, all);
        return write(Lifetimes.DEFAULT, all);
    }

    /**
     * Returns a value of a field's type.
     *
     * @throws IllegalArgumentException if a contract has no such field
     */
    private static JsonNode requireField(String field) {
        if (!ALL_FIELDS.has(field)) {
            List<String> names = Stream.concat(fieldNames().stream(), KAFKA_NAMES.keySet().stream())
                    .toList();
            throw new IllegalArgumentException(
                    "a contract has no field '" + field + "'; " + Suggestion.orAll(field, names));
        }
        return ALL_FIELDS.get(field);
    }

    /** Converts a text to the type of an example. An invalid one stays a text, which {@link #read} rejects. */
    private static JsonNode parse(String field, String value, JsonNode example) {
        if (example.isBoolean() && (value.equals("true") || value.equals("false"))) {
            return JsonNodeFactory.instance.booleanNode(value.equals("true"));
        } else if (example.isNumber() && value.matches("-?\\d{1,18}|" + Long.MAX_VALUE)) {
            return JsonNodeFactory.instance.numberNode(Long.parseLong(value));
        }
        return JsonNodeFactory.instance.stringNode(field.equals("acks") && value.equals("-1") ? "all" : value);
    }

    public static String jsonName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
