package io.sunder.broker.server;

import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.replica.LocalPartition;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;

/** Handles ListOffsets and OffsetForLeaderEpoch requests. */
record OffsetQueries(BrokerCore core) {
    private static final short MIN_VERSION_WITH_LEADER_EPOCH = 4;
    private static final short MIN_VERSION_WITH_OFFSET_NOT_AVAILABLE = 5;

    /**
     * Looks up the earliest offset, the latest offset or the offset of a timestamp. Only the leader responds, except
     * that any replica returns its log end offset to the debugging replica id.
     */
    AbstractResponse list(Call call, ListOffsetsRequest request) {
        ListOffsetsResponseData data = new ListOffsetsResponseData();
        for (ListOffsetsTopic topic : request.topics()) {
            ListOffsetsTopicResponse response = new ListOffsetsTopicResponse().setName(topic.name());
            topic.partitions().forEach(part -> response.partitions().add(find(topic.name(), part, request)));
            data.topics().add(response);
        }
        return new ListOffsetsResponse(data);
    }

    private ListOffsetsPartitionResponse find(
            String topic, ListOffsetsPartition requested, ListOffsetsRequest request) {
        short version = request.version();
        ListOffsetsPartitionResponse response =
                new ListOffsetsPartitionResponse().setPartitionIndex(requested.partitionIndex());
        TopicPartition id = new TopicPartition(topic, requested.partitionIndex());
        if (request.duplicatePartitions().contains(id)) {
            return response.setErrorCode(Errors.INVALID_REQUEST.code());
        }
        Optional<LocalPartition> partition = core.replicas().partition(id);
        if (partition.isEmpty()) {
            return response.setErrorCode(core.notLeaderError(id).code());
        }
        if (request.replicaId() == ListOffsetsRequest.DEBUGGING_REPLICA_ID
                && requested.timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return response.setOffset(partition.get().log().endOffset())
                    .setLeaderEpoch(
                            version < MIN_VERSION_WITH_LEADER_EPOCH
                                    ? ListOffsetsResponse.UNKNOWN_EPOCH
                                    : partition.get().state().leaderEpoch());
        }
        LocalPartition.ListedOffset latest = partition.get().latestOffset(requested.currentLeaderEpoch());
        boolean earliest = List.of(ListOffsetsRequest.EARLIEST_TIMESTAMP, ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP)
                .contains(requested.timestamp());
        boolean offsetNotAvailable = latest.error() == Errors.OFFSET_NOT_AVAILABLE;
        if (latest.error() != Errors.NONE && !(offsetNotAvailable && earliest)) {
            boolean old = offsetNotAvailable && version < MIN_VERSION_WITH_OFFSET_NOT_AVAILABLE;
            return response.setErrorCode((old ? Errors.LEADER_NOT_AVAILABLE : latest.error()).code());
        }
        offset(partition.get(), requested.timestamp(), latest, response);
        // Older response versions have no leader epoch field, and serialization fails if it is set.
        return version < MIN_VERSION_WITH_LEADER_EPOCH
                ? response.setLeaderEpoch(ListOffsetsResponse.UNKNOWN_EPOCH)
                : response;
    }

    private static ListOffsetsPartitionResponse offset(
            LocalPartition partition,
            long timestamp,
            LocalPartition.ListedOffset latest,
            ListOffsetsPartitionResponse response) {
        PartitionLog log = (PartitionLog) partition.log();
        if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return response.setOffset(latest.offset()).setLeaderEpoch(latest.leaderEpoch());
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP) {
            long start = log.startOffset();
            return response.setOffset(start)
                    .setLeaderEpoch(log.epochs().epochForOffset(start).orElse(-1));
        }
        Optional<TimestampAndOffset> found = Optional.empty();
        if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) {
            found = log.offsetOfLargestTimestamp();
        } else if (timestamp >= 0) {
            found = log.offsetForTimestamp(timestamp);
        }
        found.filter(f -> f.offset < latest.offset())
                .ifPresent(f -> response.setOffset(f.offset)
                        .setTimestamp(f.timestamp)
                        .setLeaderEpoch(f.leaderEpoch.orElse(-1)));
        return response;
    }

    /** Returns the end offsets of leader epochs to followers and consumers. */
    AbstractResponse epochEnds(Call call, OffsetsForLeaderEpochRequest request) {
        List<EpochCall.Part> parts = new ArrayList<>();
        for (var topic : request.data().topics()) {
            for (var part : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.topic(), part.partition());
                parts.add(new EpochCall.Part(id, part.currentLeaderEpoch(), part.leaderEpoch()));
            }
        }
        return toResponse(core.replicas().lastOffsetForLeaderEpoch(new EpochCall(parts)));
    }

    private static AbstractResponse toResponse(EpochReply reply) {
        OffsetForLeaderEpochResponseData data = new OffsetForLeaderEpochResponseData();
        for (EpochReply.Part part : reply.partitions()) {
            OffsetForLeaderTopicResult topic = data.topics().find(part.id().topic());
            if (topic == null) {
                topic = new OffsetForLeaderTopicResult().setTopic(part.id().topic());
                data.topics().add(topic);
            }
            topic.partitions()
                    .add(new EpochEndOffset()
                            .setPartition(part.id().partition())
                            .setErrorCode(part.error().code())
                            .setLeaderEpoch(part.end().epoch())
                            .setEndOffset(part.end().endOffset()));
        }
        return new OffsetsForLeaderEpochResponse(data);
    }
}
