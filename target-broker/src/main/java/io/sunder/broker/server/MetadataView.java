package io.sunder.broker.server;

import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.BrokerState.Endpoint;
import io.sunder.broker.replica.MetadataImage;
import io.sunder.broker.replica.PartitionRegistration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBrokerCollection;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * The metadata as seen by the clients of one listener.
 *
 * @param image this broker's view of the metadata
 * @param listener the listener name, which selects the endpoint reported for each broker
 */
record MetadataView(MetadataImage image, String listener) {
    /** Returns a broker's endpoint for the listener. */
    Optional<Endpoint> endpoint(BrokerState broker) {
        return Listeners.find(broker.endpoints(), listener);
    }

    /** Returns the unfenced brokers. */
    MetadataResponseBrokerCollection brokers() {
        MetadataResponseBrokerCollection brokers = new MetadataResponseBrokerCollection();
        for (BrokerState broker : image.brokers().values()) {
            node(broker.id())
                    .ifPresent(node -> brokers.add(new MetadataResponseBroker()
                            .setNodeId(broker.id())
                            .setHost(node.host())
                            .setPort(node.port())
                            .setRack(broker.rack().isEmpty() ? null : broker.rack())));
        }
        return brokers;
    }

    /** Returns a broker if it is unfenced and has an endpoint for the listener. */
    Optional<Node> node(int id) {
        return image.broker(id)
                .filter(b -> !b.fenced())
                .flatMap(this::endpoint)
                .map(e -> new Node(id, e.host(), e.port()));
    }

    /** Returns the metadata of an existing topic. */
    MetadataResponseTopic topic(String name) {
        MetadataResponseTopic topic = new MetadataResponseTopic()
                .setName(name)
                .setTopicId(image.topics().get(name));
        image.partitions(name).forEach(state -> topic.partitions().add(partition(state)));
        return topic;
    }

    /** Returns the replicas that clients of the listener cannot reach. */
    List<Integer> offlineReplicas(PartitionRegistration state) {
        return state.replicas().stream().filter(id -> node(id).isEmpty()).toList();
    }

    private MetadataResponsePartition partition(PartitionRegistration state) {
        Errors error = Errors.NONE;
        if (state.leader() == PartitionRegistration.NO_LEADER
                || image.broker(state.leader()).isEmpty()) {
            error = Errors.LEADER_NOT_AVAILABLE;
        } else if (endpoint(image.broker(state.leader()).orElseThrow()).isEmpty()) {
            error = Errors.LISTENER_NOT_FOUND;
        }
        return new MetadataResponsePartition()
                .setPartitionIndex(state.id().partition())
                .setErrorCode(error.code())
                .setLeaderId(error == Errors.NONE ? state.leader() : PartitionRegistration.NO_LEADER)
                .setLeaderEpoch(state.leaderEpoch())
                .setReplicaNodes(state.replicas())
                .setIsrNodes(state.isr())
                .setOfflineReplicas(offlineReplicas(state));
    }
}
