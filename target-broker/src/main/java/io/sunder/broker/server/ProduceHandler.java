package io.sunder.broker.server;

import io.sunder.broker.coordinator.LocalTransactions;
import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.defect.Defect;
import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.log.ProducerStates.ProducerState;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.network.RequestHandler;
import io.sunder.broker.replica.Partition;
import io.sunder.broker.replica.ReplicaLog.Appended;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.KafkaException;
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

/** Appends the batches of producers. Writes of one connection are appended in the order in which they came. */
public final class ProduceHandler implements RequestHandler {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceHandler.class);
    private static final short FIRST_THAT_ADDS_TO_TRANSACTIONS = 12;

    private final BrokerCore core;
    private final LocalTransactions transactions;
    private final Behaviour behaviour;
    private final LRUCache<FirstWriter, Integer> lowestSequences = new LRUCache<>(1000);

    private record FirstWriter(TopicPartition partition, ProducerIdAndEpoch producer) {}

    /** Over the broker's replicas. */
    public ProduceHandler(BrokerCore core, LocalTransactions transactions, Behaviour behaviour) {
        this.core = core;
        this.transactions = transactions;
        this.behaviour = behaviour;
    }

    @Override
    public CompletionStage<Optional<AbstractResponse>> answer(Call call) {
        ProduceRequest request = (ProduceRequest) call.request();
        if (request.acks() < -1 || request.acks() > 1) {
            return CompletableFuture.failedFuture(
                    new InvalidRequiredAcksException("acks is -1, 0 or 1, not " + request.acks()));
        }

        return core.begin(answer -> new PendingProduce(request, answer).append());
    }

    /** One Produce request on its way: answered when every partition of it is. */
    private final class PendingProduce {
        private final ProduceRequest request;
        private final CompletableFuture<Optional<AbstractResponse>> answer;
        private final ProduceResponseData data = new ProduceResponseData();
        private int open = 1;

        PendingProduce(ProduceRequest request, CompletableFuture<Optional<AbstractResponse>> answer) {
            this.request = request;
            this.answer = answer;
        }

        void append() {
            for (TopicProduceData topic : request.data().topicData()) {
                Optional<String> name = core.nameOf(topic.name(), topic.topicId());
                TopicProduceResponse answers =
                        new TopicProduceResponse().setName(topic.name()).setTopicId(topic.topicId());
                data.responses().add(answers);
                for (PartitionProduceData part : topic.partitionData()) {
                    PartitionProduceResponse told = new PartitionProduceResponse().setIndex(part.index());
                    answers.partitionResponses().add(told);
                    if (Topic.isInternal(name.orElse(""))) {
                        // what brokers trust to have written themselves
                        told.setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code()).setBaseOffset(-1);
                    } else if (name.isEmpty()) {
                        told.setErrorCode(Errors.UNKNOWN_TOPIC_ID.code()).setBaseOffset(-1);
                    } else {
                        open++;
                        admit(new TopicPartition(name.get(), part.index()), part, told);
                    }
                }
            }
            closeOne();
        }

        private void admit(TopicPartition id, PartitionProduceData part, PartitionProduceResponse told) {
            told.setBaseOffset(-1).setLogAppendTimeMs(-1).setLogStartOffset(-1);
            KafkaBatches batch =
                    new KafkaBatches(part.records() instanceof MemoryRecords records ? records : MemoryRecords.EMPTY);
            RecordBatch first;
            try {
                first = batch.inMemory().firstBatch();
            } catch (KafkaException e) {
                refused(id, told, e);
                return;
            }
            if (first == null || !first.isTransactional()) {
                append(id, batch, request.acks() == -1, told);
            } else if (request.transactionalId() == null) {
                finished(told, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
            } else {
                admitted(id, first).thenAccept(error -> {
                    open++; // the offsets must be set before the answer leaves
                    if (error == Errors.NONE) {
                        lowestSequences.remove(
                                new FirstWriter(id, new ProducerIdAndEpoch(first.producerId(), first.producerEpoch())));
                        append(id, batch, request.acks() == -1 && !behaviour.has(Defect.RP_6018), told);
                    } else if (error == Errors.COORDINATOR_NOT_AVAILABLE) {
                        // As Kafka says it: an error on which every client sends again.
                        finished(
                                told.setErrorMessage(
                                        "the transaction's coordinator can't tell now whether the partition is in it"),
                                Errors.NOT_ENOUGH_REPLICAS);
                    } else {
                        finished(told, error);
                    }
                    closeOne();
                });
            }
        }

        private CompletionStage<Errors> admitted(TopicPartition id, RecordBatch batch) {
            ProducerIdAndEpoch producer = new ProducerIdAndEpoch(batch.producerId(), batch.producerEpoch());
            boolean adds = request.version() >= FIRST_THAT_ADDS_TO_TRANSACTIONS;
            if (transactions
                    .stateOf(id, producer)
                    .filter(ProducerState::isUnknown)
                    .isPresent()) {
                // The log takes any sequence from a stranger, but a later batch must not overtake one that was turned
                // away.
                FirstWriter writer = new FirstWriter(id, producer);
                int lowest = adds
                        ? 0
                        : Math.min(
                                batch.baseSequence(),
                                Optional.ofNullable(lowestSequences.get(writer)).orElse(Integer.MAX_VALUE));
                lowestSequences.put(writer, lowest);
                if (batch.baseSequence() > lowest) {
                    return CompletableFuture.completedFuture(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
                }
            }
            return transactions.admit(request.transactionalId(), producer, id, adds);
        }

        private void append(TopicPartition id, KafkaBatches batch, boolean acksAll, PartitionProduceResponse told) {
            try {
                Optional<Appended> appended =
                        core.replicas().produce(id, batch, acksAll, request.timeout(), error -> finished(told, error));
                if (appended.isPresent()) {
                    told.setBaseOffset(appended.get().baseOffset())
                            .setLogAppendTimeMs(appended.get().timeMs())
                            .setLogStartOffset(core.replicas()
                                    .partition(id)
                                    .map(Partition::log)
                                    .map(log -> log.startOffset())
                                    .orElse(-1L));
                }
            } catch (RuntimeException e) {
                refused(id, told, e);
            }
        }

        private void refused(TopicPartition id, PartitionProduceResponse told, RuntimeException why) {
            Errors error = Errors.forException(why);
            if (error == Errors.UNKNOWN_SERVER_ERROR || error == Errors.KAFKA_STORAGE_ERROR) {
                LOG.error("Error processing append operation on partition {}", id, why);
            } else {
                LOG.warn("Error processing append operation on partition {}: {}", id, why.toString());
            }
            told.setErrorMessage(why.getMessage());
            finished(told, error);
        }

        private void finished(PartitionProduceResponse told, Errors error) {
            told.setErrorCode(error.code());
            closeOne();
        }

        /** The offsets are set by the time the last one closes, since {@link #append()} itself is the last to close at once. */
        private void closeOne() {
            open--;
            if (open > 0) {
                return;
            }
            if (request.acks() == 0) {
                boolean failed = data.responses().stream()
                        .flatMap(topic -> topic.partitionResponses().stream())
                        .anyMatch(part -> part.errorCode() != Errors.NONE.code());
                if (failed) {
                    answer.completeExceptionally(Errors.INVALID_REQUEST.exception("a write with acks=0 failed"));
                } else {
                    answer.complete(Optional.empty());
                }
                return;
            }
            for (TopicProduceResponse topic : data.responses()) {
                topic.partitionResponses().stream()
                        .filter(part -> part.errorCode() != Errors.NONE.code())
                        .forEach(part -> part.setBaseOffset(-1).setLogAppendTimeMs(-1));
            }
            answer.complete(Optional.of(new ProduceResponse(data)));
        }
    }
}
