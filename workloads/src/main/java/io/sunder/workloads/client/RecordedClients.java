package io.sunder.workloads.client;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.workloads.client.ClientErrors.Attempts;
import io.sunder.workloads.client.RecordedConsumer.Mistake;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Opens the clients of a workload on one cluster, each under an id of its own. Whatever they do is recorded: the invocation before
 * it is sent, the completion after. Thread-safe.
 */
public final class RecordedClients {
    /** Opens clients. Each call opens a new one, which the caller closes. Keys and values are bytes. */
    public interface KafkaClients {

        /**
         * Opens a producer; it need not have connected when this returns.
         *
         * @throws org.apache.kafka.common.KafkaException where the properties are invalid
         */
        ProducerClient producer(Map<String, Object> properties);

        /**
         * Opens a consumer; it need not have connected when this returns.
         *
         * @throws org.apache.kafka.common.KafkaException where the properties are invalid
         */
        ConsumerClient consumer(Map<String, Object> properties);

        /**
         * Opens a member of a share group; it need not have connected when this returns.
         *
         * @throws org.apache.kafka.common.KafkaException where the properties are invalid
         */
        ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties);

        /** Opens a transactional producer, and the member of a group whose offsets it commits. */
        default ClientPair transactor(Map<String, Object> producer, Map<String, Object> consumer) {
            return new ClientPair(producer(producer), consumer(consumer));
        }

        /** Opens the consumer of the final read. */
        default ConsumerClient finalReader(Map<String, Object> properties) {
            return consumer(properties);
        }

        /** Real clients, over the network. */
        static KafkaClients network() {
            return new KafkaClients() {
                @Override
                public ProducerClient producer(Map<String, Object> properties) {
                    return ProducerClient.of(SenderBrake.fitted(
                            new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())));
                }

                @Override
                public ConsumerClient consumer(Map<String, Object> properties) {
                    return ConsumerClient.of(
                            new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer()));
                }

                @Override
                public ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> properties) {
                    return new KafkaShareConsumer<>(
                            properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
                }
            };
        }
    }

    /** The two clients of a transactor. */
    public record ClientPair(ProducerClient producer, ConsumerClient consumer) {}

    private final KafkaClients kafka;
    private final String bootstrapServers;
    private final Map<String, String> producerProperties;
    private final Map<String, String> consumerProperties;
    private final Recording recording;
    private final AtomicInteger nextClient = new AtomicInteger(1);

    /**
     * Opens none yet.
     *
     * @param bootstrapServers {@code host:port,...} as clients take it
     * @param producerProperties override {@link ClientDefaults} for producers
     * @param consumerProperties override {@link ClientDefaults} for consumers
     */
    public RecordedClients(
            KafkaClients kafka,
            String bootstrapServers,
            Map<String, String> producerProperties,
            Map<String, String> consumerProperties,
            Recording recording) {
        this.kafka = kafka;
        this.bootstrapServers = bootstrapServers;
        this.producerProperties = Map.copyOf(producerProperties);
        this.consumerProperties = Map.copyOf(consumerProperties);
        this.recording = recording;
    }

    /**
     * A producer.
     *
     * @param acks what it waits for, where producers differ in that
     * @param inFlight how many sends may be in flight
     * @param written records of the keys that it writes; the first ones of the recording's
     */
    public ProducerSession producer(Optional<Acks> acks, int inFlight, WorkloadRecords written) {
        Map<String, Object> properties =
                ClientDefaults.producer(bootstrapServers, id("producer"), producerProperties, acks);
        Object retries = properties.getOrDefault(ProducerConfig.RETRIES_CONFIG, Integer.MAX_VALUE);
        Attempts attempts = "0".equals(retries.toString().trim()) ? Attempts.ONE : Attempts.SEVERAL;
        return new ProducerSession(kafka.producer(properties), recording, written, inFlight, attempts, acks);
    }

    /**
     * A transactional producer with its consumer.
     *
     * @param n the same for each session that takes the place of another
     * @param consumed records of the keys that it polls
     * @param mistake one that it makes on purpose
     */
    public TransactionSession transactor(int n, WorkloadRecords consumed, Optional<Mistake> mistake) {
        ClientPair pair = kafka.transactor(
                ClientDefaults.transactional(
                        bootstrapServers, id("transactor"), "sunder-transactor-" + n, producerProperties),
                ClientDefaults.member(bootstrapServers, id("transactor"), consumerProperties));
        return new TransactionSession(
                pair.producer(), new RecordedConsumer(pair.consumer(), recording, consumed), mistake, recording);
    }

    /** The consumer of the final read. */
    public RecordedConsumer finalReader(WorkloadRecords read) {
        Map<String, Object> properties =
                ClientDefaults.consumer(bootstrapServers, id("final"), consumerProperties, Optional.empty());
        return new RecordedConsumer(kafka.finalReader(properties), recording, read);
    }

    /**
     * A consumer outside of groups.
     *
     * @param role what it does, for its id
     * @param rack where it stands
     */
    public RecordedConsumer consumer(String role, Optional<String> rack, WorkloadRecords read) {
        return recorded(ClientDefaults.consumer(bootstrapServers, id(role), consumerProperties, rack), read);
    }

    /** A consumer that can join the workload's group. */
    public RecordedConsumer member(String role, WorkloadRecords read) {
        return recorded(ClientDefaults.member(bootstrapServers, id(role), consumerProperties), read);
    }

    /** A consumer that can join the workload's share group. */
    public RecordedShareConsumer sharer() {
        return new RecordedShareConsumer(
                kafka.shareConsumer(ClientDefaults.sharing(bootstrapServers, id("sharer"), consumerProperties)),
                ClientDefaults.group(consumerProperties),
                recording);
    }

    private RecordedConsumer recorded(Map<String, Object> properties, WorkloadRecords read) {
        return new RecordedConsumer(kafka.consumer(properties), recording, read);
    }

    private String id(String role) {
        return "sunder-" + role + "-" + nextClient.getAndIncrement();
    }
}
