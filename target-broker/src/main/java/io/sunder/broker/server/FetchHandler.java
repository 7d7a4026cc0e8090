package io.sunder.broker.server;

import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.network.RequestHandler;
import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.Partition;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** Answers fetches of consumers and followers. There are no fetch sessions: each request names all its partitions. */
final class FetchHandler implements RequestHandler {
    private static final short FIRST_WITH_TOPIC_IDS = 13;

    private final BrokerCore core;
    private final BrokerMetrics metrics;
    private final int maxBytes;
    private final boolean rackAware;

    /**
     * Over the broker's replicas.
     *
     * @param maxBytes {@code fetch.max.bytes}: a whole answer
     * @param rackAware whether consumers are sent to replicas in their own rack
     * @param metrics hears of every answer
     */
    FetchHandler(BrokerCore core, int maxBytes, boolean rackAware, BrokerMetrics metrics) {
        this.core = core;
        this.metrics = metrics;
        this.maxBytes = maxBytes;
        this.rackAware = rackAware;
    }

    @Override
    public CompletionStage<Optional<AbstractResponse>> answer(Call call) {
        FetchRequest request = (FetchRequest) call.request();
        if (request.metadata().sessionId() != 0) {
            return CompletableFuture.completedFuture(Optional.of(
                    FetchResponse.of(new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code()))));
        }
        return core.begin(answer -> fetch(request, answer));
    }

    private void fetch(FetchRequest request, CompletableFuture<Optional<AbstractResponse>> answer) {
        FetchResponseData data = new FetchResponseData();
        List<FetchCall.Part> wanted = new ArrayList<>();
        List<PartitionData> slots = new ArrayList<>();
        boolean urgent = false;
        for (FetchTopic topic : request.data().topics()) {
            Optional<String> name = core.nameOf(topic.topic(), topic.topicId());
            FetchableTopicResponse told =
                    new FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId());
            data.responses().add(told);
            for (FetchPartition asked : topic.partitions()) {
                PartitionData slot = new PartitionData().setPartitionIndex(asked.partition());
                told.partitions().add(slot);
                if (name.isEmpty()) {
                    boolean byId = request.version() >= FIRST_WITH_TOPIC_IDS;
                    fail(slot, byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION);
                    urgent = true;
                    continue;
                }
                TopicPartition id = new TopicPartition(name.get(), asked.partition());
                if (sentElsewhere(request, id, asked.fetchOffset(), slot)) {
                    urgent = true;
                    continue;
                }
                wanted.add(part(id, asked));
                slots.add(slot);
            }
        }
        FetchCall call = new FetchCall(
                Math.max(request.replicaId(), FetchCall.CONSUMER),
                request.replicaEpoch(),
                urgent ? 0 : request.maxWait(),
                request.minBytes(),
                Math.min(request.maxBytes(), maxBytes),
                wanted,
                !request.isFromFollower() && request.isolationLevel() == IsolationLevel.READ_COMMITTED);
        core.replicas().fetch(call, reply -> {
            try {
                fill(slots, reply);
                for (int i = 0; i < slots.size(); i++) {
                    tellTransactions(call, wanted.get(i), slots.get(i));
                }
                metrics.fetched(request.isFromFollower(), sizeOf(slots));
                answer.complete(Optional.of(FetchResponse.of(data)));
            } catch (RuntimeException e) { // the log was deleted meanwhile; the core must not hear of it
                answer.completeExceptionally(e);
            }
        });
    }

    private static FetchCall.Part part(TopicPartition id, FetchPartition asked) {
        return new FetchCall.Part(
                id,
                asked.currentLeaderEpoch(),
                asked.fetchOffset(),
                asked.lastFetchedEpoch(),
                asked.logStartOffset(),
                asked.partitionMaxBytes());
    }

    /** Tells a consumer in another rack of the replica there, instead of sending it records. */
    private boolean sentElsewhere(FetchRequest request, TopicPartition id, long offset, PartitionData slot) {
        if (!rackAware || request.isFromFollower() || request.rackId().isEmpty()) {
            return false;
        }
        OptionalInt preferred = core.replicas()
                .partition(id)
                .map(partition -> partition.preferredReplica(request.rackId(), offset))
                .orElse(OptionalInt.empty());
        preferred.ifPresent(broker -> core.replicas()
                .partition(id)
                .ifPresent(partition -> slot.setPreferredReadReplica(broker)
                        .setHighWatermark(partition.highWatermark())
                        .setLastStableOffset(partition.lastStableOffset())
                        .setLogStartOffset(partition.log().startOffset())
                        .setRecords(MemoryRecords.EMPTY)));
        return preferred.isPresent();
    }

    private static void fill(List<PartitionData> slots, FetchReply reply) {
        Iterator<PartitionData> slot = slots.iterator();
        for (FetchReply.Part part : reply.partitions()) {
            PartitionData told = slot.next()
                    .setErrorCode(part.error().code())
                    .setHighWatermark(part.highWatermark())
                    .setLogStartOffset(part.logStartOffset())
                    .setRecords(
                            part.records() instanceof KafkaBatches stored ? stored.forResponse() : MemoryRecords.EMPTY);
            part.diverging().ifPresent(end -> told.setDivergingEpoch(diverging(end)));
        }
    }

    /** Up to where transactions are decided, and which of those in the answer a consumer has to pass over. */
    private void tellTransactions(FetchCall call, FetchCall.Part asked, PartitionData told) {
        Optional<Partition> partition = core.replicas().partition(asked.id());
        if (partition.isEmpty() || told.errorCode() != Errors.NONE.code()) {
            return;
        }
        told.setLastStableOffset(partition.get().lastStableOffset());
        if (call.readCommitted()) {
            PartitionLog log = (PartitionLog) partition.get().log();
            told.setAbortedTransactions(
                    log.abortedIn(new KafkaBatches(FetchResponse.recordsOrFail(told)), asked.offset()).stream()
                            .map(range -> new FetchResponseData.AbortedTransaction()
                                    .setProducerId(range.producerId())
                                    .setFirstOffset(range.firstOffset()))
                            .toList());
        }
    }

    private static long sizeOf(List<PartitionData> slots) {
        return slots.stream().mapToLong(slot -> slot.records().sizeInBytes()).sum();
    }

    private static EpochEndOffset diverging(EpochEnd end) {
        return new EpochEndOffset().setEpoch(end.epoch()).setEndOffset(end.endOffset());
    }

    private static void fail(PartitionData slot, Errors error) {
        slot.setErrorCode(error.code())
                .setHighWatermark(FetchResponse.INVALID_HIGH_WATERMARK)
                .setRecords(MemoryRecords.EMPTY);
    }
}
