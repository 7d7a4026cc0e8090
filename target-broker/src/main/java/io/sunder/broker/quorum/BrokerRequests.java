package io.sunder.broker.quorum;

import io.sunder.broker.quorum.ControllerThread.EventContext;
import io.sunder.broker.quorum.MetadataFormat.PartitionTag;
import io.sunder.broker.replica.BrokerState.Endpoint;
import io.sunder.broker.replica.ControllerLink.Heartbeat;
import io.sunder.broker.replica.ControllerLink.Registration;
import io.sunder.broker.replica.PartitionRegistration;
import io.sunder.broker.replica.Peers.AlterIsr;
import io.sunder.broker.replica.Peers.AlterIsrReply;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InconsistentClusterIdException;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AllocateProducerIdsRequest;
import org.apache.kafka.common.requests.AllocateProducerIdsResponse;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.apache.kafka.common.requests.BrokerHeartbeatRequest;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;

/** Handles the requests that brokers send to the controller on their own behalf. */
record BrokerRequests(String clusterId) {
    private static final int PRODUCER_ID_BLOCK_SIZE = 1000;

    AbstractResponse register(EventContext context, BrokerRegistrationRequest request) {
        var data = request.data();
        if (!data.clusterId().equals(clusterId)) {
            throw new InconsistentClusterIdException("broker " + data.brokerId() + " belongs to cluster "
                    + data.clusterId() + ", expected " + clusterId);
        }
        Registration registration = new Registration(
                data.brokerId(),
                data.incarnationId().toString(),
                data.previousBrokerEpoch(),
                data.rack() == null ? "" : data.rack(),
                data.listeners().stream()
                        .map(l -> new Endpoint(l.name(), l.host(), l.port()))
                        .toList());
        long epoch = context.stage(context.controller().register(registration, context.nowMs()));
        return new BrokerRegistrationResponse(new BrokerRegistrationResponseData().setBrokerEpoch(epoch));
    }

    AbstractResponse heartbeat(EventContext context, BrokerHeartbeatRequest request) {
        var data = request.data();
        Heartbeat heartbeat =
                new Heartbeat(data.brokerId(), data.brokerEpoch(), data.currentMetadataOffset(), data.wantShutDown());
        Heartbeat.Reply reply = context.stage(context.controller().heartbeat(heartbeat, context.nowMs()));
        return new BrokerHeartbeatResponse(new BrokerHeartbeatResponseData()
                .setErrorCode(reply.error().code())
                .setIsCaughtUp(!reply.fenced())
                .setIsFenced(reply.fenced())
                .setShouldShutDown(reply.shouldShutDown()));
    }

    AbstractResponse alterPartition(EventContext context, AlterPartitionRequest request) {
        AlterPartitionResponseData response = new AlterPartitionResponseData();
        for (AlterPartitionRequestData.TopicData topic : request.data().topics()) {
            Optional<String> name = context.image().topicName(topic.topicId());
            var topicResponse = new AlterPartitionResponseData.TopicData().setTopicId(topic.topicId());
            for (AlterPartitionRequestData.PartitionData part : topic.partitions()) {
                var result = name.isPresent()
                        ? alter(context, request.data(), name.get(), part)
                        : failed(part, Errors.UNKNOWN_TOPIC_ID);
                topicResponse.partitions().add(result);
            }
            response.topics().add(topicResponse);
        }
        return new AlterPartitionResponse(response);
    }

    private static AlterPartitionResponseData.PartitionData alter(
            EventContext context,
            AlterPartitionRequestData request,
            String topic,
            AlterPartitionRequestData.PartitionData part) {
        AlterIsr call = new AlterIsr(
                request.brokerId(),
                request.brokerEpoch(),
                new TopicPartition(topic, part.partitionIndex()),
                part.leaderEpoch(),
                part.partitionEpoch(),
                part.newIsrWithEpochs().stream()
                        .map(m -> new AlterIsr.Member(m.brokerId(), m.brokerEpoch()))
                        .toList());
        AlterIsrReply reply = context.stage(context.controller().alterIsr(call));
        if (reply.state().isEmpty()) {
            return failed(part, reply.error());
        }
        PartitionRegistration state = reply.state().get();
        var response = new AlterPartitionResponseData.PartitionData()
                .setPartitionIndex(part.partitionIndex())
                .setLeaderId(state.leader())
                .setLeaderEpoch(state.leaderEpoch())
                .setIsr(state.isr())
                .setPartitionEpoch(state.partitionEpoch());
        response.unknownTaggedFields().add(PartitionTag.of(state));
        return response;
    }

    private static AlterPartitionResponseData.PartitionData failed(
            AlterPartitionRequestData.PartitionData part, Errors error) {
        return new AlterPartitionResponseData.PartitionData()
                .setPartitionIndex(part.partitionIndex())
                .setErrorCode(error.code());
    }

    AbstractResponse producerIds(EventContext context, AllocateProducerIdsRequest request) {
        var data = request.data();
        if (!context.controller().isRegistered(data.brokerId(), data.brokerEpoch())) {
            throw new StaleBrokerEpochException(
                    "broker " + data.brokerId() + " is not registered with epoch " + data.brokerEpoch());
        }
        long first = context.stage(context.controller().allocateProducerIds(PRODUCER_ID_BLOCK_SIZE));
        return new AllocateProducerIdsResponse(new AllocateProducerIdsResponseData()
                .setProducerIdStart(first)
                .setProducerIdLen(PRODUCER_ID_BLOCK_SIZE));
    }
}
