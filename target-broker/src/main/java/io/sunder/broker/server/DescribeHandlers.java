package io.sunder.broker.server;

import io.sunder.broker.log.LogConfig;
import io.sunder.broker.log.LogDirectory;
import io.sunder.broker.log.PartitionLog;
import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.network.Call;
import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.LocalPartition;
import io.sunder.broker.replica.PartitionRegistration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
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
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;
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
record DescribeHandlers(BrokerCore core, LogDirectory directory, SettingValues file, LogConfig defaults) {
    private static final byte BROKERS = 1;

    /** Settings whose values no client may read. This broker uses none of them, but its file may have them. */
    private static final Pattern SENSITIVE =
            Pattern.compile("(?i)passw|secret|credential|jaas|user.?info|(token|key|pem)$");

    /** Lists the brokers. Reports this broker as the controller, because the real one serves no clients. */
    AbstractResponse cluster(Call call, DescribeClusterRequest request) {
        DescribeClusterResponseData response = new DescribeClusterResponseData()
                .setClusterId(directory.meta().clusterId())
                .setControllerId(directory.meta().nodeId())
                .setEndpointType(request.data().endpointType());
        if (response.endpointType() != BROKERS) {
            return new DescribeClusterResponse(response.setErrorCode(Errors.MISMATCHED_ENDPOINT_TYPE.code())
                    .setErrorMessage("the request was sent to a broker endpoint"));
        }
        for (BrokerState broker : core.image().brokers().values()) {
            if (!broker.fenced() || request.data().includeFencedBrokers()) {
                Listeners.find(broker.endpoints(), call.listener())
                        .ifPresent(endpoint -> response.brokers()
                                .add(new DescribeClusterBroker()
                                        .setBrokerId(broker.id())
                                        .setHost(endpoint.host())
                                        .setPort(endpoint.port())
                                        .setRack(broker.rack().isEmpty() ? null : broker.rack())
                                        .setIsFenced(broker.fenced())));
            }
        }
        return new DescribeClusterResponse(response);
    }

    AbstractResponse topicPartitions(Call call, DescribeTopicPartitionsRequest request) {
        return new DescribeTopicPartitionsResponse(page(request.data(), call.listener()));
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
                .setOfflineReplicas(view.offlineReplicas(state));
    }

    AbstractResponse configs(Call call, DescribeConfigsRequest request) {
        List<DescribeConfigsResult> results = request.data().resources().stream()
                .distinct()
                .map(this::settings)
                .toList();
        return new DescribeConfigsResponse(new DescribeConfigsResponseData().setResults(results));
    }

    /** Returns the effective settings of a topic or broker, with their sources. */
    private DescribeConfigsResult settings(DescribeConfigsResource request) {
        DescribeConfigsResult response = new DescribeConfigsResult()
                .setResourceType(request.resourceType())
                .setResourceName(request.resourceName());
        String name = request.resourceName();
        Map<String, DescribeConfigsResourceResult> settings = new TreeMap<>();
        switch (ConfigResource.Type.forId(request.resourceType())) {
            case TOPIC -> {
                if (!core.image().topics().containsKey(name)) {
                    return response.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
                }
                putAll(settings, topicDefaults(), ConfigSource.DEFAULT_CONFIG);
                putAll(settings, core.image().settings("topic:" + name), ConfigSource.TOPIC_CONFIG);
            }
            case BROKER -> {
                putAll(settings, name.isEmpty() ? Map.of() : file.all(), ConfigSource.STATIC_BROKER_CONFIG);
                putAll(settings, core.image().settings("broker:" + name), ConfigSource.DYNAMIC_BROKER_CONFIG);
            }
            default -> {
                return response.setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("settings of this resource type are not supported");
            }
        }
        if (request.configurationKeys() != null) {
            settings.keySet().retainAll(request.configurationKeys());
        }
        return response.setConfigs(List.copyOf(settings.values()));
    }

    private Map<String, String> topicDefaults() {
        Map<String, String> values = new TreeMap<>(defaults.settings());
        Map.of("min.insync.replicas", "1", "unclean.leader.election.enable", "false")
                .forEach((key, defaultValue) -> values.put(key, file.all().getOrDefault(key, defaultValue)));
        return values;
    }

    /** Like Kafka, reports the type UNKNOWN for a name in the file that is no setting of this broker. */
    private void putAll(
            Map<String, DescribeConfigsResourceResult> settings, Map<String, String> values, ConfigSource source) {
        values.forEach((key, value) -> settings.put(
                key,
                new DescribeConfigsResourceResult()
                        .setName(key)
                        .setIsSensitive(SENSITIVE.matcher(key).find())
                        .setValue(SENSITIVE.matcher(key).find() ? null : value)
                        .setConfigType(
                                (source == ConfigSource.STATIC_BROKER_CONFIG && file.isIgnored(key))
                                        ? ConfigType.UNKNOWN.id()
                                        : ConfigType.STRING.id())
                        .setConfigSource(source.id())));
    }

    /** Returns the sizes of the logs in the broker's single log directory. */
    AbstractResponse logDirs(Call call, DescribeLogDirsRequest request) {
        LogDirectory.Disk disk = directory.disk();
        DescribeLogDirsResult response = new DescribeLogDirsResult()
                .setLogDir(disk.path())
                .setErrorCode((directory.failure().isPresent() ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE).code())
                .setTotalBytes(disk.totalBytes())
                .setUsableBytes(disk.usableBytes());
        Map<String, DescribeLogDirsTopic> topics = new LinkedHashMap<>();
        for (PartitionLog log : directory.logs()) {
            if (isRequested(request.data(), log.topicPartition())) {
                topics.computeIfAbsent(log.topicPartition().topic(), name -> new DescribeLogDirsTopic().setName(name))
                        .partitions()
                        .add(partition(log));
            }
        }
        response.setTopics(List.copyOf(topics.values()));
        return new DescribeLogDirsResponse(new DescribeLogDirsResponseData().setResults(List.of(response)));
    }

    private static boolean isRequested(DescribeLogDirsRequestData request, TopicPartition id) {
        return request.topics() == null
                || Optional.ofNullable(request.topics().find(id.topic()))
                        .filter(topic -> topic.partitions().contains(id.partition()))
                        .isPresent();
    }

    private DescribeLogDirsPartition partition(PartitionLog log) {
        long highWatermark = core.replicas()
                .partition(log.topicPartition())
                .map(LocalPartition::highWatermark)
                .orElse(0L);
        return new DescribeLogDirsPartition()
                .setPartitionIndex(log.topicPartition().partition())
                .setPartitionSize(log.sizeInBytes())
                .setOffsetLag(Math.max(0, highWatermark - log.endOffset()));
    }
}
