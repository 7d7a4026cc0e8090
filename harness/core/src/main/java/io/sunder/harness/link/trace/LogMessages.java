package io.sunder.harness.link.trace;

import static io.sunder.harness.link.trace.MessageFields.error;
import static io.sunder.harness.link.trace.MessageFields.flatten;

import io.sunder.harness.proxy.frame.FrameCopy;
import io.sunder.histories.trace.EpochEndApi;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.FetchPositions;
import io.sunder.histories.trace.ListOffsetsApi;
import io.sunder.histories.trace.ProduceApi;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.requests.FetchRequest;

/** Converts the messages that write and read logs: Produce, Fetch, ListOffsets and OffsetForLeaderEpoch. */
final class LogMessages {
    private final TopicNames names;

    LogMessages(TopicNames names) {
        this.names = names;
    }

    ProduceApi.Request produce(ProduceRequestData data) {
        return new ProduceApi.Request(
                data.acks(),
                data.timeoutMs(),
                MessageFields.text(data.transactionalId()),
                flatten(
                        data.topicData(),
                        topic -> topic.partitionData(),
                        (topic, part) -> new ProduceApi.Records(
                                names.of(topic.name(), topic.topicId(), part.index()),
                                MessageFields.batches(part.records()))));
    }

    ProduceApi.Response produce(ProduceResponseData data) {
        return new ProduceApi.Response(
                data.throttleTimeMs(),
                flatten(
                        data.responses(),
                        topic -> topic.partitionResponses(),
                        (topic, part) -> new ProduceApi.Result(
                                names.of(topic.name(), topic.topicId(), part.index()),
                                error(part.errorCode()),
                                part.baseOffset(),
                                part.logStartOffset())));
    }

    /** Converts a request, given all partitions of its fetch session. */
    static FetchApi.Request fetch(FetchRequestData data, FetchPositions session) {
        return new FetchApi.Request(
                FetchRequest.replicaId(data),
                data.replicaState().replicaEpoch(),
                data.isolationLevel() == IsolationLevel.READ_COMMITTED.id(),
                data.maxWaitMs(),
                data.minBytes(),
                data.maxBytes(),
                session);
    }

    FetchApi.Response fetch(FetchResponseData data) {
        return new FetchApi.Response(
                error(data.errorCode()),
                data.throttleTimeMs(),
                flatten(data.responses(), topic -> topic.partitions(), this::result));
    }

    private FetchApi.Result result(
            FetchResponseData.FetchableTopicResponse topic, FetchResponseData.PartitionData part) {
        return new FetchApi.Result(
                names.of(topic.topic(), topic.topicId(), part.partitionIndex()),
                error(part.errorCode()),
                part.highWatermark(),
                part.lastStableOffset(),
                part.logStartOffset(),
                part.divergingEpoch().epoch(),
                part.divergingEpoch().endOffset(),
                part.currentLeader().leaderId(),
                part.currentLeader().leaderEpoch(),
                part.preferredReadReplica(),
                FrameCopy.originalSize(MessageFields.records(part.records())),
                MessageFields.batches(part.records()),
                part.abortedTransactions() == null
                        ? List.of()
                        : part.abortedTransactions().stream()
                                .map(aborted -> new FetchApi.Aborted(aborted.producerId(), aborted.firstOffset()))
                                .toList());
    }

    static ListOffsetsApi.Request listOffsets(ListOffsetsRequestData data) {
        return new ListOffsetsApi.Request(
                data.replicaId(),
                data.isolationLevel() == IsolationLevel.READ_COMMITTED.id(),
                flatten(
                        data.topics(),
                        topic -> topic.partitions(),
                        (topic, part) -> new ListOffsetsApi.Query(
                                TopicNames.of(topic.name(), part.partitionIndex()),
                                part.timestamp(),
                                part.currentLeaderEpoch())));
    }

    static ListOffsetsApi.Response listOffsets(ListOffsetsResponseData data) {
        return new ListOffsetsApi.Response(flatten(
                data.topics(),
                topic -> topic.partitions(),
                (topic, part) -> new ListOffsetsApi.Result(
                        TopicNames.of(topic.name(), part.partitionIndex()),
                        error(part.errorCode()),
                        part.offset(),
                        part.leaderEpoch())));
    }

    static EpochEndApi.Request epochEnd(OffsetForLeaderEpochRequestData data) {
        return new EpochEndApi.Request(
                data.replicaId(),
                flatten(
                        data.topics(),
                        topic -> topic.partitions(),
                        (topic, part) -> new EpochEndApi.Query(
                                TopicNames.of(topic.topic(), part.partition()),
                                part.leaderEpoch(),
                                part.currentLeaderEpoch())));
    }

    static EpochEndApi.Response epochEnd(OffsetForLeaderEpochResponseData data) {
        return new EpochEndApi.Response(flatten(
                data.topics(),
                topic -> topic.partitions(),
                (topic, part) -> new EpochEndApi.Result(
                        TopicNames.of(topic.topic(), part.partition()),
                        error(part.errorCode()),
                        part.leaderEpoch(),
                        part.endOffset())));
    }
}
