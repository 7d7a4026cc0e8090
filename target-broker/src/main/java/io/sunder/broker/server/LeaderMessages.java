package io.sunder.broker.server;

import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/** Converts between the core's follower messages and Kafka's Fetch and OffsetForLeaderEpoch requests and responses. */
final class LeaderMessages {
    private LeaderMessages() {}

    /**
     * Builds a Fetch request. Partition order is preserved, so a topic can appear more than once.
     *
     * @throws InvalidRequestException if a topic has no id
     */
    static FetchRequest request(FetchCall call, Map<String, Uuid> topicIds) {
        FetchRequestData data = new FetchRequestData()
                .setReplicaState(
                        new ReplicaState().setReplicaId(call.replicaId()).setReplicaEpoch(call.replicaEpoch()))
                .setMaxWaitMs(call.maxWaitMs())
                .setMinBytes(call.minBytes())
                .setMaxBytes(call.maxBytes());
        String previousTopic = "";
        for (FetchCall.Part part : call.partitions()) {
            if (!part.id().topic().equals(previousTopic)) {
                previousTopic = part.id().topic();
                Uuid id = topicIds.get(previousTopic);
                if (id == null) {
                    throw new InvalidRequestException("unknown topic id for topic " + previousTopic);
                }
                data.topics().add(new FetchTopic().setTopicId(id));
            }
            data.topics()
                    .get(data.topics().size() - 1)
                    .partitions()
                    .add(new FetchPartition()
                            .setPartition(part.id().partition())
                            .setCurrentLeaderEpoch(part.leaderEpoch())
                            .setFetchOffset(part.offset())
                            .setLastFetchedEpoch(part.lastFetchedEpoch())
                            .setLogStartOffset(part.logStartOffset())
                            .setPartitionMaxBytes(part.maxBytes()));
        }
        return new FetchRequest(data, ApiKeys.FETCH.latestVersion());
    }

    /** Throws {@link InvalidRequestException} if the response has a top-level error or does not match the request. */
    static FetchReply reply(FetchCall call, FetchResponse response) {
        if (response.error() != Errors.NONE) {
            throw new InvalidRequestException("the fetch failed: " + response.error());
        }
        List<FetchReply.Part> parts = new ArrayList<>();
        Iterator<FetchCall.Part> requested = call.partitions().iterator();
        for (FetchableTopicResponse topic : response.data().responses()) {
            for (PartitionData received : topic.partitions()) {
                if (!requested.hasNext()) {
                    throw new InvalidRequestException("the response has more partitions than the request");
                }
                FetchCall.Part part = requested.next();
                if (part.id().partition() != received.partitionIndex()) {
                    throw new InvalidRequestException(
                            "the response has partition " + received.partitionIndex() + ", expected " + part.id());
                }
                parts.add(reply(part, received));
            }
        }
        if (requested.hasNext()) {
            throw new InvalidRequestException("the response has fewer partitions than the request");
        }
        return new FetchReply(parts);
    }

    private static FetchReply.Part reply(FetchCall.Part part, PartitionData received) {
        LogSlice records = received.records() instanceof MemoryRecords bytes && bytes.sizeInBytes() > 0
                ? new KafkaBatches(bytes)
                : LogSlice.EMPTY;
        Optional<EpochEnd> diverging =
                FetchResponse.divergingEpoch(received).map(end -> new EpochEnd(end.epoch(), end.endOffset()));
        return new FetchReply.Part(
                part.id(),
                Errors.forCode(received.errorCode()),
                received.highWatermark(),
                received.logStartOffset(),
                diverging,
                records);
    }

    static OffsetsForLeaderEpochRequest request(EpochCall call, int replicaId) {
        OffsetForLeaderTopicCollection topics = new OffsetForLeaderTopicCollection();
        for (EpochCall.Part part : call.partitions()) {
            OffsetForLeaderTopic topic = topics.find(part.id().topic());
            if (topic == null) {
                topic = new OffsetForLeaderTopic().setTopic(part.id().topic());
                topics.add(topic);
            }
            topic.partitions()
                    .add(new OffsetForLeaderPartition()
                            .setPartition(part.id().partition())
                            .setCurrentLeaderEpoch(part.currentEpoch())
                            .setLeaderEpoch(part.epoch()));
        }
        return OffsetsForLeaderEpochRequest.Builder.forFollower(topics, replicaId)
                .build(ApiKeys.OFFSET_FOR_LEADER_EPOCH.latestVersion());
    }

    /** Throws {@link InvalidRequestException} if the response lacks a requested partition. */
    static EpochReply reply(EpochCall call, OffsetsForLeaderEpochResponse response) {
        Map<TopicPartition, EpochEndOffset> received = new HashMap<>();
        for (var topic : response.data().topics()) {
            topic.partitions().forEach(end -> received.put(new TopicPartition(topic.topic(), end.partition()), end));
        }
        List<EpochReply.Part> parts = new ArrayList<>();
        for (EpochCall.Part requested : call.partitions()) {
            EpochEndOffset end = received.get(requested.id());
            if (end == null) {
                throw new InvalidRequestException("the response has no epoch end offset for " + requested.id());
            }
            parts.add(new EpochReply.Part(
                    requested.id(), Errors.forCode(end.errorCode()), new EpochEnd(end.leaderEpoch(), end.endOffset())));
        }
        return new EpochReply(parts);
    }
}
