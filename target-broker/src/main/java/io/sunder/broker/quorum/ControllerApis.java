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
import org.apache.kafka.common.requests.AllocateProducerIdsRequest;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.requests.EnvelopeRequest;
import org.apache.kafka.common.requests.EnvelopeResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;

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
        all.add(ApiKeys.CREATE_TOPICS, CreateTopicsRequest.class, topics::create);
        all.add(ApiKeys.DELETE_TOPICS, DeleteTopicsRequest.class, topics::delete);
        all.add(ApiKeys.CREATE_PARTITIONS, CreatePartitionsRequest.class, topics::createPartitions);
        all.add(ApiKeys.INCREMENTAL_ALTER_CONFIGS, IncrementalAlterConfigsRequest.class, ConfigChanges::alter);
        all.add(ApiKeys.ELECT_LEADERS, ElectLeadersRequest.class, PartitionChanges::elect);
        all.add(
                ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
                AlterPartitionReassignmentsRequest.class,
                PartitionChanges::reassign);
        all.add(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                ListPartitionReassignmentsRequest.class,
                PartitionChanges::listReassignments);
        QuorumDescription quorum = new QuorumDescription(controller.nodeId(), controller.epoch());
        all.add(ApiKeys.DESCRIBE_QUORUM, DescribeQuorumRequest.class, quorum::describe);
        Map<ApiKeys, RequestHandler> forwarded = Map.copyOf(all.handlers);
        BrokerRequests brokers = new BrokerRequests(controller.clusterId());
        all.add(ApiKeys.BROKER_REGISTRATION, BrokerRegistrationRequest.class, brokers::register);
        all.add(ApiKeys.BROKER_HEARTBEAT, BrokerHeartbeatRequest.class, brokers::heartbeat);
        all.add(ApiKeys.ALTER_PARTITION, AlterPartitionRequest.class, brokers::alterPartition);
        all.add(ApiKeys.ALLOCATE_PRODUCER_IDS, AllocateProducerIdsRequest.class, brokers::producerIds);
        all.handlers.put(ApiKeys.FETCH, new MetadataFetchHandler(controller));
        all.handlers.put(ApiKeys.ENVELOPE, new EnvelopeHandler(forwarded));
        return all.handlers;
    }

    /** Registers a handler that processes each request as one controller event. */
    private <T extends AbstractRequest> void add(
            ApiKeys api, Class<T> type, BiFunction<ControllerThread.EventContext, T, AbstractResponse> event) {
        handlers.put(
                api,
                call -> controller.submit(context -> Optional.of(event.apply(context, type.cast(call.request())))));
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
                    .thenApply(response -> Optional.of(wrapped(forwarded, response.orElseThrow())));
        }

        private static AbstractResponse wrapped(Call forwarded, AbstractResponse response) {
            return new EnvelopeResponse(forwarded.serialized(response), Errors.NONE);
        }
    }

    /** Serves the metadata log to brokers, with long polling. */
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

        private static AbstractResponse response(FetchRequestData.FetchPartition requested, KafkaBatches read) {
            FetchResponseData.PartitionData partition = new FetchResponseData.PartitionData()
                    .setPartitionIndex(requested.partition())
                    .setLogStartOffset(0)
                    .setRecords(read.records());
            return FetchResponse.of(new FetchResponseData()
                    .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                            .setTopicId(MetadataLog.TOPIC_ID)
                            .setPartitions(List.of(partition)))));
        }
    }

    /**
     * Describes the controller as a quorum with a single voter.
     *
     * @param nodeId the controller's node id
     * @param epoch the controller epoch, incremented at each startup
     */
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
