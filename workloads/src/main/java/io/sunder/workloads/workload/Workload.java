package io.sunder.workloads.workload;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.WorkloadWitness;
import io.sunder.workloads.client.ClientProgress;
import io.sunder.workloads.client.ClientRole;
import io.sunder.workloads.client.RecordedClients;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Defines what the clients of a run do. Every workload has producers that append unique values, end-offset readers,
 * readers of each broker's local logs, and a final read. A subclass adds its settings, its consumers, its requirements
 * on the cluster and its effect on the contract.
 *
 * <p>To add a workload, write a subclass and list it in {@link #all()}, from which the table of settings in
 * {@code docs/reference/scenarios.md} is generated.
 */
public abstract class Workload {
    public static final Setting<Integer> PRODUCERS = Setting.number("producers", 4, 0, 1_000, "number of producers");

    public static final Setting<Integer> IN_FLIGHT = Setting.numberOrNone(
            "in-flight",
            10_000,
            "sends in flight at which a producer waits, so that the rate falls; default: [none](#the-rate)");

    public static final Setting<Integer> CONSUMERS =
            Setting.number("consumers", 3, 0, 1_000, "consumers that read during the faults");

    public static final Setting<Integer> END_OFFSET_READERS =
            Setting.number("end-offset-readers", 1, 0, 1_000, "clients that request end offsets");

    public static final Setting<Integer> RATE = Setting.number(
            "rate", 500, 0, 10_000_000, "sends per second of all producers together; 0 means as many as possible");

    public static final Setting<Integer> RECORD_SIZE =
            Setting.number("record-size", 100, Long.BYTES, 16 * 1024 * 1024, "size of a record's value in bytes");
    public static final Setting<Integer> MAX_RECORD_SIZE = Setting.numberOrNone(
            "max-record-size", 16 * 1024 * 1024, "makes `record-size` the minimum of a uniform range of sizes");
    public static final Setting<Integer> RANDOM_PERCENT =
            Setting.number("random-percent", 50, 0, 100, "share of a record's value that cannot be compressed");
    public static final Setting<Integer> CONSUMER_RATE = Setting.numberOrNone(
            "consumer-rate",
            10_000_000,
            "records per second that each consumer processes until the final recovery; default: all");
    public static final Setting<Duration> CONSUMER_START = Setting.durationOrNone(
            "consumer-start", "time at which the consumers start, with a backlog; at the latest, the final recovery");

    public static final Setting<Map<String, String>> PRODUCER =
            Setting.properties("producer", Setting.Source::producerProperties, "Kafka producer properties");

    public static final Setting<Map<String, String>> CONSUMER =
            Setting.properties("consumer", Setting.Source::consumerProperties, "Kafka consumer properties");

    public static final Setting<List<Acks>> PRODUCER_ACKS = Setting.keywords(
            "producer-acks",
            "acks",
            List.of(Acks.values()),
            Acks::json,
            "a list of `acks` values, assigned to producers round-robin");

    public static final Setting<Integer> RECORD_KEYS = Setting.numberOrNone(
            "record-keys", 1_000_000, "number of distinct record keys; default: none, or 50 in a compacted topic");

    public static final Setting<Integer> TOMBSTONE_PERCENT = Setting.numberOrNone(
            "tombstone-percent", 100, "percentage of the records with a key that delete it; default: none");

    public static final Setting<Integer> SENDS_PER_FLUSH = Setting.numberOrNone(
            "sends-per-flush", 1_000_000, "sends after which a producer calls `flush()`; default: never");

    public static final Setting<Integer> METADATA_RATE = Setting.numberOrNone(
            "metadata-rate",
            1_000,
            "keys per second to create in the [cluster's metadata](../extensions/kafka-faults/README.md#the-metadata-workload); default: none");
    public static final Setting<Integer> IDLE_PARTITIONS = Setting.numberOrNone(
            "idle-partitions",
            1_000,
            "partitions that no client uses, led by the brokers in turn and fetched by all others; default: none");
    public static final Setting<String> CLIENT = Setting.text(
            "client",
            "java",
            "`java` (built in; the default), [`java:VERSION` or `java:target`](#the-java-client), or the command of a [client program](../more/client-libraries.md#client-program-protocol)");

    public static final Setting<ClientGroups> CLIENT_GROUPS = new Setting<>(
            "client-groups",
            ClientGroups.NONE,
            "named [groups of clients](faults.md#client-groups) that have links of their own",
            Setting.Source::clientGroups,
            groups -> groups.sizes().isEmpty() ? Optional.empty() : Optional.of(groups.sizes()));

    private static final List<Setting<?>> COMMON = List.of(
            CLIENT,
            PRODUCERS,
            IN_FLIGHT,
            CONSUMERS,
            END_OFFSET_READERS,
            RATE,
            RECORD_SIZE,
            MAX_RECORD_SIZE,
            RANDOM_PERCENT,
            CONSUMER_RATE,
            CONSUMER_START,
            PRODUCER,
            CONSUMER,
            PRODUCER_ACKS,
            RECORD_KEYS,
            TOMBSTONE_PERCENT,
            SENDS_PER_FLUSH,
            METADATA_RATE,
            IDLE_PARTITIONS,
            CLIENT_GROUPS);

    private final String name;
    private final String description;
    private final List<Setting<?>> settings;

    /** The state shared by the workers of a run. */
    record Context(
            WorkloadSettings settings,
            RecordedClients clients,
            WorkloadRecords records,
            List<String> racks,
            Pacer pacer,
            ClientProgress progress,
            AtomicLong nextValue,
            Clock clock,
            long seed) {
        <T> T get(Setting<T> setting) {
            return settings.get(setting);
        }

        /** Returns the context of the worker of a kind with an index, which uses the links of its group. */
        Context of(Setting<Integer> kind, int index) {
            RecordedClients placed = get(CLIENT_GROUPS)
                    .of(kind.key(), index)
                    .map(clients::inGroup)
                    .orElse(clients);
            return new Context(settings, placed, records, racks, pacer, progress, nextValue, clock, seed);
        }
    }

    /** Holds the instances. Creating subclasses in this class's static initializer could deadlock class loading. */
    private static final class Registered {
        private static final List<Workload> WORKLOADS = List.of(
                new LogWorkload(),
                new TxnWorkload(),
                new GroupWorkload(),
                new ShareWorkload(),
                new FollowerReadWorkload());
    }

    /** Creates a workload that has the {@code additional} settings besides the common ones. */
    Workload(String name, String description, Setting<?>... additional) {
        this(
                name,
                description,
                Stream.concat(COMMON.stream(), Stream.of(additional)).toList());
    }

    /** Creates a workload that has only the given settings. */
    Workload(String name, String description, List<Setting<?>> settings) {
        this.name = name;
        this.description = description;
        this.settings = settings;
    }

    /** Returns the workloads that need no extension. The first is the default. */
    public static List<Workload> all() {
        return Registered.WORKLOADS;
    }

    /** Returns the workload of a scenario that names none. */
    public static Workload byDefault() {
        return all().get(0);
    }

    /** Returns the name used in scenarios. */
    public final String name() {
        return name;
    }

    /**
     * Returns what a valid run must have exercised, besides the acknowledged sends and the polls that all runs need.
     */
    public abstract Optional<WorkloadWitness> witness();

    /** Returns a one-line description. */
    public final String description() {
        return description;
    }

    /** Returns all settings in the order in which they are written. */
    public final List<Setting<?>> settings() {
        return settings;
    }

    /** Returns the API that the brokers must support besides those of logs and groups, if any. */
    public Optional<ApiKeys> requiredApi() {
        return Optional.empty();
    }

    /** Returns whether the workload needs a share consumer, which client programs and old releases lack. */
    public boolean needsShareConsumer() {
        return false;
    }

    /** Returns the internal topics of the coordinators that the workload uses. Brokers create them on first use. */
    public List<String> coordinatorTopics() {
        return List.of();
    }

    /** Returns group configuration that must be set on the cluster, because clients cannot set it. */
    public Map<String, String> groupSettings() {
        return Map.of();
    }

    /** Returns the deliberate mistake that the clients make, if any. */
    public Optional<Mistake> mistake(WorkloadSettings configured) {
        return Optional.empty();
    }

    /** Returns whether the workload consumes in transactions, and seeks back to the input of one that aborts. */
    boolean rewindsAfterAbort(WorkloadSettings configured) {
        return false;
    }

    /** Returns the defaults that differ from those of the settings. */
    Map<Setting<?>, Object> defaults() {
        return Map.of();
    }

    /** Returns the consumer properties that differ from {@link io.sunder.workloads.client.ClientDefaults}. */
    Map<String, String> consumerDefaults() {
        return Map.of();
    }

    /** Returns how consumers get their partitions. */
    Assignment assignment() {
        return Assignment.ASSIGN;
    }

    /** Returns the {@code client.rack} of the consumer with an index, given each broker's rack or an empty string. */
    Optional<String> rack(List<String> racks, int consumer) {
        return Optional.empty();
    }

    /** Returns the partitions that the producers write, which are a prefix of {@code all}. */
    WorkloadRecords written(WorkloadRecords all) {
        return all;
    }

    /** Returns the minimum pause between reads of a broker's local logs. */
    Duration replicaInterval() {
        return Duration.ofSeconds(2);
    }

    /** Returns the role of the clients that {@link #consumer} opens. */
    ClientRole consumerRole() {
        return ClientRole.CONSUMER;
    }

    /** Creates the consumer with index {@code n}, counted from 0. */
    abstract ReaderWorker<?> consumer(Context run, int n);

    /** Creates the senders other than the plain producers. */
    List<SendingWorker> transactors(Context run) {
        return List.of();
    }
}
