package io.sunder.broker.coordinator;

import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.log.ProducerStates.ProducerState;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.transaction.TransactionCoordinator;
import io.sunder.broker.transaction.TransactionCoordinator.TransactionMarker;
import io.sunder.broker.transaction.TransactionCoordinator.TransactionPeers;
import io.sunder.broker.transaction.TransactionCoordinator.TransactionSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;

/**
 * This broker's part in transactions, on the core thread. As a coordinator it has those of the partitions of {@code
 * __transaction_state} that it leads, and sends their markers. As a leader it writes markers, and lets a producer begin to write only
 * once the coordinator knows of the partition (KIP-890): records that no marker will follow would hold readers back for ever.
 */
public final class LocalTransactions implements TransactionPeers {
    private static final String STATE = Topic.TRANSACTION_STATE_TOPIC_NAME;
    private static final int REPLICATION_TIMEOUT_MS = 5000;

    /** The way to other brokers. */
    public interface OtherBrokers {
        /** The answer, on the core thread; fails if none came. */
        CompletionStage<AbstractResponse> ask(int broker, AbstractRequest request);
    }

    private final BrokerCore core;
    private final LocalGroups groups;
    private final OtherBrokers brokers;
    private final Supplier<CompletionStage<Long>> producerIds;
    private final Map<Integer, TransactionCoordinator> coordinators = new TreeMap<>();
    private final LedPartitions led;

    /** Leading nothing yet. */
    public LocalTransactions(
            LocalGroups groups,
            TransactionSettings settings,
            OtherBrokers brokers,
            Supplier<CompletionStage<Long>> producerIds) {
        this.core = groups.core();
        this.groups = groups;
        this.brokers = brokers;
        this.producerIds = producerIds;
        this.led = new LedPartitions(
                core,
                STATE,
                REPLICATION_TIMEOUT_MS,
                (number, epoch, log) -> coordinators.put(
                        number, new TransactionCoordinator(settings, System::currentTimeMillis, log, epoch, this)),
                number -> coordinators.remove(number).close());
    }

    /** Lets time pass. */
    public void tick() {
        all().forEach(TransactionCoordinator::tick);
    }

    List<TransactionCoordinator> all() {
        led.refresh();
        return List.copyOf(coordinators.values());
    }

