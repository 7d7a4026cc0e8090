package io.sunder.broker.server;

import io.sunder.broker.coordinator.LocalTransactions;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.log.DecompressionBudget;
import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.log.ProducerStates.ProducerState;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.network.RequestHandler;
import io.sunder.broker.replica.ReplicaLog.Appended;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.common.errors.InvalidRequiredAcksException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles Produce requests. The writes of one connection are appended in the order of their arrival. */
final class ProduceHandler implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceHandler.class);
    private static final short MIN_VERSION_WITH_TRANSACTION_V2 = 12;
    private static final long MAX_DECOMPRESSED_BATCH_BYTES =
            Runtime.getRuntime().maxMemory() / 8;

    private final BrokerCore core;
    private final LocalTransactions transactions;
    private final Behaviour behaviour;
    private final LRUCache<NewProducer, Integer> lowestSequences = new LRUCache<>(1000);

    private record NewProducer(TopicPartition partition, ProducerIdAndEpoch producer) {}

    ProduceHandler(BrokerCore core, LocalTransactions transactions, Behaviour behaviour) {
        this.core = core;
        this.transactions = transactions;
        this.behaviour = behaviour;
    }

    @Override
    public CompletionStage<Optional<AbstractResponse>> handle(Call call) {
        ProduceRequest request = (ProduceRequest) call.request();
        if (request.acks() < -1 || request.acks() > 1) {
            return CompletableFuture.failedFuture(
                    new InvalidRequiredAcksException("acks must be -1, 0 or 1, not " + request.acks()));
        }

        return core.submit(future -> new PendingProduce(request, future).append());
    }

    /** A Produce request in progress. It completes when all its partitions have completed. */
    private final class PendingProduce {
        private final ProduceRequest request;
        private final CompletableFuture<Optional<AbstractResponse>> future;
        private final ProduceResponseData data = new ProduceResponseData();
        private final DecompressionBudget decompression = new DecompressionBudget(MAX_DECOMPRESSED_BATCH_BYTES);
        private int pending = 1;

        PendingProduce(ProduceRequest request, CompletableFuture<Optional<AbstractResponse>> future) {
            this.request = request;
            this.future = future;
        }

        void append() {
            for (TopicProduceData topic : request.data().topicData()) {
                Optional<String> name = core.nameOf(topic.name(), topic.topicId());
                TopicProduceResponse topicResponse =
                        new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
                data.responses().add(topicResponse);
                for (PartitionProduceData part : topic.partitionData()) {
                    PartitionProduceResponse response = new PartitionProduceResponse().setIndex(part.index());
                    topicResponse.partitionResponses().add(response);
                    if (Topic.isInternal(name.orElse(""))) {
                        // Only brokers may write to internal topics.
                        response.setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code())
                                .setBaseOffset(-1);
                    } else if (name.isEmpty()) {
                        response.setErrorCode(Errors.UNKNOWN_TOPIC_ID.code()).setBaseOffset(-1);
                    } else {
                        pending++;
                        verifyAndAppend(new TopicPartition(name.get(), part.index()), part, response);
                    }
                }
            }
            countDown();
        }

        private void verifyAndAppend(TopicPartition id, PartitionProduceData part, PartitionProduceResponse response) {
            response.setBaseOffset(-1).setLogAppendTimeMs(-1).setLogStartOffset(-1);
            KafkaBatches batch =
                    new KafkaBatches(part.records() instanceof MemoryRecords records ? records : MemoryRecords.EMPTY);
            RecordBatch first;
            try {
                first = batch.inMemory().firstBatch();
                decompression.charge(batch.inMemory());
            } catch (RuntimeException e) {
                reject(id, response, e);
                return;
            }
            if (first == null || !first.isTransactional()) {
                append(id, batch, request.acks() == -1, response);
            } else if (request.transactionalId() == null) {
                complete(response, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
            } else {
                verifyTransaction(id, first).thenAccept(error -> {
                    pending++; // the offsets must be set before the response is sent
                    if (error == Errors.NONE) {
                        lowestSequences.remove(
                                new NewProducer(id, new ProducerIdAndEpoch(first.producerId(), first.producerEpoch())));
                        append(id, batch, request.acks() == -1 && !behaviour.has(Defect.RP_6018), response);
                    } else if (error == Errors.COORDINATOR_NOT_AVAILABLE) {
                        // Like Kafka, return an error that every client retries.
                        complete(
                                response.setErrorMessage(
                                        "unable to verify with the transaction coordinator that the partition is in the transaction"),
                                Errors.NOT_ENOUGH_REPLICAS);
                    } else {
                        complete(response, error);
                    }
                    countDown();
                });
            }
        }

        private CompletionStage<Errors> verifyTransaction(TopicPartition id, RecordBatch batch) {
            ProducerIdAndEpoch producer = new ProducerIdAndEpoch(batch.producerId(), batch.producerEpoch());
            boolean addPartition = request.version() >= MIN_VERSION_WITH_TRANSACTION_V2;
            Optional<ProducerState> state = transactions.stateOf(id, producer);
            if (state.isPresent() && state.get().isUnknown()) {
                // The log accepts any sequence from an unknown producer, but a later batch must not overtake one that
                // was rejected.
                NewProducer writer = new NewProducer(id, producer);
                int lowestSoFar = Objects.requireNonNullElse(lowestSequences.get(writer), Integer.MAX_VALUE);
                int lowest = addPartition ? 0 : Math.min(batch.baseSequence(), lowestSoFar);
                lowestSequences.put(writer, lowest);
                if (batch.baseSequence() > lowest) {
                    return CompletableFuture.completedFuture(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
                }
            }
            return transactions.verify(request.transactionalId(), producer, id, addPartition);
        }

        private void append(TopicPartition id, KafkaBatches batch, boolean acksAll, PartitionProduceResponse response) {
            try {
                Optional<Appended> appended = core.replicas()
                        .produce(id, batch, acksAll, request.timeout(), error -> complete(response, error));
                if (appended.isPresent()) {
                    response.setBaseOffset(appended.get().baseOffset())
                            .setLogAppendTimeMs(appended.get().timeMs())
                            .setLogStartOffset(core.replicas()
                                    .partition(id)
                                    .map(partition -> partition.log().startOffset())
                                    .orElse(-1L));
                }
            } catch (RuntimeException e) {
                reject(id, response, e);
            }
        }

        private void reject(TopicPartition id, PartitionProduceResponse response, RuntimeException cause) {
            Errors error = Errors.forException(cause);
            if (error == Errors.UNKNOWN_SERVER_ERROR || error == Errors.KAFKA_STORAGE_ERROR) {
                LOG.error("Error processing append operation on partition {}", id, cause);
            } else {
                LOG.warn("Error processing append operation on partition {}: {}", id, cause.toString());
            }
            response.setErrorMessage(cause.getMessage());
            complete(response, error);
        }

        private void complete(PartitionProduceResponse response, Errors error) {
            response.setErrorCode(error.code());
            countDown();
        }

        /** Responds after the last completion. {@link #append()} holds one count until it has set the offsets. */
        private void countDown() {
            pending--;
            if (pending > 0) {
                return;
            }
            if (request.acks() == 0) {
                boolean failed = data.responses().stream()
                        .flatMap(topic -> topic.partitionResponses().stream())
                        .anyMatch(part -> part.errorCode() != Errors.NONE.code());
                if (failed) {
                    future.completeExceptionally(Errors.INVALID_REQUEST.exception("a write with acks=0 failed"));
                } else {
                    future.complete(Optional.empty());
                }
                return;
            }
            for (TopicProduceResponse topic : data.responses()) {
                topic.partitionResponses().stream()
                        .filter(part -> part.errorCode() != Errors.NONE.code())
                        .forEach(part -> part.setBaseOffset(-1).setLogAppendTimeMs(-1));
            }
            future.complete(Optional.of(new ProduceResponse(data)));
        }
    }
}
