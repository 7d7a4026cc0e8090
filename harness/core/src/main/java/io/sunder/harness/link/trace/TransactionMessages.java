package io.sunder.harness.link.trace;

import static io.sunder.harness.link.trace.MessageFields.error;
import static io.sunder.harness.link.trace.MessageFields.flatten;

import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TransactionApi.Action;
import io.sunder.histories.trace.TransactionApi.Request;
import io.sunder.histories.trace.TransactionApi.Response;
import io.sunder.histories.trace.TransactionApi.Result;
import io.sunder.histories.trace.TransactionApi.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Converts the messages to and from transaction coordinators. */
final class TransactionMessages {
    private TransactionMessages() {}

    static Request init(InitProducerIdRequestData data) {
        String id = MessageFields.text(data.transactionalId());
        return request(
                data, List.of(new Step(Action.INIT, id, data.producerId(), data.producerEpoch(), "", List.of())));
    }

    static Response init(InitProducerIdResponseData data) {
        return new Response(api(data), error(data.errorCode()), data.producerId(), data.producerEpoch(), List.of());
    }

    static Request addPartitions(AddPartitionsToTxnRequestData data) {
        if (data.transactions().isEmpty()) {
            Step step = new Step(
                    Action.ADD,
                    data.v3AndBelowTransactionalId(),
                    data.v3AndBelowProducerId(),
                    data.v3AndBelowProducerEpoch(),
                    "",
                    partitions(data.v3AndBelowTopics()));
            return request(data, List.of(step));
        }
        return request(
                data,
                data.transactions().stream()
                        .map(one -> new Step(
                                one.verifyOnly() ? Action.VERIFY : Action.ADD,
                                one.transactionalId(),
                                one.producerId(),
                                one.producerEpoch(),
                                "",
                                partitions(one.topics())))
                        .toList());
    }

    private static List<String> partitions(Collection<AddPartitionsToTxnTopic> topics) {
        return flatten(topics, topic -> topic.partitions(), (topic, index) -> TopicNames.of(topic.name(), index));
    }

    static Response addPartitions(AddPartitionsToTxnResponseData data) {
        List<Result> results = new ArrayList<>(results("", data.resultsByTopicV3AndBelow()));
        data.resultsByTransaction().forEach(one -> results.addAll(results(one.transactionalId(), one.topicResults())));
        return new Response(api(data), error(data.errorCode()), -1, -1, List.copyOf(results));
    }

    private static List<Result> results(String transactionalId, Collection<AddPartitionsToTxnTopicResult> topics) {
        return flatten(
                topics,
                topic -> topic.resultsByPartition(),
                (topic, part) -> new Result(
                        TopicNames.of(topic.name(), part.partitionIndex()),
                        error(part.partitionErrorCode()),
                        transactionalId,
                        -1));
    }

    static Request addOffsets(AddOffsetsToTxnRequestData data) {
        Step step = new Step(
                Action.ADD, data.transactionalId(), data.producerId(), data.producerEpoch(), data.groupId(), List.of());
        return request(data, List.of(step));
    }

    static Response addOffsets(AddOffsetsToTxnResponseData data) {
        return new Response(api(data), error(data.errorCode()), -1, -1, List.of());
    }

    static Request end(EndTxnRequestData data) {
        Step step = new Step(
                ending(data.committed()),
                data.transactionalId(),
                data.producerId(),
                data.producerEpoch(),
                "",
                List.of());
        return request(data, List.of(step));
    }

    static Response end(EndTxnResponseData data) {
        return new Response(api(data), error(data.errorCode()), data.producerId(), data.producerEpoch(), List.of());
    }

    static Request markers(WriteTxnMarkersRequestData data) {
        return request(
                data,
                data.markers().stream()
                        .map(marker -> new Step(
                                ending(marker.transactionResult()),
                                "",
                                marker.producerId(),
                                marker.producerEpoch(),
                                "",
                                flatten(
                                        marker.topics(),
                                        topic -> topic.partitionIndexes(),
                                        (topic, index) -> TopicNames.of(topic.name(), index))))
                        .toList());
    }

    static Response markers(WriteTxnMarkersResponseData data) {
        List<Result> results = new ArrayList<>();
        for (var marker : data.markers()) {
            results.addAll(flatten(
                    marker.topics(),
                    topic -> topic.partitions(),
                    (topic, part) -> new Result(
                            TopicNames.of(topic.name(), part.partitionIndex()),
                            error(part.errorCode()),
                            "",
                            marker.producerId())));
        }
        return new Response(api(data), MessageBody.NO_ERROR, -1, -1, List.copyOf(results));
    }

    private static Action ending(boolean committed) {
        return committed ? Action.COMMIT : Action.ABORT;
    }

    private static Request request(ApiMessage data, List<Step> steps) {
        return new Request(api(data), steps);
    }

    private static String api(ApiMessage data) {
        return ApiKeys.forId(data.apiKey()).name;
    }
}
