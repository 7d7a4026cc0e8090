package io.sunder.workloads.client;

import io.sunder.histories.history.ClientGroupNames;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.write.HistoryRecorder.ProducerInfo;
import io.sunder.workloads.client.ClientErrors.Attempts;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Opens the clients of a workload, each with a unique client id. Every operation is recorded: the invocation before it
 * is sent, and the completion afterwards. Thread-safe.
 */
public final class RecordedClients {
    /**
     * A factory of clients with byte-array keys and values. Each call opens a new client, which may connect lazily and
     * which the caller must close. Invalid properties cause a {@link org.apache.kafka.common.KafkaException}.
     */
    public interface KafkaClients {

        ProducerClient producer(Map<String, Object> properties);

        ConsumerClient consumer(Map<String, Object> properties);

        ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties);

        /** Opens a transactional producer and the group member whose offsets it commits. */
        default ClientPair transactor(Map<String, Object> producer, Map<String, Object> consumer) {
            return new ClientPair(producer(producer), consumer(consumer));
        }

        /** Opens the consumer for the final read. */
        default ConsumerClient finalReader(Map<String, Object> properties) {
            return consumer(properties);
        }

        /** Returns a factory of real Kafka clients. */
        static KafkaClients network() {
            return network(PollRate.FULL);
        }

        /** Returns a factory of real Kafka clients for a run with many partitions. */
        static KafkaClients network(PollRate rate) {
            return new KafkaClients() {
                @Override
                public ProducerClient producer(Map<String, Object> properties) {
                    return ProducerClient.of(SenderBrake.install(
                            new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer()),
                            rate.slowdown()));
                }

                @Override
                public ConsumerClient consumer(Map<String, Object> properties) {
                    return ConsumerClient.of(
                            new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer()),
                            properties);
                }

