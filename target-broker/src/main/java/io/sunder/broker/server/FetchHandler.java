package io.sunder.broker.server;

import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.network.RequestHandler;
import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.LocalPartition;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

/**
 * Handles consumer and follower fetches. Fetch sessions are not supported: each request lists all its partitions.
 *
 * @param maxBytes {@code fetch.max.bytes}: the limit per response
 * @param rackAware whether consumers are redirected to replicas in their own rack
 * @param metrics records every response
 */
record FetchHandler(BrokerCore core, int maxBytes, boolean rackAware, BrokerMetrics metrics) implements RequestHandler {
    private static final short MIN_VERSION_WITH_TOPIC_IDS = 13;

    @Override
    public CompletionStage<Optional<AbstractResponse>> handle(Call call) {
        FetchRequest request = (FetchRequest) call.request();
        if (request.metadata().sessionId() != 0) {
            return CompletableFuture.completedFuture(Optional.of(
                    FetchResponse.of(new FetchResponseData().setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code()))));
        }
        return core.submit(future -> fetch(request, future));
    }

    private void fetch(FetchRequest request, CompletableFuture<Optional<AbstractResponse>> future) {
        FetchResponseData data = new FetchResponseData();
        List<FetchCall.Part> parts = new ArrayList<>();
        List<PartitionData> slots = new ArrayList<>();
        Set<TopicPartition> seen = new HashSet<>();
        boolean respondNow = false;
        for (FetchTopic topic : request.data().topics()) {
            Optional<String> name = core.nameOf(topic.topic(), topic.topicId());
            FetchableTopicResponse topicResponse =
                    new FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId());
            data.responses().add(topicResponse);
            for (FetchPartition requested : topic.partitions()) {
                PartitionData slot = new PartitionData().setPartitionIndex(requested.partition());
                topicResponse.partitions().add(slot);
                if (name.isEmpty()) {
                    boolean byId = request.version() >= MIN_VERSION_WITH_TOPIC_IDS;
                    slot.setErrorCode((byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION).code())
                            .setHighWatermark(FetchResponse.INVALID_HIGH_WATERMARK)
                            .setRecords(MemoryRecords.EMPTY);
                    respondNow = true;
                    continue;
                }
                TopicPartition id = new TopicPartition(name.get(), requested.partition());
                if (!seen.add(id)) {
                    topicResponse.partitions().remove(topicResponse.partitions().size() - 1);
                } else if (maybeRedirect(request, id, requested, slot)) {
                    respondNow = true;
                } else {
                    parts.add(part(id, requested));
                    slots.add(slot);
                }
            }
        }
        FetchCall call = new FetchCall(
                Math.max(request.replicaId(), FetchCall.CONSUMER),
                request.replicaEpoch(),
                respondNow ? 0 : request.maxWait(),
                request.minBytes(),
                Math.min(request.maxBytes(), maxBytes),
                parts);
        core.replicas().fetch(call, reply -> {
            try {
                fill(slots, reply);
                metrics.recordFetch(request.isFromFollower(), sizeOf(slots));
                future.complete(Optional.of(FetchResponse.of(data)));
            } catch (RuntimeException e) { // the log was deleted; do not throw into the core
                future.completeExceptionally(e);
            }
        });
    }

    private static FetchCall.Part part(TopicPartition id, FetchPartition requested) {
        return new FetchCall.Part(
                id,
                requested.currentLeaderEpoch(),
                requested.fetchOffset(),
                requested.lastFetchedEpoch(),
                requested.logStartOffset(),
                requested.partitionMaxBytes());
    }

    /** Sets a preferred read replica in the consumer's rack instead of returning records. Returns whether it did. */
    private boolean maybeRedirect(
            FetchRequest request, TopicPartition id, FetchPartition requested, PartitionData slot) {
        if (!rackAware || request.isFromFollower() || request.rackId().isEmpty()) {
            return false;
        }
        LocalPartition partition = core.replicas().partition(id).orElse(null);
        if (partition == null) {
            return false;
        }
        OptionalInt preferred =
                partition.preferredReplica(request.rackId(), requested.fetchOffset(), requested.currentLeaderEpoch());
        preferred.ifPresent(broker -> slot.setPreferredReadReplica(broker)
                .setHighWatermark(partition.highWatermark())
                .setLastStableOffset(partition.highWatermark())
                .setLogStartOffset(partition.log().startOffset())
                .setRecords(MemoryRecords.EMPTY));
        return preferred.isPresent();
    }

    private static void fill(List<PartitionData> slots, FetchReply reply) {
        Iterator<PartitionData> slot = slots.iterator();
        for (FetchReply.Part part : reply.partitions()) {
            PartitionData response = slot.next()
                    .setErrorCode(part.error().code())
                    .setHighWatermark(part.highWatermark())
                    .setLastStableOffset(part.highWatermark()) // no transaction is ever open
                    .setLogStartOffset(part.logStartOffset())
                    .setRecords(
                            part.records() instanceof KafkaBatches stored ? stored.forResponse() : MemoryRecords.EMPTY);
            part.diverging().ifPresent(end -> response.setDivergingEpoch(diverging(end)));
        }
    }

    private static long sizeOf(List<PartitionData> slots) {
        return slots.stream().mapToLong(slot -> slot.records().sizeInBytes()).sum();
    }

    private static EpochEndOffset diverging(EpochEnd end) {
        return new EpochEndOffset().setEpoch(end.epoch()).setEndOffset(end.endOffset());
    }
}
