package io.sunder.broker.server;

import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;

/**
 * Handles FindCoordinator. The coordinator of a group or transactional id is the leader of its partition of the
 * internal topic. The first request triggers the creation of that topic. Share groups are not supported.
 */
record FindCoordinatorHandler(BrokerCore core, TopicCreation creation) {
    private static final Map<Byte, String> TOPICS = Map.of(
            CoordinatorType.GROUP.id(),
            Topic.GROUP_METADATA_TOPIC_NAME,
            CoordinatorType.TRANSACTION.id(),
            Topic.TRANSACTION_STATE_TOPIC_NAME);

    AbstractResponse handle(Call call, FindCoordinatorRequest request) {
        FindCoordinatorRequestData data = request.data();
        String topic = TOPICS.get(data.keyType());
        if (topic != null && !core.image().topics().containsKey(topic)) {
            creation.createAsync(call, List.of(topic));
        }
        MetadataView view = new MetadataView(core.image(), call.listener());
        if (request.version() >= FindCoordinatorRequest.MIN_BATCHED_VERSION) {
            List<Coordinator> found = data.coordinatorKeys().stream()
                    .map(key -> topic != null ? coordinator(view, topic, key) : unsupported(key))
                    .toList();
            return new FindCoordinatorResponse(new FindCoordinatorResponseData().setCoordinators(found));
        }
        Coordinator coordinator = topic != null ? coordinator(view, topic, data.key()) : unsupported(data.key());
        return new FindCoordinatorResponse(new FindCoordinatorResponseData()
                .setErrorCode(coordinator.errorCode())
                .setErrorMessage(coordinator.errorMessage())
                .setNodeId(coordinator.nodeId())
                .setHost(coordinator.host())
                .setPort(coordinator.port()));
    }

    private Coordinator coordinator(MetadataView view, String topic, String key) {
        Optional<Node> leader = core.partitionOf(topic, key).flatMap(state -> view.node(state.leader()));
        Errors error = leader.isPresent() ? Errors.NONE : Errors.COORDINATOR_NOT_AVAILABLE;
        return FindCoordinatorResponse.prepareCoordinatorResponse(error, key, leader.orElse(Node.noNode()));
    }

    private static Coordinator unsupported(String key) {
        return FindCoordinatorResponse.prepareCoordinatorResponse(Errors.INVALID_REQUEST, key, Node.noNode())
                .setErrorMessage("this broker does not support share groups");
    }
}