                @Override
                public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties) {
                    return new KafkaShareConsumer<>(
                            properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
                }
            };
        }
    }

    /** The producer and the consumer of a transactor. */
    public record ClientPair(ProducerClient producer, ConsumerClient consumer) {}

    private final KafkaClients kafka;
    private final String bootstrapServers;
    private final Map<String, String> producerProperties;
    private final Map<String, String> consumerProperties;
    private final RunNames names;
    private final Recording recording;
    private final AtomicInteger nextClient;
    private final Map<String, String> groupServers;
    private final String idSuffix;

    /**
     * Creates the factory without opening a client.
     *
     * @param bootstrapServers a list of the form {@code host:port,...}
     * @param producerProperties overrides of {@link ClientDefaults} for producers
     * @param consumerProperties overrides of {@link ClientDefaults} for consumers
     * @param names applied to the transactional ids, and to the groups of offset sessions
     */
    public RecordedClients(
            KafkaClients kafka,
            String bootstrapServers,
            Map<String, String> producerProperties,
            Map<String, String> consumerProperties,
            RunNames names,
            Recording recording) {
        this.kafka = new WatchedClients(kafka, recording);
        this.bootstrapServers = bootstrapServers;
        this.producerProperties = Map.copyOf(producerProperties);
        this.consumerProperties = Map.copyOf(consumerProperties);
        this.names = names;
        this.recording = recording;
        this.nextClient = new AtomicInteger(1);
        this.groupServers = Map.of();
        this.idSuffix = "";
    }

    private RecordedClients(
            RecordedClients shared, Map<String, String> groupServers, String bootstrapServers, String idSuffix) {
        this.kafka = shared.kafka;
        this.bootstrapServers = bootstrapServers;
        this.producerProperties = shared.producerProperties;
        this.consumerProperties = shared.consumerProperties;
        this.names = shared.names;
        this.recording = shared.recording;
        this.nextClient = shared.nextClient;
        this.groupServers = Map.copyOf(groupServers);
        this.idSuffix = idSuffix;
    }

    /** Returns a view that knows the bootstrap servers of each client group. */
    public RecordedClients withGroups(Map<String, String> servers) {
        return new RecordedClients(this, servers, bootstrapServers, idSuffix);
    }

    /** Returns a view that opens the clients of a group. */
    public RecordedClients inGroup(String group) {
        String servers = Objects.requireNonNull(groupServers.get(group), group);
        return new RecordedClients(this, groupServers, servers, ClientGroupNames.idSuffix(group));
    }

    /**
     * Opens a producer.
     *
     * @param acks the producer's acks setting, if producers have different ones
     * @param inFlight the maximum number of sends in flight
     * @param written the partitions to write, which must be a prefix of the recording's partitions
     */
    public ProducerSession producer(Optional<Acks> acks, int inFlight, WorkloadRecords written) {
        Map<String, Object> properties =
                ClientDefaults.producer(bootstrapServers, id(ClientRole.PRODUCER), producerProperties, acks);
        Object retries = properties.getOrDefault(ProducerConfig.RETRIES_CONFIG, Integer.MAX_VALUE);
        Attempts attempts = "0".equals(retries.toString().trim()) ? Attempts.ONE : Attempts.SEVERAL;
        ProducerClient producer = kafka.producer(properties);
        // Any acks setting but "all" silently disables idempotence, so producers that differ in one differ in both.
        ProducerInfo info = new ProducerInfo(
                recording.newProducer(), acks, acks.map(any -> EffectiveContract.isIdempotent(properties)));
        return new ProducerSession(producer, recordingOf(properties), written, inFlight, attempts, info);
    }

    /**
     * Opens a transactional producer and its consumer.
     *
     * @param consumed the partitions to poll
     * @param mistake the deliberate mistake that the transactor makes, if any
     */
    public TransactionSession transactor(
            String transactionalId, MemberIdentity member, WorkloadRecords consumed, Optional<Mistake> mistake) {
        String clientId = id(ClientRole.TRANSACTOR);
        ClientPair pair = kafka.transactor(
                transactional(clientId, transactionalId),
                ClientDefaults.member(
                        bootstrapServers, id(ClientRole.TRANSACTOR), member.properties(consumerProperties)));
        return new TransactionSession(
                names.of(transactionalId),
                pair.producer(),
                new RecordedConsumer(pair.consumer(), recording.ofClient(clientId), consumed),
                mistake,
                recording);
    }

    /** Returns a producer of aborted transactions, which connects on its first use. */
    public AbortingProducer abortingProducer() {
        String clientId = id(ClientRole.ABORTER);
        return new AbortingProducer(
                () -> kafka.producer(transactional(clientId, clientId)), recording.ofClient(clientId));
    }

    /** Opens a transactional producer and a consumer for a new group, which neither of them joins. */
    public OffsetSession offsetSession(String transactionalId) {
        String clientId = id(ClientRole.COMMITTER);
        String group = names.of(ClientDefaults.group(consumerProperties) + "-" + clientId);
        Map<String, String> overrides =
                new MemberIdentity(0, Optional.of(GroupProtocol.CLASSIC)).properties(consumerProperties);
        overrides.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        ClientPair pair = kafka.transactor(
                transactional(clientId, transactionalId),
                ClientDefaults.consumer(bootstrapServers, clientId, overrides, Optional.empty()));
        return new OffsetSession(pair, names.of(transactionalId), group, recording.ofClient(clientId));
    }

    /** Returns the isolation level of the consumers. */
    public IsolationLevel isolation() {
        Object level = ClientDefaults.consumer(bootstrapServers, "", consumerProperties, Optional.empty())
                .get(ConsumerConfig.ISOLATION_LEVEL_CONFIG);
        return String.valueOf(level).trim().equalsIgnoreCase("read_committed")
                ? IsolationLevel.READ_COMMITTED
                : IsolationLevel.READ_UNCOMMITTED;
    }

    /** Opens the consumer for the final read. */
    public RecordedConsumer finalReader(WorkloadRecords read) {
        Map<String, Object> properties =
                ClientDefaults.finalReader(bootstrapServers, id(ClientRole.FINAL), consumerProperties);
        return new RecordedConsumer(kafka.finalReader(properties), recordingOf(properties), read);
    }

    /** Opens a consumer without a group. {@code role} is part of its client id, and {@code rack} its client.rack. */
    public RecordedConsumer consumer(ClientRole role, Optional<String> rack, WorkloadRecords read) {
        return recorded(ClientDefaults.consumer(bootstrapServers, id(role), consumerProperties, rack), read);
    }

    /** Opens a consumer that can join the workload's group. Unless the pause is zero, it has {@link SlowPolls}. */
    public RecordedConsumer member(MemberIdentity member, WorkloadRecords read, Duration pollPause) {
        Map<String, String> overrides = member.properties(consumerProperties);
        if (!pollPause.isZero()) {
            overrides.merge(
                    ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG, SlowPolls.class.getName(), (a, b) -> a + "," + b);
            overrides.put(SlowPolls.PAUSE_MS, Long.toString(pollPause.toMillis()));
        }
        return recorded(ClientDefaults.member(bootstrapServers, id(ClientRole.MEMBER), overrides), read);
    }

    /** Opens a consumer that can join the workload's share group. */
    public RecordedShareConsumer shareConsumer() {
        Map<String, Object> properties =
                ClientDefaults.shareConsumer(bootstrapServers, id(ClientRole.SHARER), consumerProperties);
        return new RecordedShareConsumer(
                kafka.shareConsumer(properties), ClientDefaults.group(consumerProperties), recordingOf(properties));
    }

    private Map<String, Object> transactional(String clientId, String transactionalId) {
        return ClientDefaults.transactional(bootstrapServers, clientId, names.of(transactionalId), producerProperties);
    }

    private RecordedConsumer recorded(Map<String, Object> properties, WorkloadRecords read) {
        return new RecordedConsumer(
                kafka.consumer(properties),
                recordingOf(properties),
                read,
                ClientDefaults.apiTimeout(consumerProperties));
    }

    private Recording recordingOf(Map<String, Object> properties) {
        return recording.ofClient(String.valueOf(properties.get(CommonClientConfigs.CLIENT_ID_CONFIG)));
    }

    private String id(ClientRole role) {
        return role.idPrefix() + nextClient.getAndIncrement() + idSuffix;
    }
}
