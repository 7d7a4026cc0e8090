package io.sunder.harness.link.trace;

import static io.sunder.harness.link.trace.MessageFields.error;
import static io.sunder.harness.link.trace.MessageFields.flatten;

import io.sunder.histories.trace.GroupApi.Offset;
import io.sunder.histories.trace.GroupApi.Request;
import io.sunder.histories.trace.GroupApi.Response;
import io.sunder.histories.trace.GroupApi.Result;
import io.sunder.histories.trace.MessageBody;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Converts the messages to and from group coordinators. */
final class GroupMessages {
    private final TopicNames names;

    GroupMessages(TopicNames names) {
        this.names = names;
    }

    Request commit(OffsetCommitRequestData data) {
        List<Offset> offsets = flatten(
                data.topics(),
                topic -> topic.partitions(),
                (topic, part) -> new Offset(
                        names.of(topic.name(), topic.topicId(), part.partitionIndex()),
                        part.committedOffset(),
                        part.committedLeaderEpoch()));
        return request(
                ApiKeys.OFFSET_COMMIT, data.groupId(), data.memberId(), data.generationIdOrMemberEpoch(), offsets);
    }

    Response commit(OffsetCommitResponseData data) {
        List<Result> results = flatten(
                data.topics(),
                topic -> topic.partitions(),
                (topic, part) -> new Result(
                        names.of(topic.name(), topic.topicId(), part.partitionIndex()),
                        error(part.errorCode()),
                        "",
                        -1));
        return new Response(ApiKeys.OFFSET_COMMIT.name, MessageBody.NO_ERROR, results);
    }

    Request transactionalCommit(TxnOffsetCommitRequestData data) {
        return new Request(
                ApiKeys.TXN_OFFSET_COMMIT.name,
                data.groupId(),
                data.memberId(),
                data.generationIdOrMemberEpoch(),
                data.transactionalId(),
                data.producerId(),
                data.producerEpoch(),
                flatten(
                        data.topics(),
                        topic -> topic.partitions(),
                        (topic, part) -> new Offset(
                                names.of(topic.name(), topic.topicId(), part.partitionIndex()),
                                part.committedOffset(),
                                part.committedLeaderEpoch())));
    }

    Response transactionalCommit(TxnOffsetCommitResponseData data) {
        List<Result> results = flatten(
                data.topics(),
                topic -> topic.partitions(),
                (topic, part) -> new Result(
                        names.of(topic.name(), topic.topicId(), part.partitionIndex()),
                        error(part.errorCode()),
                        "",
                        -1));
        return new Response(ApiKeys.TXN_OFFSET_COMMIT.name, MessageBody.NO_ERROR, results);
    }

    static Request fetch(OffsetFetchRequestData data) {
        if (data.groups().size() != 1) {
            return request(ApiKeys.OFFSET_FETCH, data.groupId(), "", -1, List.of());
        }
        var group = data.groups().get(0);
        String member = MessageFields.text(group.memberId());
        return request(ApiKeys.OFFSET_FETCH, group.groupId(), member, group.memberEpoch(), List.of());
    }

    Response fetch(OffsetFetchResponseData data) {
        short errorCode = data.errorCode();
        List<Result> results = new ArrayList<>(flatten(
                data.topics(),
                topic -> topic.partitions(),
                (topic, part) -> new Result(
                        TopicNames.of(topic.name(), part.partitionIndex()),
                        error(part.errorCode()),
                        "",
                        part.committedOffset())));
        for (var group : data.groups()) {
            errorCode = errorCode == 0 ? group.errorCode() : errorCode;
            results.addAll(flatten(
                    group.topics(),
                    topic -> topic.partitions(),
                    (topic, part) -> new Result(
                            names.of(topic.name(), topic.topicId(), part.partitionIndex()),
                            error(part.errorCode()),
                            group.groupId(),
                            part.committedOffset())));
        }
        return new Response(ApiKeys.OFFSET_FETCH.name, error(errorCode), List.copyOf(results));
    }

    static Request heartbeat(HeartbeatRequestData data) {
        return request(ApiKeys.HEARTBEAT, data.groupId(), data.memberId(), data.generationId(), List.of());
    }

    static Response heartbeat(HeartbeatResponseData data) {
        return new Response(ApiKeys.HEARTBEAT.name, error(data.errorCode()), List.of());
    }

    static Request consumerHeartbeat(ConsumerGroupHeartbeatRequestData data) {
        return request(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT, data.groupId(), data.memberId(), data.memberEpoch(), List.of());
    }

    static Response consumerHeartbeat(ConsumerGroupHeartbeatResponseData data) {
        return new Response(ApiKeys.CONSUMER_GROUP_HEARTBEAT.name, error(data.errorCode()), List.of());
    }

    private static Request request(ApiKeys api, String group, String member, int generation, List<Offset> offsets) {
        return new Request(api.name, group, member, generation, "", -1, -1, offsets);
    }
}