    /** The coordinator of a transactional id, at once; fails if it is elsewhere or not ready. */
    CompletionStage<TransactionCoordinator> coordinator(String id) {
        led.refresh();
        Optional<TransactionCoordinator> found = core.partitionOf(STATE, id)
                .map(state -> coordinators.get(state.id().partition()));
        Errors otherwise = found.isEmpty() ? Errors.NOT_COORDINATOR : Errors.COORDINATOR_LOAD_IN_PROGRESS;
        return found.filter(TransactionCoordinator::loaded)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(otherwise.exception()));
    }

    static CompletionStage<Errors> outcome(CompletionStage<?> work) {
        return work.handle((done, failure) -> failure == null ? Errors.NONE : Errors.forException(failure));
    }

    @Override
    public CompletionStage<Long> producerId() {
        return producerIds.get();
    }

    /** A task of its own: the decision is told from within the replication core, which must not be entered again. */
    @Override
    public CompletionStage<Void> write(TopicPartition partition, TransactionMarker marker) {
        return core.thread()
                .ask(() -> send(partition, marker))
                .thenCompose(sent -> sent)
                .thenAcceptAsync(
                        error -> {
                            // With a later epoch in the log the marker is there already.
                            if (error != Errors.NONE && error != Errors.INVALID_PRODUCER_EPOCH) {
                                throw error.exception();
                            }
                        },
                        core.thread());
    }

    private CompletionStage<Errors> send(TopicPartition partition, TransactionMarker marker) {
        Optional<PartitionRegistration> state = core.image().partition(partition);
        if (state.isEmpty()) {
            return CompletableFuture.completedFuture(Errors.NONE); // its topic was deleted
        }
        if (core.led(partition).isPresent()) {
            return append(partition, marker);
        }
        WritableTxnMarker told = new WritableTxnMarker()
                .setProducerId(marker.producer().producerId)
                .setProducerEpoch(marker.producer().epoch)
                .setTransactionResult(marker.commit())
                .setCoordinatorEpoch(marker.coordinatorEpoch())
                .setTransactionVersion((byte) (marker.bumped() ? 2 : 0))
                .setTopics(List.of(new WritableTxnMarkerTopic()
                        .setName(partition.topic())
                        .setPartitionIndexes(List.of(partition.partition()))));
        return ask(
                state.get().leader(),
                new WriteTxnMarkersRequest.Builder(new WriteTxnMarkersRequestData().setMarkers(List.of(told))).build());
    }

    /** Of a request about one partition. */
    private CompletionStage<Errors> ask(int broker, AbstractRequest request) {
        return brokers.ask(broker, request)
                .handle((response, failure) -> failure != null
                        ? Errors.NETWORK_EXCEPTION
                        : response.errorCounts().keySet().stream()
                                .filter(error -> error != Errors.NONE)
                                .findFirst()
                                .orElse(Errors.NONE));
    }

    /** Appends a marker as leader; NONE once it is committed. */
    CompletionStage<Errors> append(TopicPartition id, TransactionMarker marker) {
        ProducerIdAndEpoch producer = marker.producer();
        Optional<ProducerState> known = stateOf(id, producer);
        if (known.isEmpty()) {
            return CompletableFuture.completedFuture(core.whyNotLed(id));
        }
        if (marker.bumped() && writes(known.get(), producer)) {
            // A copy that comes late would end the producer's next transaction (KIP-1228).
            return CompletableFuture.completedFuture(Errors.INVALID_PRODUCER_EPOCH);
        }
        MemoryRecords batch = MemoryRecords.withEndTransactionMarker(
                producer.producerId,
                producer.epoch,
                new EndTransactionMarker(
                        marker.commit() ? ControlRecordType.COMMIT : ControlRecordType.ABORT,
                        marker.coordinatorEpoch()));
        return outcome(
                id.topic().equals(Topic.GROUP_METADATA_TOPIC_NAME)
                        ? groups.current().endTransaction(id.partition(), batch)
                        : new ReplicatedLog(core.replicas(), core.led(id).orElseThrow(), REPLICATION_TIMEOUT_MS)
                                .append(batch));
    }

    /** What the log of a partition knows of a producer; empty unless it is led here. */
    public Optional<ProducerState> stateOf(TopicPartition id, ProducerIdAndEpoch producer) {
        return core.led(id).map(partition -> ((PartitionLog) partition.log()).producer(producer.producerId));
    }

    private static boolean writes(ProducerState known, ProducerIdAndEpoch producer) {
        return known.inTransaction() && known.epoch() == producer.epoch;
    }

    /**
     * Whether a producer may write to a partition that is led here. Whoever is told NONE must append before anything else happens.
     *
     * @param adds whether the partition is to be added to the transaction (version 2), or must be in it already
     * @return COORDINATOR_NOT_AVAILABLE for whatever keeps the coordinator from answering now
     */
    public CompletionStage<Errors> admit(
            String transactionalId, ProducerIdAndEpoch producer, TopicPartition id, boolean adds) {
        Optional<ProducerState> before = stateOf(id, producer);
        if (before.isEmpty() || writes(before.get(), producer)) {
            return CompletableFuture.completedFuture(before.isEmpty() ? core.whyNotLed(id) : Errors.NONE);
        }
        return askCoordinator(transactionalId, producer, id, adds)
                .thenComposeAsync(
                        error -> {
                            boolean marked = stateOf(id, producer)
                                    .filter(now ->
                                            now.lastMarker() == before.get().lastMarker())
                                    .isEmpty();
                            // A marker that came meanwhile may have aborted this very transaction (KAFKA-14884).
                            return error == Errors.NONE && marked
                                    ? admit(transactionalId, producer, id, adds)
                                    : CompletableFuture.completedFuture(forProducers(error));
                        },
                        core.thread());
    }

    private static Errors forProducers(Errors ofCoordinator) {
        return switch (ofCoordinator) {
            case NONE, INVALID_PRODUCER_ID_MAPPING -> ofCoordinator;
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> Errors.INVALID_TXN_STATE;
            default -> Errors.COORDINATOR_NOT_AVAILABLE;
        };
    }

    private CompletionStage<Errors> askCoordinator(
            String transactionalId, ProducerIdAndEpoch producer, TopicPartition id, boolean adds) {
        Optional<PartitionRegistration> state = core.partitionOf(STATE, transactionalId);
        if (state.isEmpty() || core.led(state.get().id()).isPresent()) {
            return outcome(coordinator(transactionalId)
                    .thenCompose(here -> here.add(transactionalId, producer, List.of(id), !adds)));
        }
        AddPartitionsToTxnTransaction asked = new AddPartitionsToTxnTransaction()
                .setTransactionalId(transactionalId)
                .setProducerId(producer.producerId)
                .setProducerEpoch(producer.epoch)
                .setVerifyOnly(!adds);
        asked.topics().add(new AddPartitionsToTxnTopic().setName(id.topic()).setPartitions(List.of(id.partition())));
        AddPartitionsToTxnRequestData data = new AddPartitionsToTxnRequestData();
        data.transactions().add(asked);
        return ask(
                state.get().leader(),
                new AddPartitionsToTxnRequest(data, ApiKeys.ADD_PARTITIONS_TO_TXN.latestVersion()));
    }
}
