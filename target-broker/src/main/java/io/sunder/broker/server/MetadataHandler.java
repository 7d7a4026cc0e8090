package io.sunder.broker.server;

import io.sunder.broker.log.MetaProperties;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * Handles Metadata requests from this broker's view of the cluster, and creates missing topics if allowed.
 *
 * @param autoCreateTopics {@code auto.create.topics.enable}
 */
record MetadataHandler(BrokerCore core, MetaProperties node, boolean autoCreateTopics, TopicCreation creation) {
    AbstractResponse handle(Call call, MetadataRequest request) {
        MetadataView view = new MetadataView(core.image(), call.listener());
        MetadataResponseData data = new MetadataResponseData()
                .setClusterId(node.clusterId())
                .setControllerId(node.nodeId())
                .setBrokers(view.brokers());
        if (request.isAllTopics()) {
            core.image().topics().keySet().forEach(name -> data.topics().add(view.topic(name)));
            return new MetadataResponse(data, request.version());
        }
        List<String> missing = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (MetadataRequestTopic requested : request.data().topics()) {
            if (core.nameOf(requested.name(), requested.topicId())
                    .map(seen::add)
                    .orElse(true)) {
                data.topics().add(topic(view, requested, missing));
            }
        }
        if (autoCreateTopics && request.allowAutoTopicCreation() && !missing.isEmpty()) {
            creation.createAsync(call, missing);
        }
        return new MetadataResponse(data, request.version());
    }

    private MetadataResponseTopic topic(MetadataView view, MetadataRequestTopic requested, List<String> missing) {
        Optional<String> name = core.nameOf(requested.name(), requested.topicId());
        if (name.isEmpty()) {
            return new MetadataResponseTopic()
                    .setName(null)
                    .setTopicId(requested.topicId())
                    .setErrorCode(Errors.UNKNOWN_TOPIC_ID.code());
        }
        if (core.image().topics().containsKey(name.get())) {
            return view.topic(name.get());
        }
        MetadataResponseTopic response = new MetadataResponseTopic().setName(name.get());
        try {
            Topic.validate(name.get());
            missing.add(name.get());
            return response.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        } catch (InvalidTopicException e) {
            return response.setErrorCode(Errors.INVALID_TOPIC_EXCEPTION.code());
        }
    }
}
