package io.sunder.broker.coordinator;

import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.log.ProducerStates.ProducerState;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.replica.Partition;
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
 * This broker's role in transactions. As a coordinator, it manages the transactions of the {@code __transaction_state}
 * partitions that it leads, and sends their markers. As a partition leader, it appends markers, and accepts a
 * transaction's first write only after verifying the partition with the coordinator (KIP-890). Otherwise a hanging
 * transaction could block read_committed consumers forever. Use it only on the core thread.
 */
public final class LocalTransactions implements TransactionPeers {
    private static final String STATE = Topic.TRANSACTION_STATE_TOPIC_NAME;
    private static final int REPLICATION_TIMEOUT_MS = 5000;

    /** Sends requests to other brokers. */
    public interface OtherBrokers {
        /** Sends a request. The stage completes on the core thread, and fails if there is no response. */
        CompletionStage<AbstractResponse> sendRequest(int broker, AbstractRequest request);
    }

    private final BrokerCore core;
    private final LocalGroups groups;
    private final OtherBrokers brokers;
    private final Supplier<CompletionStage<Long>> producerIds;
    private final Map<Integer, TransactionCoordinator> coordinators = new TreeMap<>();
    private final LedPartitions leaderships;

    /** Creates an instance with no partitions. */
    public LocalTransactions(
            LocalGroups groups,
            TransactionSettings settings,
            OtherBrokers brokers,
            Supplier<CompletionStage<Long>> producerIds) {
        this.core = groups.core();
        this.groups = groups;
        this.brokers = brokers;
        this.producerIds = producerIds;
        this.leaderships = new LedPartitions(
                core,
                STATE,
                REPLICATION_TIMEOUT_MS,
                (number, epoch, log) -> coordinators.put(
                        number, new TransactionCoordinator(settings, System::currentTimeMillis, log, epoch, this)),
                number -> coordinators.remove(number).close());
    }

    /** Runs the time-based work of all coordinators. */
    public void tick() {
        all().forEach(TransactionCoordinator::tick);
    }

    List<TransactionCoordinator> all() {
        leaderships.refresh();
        return List.copyOf(coordinators.values());
    }

