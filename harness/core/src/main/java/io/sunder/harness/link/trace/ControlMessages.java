package io.sunder.harness.link.trace;

import static io.sunder.harness.link.trace.MessageFields.error;
import static io.sunder.harness.link.trace.MessageFields.flatten;

import io.sunder.histories.trace.AlterPartitionApi;
import io.sunder.histories.trace.BrokerApi;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;

/** Converts the messages between brokers and the controller. */
final class ControlMessages {
    private static final byte RECOVERED = 0;

    private final TopicNames names;

    ControlMessages(TopicNames names) {
        this.names = names;
    }

    AlterPartitionApi.Request alterPartition(AlterPartitionRequestData data) {
        return new AlterPartitionApi.Request(
                data.brokerId(),
                data.brokerEpoch(),
                flatten(data.topics(), topic -> topic.partitions(), this::proposal));
    }

    private AlterPartitionApi.Proposal proposal(
            AlterPartitionRequestData.TopicData topic, AlterPartitionRequestData.PartitionData part) {
        List<BrokerState> members = part.newIsrWithEpochs();
        return new AlterPartitionApi.Proposal(
                names.of("", topic.topicId(), part.partitionIndex()),
                part.leaderEpoch(),
                part.partitionEpoch(),
                members.isEmpty()
                        ? List.copyOf(part.newIsr())
                        : members.stream().map(BrokerState::brokerId).toList(),
                members.stream().map(BrokerState::brokerEpoch).toList(),
                part.leaderRecoveryState() != RECOVERED);
    }

    AlterPartitionApi.Response alterPartition(AlterPartitionResponseData data) {
        return new AlterPartitionApi.Response(
                error(data.errorCode()),
                flatten(
                        data.topics(),
                        topic -> topic.partitions(),
                        (topic, part) -> new AlterPartitionApi.Result(
                                names.of("", topic.topicId(), part.partitionIndex()),
                                error(part.errorCode()),
                                part.leaderId(),
                                part.leaderEpoch(),
                                part.partitionEpoch(),
                                List.copyOf(part.isr()),
                                part.leaderRecoveryState() != RECOVERED)));
    }

    static BrokerApi.HeartbeatRequest heartbeat(BrokerHeartbeatRequestData data) {
        return new BrokerApi.HeartbeatRequest(
                data.brokerId(),
                data.brokerEpoch(),
                data.currentMetadataOffset(),
                data.wantFence(),
                data.wantShutDown());
    }

    static BrokerApi.HeartbeatResponse heartbeat(BrokerHeartbeatResponseData data) {
        return new BrokerApi.HeartbeatResponse(
                error(data.errorCode()), data.isCaughtUp(), data.isFenced(), data.shouldShutDown());
    }

    static BrokerApi.RegistrationRequest registration(BrokerRegistrationRequestData data) {
        return new BrokerApi.RegistrationRequest(data.brokerId(), data.previousBrokerEpoch());
    }

    static BrokerApi.RegistrationResponse registration(BrokerRegistrationResponseData data) {
        return new BrokerApi.RegistrationResponse(error(data.errorCode()), data.brokerEpoch());
    }
}
