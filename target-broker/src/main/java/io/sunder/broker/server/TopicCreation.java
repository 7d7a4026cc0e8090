package io.sunder.broker.server;

import io.sunder.broker.network.Call;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates topics automatically through the controller. Clients find the topics when they retry. */
final class TopicCreation {
    private static final Logger LOG = LoggerFactory.getLogger(TopicCreation.class);

    private final int brokerId;
    private final ControllerClient controller;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

    TopicCreation(int brokerId, ControllerClient controller) {
        this.brokerId = brokerId;
        this.controller = controller;
    }

    /** Starts creating the given topics, except those whose creation is already in flight. */
    void createAsync(Call call, List<String> names) {
        List<String> toCreate = names.stream().filter(inFlight::add).toList();
        if (toCreate.isEmpty()) {
            return;
        }
        CreateTopicsRequestData data = new CreateTopicsRequestData();
        toCreate.forEach(name -> data.topics().add(topic(name)));
        short version = ApiKeys.CREATE_TOPICS.latestVersion();
        RequestHeader header = new RequestHeader(ApiKeys.CREATE_TOPICS, version, "broker-" + brokerId, 0);
        controller
                .forward(new Call(
                        header, new CreateTopicsRequest.Builder(data).build(version), call.address(), call.listener()))
                .whenComplete((response, failure) -> {
                    inFlight.removeAll(toCreate);
                    if (failure == null) {
                        warn(response);
                    } else {
                        LOG.warn("Failed to create topics {}: {}", toCreate, failure.toString());
                    }
                });
    }

    private static CreatableTopic topic(String name) {
        return new CreatableTopic()
                .setName(name)
                .setNumPartitions(CreateTopicsRequest.NO_NUM_PARTITIONS)
                .setReplicationFactor(CreateTopicsRequest.NO_REPLICATION_FACTOR);
    }

    private static void warn(AbstractResponse response) {
        for (var topic : ((CreateTopicsResponse) response).data().topics()) {
            Errors error = Errors.forCode(topic.errorCode());
            if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
                LOG.warn("Failed to create topic {}: {} {}", topic.name(), error, topic.errorMessage());
            }
        }
    }
}
