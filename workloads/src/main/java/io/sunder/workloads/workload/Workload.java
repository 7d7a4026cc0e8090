package io.sunder.workloads.workload;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.RecordedClients;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import io.sunder.workloads.client.WorkloadRecords;
import io.sunder.workloads.workload.SendingWorker.Pacer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * What the clients of a run do. All workloads have producers that append unique values to partitions, clients that ask for end
 * offsets, readers of each broker's own logs, and a complete read at the end. Each says what it has besides: its settings, its
 * consumers, what it needs of the cluster and what it changes in the contract.
 *
 * <p>A new workload is one class and its line in {@link #all()}, from which {@code docs/reference/workloads.md} is generated.
 */
public abstract class Workload {
    public static final Setting<Integer> PRODUCERS = Setting.number("producers", 4, 0, 1_000, "number of producers");

    public static final Setting<Integer> IN_FLIGHT = Setting.number(
            "in-flight", 4, 1, 10_000, "sends in flight per producer; each is a logical client in the history");

    public static final Setting<Integer> CONSUMERS =
            Setting.number("consumers", 3, 0, 1_000, "consumers that read during the faults");

    public static final Setting<Integer> END_OFFSET_READERS =
            Setting.number("end-offset-readers", 1, 0, 1_000, "clients that ask for end offsets");

    public static final Setting<Integer> RATE = Setting.number(
            "rate", 500, 0, 10_000_000, "sends per second of all producers together, at most; 0 means no limit");

    static final Setting<Integer> RECORD_SIZE =
            Setting.number("record-size", 100, Long.BYTES, 16 * 1024 * 1024, "bytes of a record's value");

    public static final Setting<Map<String, String>> PRODUCER = Setting.properties(
            "producer", Setting.Source::producerProperties, "client properties of producers, by Kafka's names");

    public static final Setting<Map<String, String>> CONSUMER = Setting.properties(
            "consumer", Setting.Source::consumerProperties, "client properties of consumers, by Kafka's names");

    public static final Setting<List<Acks>> PRODUCER_ACKS = Setting.words(
            "producer-acks",
            "acks",
            List.of(Acks.values()),
            Acks::json,
            "as in [all, 1]; producers get their acks from it in turn",
            "a list of `acks`, which the producers get in turn");

    public static final Setting<Integer> RECORD_KEYS = Setting.numberOrNone(
            "record-keys",
            1_000_000,
            "how many different keys records have; without it none, or 50 where a topic is compacted");

    public static final Setting<String> CLIENT = Setting.text(
            "client",
            "java",
            "`java` (built in; the default), `java:VERSION` of kafka-clients, or the command of a [client program](client-protocol.md)");

    private static final List<Setting<?>> COMMON = List.of(
            CLIENT,
            PRODUCERS,
            IN_FLIGHT,
            CONSUMERS,
            END_OFFSET_READERS,
            RATE,
            RECORD_SIZE,
            PRODUCER,
            CONSUMER,
            PRODUCER_ACKS,
            RECORD_KEYS);

    private final String name;
    private final String about;
    private final List<Setting<?>> settings;

    /** What the generators of a run share. */
    record Context(
            WorkloadSettings settings,
            RecordedClients clients,
            WorkloadRecords records,
            List<String> racks,
            Pacer pacer,
            AtomicLong nextValue,
            Clock clock,
            long seed) {
        <T> T get(Setting<T> setting) {
            return settings.get(setting);
        }
    }

    /** Holds them apart from this class, which they extend. */
    private static final class Registered {
        private static final List<Workload> WORKLOADS = List.of(
                new LogWorkload(),
                new TxnWorkload(),
                new GroupWorkload(),
                new ShareWorkload(),
                new FollowerReadWorkload());
    }

    /**
     * A workload.
     *
     * @param about what its clients do, in one line
     * @param own the settings that only some workloads have
     */
    Workload(String name, String about, Setting<?>... own) {
        this.name = name;
        this.about = about;
        this.settings = Stream.concat(COMMON.stream(), Stream.of(own)).toList();
    }

    /** All that there are; a scenario that names none has the first. */
    public static List<Workload> all() {
        return Registered.WORKLOADS;
    }

    /** As scenarios write it. */
    public final String name() {
        return name;
    }

    /** What its clients do, in one line. */
    public final String about() {
        return about;
    }

    /** All its settings, in the order in which they are written. */
    public final List<Setting<?>> settings() {
        return settings;
    }

    /** What it needs brokers to have besides logs and groups, such as {@code transactions}, if anything. */
    public Optional<String> feature() {
        return Optional.empty();
    }

    /** Whether it asks for more than the protocol of client programs has. */
    public boolean needsBuiltInClient() {
        return false;
    }

    /** Topics of the coordinators that it has to do with; they come into being when it first asks for one. */
    public List<String> coordinatorTopics() {
        return List.of();
    }

    /** Settings of its group that clients can't bring along. */
    public Map<String, String> groupSettings() {
        return Map.of();
    }

    /** The mistake that its clients make on purpose, if they do. */
    public Optional<Mistake> mistake(WorkloadSettings given) {
        return Optional.empty();
    }

    /** How its clients get the partitions that they read. */
    Assignment assignment() {
        return Assignment.ASSIGN;
    }

    /**
     * The rack that a consumer says it stands in.
     *
     * @param racks the rack of each broker, empty for none
     * @param consumer its number, from 0
     */
    Optional<String> rack(List<String> racks, int consumer) {
        return Optional.empty();
    }

    /** What its producers write; the first ones of all records. */
    WorkloadRecords written(WorkloadRecords all) {
        return all;
    }

    /** How long a reader of a broker's own logs rests at least. */
    Duration replicaInterval() {
        return Duration.ofSeconds(2);
    }

    /** The n-th of its consumers, counted from 0. */
    abstract ReaderWorker<?> consumer(Context run, int n);

    /** Clients that write, besides the producers. */
    List<SendingWorker> transactors(Context run) {
        return List.of();
    }
}
