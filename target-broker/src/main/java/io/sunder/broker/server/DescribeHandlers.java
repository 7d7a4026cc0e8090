package io.sunder.broker.server;

import io.sunder.broker.log.LogConfig;
import io.sunder.broker.log.LogDirectory;
import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.RequestHandler;
import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.Partition;
import io.sunder.broker.replica.PartitionRegistration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.requests.DescribeTopicPartitionsResponse;

/**
 * Handles DescribeCluster, DescribeTopicPartitions, DescribeConfigs and DescribeLogDirs from this broker's local state.
 *
 * @param file the broker's {@code server.properties}
 * @param defaults the default log settings
 */
record DescribeHandlers(
        BrokerCore core, LogDirectory directory, int brokerId, Map<String, String> file, LogConfig defaults) {
    private static final byte BROKERS = 1;

    /** Returns the handlers of the four APIs. */
    Map<ApiKeys, RequestHandler> handlers() {
        return Map.of(
                ApiKeys.DESCRIBE_CLUSTER,
                call -> core.respond(() -> new DescribeClusterResponse(
                        cluster(((DescribeClusterRequest) call.request()).data(), call.listener()))),
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                call -> core.respond(() -> new DescribeTopicPartitionsResponse(
                        page(((DescribeTopicPartitionsRequest) call.request()).data(), call.listener()))),
                ApiKeys.DESCRIBE_CONFIGS,
                call -> core.respond(() -> new DescribeConfigsResponse(new DescribeConfigsResponseData()
                        .setResults(((DescribeConfigsRequest) call.request())
                                .data().resources().stream().map(this::settings).toList()))),
                ApiKeys.DESCRIBE_LOG_DIRS,
                call -> core.respond(
                        () -> new DescribeLogDirsResponse(logDirs(((DescribeLogDirsRequest) call.request()).data()))));
    }

    /**
     * Lists the brokers, including fenced ones on request. Reports this broker as the controller, which serves no
     * clients.
     */
    private DescribeClusterResponseData cluster(DescribeClusterRequestData request, String listener) {
        DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setClusterId(directory.meta().clusterId())
                .setControllerId(brokerId)
                .setEndpointType(request.endpointType());
        if (request.endpointType() != BROKERS) {
            return response.setErrorCode(Errors.MISMATCHED_ENDPOINT_TYPE.code())
                    .setErrorMessage("the request was sent to a broker endpoint");
        }
        MetadataView view = new MetadataView(core.image(), listener);
        for (BrokerState broker : core.image().brokers().values()) {
            if (!broker.fenced() || request.includeFencedBrokers()) {
                view.endpoint(broker)
                        .ifPresent(endpoint -> response.brokers()
                                .add(new DescribeClusterBroker()
                                        .setBrokerId(broker.id())
                                        .setHost(endpoint.host())
                                        .setPort(endpoint.port())
                                        .setRack(broker.rack().isEmpty() ? null : broker.rack())
                                        .setIsFenced(broker.fenced())));
            }
        }
        return response;
    }

    /** Returns one page of partition states, including eligible leader replicas, ordered by topic name. */
    private DescribeTopicPartitionsResponseData page(DescribeTopicPartitionsRequestData request, String listener) {
        TreeSet<String> names = new TreeSet<>();
        request.topics().stream().map(TopicRequest::name).forEach(names::add);
        if (request.topics().isEmpty()) {
            names.addAll(core.image().topics().keySet());
        }
        String firstName = request.cursor() == null ? "" : request.cursor().topicName();
        int firstPartition = request.cursor() == null ? 0 : request.cursor().partitionIndex();
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        int remaining = Math.max(1, request.responsePartitionLimit());
        for (String name : names.tailSet(firstName)) {
            if (remaining == 0) {
                return response.setNextCursor(new Cursor().setTopicName(name).setPartitionIndex(0));
            }
            DescribeTopicPartitionsResponseTopic topic = topic(name);
            response.topics().add(topic);
            for (PartitionRegistration state : core.image().partitions(name)) {
                int number = state.id().partition();
                if (!name.equals(firstName) || number >= firstPartition) {
                    if (remaining == 0) {
                        return response.setNextCursor(
                                new Cursor().setTopicName(name).setPartitionIndex(number));
                    }
                    topic.partitions().add(partition(state, listener));
                    remaining--;
                }
            }
        }
        return response;
    }

    private DescribeTopicPartitionsResponseTopic topic(String name) {
        boolean exists = core.image().topics().containsKey(name);
        DescribeTopicPartitionsResponseTopic response = new DescribeTopicPartitionsResponseTopic()
                .setName(name)
                .setIsInternal(Topic.isInternal(name))
                .setErrorCode((exists ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION).code());
        return exists ? response.setTopicId(core.image().topics().get(name)) : response;
    }

    private DescribeTopicPartitionsResponsePartition partition(PartitionRegistration state, String listener) {
        MetadataView view = new MetadataView(core.image(), listener);
        boolean hasLeader = state.leader() != PartitionRegistration.NO_LEADER;
        return new DescribeTopicPartitionsResponsePartition()
                .setPartitionIndex(state.id().partition())
                .setErrorCode((hasLeader ? Errors.NONE : Errors.LEADER_NOT_AVAILABLE).code())
                .setLeaderId(state.leader())
                .setLeaderEpoch(state.leaderEpoch())
                .setReplicaNodes(state.replicas())
                .setIsrNodes(state.isr())
                .setEligibleLeaderReplicas(state.eligible())
                .setLastKnownElr(List.of())
                .setOfflineReplicas(state.replicas().stream()
                        .filter(r -> !view.reachable(r))
                        .toList());
    }

    /** Returns the effective settings of a topic or broker, with their sources. */
    private DescribeConfigsResult settings(DescribeConfigsResource request) {
        DescribeConfigsResult response = new DescribeConfigsResult()
                .setResourceType(request.resourceType())
                .setResourceName(request.resourceName());
        return switch (ConfigResource.Type.forId(request.resourceType())) {
            case TOPIC -> {
                boolean exists = core.image().topics().containsKey(request.resourceName());
                yield exists
                        ? response.setConfigs(topicSettings(request))
                        : response.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            }
            case BROKER -> response.setConfigs(brokerSettings(request));
            default ->
                response.setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("settings of this resource type are not supported");
        };
    }

    private List<DescribeConfigsResourceResult> topicSettings(DescribeConfigsResource request) {
        Map<String, String> own = core.image().settings("topic:" + request.resourceName());
        Map<String, String> values = new TreeMap<>(defaults.toMap());
        for (String key :
                List.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG)) {
            String defaultValue = key.equals(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG) ? "1" : "false";
            values.put(key, file.getOrDefault(key, defaultValue));
        }
        values.putAll(own);
        return values.entrySet().stream()
                .filter(entry -> isRequested(request, entry.getKey()))
                .map(entry -> setting(
                        entry,
                        own.containsKey(entry.getKey()) ? ConfigSource.TOPIC_CONFIG : ConfigSource.DEFAULT_CONFIG))
                .toList();
    }

    private List<DescribeConfigsResourceResult> brokerSettings(DescribeConfigsResource request) {
        Map<String, String> dynamic = core.image().settings("broker:" + request.resourceName());
        Map<String, String> values = new TreeMap<>(request.resourceName().isEmpty() ? Map.of() : file);
        values.putAll(dynamic);
        return values.entrySet().stream()
                .filter(entry -> isRequested(request, entry.getKey()))
                .map(entry -> setting(
                        entry,
                        dynamic.containsKey(entry.getKey())
                                ? ConfigSource.DYNAMIC_BROKER_CONFIG
                                : ConfigSource.STATIC_BROKER_CONFIG))
                .toList();
    }

    private static boolean isRequested(DescribeConfigsResource request, String key) {
        return request.configurationKeys() == null
                || request.configurationKeys().contains(key);
    }

    private static DescribeConfigsResourceResult setting(Map.Entry<String, String> entry, ConfigSource source) {
        return new DescribeConfigsResourceResult()
                .setName(entry.getKey())
                .setValue(entry.getValue())
                .setConfigSource(source.id());
    }

    /** Returns the sizes of the logs in the broker's single log directory. */
    private DescribeLogDirsResponseData logDirs(DescribeLogDirsRequestData request) {
        LogDirectory.Disk disk = directory.disk();
        DescribeLogDirsResult response = new DescribeLogDirsResult()
                .setLogDir(disk.path())
                .setErrorCode((directory.failure().isPresent() ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE).code())
                .setTotalBytes(disk.totalBytes())
                .setUsableBytes(disk.usableBytes());
        for (PartitionLog log : directory.logs()) {
            if (isRequested(request, log.topicPartition())) {
                topic(response, log.topicPartition().topic()).partitions().add(partition(log));
            }
        }
        DescribeLogDirsResponseData data = new DescribeLogDirsResponseData();
        data.results().add(response);
        return data;
    }

    private static boolean isRequested(DescribeLogDirsRequestData request, TopicPartition id) {
        return request.topics() == null
                || Optional.ofNullable(request.topics().find(id.topic()))
                        .filter(topic -> topic.partitions().contains(id.partition()))
                        .isPresent();
    }

    private static DescribeLogDirsTopic topic(DescribeLogDirsResult response, String name) {
        for (DescribeLogDirsTopic topic : response.topics()) {
            if (topic.name().equals(name)) {
                return topic;
            }
        }
        DescribeLogDirsTopic added = new DescribeLogDirsTopic().setName(name);
        response.topics().add(added);
        return added;
    }

    private DescribeLogDirsPartition partition(PartitionLog log) {
        long highWatermark = core.replicas()
                .partition(log.topicPartition())
                .map(Partition::highWatermark)
                .orElse(0L);
        return new DescribeLogDirsPartition()
                .setPartitionIndex(log.topicPartition().partition())
                .setPartitionSize(log.sizeInBytes())
                .setOffsetLag(Math.max(0, highWatermark - log.endOffset()));
    }
}
