package io.sunder.broker.server;

import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.replica.Partition;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.IsolationLevel;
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

/** Where something is in the logs: offsets by place or time (ListOffsets), and the ends of epochs (OffsetForLeaderEpoch). */
record OffsetQueries(BrokerCore core) {
    private static final short FIRST_WITH_LEADER_EPOCH = 4;
    private static final short FIRST_WITH_NOT_AVAILABLE = 5;

    /**
     * The first offset, the next to be readable, or that of a time. Only a leader answers, but to a debugger, who wants to know
     * how far a replica reaches.
     */
    CompletionStage<Optional<AbstractResponse>> list(Call call) {
        ListOffsetsRequest request = (ListOffsetsRequest) call.request();
        return core.respond(() -> {
            ListOffsetsResponseData data = new ListOffsetsResponseData();
            for (ListOffsetsTopic topic : request.topics()) {
                ListOffsetsTopicResponse told = new ListOffsetsTopicResponse().setName(topic.name());
                topic.partitions().forEach(asked -> told.partitions().add(find(topic.name(), asked, request)));
                data.topics().add(told);
            }
            return new ListOffsetsResponse(data);
        });
    }

    private ListOffsetsPartitionResponse find(String topic, ListOffsetsPartition asked, ListOffsetsRequest request) {
        short version = request.version();
        ListOffsetsPartitionResponse told =
                new ListOffsetsPartitionResponse().setPartitionIndex(asked.partitionIndex());
        TopicPartition id = new TopicPartition(topic, asked.partitionIndex());
        Optional<Partition> partition = core.replicas().partition(id);
        if (partition.isEmpty()) {
            return told.setErrorCode(core.whyNotLed(id).code());
        }
        if (request.replicaId() == ListOffsetsRequest.DEBUGGING_REPLICA_ID
                && asked.timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return told.setOffset(partition.get().log().endOffset());
        }
        Partition.ListedOffset latest = partition.get().latestVisible(asked.currentLeaderEpoch());
        boolean earliest = List.of(ListOffsetsRequest.EARLIEST_TIMESTAMP, ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP)
                .contains(asked.timestamp());
        boolean unsure = latest.error() == Errors.OFFSET_NOT_AVAILABLE;
        if (latest.error() != Errors.NONE && !(unsure && earliest)) {
            boolean old = unsure && version < FIRST_WITH_NOT_AVAILABLE;
            return told.setErrorCode((old ? Errors.LEADER_NOT_AVAILABLE : latest.error()).code());
        }
        if (request.isolationLevel() == IsolationLevel.READ_COMMITTED) {
            latest = new Partition.ListedOffset(
                    latest.error(), partition.get().lastStableOffset(), latest.leaderEpoch());
        }
        offset(partition.get(), asked.timestamp(), latest, told);
        // An older client's answer has no place for it, and must not fail for that.
        return version < FIRST_WITH_LEADER_EPOCH ? told.setLeaderEpoch(ListOffsetsResponse.UNKNOWN_EPOCH) : told;
    }

    private static ListOffsetsPartitionResponse offset(
            Partition partition, long timestamp, Partition.ListedOffset latest, ListOffsetsPartitionResponse told) {
        PartitionLog log = (PartitionLog) partition.log();
        if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return told.setOffset(latest.offset()).setLeaderEpoch(latest.leaderEpoch());
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP) {
            long start = log.startOffset();
            return told.setOffset(start)
                    .setLeaderEpoch(log.epochs().epochAt(start).orElse(-1));
        }
        Optional<TimestampAndOffset> found = Optional.empty();
        if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) {
            found = log.offsetOfLargestTimestamp();
        } else if (timestamp >= 0) {
            found = log.offsetForTimestamp(timestamp);
        }
        found.filter(f -> f.offset < latest.offset())
                .ifPresent(f ->
                        told.setOffset(f.offset).setTimestamp(f.timestamp).setLeaderEpoch(f.leaderEpoch.orElse(-1)));
        return told;
    }

    /** Tells followers and consumers where leader epochs end. */
    CompletionStage<Optional<AbstractResponse>> epochEnds(Call call) {
        List<EpochCall.Part> questions = new ArrayList<>();
        ((OffsetsForLeaderEpochRequest) call.request())
                .data()
                .topics()
                .forEach(topic -> topic.partitions()
                        .forEach(p -> questions.add(new EpochCall.Part(
                                new TopicPartition(topic.topic(), p.partition()),
                                p.currentLeaderEpoch(),
                                p.leaderEpoch()))));
        return core.respond(() -> ends(core.replicas().epochEnds(new EpochCall(questions))));
    }

    private static AbstractResponse ends(EpochReply reply) {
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
