package io.sunder.broker.server;

import io.sunder.broker.log.DecompressionBudget;
import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.network.RequestHandler;
import io.sunder.broker.replica.ReplicaLog.Appended;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequiredAcksException;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles Produce requests. The writes of one connection are appended in the order of their arrival. */
final class ProduceHandler implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceHandler.class);
    private static final long MAX_DECOMPRESSED_BATCH_BYTES =
            Runtime.getRuntime().maxMemory() / 8;

    private final BrokerCore core;

    ProduceHandler(BrokerCore core) {
        this.core = core;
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
                    if (name.isEmpty()) {
                        response.setErrorCode(Errors.UNKNOWN_TOPIC_ID.code()).setBaseOffset(-1);
                    } else {
                        pending++;
                        append(new TopicPartition(name.get(), part.index()), part, response);
                    }
                }
            }
            countDown();
        }

        private void append(TopicPartition id, PartitionProduceData part, PartitionProduceResponse response) {
            response.setBaseOffset(-1).setLogAppendTimeMs(-1).setLogStartOffset(-1);
            KafkaBatches batch =
                    new KafkaBatches(part.records() instanceof MemoryRecords records ? records : MemoryRecords.EMPTY);
            try {
                decompression.charge(batch.inMemory());
                Optional<Appended> appended = core.replicas()
                        .produce(
                                id, batch, request.acks() == -1, request.timeout(), error -> complete(response, error));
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
