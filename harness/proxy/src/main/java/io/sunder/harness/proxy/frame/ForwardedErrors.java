package io.sunder.harness.proxy.frame;

import io.sunder.harness.proxy.frame.FrameContents.Partition;
import io.sunder.harness.proxy.frame.Rejection.Replacement;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ProduceResponse;

/**
 * Fails parts of a request that the server still gets, by putting the error into the server's response.
 *
 * @param fails selects the partitions that fail
 */
record ForwardedErrors(ParsedRequest request, Errors error, Predicate<Partition> fails) {
    /**
     * The server gets all positions, so that its fetch session stays that of the client. It must not wait for records,
     * since a broker returns an error at once.
     */
    Optional<Rejection> ofFetch(FetchRequestData fetch, FetchSessionView session) {
        List<Partition> failed = session.after(fetch).stream().filter(fails).toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        fetch.setMaxWaitMs(0);
        return Optional.of(new Rejection(forwarded(List.of()), frame -> fetchResponse(frame, failed)));
    }

    private Optional<Replacement> fetchResponse(ByteBuffer frame, List<Partition> failed) {
        FetchResponseData response = request.readResponse(new FetchResponseData(), frame);
        boolean throttled =
                response.throttleTimeMs() > 0 && response.responses().isEmpty();
        if (throttled || response.errorCode() != Errors.NONE.code()) {
            return Optional.empty();
        }
        Set<Partition> omitted = new LinkedHashSet<>(failed);
        FrameContents.partitions(response).forEach(omitted::remove);
        for (var topic : response.responses()) {
            // A reader of the metadata log ignores a result without the current leader.
            topic.partitions()
                    .replaceAll(part -> fails.test(new Partition(topic.topic(), topic.topicId(), part.partitionIndex()))
                            ? FetchResponse.partitionResponse(part.partitionIndex(), error)
                                    .setCurrentLeader(part.currentLeader())
                            : part);
        }
        for (Partition partition : omitted) {
            response.responses()
                    .add(new FetchableTopicResponse()
                            .setTopic(partition.topic())
                            .setTopicId(partition.topicId())
                            .setPartitions(List.of(FetchResponse.partitionResponse(partition.partition(), error))));
        }
        return amended(response);
    }

    /** The server gets the records of a partition that fails only if it returns this error after it has appended. */
    Optional<Rejection> ofProduce(ProduceRequestData produce) {
        List<Partition> all = FrameContents.partitions(produce);
        List<Partition> failed = all.stream().filter(fails).toList();
        if (failed.isEmpty() || produce.acks() == 0) {
            return Optional.empty();
        } else if (error == Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND || error == Errors.REQUEST_TIMED_OUT) {
            return Optional.of(new Rejection(forwarded(List.of()), frame -> produceResponse(frame, failed)));
        } else if (failed.size() == all.size()) {
            return Optional.of(request.answeredWith(withErrors(new ProduceResponseData(), failed)));
        }
        for (var topic : new ArrayList<>(produce.topicData())) {
            topic.partitionData()
                    .removeIf(part -> fails.test(new Partition(topic.name(), topic.topicId(), part.index())));
            if (topic.partitionData().isEmpty()) {
                produce.topicData().remove(topic);
            }
        }
        return Optional.of(new Rejection(forwarded(indexes(all)), frame -> produceResponse(frame, failed)));
    }

    private Optional<Replacement> produceResponse(ByteBuffer frame, List<Partition> failed) {
        return amended(withErrors(request.readResponse(new ProduceResponseData(), frame), failed));
    }

    private ProduceResponseData withErrors(ProduceResponseData response, List<Partition> failed) {
        for (var topic : response.responses()) {
            topic.partitionResponses()
                    .removeIf(part -> fails.test(new Partition(topic.name(), topic.topicId(), part.index())));
        }
        for (Partition partition : failed) {
            TopicProduceResponse topic = response.responses().find(partition.topic(), partition.topicId());
            if (topic == null) {
                topic = new TopicProduceResponse().setName(partition.topic()).setTopicId(partition.topicId());
                response.responses().add(topic);
            }
            topic.partitionResponses()
                    .add(new PartitionProduceResponse()
                            .setIndex(partition.partition())
                            .setErrorCode(error.code())
                            .setBaseOffset(ProduceResponse.INVALID_OFFSET));
        }
        return response;
    }

    /** Fails all topics. The response keeps its brokers, without which a client ignores it. */
    Optional<Rejection> ofMetadata(MetadataRequestData metadata) {
        if (metadata.topics() != null && metadata.topics().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Rejection(forwarded(List.of()), frame -> {
            MetadataResponseData response = request.readResponse(new MetadataResponseData(), frame);
            response.topics().forEach(topic -> topic.setErrorCode(error.code()).setPartitions(List.of()));
            return amended(response);
        }));
    }

    private Replacement forwarded(List<Integer> withheld) {
        return new Replacement(request.frame(), false, withheld);
    }

    private Optional<Replacement> amended(ApiMessage response) {
        return Optional.of(
                new Replacement(request.responseFrame(response), false, indexes(FrameContents.partitions(response))));
    }

    private List<Integer> indexes(List<Partition> all) {
        return IntStream.range(0, all.size())
                .filter(i -> fails.test(all.get(i)))
                .boxed()
                .toList();
    }
}
