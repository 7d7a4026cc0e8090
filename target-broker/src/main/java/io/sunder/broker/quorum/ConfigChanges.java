package io.sunder.broker.quorum;

import io.sunder.broker.log.LogConfig;
import io.sunder.broker.quorum.ControllerThread.EventContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.IncrementalAlterConfigsRequest;
import org.apache.kafka.common.requests.IncrementalAlterConfigsResponse;

/** Handles IncrementalAlterConfigs requests for topics and brokers. */
final class ConfigChanges {
    /** Topic settings that are accepted in addition to the log settings. The last two are not visible to clients. */
    private static final Set<String> OTHER_TOPIC_CONFIGS = Set.of(
            TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
            TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
            "leader.replication.throttled.replicas",
            "follower.replication.throttled.replicas",
            TopicConfig.SEGMENT_JITTER_MS_CONFIG,
            TopicConfig.PREALLOCATE_CONFIG);

    private ConfigChanges() {}

    /** Throws {@link InvalidConfigurationException} if a topic setting is unknown or has an invalid value. */
    static void requireTopicSettings(Map<String, String> settings) {
        Set<String> logConfigs = LogConfig.defaults().settings().keySet();
        for (String key : settings.keySet()) {
            if (!logConfigs.contains(key) && !OTHER_TOPIC_CONFIGS.contains(key)) {
                throw new InvalidConfigurationException("Unknown topic config name: " + key);
            }
        }
        String minimum = settings.getOrDefault(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "1");
        try {
            LogConfig.defaults().overriddenBy(settings);
            if (Integer.parseInt(minimum) < 1) {
                throw new NumberFormatException();
            }
        } catch (ConfigException e) {
            throw new InvalidConfigurationException(e.getMessage());
        } catch (NumberFormatException e) {
            throw new InvalidConfigurationException(
                    TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG + " must be at least 1, not " + minimum);
        }
    }

    static AbstractResponse alter(EventContext context, IncrementalAlterConfigsRequest request) {
        IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
        for (AlterConfigsResource resource : request.data().resources()) {
            AlterConfigsResourceResponse result = new AlterConfigsResourceResponse()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName());
            try {
                alter(context, resource, request.data().validateOnly());
            } catch (ApiException e) {
                result.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
            }
            response.responses().add(result);
        }
        return new IncrementalAlterConfigsResponse(response);
    }

    private static void alter(EventContext context, AlterConfigsResource resource, boolean validateOnly) {
        String scope = scopeOf(context, resource);
        Map<String, String> values = new TreeMap<>(context.image().settings(scope));
        resource.configs().forEach(change -> apply(change, values));
        if (scope.startsWith("topic:")) {
            requireTopicSettings(values);

        } else {
            values.forEach(ConfigChanges::requireDynamic);
        }
        if (!validateOnly) {
            context.stage(context.controller().configure(scope, values));
        }
    }

    /** Accepts only throttle rates (applied immediately) and thread counts (not visible to clients). */
    private static void requireDynamic(String key, String value) {
        if (!key.matches("(leader|follower)\\.replication\\.throttled\\.rate|.*\\.threads|num\\.replica\\.fetchers")) {
            throw new InvalidConfigurationException(
                    key + " cannot be changed dynamically on this broker; set it in server.properties or on a topic");
        }
        if (!value.matches("[0-9]{1,18}")) {
            throw new InvalidConfigurationException(key + " must be a non-negative integer, not " + value);
        }
    }

    private static String scopeOf(EventContext context, AlterConfigsResource resource) {
        ConfigResource.Type type = ConfigResource.Type.forId(resource.resourceType());
        if (type == ConfigResource.Type.BROKER) {
            return "broker:" + resource.resourceName();
        }
        if (type != ConfigResource.Type.TOPIC) {
            throw new InvalidRequestException("settings of resource type " + type + " are not supported");
        }
        if (!context.image().topics().containsKey(resource.resourceName())) {
            throw new UnknownTopicOrPartitionException("unknown topic " + resource.resourceName());
        }
        return "topic:" + resource.resourceName();
    }

    private static void apply(AlterableConfig change, Map<String, String> values) {
        String value = change.value() == null ? "" : change.value();
        List<String> list = new ArrayList<>(
                Arrays.stream(values.getOrDefault(change.name(), "").split(",", -1))
                        .filter(part -> !part.isEmpty())
                        .toList());
        switch (OpType.forId(change.configOperation())) {
            case SET -> values.put(change.name(), value);
            case DELETE -> values.remove(change.name());
            case APPEND -> {
                Arrays.stream(value.split(",", -1))
                        .filter(v -> !list.contains(v))
                        .forEach(list::add);
                values.put(change.name(), String.join(",", list));
            }
            case SUBTRACT -> {
                list.removeAll(Arrays.asList(value.split(",", -1)));
                values.put(change.name(), String.join(",", list));
            }
        }
    }
}
