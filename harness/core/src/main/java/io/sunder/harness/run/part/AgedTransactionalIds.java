package io.sunder.harness.run.part;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.RunException;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.admin.KafkaAdministrator;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.plan.Mismatch;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.time.Clock;
import io.sunder.workloads.workload.TxnWorkload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives unused transactional ids the state that they would have after some 32,000 transactions. It appends the record
 * that a coordinator would have written to the transaction log, and elects another coordinator, which loads it.
 */
public final class AgedTransactionalIds {
    private static final Logger LOG = LoggerFactory.getLogger(AgedTransactionalIds.class);

    /** The highest epoch that a producer gets. The coordinator then assigns a new producer id. */
    private static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    /** Kafka accepts records for an internal topic only from a client with this id. */
    private static final String PRIVILEGED_CLIENT_ID = "__admin_client";

    private static final String TOPIC = Topic.TRANSACTION_STATE_TOPIC_NAME;
    private static final int TRANSACTION_TIMEOUT_MS = 10_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration BACKOFF = Duration.ofMillis(50);

    private final Admin admin;
    private final Brokers brokers;
    private final Map<String, Long> producerIds = new LinkedHashMap<>();

    /** Ages the ids of a workload with {@code epochs-left}, and notes if none has reached its last epoch. */
    public static final class Part implements RunPart {
        private static final String ID_EXPIRATION = "transactional.id.expiration.ms";

        private Optional<AgedTransactionalIds> aged = Optional.empty();

        /** A second broker loads the aged state. An id that expires would lose it. */
        @Override
        public List<Mismatch> validate(Scenario scenario, Capabilities cluster) {
            boolean possible = cluster.has(Capability.MANAGED_KAFKA)
                    && scenario.cluster().brokers() > 1
                    && scenario.cluster().properties().keySet().stream()
                            .noneMatch(name -> name.startsWith(ID_EXPIRATION));
            return possible || scenario.workload().get(TxnWorkload.EPOCHS_LEFT) == 0
                    ? List.of()
                    : List.of(new Mismatch(
                            "its 'epochs-left' needs two brokers of Apache Kafka, started by Sunder, with the default "
                                    + ID_EXPIRATION,
                            "without its epochs-left",
                            one -> one.without("workload." + TxnWorkload.EPOCHS_LEFT.key())));
        }

        @Override
        public void prepare(Scenario scenario, ClusterAdmin admin) throws InterruptedException {
            List<String> ids = TxnWorkload.agedIds(
                    scenario.workload(), scenario.topics().get(0).name());
            if (!ids.isEmpty()) {
                aged = Optional.of(new AgedTransactionalIds(admin.client(), admin.brokers()));
                aged.get().age(ids, scenario.workload().get(TxnWorkload.EPOCHS_LEFT));
            }
        }

        @Override
        public void finalEvidence(ActiveRun run, boolean complete) {
            aged.filter(any -> complete)
                    .flatMap(AgedTransactionalIds::missingWitness)
                    .ifPresent(problem -> run.journal().note(NoteKind.UNTESTED, List.of(problem)));
        }
    }

    AgedTransactionalIds(Admin admin, Brokers brokers) {
        this.admin = admin;
        this.brokers = brokers;
    }

    /**
     * Ages ids that no producer has used.
     *
     * @param epochsLeft the number of epochs that producers can still get with the current producer id
     * @throws RunException if the coordinator does not have that state in time
     */
    void age(List<String> ids, int epochsLeft) throws InterruptedException {

        short epoch = (short) (LAST_EPOCH - epochsLeft);
        // The search for a coordinator creates the topic.
        var _ = admin.describeTransactions(ids.subList(0, 1));
        Map<String, List<Integer>> replicas = await(TOPIC + " was not created", this::replicas);
        try (BrokerConnection broker = brokers.connect(1, TIMEOUT)) {
            for (String id : ids) {
                producerIds.put(id, await("no producer id was allocated", () -> newProducerId(broker)));
            }
        }
        awaitCommit(append(epoch, replicas.size()));
        replicas.values().forEach(order -> Collections.rotate(order, 1));
        KafkaAdministrator administrator = new KafkaAdministrator(admin, brokers.nodeIds(), System::nanoTime);
        await("no coordinator has loaded them", () -> {
            administrator.electFirst(replicas);
            return KafkaAdministrator.tryGet(admin.describeTransactions(ids).all())
                    .filter(all -> all.values().stream().allMatch(state -> state.producerEpoch() == epoch));
        });
    }

    /** Returns the brokers of each partition of the transaction log, with its leader first. */
    private Optional<Map<String, List<Integer>>> replicas() {
        return KafkaAdministrator.tryGet(Objects.requireNonNull(
                        admin.describeTopics(List.of(TOPIC)).topicNameValues().get(TOPIC)))
                .filter(topic -> topic.partitions().stream().allMatch(partition -> partition.leader() != null))
                .map(topic -> {
                    Map<String, List<Integer>> replicas = new HashMap<>();
                    topic.partitions().forEach(partition -> {
                        List<Integer> order = new ArrayList<>();
                        partition.replicas().forEach(node -> order.add(number(node.id())));
                        Collections.rotate(
                                order, -order.indexOf(number(partition.leader().id())));
                        replicas.put(TOPIC + "-" + partition.partition(), order);
                    });
                    return replicas;
                });
    }