    /** Returns a completed stage with the coordinator of a transactional id. It fails if that is remote or loading. */
    CompletionStage<TransactionCoordinator> coordinator(String id) {
        leaderships.refresh();
        Optional<TransactionCoordinator> found = core.partitionOf(STATE, id)
                .map(state -> coordinators.get(state.id().partition()));
        Errors error = found.isEmpty() ? Errors.NOT_COORDINATOR : Errors.COORDINATOR_LOAD_IN_PROGRESS;
        return found.filter(TransactionCoordinator::loaded)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(error.exception()));
    }

    static CompletionStage<Errors> outcome(CompletionStage<?> work) {
        return work.handle((done, failure) -> failure == null ? Errors.NONE : Errors.forException(failure));
    }

    @Override
    public CompletionStage<Long> producerId() {
        return producerIds.get();
    }

    /** Runs as a separate task, because the caller is inside the replication core, which is not reentrant. */
    @Override
    public CompletionStage<Void> write(TopicPartition partition, TransactionMarker marker) {
        return core.thread()
                .submit(() -> send(partition, marker))
                .thenCompose(sent -> sent)
                .thenAcceptAsync(
                        error -> {
                            // If the log has a later producer epoch, the marker has already been written.
                            if (error != Errors.NONE && error != Errors.INVALID_PRODUCER_EPOCH) {
                                throw error.exception();
                            }
                        },
                        core.thread());
    }

    private CompletionStage<Errors> send(TopicPartition partition, TransactionMarker marker) {
        Optional<PartitionRegistration> state = core.image().partition(partition);
        if (state.isEmpty()) {
            return CompletableFuture.completedFuture(Errors.NONE); // the topic was deleted
        }
        if (core.leaderPartition(partition).isPresent()) {
            return append(partition, marker);
        }
        WritableTxnMarker writable = new WritableTxnMarker()
                .setProducerId(marker.producer().producerId)
                .setProducerEpoch(marker.producer().epoch)
                .setTransactionResult(marker.commit())
                .setCoordinatorEpoch(marker.coordinatorEpoch())
                .setTransactionVersion((byte) (marker.bumped() ? 2 : 0))
                .setTopics(List.of(new WritableTxnMarkerTopic()
                        .setName(partition.topic())
                        .setPartitionIndexes(List.of(partition.partition()))));
        return sendRequest(
                state.get().leader(),
                new WriteTxnMarkersRequest.Builder(new WriteTxnMarkersRequestData().setMarkers(List.of(writable)))
                        .build());
    }

    /** Sends a single-partition request and returns its error. */
    private CompletionStage<Errors> sendRequest(int broker, AbstractRequest request) {
        return brokers.sendRequest(broker, request)
                .handle((response, failure) -> failure != null
                        ? Errors.NETWORK_EXCEPTION
                        : response.errorCounts().keySet().stream()
                                .filter(error -> error != Errors.NONE)
                                .findFirst()
                                .orElse(Errors.NONE));
    }

    /** Appends a marker as the leader. Completes with NONE once the marker is committed. */
    CompletionStage<Errors> append(TopicPartition id, TransactionMarker marker) {
        ProducerIdAndEpoch producer = marker.producer();
        Optional<ProducerState> producerState = stateOf(id, producer);
        if (producerState.isEmpty()) {
            return CompletableFuture.completedFuture(core.notLeaderError(id));
        }
        if (marker.bumped() && hasOpenTransaction(producerState.get(), producer)) {
            // A delayed duplicate of the marker would end the producer's next transaction (KIP-1228).
            return CompletableFuture.completedFuture(Errors.INVALID_PRODUCER_EPOCH);
        }
        MemoryRecords batch = MemoryRecords.withEndTransactionMarker(
                producer.producerId,
                producer.epoch,
                new EndTransactionMarker(
                        marker.commit() ? ControlRecordType.COMMIT : ControlRecordType.ABORT,
                        marker.coordinatorEpoch()));
        if (id.topic().equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            return outcome(groups.current().endTransaction(id.partition(), batch));
        }
        Partition leader = core.leaderPartition(id).orElseThrow();
        return outcome(new ReplicatedLog(core.replicas(), leader, REPLICATION_TIMEOUT_MS).append(batch));
    }

    /** Returns a producer's state in a partition's log; empty unless this broker is the leader. */
    public Optional<ProducerState> stateOf(TopicPartition id, ProducerIdAndEpoch producer) {
        return core.leaderPartition(id)
                .map(partition -> ((PartitionLog) partition.log()).producer(producer.producerId));
    }

    private static boolean hasOpenTransaction(ProducerState producerState, ProducerIdAndEpoch producer) {
        return producerState.inTransaction() && producerState.epoch() == producer.epoch;
    }

    /**
     * Verifies that a transactional producer may write to a partition that this broker leads. On NONE, the caller must
     * append before any other task runs.
     *
     * @param addPartition whether to add the partition to the transaction (version 2) instead of only verifying it
     * @return NONE or an error; COORDINATOR_NOT_AVAILABLE if the coordinator cannot respond now for any reason
     */
    public CompletionStage<Errors> verify(
            String transactionalId, ProducerIdAndEpoch producer, TopicPartition id, boolean addPartition) {
        Optional<ProducerState> before = stateOf(id, producer);
        if (before.isEmpty() || hasOpenTransaction(before.get(), producer)) {
            return CompletableFuture.completedFuture(before.isEmpty() ? core.notLeaderError(id) : Errors.NONE);
        }
        return verifyWithCoordinator(transactionalId, producer, id, addPartition)
                .thenComposeAsync(
                        error -> {
                            boolean markerArrived = stateOf(id, producer)
                                    .filter(now ->
                                            now.lastMarker() == before.get().lastMarker())
                                    .isEmpty();
                            // A marker that arrived in the meantime may have aborted this transaction (KAFKA-14884).
                            return error == Errors.NONE && markerArrived
                                    ? verify(transactionalId, producer, id, addPartition)
                                    : CompletableFuture.completedFuture(toProducerError(error));
                        },
                        core.thread());
    }

    private static Errors toProducerError(Errors coordinatorError) {
        return switch (coordinatorError) {
            case NONE, INVALID_PRODUCER_ID_MAPPING -> coordinatorError;
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> Errors.INVALID_TXN_STATE;
            default -> Errors.COORDINATOR_NOT_AVAILABLE;
        };
    }

    private CompletionStage<Errors> verifyWithCoordinator(
            String transactionalId, ProducerIdAndEpoch producer, TopicPartition id, boolean addPartition) {
        Optional<PartitionRegistration> state = core.partitionOf(STATE, transactionalId);
        if (state.isEmpty() || core.leaderPartition(state.get().id()).isPresent()) {
            return outcome(coordinator(transactionalId)
                    .thenCompose(local -> local.add(transactionalId, producer, List.of(id), !addPartition)));
        }
        AddPartitionsToTxnTransaction transaction = new AddPartitionsToTxnTransaction()
                .setTransactionalId(transactionalId)
                .setProducerId(producer.producerId)
                .setProducerEpoch(producer.epoch)
                .setVerifyOnly(!addPartition);
        transaction
                .topics()
                .add(new AddPartitionsToTxnTopic().setName(id.topic()).setPartitions(List.of(id.partition())));
        AddPartitionsToTxnRequestData data = new AddPartitionsToTxnRequestData();
        data.transactions().add(transaction);
        return sendRequest(
                state.get().leader(),
                new AddPartitionsToTxnRequest(data, ApiKeys.ADD_PARTITIONS_TO_TXN.latestVersion()));
    }
}
