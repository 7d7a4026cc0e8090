package io.sunder.broker.quorum;

import io.sunder.broker.log.KafkaBatches;
import io.sunder.broker.network.Call;
import io.sunder.broker.network.RequestHandler;
import io.sunder.broker.quorum.ControllerThread.EventContext;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.EnvelopeRequest;
import org.apache.kafka.common.requests.EnvelopeResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** The request handlers of the controller listener. */
public final class ControllerApis {
    private final ControllerThread controller;
    private final Map<ApiKeys, RequestHandler> handlers = new EnumMap<>(ApiKeys.class);

    private ControllerApis(ControllerThread controller) {
        this.controller = controller;
    }

    /**
     * Returns the handlers for a controller.
     *
     * @param partitions {@code num.partitions}, the default for new topics
     * @param replicas {@code default.replication.factor}, the default for new topics
     */
    public static Map<ApiKeys, RequestHandler> of(ControllerThread controller, int partitions, short replicas) {
        ControllerApis all = new ControllerApis(controller);
        TopicChanges topics = new TopicChanges(partitions, replicas);
        all.add(ApiKeys.CREATE_TOPICS, topics::create);
        all.add(ApiKeys.DELETE_TOPICS, topics::delete);
        all.add(ApiKeys.CREATE_PARTITIONS, topics::createPartitions);
        all.add(ApiKeys.INCREMENTAL_ALTER_CONFIGS, ConfigChanges::alter);
        all.add(ApiKeys.ELECT_LEADERS, PartitionChanges::elect);
        all.add(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, PartitionChanges::reassign);
        all.add(ApiKeys.LIST_PARTITION_REASSIGNMENTS, PartitionChanges::listReassignments);
        QuorumDescription quorum = new QuorumDescription(controller.nodeId(), controller.epoch());
        all.add(ApiKeys.DESCRIBE_QUORUM, quorum::describe);
        Map<ApiKeys, RequestHandler> forwarded = Map.copyOf(all.handlers);
        BrokerRequests brokers = new BrokerRequests(controller.clusterId());
        all.add(ApiKeys.BROKER_REGISTRATION, brokers::register);
        all.add(ApiKeys.BROKER_HEARTBEAT, brokers::heartbeat);
        all.add(ApiKeys.ALTER_PARTITION, brokers::alterPartition);
        all.add(ApiKeys.ALLOCATE_PRODUCER_IDS, brokers::producerIds);
        all.handlers.put(ApiKeys.FETCH, new MetadataFetchHandler(controller));
        all.handlers.put(ApiKeys.ENVELOPE, new EnvelopeHandler(forwarded));
        return all.handlers;
    }

    /** Registers a handler that processes each request as one controller event. */
    private <T extends AbstractRequest> void add(ApiKeys api, BiFunction<EventContext, T, AbstractResponse> event) {
        handlers.put(
                api,
                RequestHandler.<T>of(
                        (call, request) -> controller.submit(context -> Optional.of(event.apply(context, request)))));
    }

    /** Unwraps a client request that a broker forwarded in an Envelope, and wraps the response. */
    private record EnvelopeHandler(Map<ApiKeys, RequestHandler> delegates) implements RequestHandler {
        @Override
        public CompletionStage<Optional<AbstractResponse>> handle(Call call) {
            EnvelopeRequest envelope = (EnvelopeRequest) call.request();
            Call forwarded = Call.parse(envelope.requestData(), call.address(), call.listener());
            RequestHandler handler = delegates.get(forwarded.header().apiKey());
            if (handler == null) {
                throw new UnsupportedVersionException(
                        forwarded.header().apiKey() + " cannot be forwarded to this controller");
            }
            return handler.handle(forwarded)
                    .exceptionally(failure -> Optional.of(forwarded.request().getErrorResponse(failure)))
                    .thenApply(response -> Optional.of(
                            new EnvelopeResponse(forwarded.serialized(response.orElseThrow()), Errors.NONE)));
        }
    }

    /** Serves the metadata log to brokers and observers, with long polling. */
    private record MetadataFetchHandler(ControllerThread controller) implements RequestHandler {
        private static final short MIN_VERSION_WITH_TOPIC_IDS = 13;

        @Override
        public short oldestVersion() {
            return MIN_VERSION_WITH_TOPIC_IDS;
        }

        @Override
        public CompletionStage<Optional<AbstractResponse>> handle(Call call) {
            FetchRequestData data = ((FetchRequest) call.request()).data();
            boolean one = data.topics().size() == 1
                    && data.topics().get(0).partitions().size() == 1;
            if (!one || !data.topics().get(0).topicId().equals(MetadataLog.TOPIC_ID)) {
                throw new UnknownTopicIdException("a controller serves only " + MetadataLog.PARTITION);
            }
            FetchRequestData.FetchPartition requested =
                    data.topics().get(0).partitions().get(0);
            int maxBytes = Math.min(data.maxBytes(), requested.partitionMaxBytes());
            return controller
                    .read(requested.fetchOffset(), maxBytes, data.maxWaitMs())
                    .thenApply(read -> Optional.of(response(requested, read)));
        }

        private AbstractResponse response(FetchRequestData.FetchPartition requested, KafkaBatches read) {
            FetchResponseData.PartitionData partition = new FetchResponseData.PartitionData()
                    .setPartitionIndex(requested.partition())
                    .setLogStartOffset(0)
                    .setHighWatermark(controller.committedOffset())
                    .setCurrentLeader(new FetchResponseData.LeaderIdAndEpoch()
                            .setLeaderId(controller.nodeId())
                            .setLeaderEpoch(controller.epoch()))
                    .setRecords(read.records());
            return FetchResponse.of(new FetchResponseData()
                    .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                            .setTopicId(MetadataLog.TOPIC_ID)
                            .setPartitions(List.of(partition)))));
        }
    }

    /** Describes the controller as a quorum with a single voter. */
    private record QuorumDescription(int nodeId, int epoch) {
        AbstractResponse describe(EventContext context, DescribeQuorumRequest request) {
            long end = context.image().endOffset();
            PartitionData partition = new PartitionData()
                    .setPartitionIndex(MetadataLog.PARTITION.partition())
                    .setLeaderId(nodeId)
                    .setLeaderEpoch(epoch)
                    .setHighWatermark(end)
                    .setCurrentVoters(
                            List.of(new ReplicaState().setReplicaId(nodeId).setLogEndOffset(end)));
            return new DescribeQuorumResponse(new DescribeQuorumResponseData()
                    .setTopics(List.of(new TopicData()
                            .setTopicName(MetadataLog.PARTITION.topic())
                            .setPartitions(List.of(partition)))));
        }
    }
}