    private int number(int nodeId) {
        return brokers.number(nodeId).orElseThrow();
    }

    private static Optional<Long> newProducerId(BrokerConnection broker) {
        var request = new InitProducerIdRequestData()
                .setTransactionalId(null)
                .setTransactionTimeoutMs(TRANSACTION_TIMEOUT_MS);
        try {
            return Optional.of(broker.send(new InitProducerIdRequest.Builder(request), InitProducerIdResponse.class))
                    .filter(response -> response.error() == Errors.NONE)
                    .map(response -> response.data().producerId());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Like a coordinator, the producer has no producer id, so the log has the same kind of batches. */
    private List<RecordMetadata> append(short epoch, int partitions) throws InterruptedException {
        Map<String, Object> properties = brokers.clientProperties();
        properties.put(ProducerConfig.CLIENT_ID_CONFIG, PRIVILEGED_CLIENT_ID);
        properties.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
        properties.put(ProducerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        properties.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis() / 2);
        properties.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        try (var producer = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> results = new ArrayList<>();
            producerIds.forEach((id, producerId) -> results.add(producer.send(new ProducerRecord<>(
                    TOPIC,
                    Utils.abs(id.hashCode()) % partitions,
                    key(id),
                    value(producerId, epoch, System.currentTimeMillis())))));
            List<RecordMetadata> appended = new ArrayList<>();
            for (Future<RecordMetadata> result : results) {
                appended.add(result.get());
            }
            return appended;
        } catch (ExecutionException e) {
            throw failure(TOPIC + " rejected a record: "
                    + Objects.requireNonNull(e.getCause()).getMessage());
        }
    }

    /**
     * Waits until the high watermark has passed the records. A faulty build may acknowledge them earlier, and the
     * election could then lose them during the setup, before the run can find the bug.
     */
    private void awaitCommit(List<RecordMetadata> appended) throws InterruptedException {
        for (RecordMetadata record : appended) {
            TopicPartition partition = new TopicPartition(TOPIC, record.partition());
            await(
                    partition + " did not commit a record",
                    () -> KafkaAdministrator.tryGet(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                                    .partitionResult(partition))
                            .filter(end -> end.offset() > record.offset()));
        }
    }

    /** Encodes version 0 of Kafka's {@code TransactionLogKey}. */
    private static byte[] key(String transactionalId) {
        byte[] name = transactionalId.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 * Short.BYTES + name.length)
                .putShort((short) 0)
                .putShort((short) name.length)
                .put(name)
                .array();
    }

    /** Encodes version 0 of Kafka's {@code TransactionLogValue}, which every release reads. */
    private static byte[] value(long producerId, short epoch, long nowMs) {
        return ByteBuffer.allocate(2 * Short.BYTES + 3 * Long.BYTES + 2 * Integer.BYTES + Byte.BYTES)
                .putShort((short) 0)
                .putLong(producerId)
                .putShort(epoch)
                .putInt(TRANSACTION_TIMEOUT_MS)
                .put((byte) 0) // the state Empty
                .putInt(-1) // no partitions
                .putLong(nowMs) // the last update
                .putLong(-1) // no transaction has started
                .array();
    }

    /** Returns why the run has not tested the end of an epoch, if no id has reached it. */
    Optional<String> missingWitness() {

        Optional<Map<String, TransactionDescription>> states = KafkaAdministrator.tryGet(
                admin.describeTransactions(producerIds.keySet()).all());
        if (states.isEmpty()) {
            return Optional.of("the coordinator did not describe the aged transactional ids");
        }
        List<String> exhausted = producerIds.entrySet().stream()
                .filter(aged -> {
                    TransactionDescription state =
                            Objects.requireNonNull(states.get().get(aged.getKey()));
                    return state.producerId() != aged.getValue() || state.producerEpoch() >= LAST_EPOCH;
                })
                .map(Map.Entry::getKey)
                .toList();
        LOG.info("transactional ids that exhausted their epochs: {}", exhausted);
        return exhausted.isEmpty()
                ? Optional.of("no transactional id reached the epoch " + LAST_EPOCH + "; lower 'epochs-left'")
                : Optional.empty();
    }

    private static <T> T await(String problem, Supplier<Optional<T>> attempt) throws InterruptedException {
        Deadline deadline = Deadline.after(TIMEOUT);
        Optional<T> result = attempt.get();
        while (result.isEmpty() && !deadline.passed()) {
            Clock.system().sleep(BACKOFF.toNanos());
            result = attempt.get();
        }
        return result.orElseThrow(() -> failure(problem));
    }

    private static RunException failure(String problem) {
        return new RunException("the transactional ids cannot be aged: " + problem);
    }
}
