package io.sunder.harness.run.observe;

import io.sunder.harness.broker.metadata.DynamicSettings;
import io.sunder.harness.fault.LogDirState;
import io.sunder.harness.run.admin.Brokers;
import io.sunder.harness.run.observe.ClusterView.PartitionView;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.PartitionNames;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * The observer's connection to one broker. Node ids in responses are translated to broker numbers. One thread sends
 * requests; any thread may close the connection.
 */
public final class ObserverConnection implements Closeable {
    private static final short LIST_OFFSETS_VERSION = 5;
    /** The first version that returns the local log start offset (KIP-405). */
    private static final short LIST_LOCAL_OFFSETS_VERSION = 8;

    private static final short FETCH_VERSION = 11;

    /** A replica's end offset, and the leader epoch that the replica is in, if it reports one. */
    record LogEnd(long offset, OptionalInt epoch) {}

    /** A broker's partitions by name, and its topic ids by topic. An id is zero if the broker does not report it. */
    public record AllTopics(Map<String, PartitionView> partitions, Map<String, Uuid> ids) {}

    private final Brokers brokers;
    private final int broker;
    private final BrokerConnection connection;
    private List<MetadataResponseTopic> lastTopics = List.of();
    private Map<String, PartitionView> lastViews = Map.of();

    public ObserverConnection(Brokers brokers, int broker, Duration timeout) {
        this.brokers = brokers;
        this.broker = broker;
        this.connection = brokers.connect(broker, timeout);
    }

    /** Returns the broker's view of the topics' partitions, omitting unknown topics; empty if the request times out. */
    Optional<Map<String, PartitionView>> describe(List<String> topics) {
        return send(new MetadataRequest.Builder(topics, false), MetadataResponse.class)
                .map(response -> {
                    List<MetadataResponseTopic> described =
                            List.copyOf(response.data().topics());
                    if (!described.equals(lastTopics)) {
                        lastTopics = described;
                        lastViews = Collections.unmodifiableMap(views(response));
                    }
                    return lastViews;
                });
    }

    /** Returns the broker's view of all partitions and the ids of their topics; empty if the request times out. */
    public Optional<AllTopics> describeAll() {
        return send(MetadataRequest.Builder.allTopics(), MetadataResponse.class).map(response -> {
            Map<String, Uuid> ids = new HashMap<>();
            response.topicMetadata().forEach(topic -> ids.put(topic.topic(), topic.topicId()));
            return new AllTopics(views(response), ids);
        });
    }

    /** Returns whether the broker describes a topic for this id. A failed request counts as no. */
    public boolean hasTopic(Uuid id) {
        return send(MetadataRequest.Builder.forTopicIds(Set.of(id)), MetadataResponse.class).stream()
                .flatMap(response -> response.data().topics().stream())
                .anyMatch(topic -> topic.errorCode() == 0);
    }

    /** Returns the settings that the broker has for a topic; empty if it does not report them. */
    Optional<ContractObserver.Report> settings(String topic) {
        return configuration(ConfigResource.Type.TOPIC, topic, DynamicSettings.BROKER_NAMES.keySet())
                .flatMap(config -> {
                    String nodeId = Integer.toString(brokers.nodeId(broker));
                    configuration(ConfigResource.Type.BROKER, nodeId, Set.of(DynamicSettings.PRODUCER_ID_EXPIRATION))
                            .ifPresent(config::putAll);
                    return describe(List.of(topic))
                            .map(views -> new ContractObserver.Report(
                                    config,
                                    views.values().stream()
                                            .map(view -> view.replicas().size())
                                            .filter(count -> count > 0)
                                            .toList()));
                });
    }

    private Optional<Map<String, String>> configuration(ConfigResource.Type type, String name, Set<String> keys) {
        var resource = new DescribeConfigsResource()
                .setResourceType(type.id())
                .setResourceName(name)
                .setConfigurationKeys(keys.stream().sorted().toList());
        var request = new DescribeConfigsRequestData().setResources(List.of(resource));
        return send(new DescribeConfigsRequest.Builder(request), DescribeConfigsResponse.class).stream()
                .flatMap(response -> response.data().results().stream())
                .filter(result -> result.errorCode() == 0)
                .findFirst()
                .map(result -> {
                    Map<String, String> values = new HashMap<>();
                    result.configs().stream()
                            .filter(entry -> entry.value() != null && keys.contains(entry.name()))
                            .forEach(entry -> values.put(entry.name(), entry.value()));
                    return values;
                });
    }

    /** Returns the broker's log directories with all their replicas; empty if the request times out. */
    public Optional<List<LogDirState>> logDirs() {
        var request = new DescribeLogDirsRequest.Builder(new DescribeLogDirsRequestData().setTopics(null));
        return send(request, DescribeLogDirsResponse.class)
                .filter(response -> response.data().errorCode() == 0)
                .map(response -> response.data().results().stream()
                        .map(directory -> new LogDirState(
                                directory.logDir(),
                                directory.errorCode() != Errors.KAFKA_STORAGE_ERROR.code(),
                                List.copyOf(sizes(directory, false).keySet()),
                                sizes(directory, true)))
                        .toList());
    }

    private static Map<String, Long> sizes(DescribeLogDirsResult directory, boolean future) {
        Map<String, Long> sizes = new TreeMap<>();
        directory
                .topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.isFutureKey() == future)
                        .forEach(partition ->
                                sizes.put(topic.name() + "-" + partition.partitionIndex(), partition.partitionSize())));
        return sizes;
    }

    /** Returns the controller id in the broker's metadata. Apache Kafka returns an arbitrary broker here. */
    public OptionalInt controller() {
        return number(send(new MetadataRequest.Builder(List.of(), true), MetadataResponse.class)
                .map(response -> response.data().controllerId()));
    }

    /** Returns the coordinator that the broker names for a group or a transactional id. */
    public OptionalInt coordinator(FindCoordinatorRequest.CoordinatorType type, String name) {
        var request = new FindCoordinatorRequestData().setKeyType(type.id()).setKey(name);
        return number(send(new FindCoordinatorRequest.Builder(request), FindCoordinatorResponse.class)
                .flatMap(response -> response.coordinators().stream().findFirst())
                .filter(found -> found.errorCode() == 0)
                .map(FindCoordinatorResponseData.Coordinator::nodeId));
    }

    private OptionalInt number(Optional<Integer> nodeId) {
        return nodeId.map(brokers::number).orElseGet(OptionalInt::empty);
    }

    private List<Integer> numbers(List<Integer> nodeIds) {
        return nodeIds.stream()
                .flatMapToInt(id -> brokers.number(id).stream())
                .distinct()
                .boxed()
                .toList();
    }

    private Map<String, PartitionView> views(MetadataResponse response) {
        Map<String, PartitionView> views = new HashMap<>();
        Map<List<Integer>, List<Integer>> translated = new HashMap<>();
        for (MetadataResponse.TopicMetadata topic : response.topicMetadata()) {
            for (MetadataResponse.PartitionMetadata partition : topic.partitionMetadata()) {
                views.put(
                        partition.topicPartition.toString(),
                        new PartitionView(
                                number(partition.leaderId),
                                partition.leaderEpoch.orElse(-1),
                                translated.computeIfAbsent(partition.inSyncReplicaIds, this::numbers),
                                translated.computeIfAbsent(partition.replicaIds, this::numbers)));
            }
        }
        return views;
    }

    /**
     * Returns the log end offset of the broker's local replica, or empty if it has no replica or the request times out.
     * The request uses the debugging replica id, so followers respond too.
     */
    OptionalLong endOffset(String name) {
        return logEnds(List.of(name)).values().stream()
                .mapToLong(LogEnd::offset)
                .findFirst();
    }

    /** Returns the log end offsets of several local replicas, omitting those that are unavailable. */
    Map<String, LogEnd> logEnds(Collection<String> partitions) {
        return endOffsets(partitions, ListOffsetsRequest.DEBUGGING_REPLICA_ID);
    }

    /** Returns the offsets of {@link #logEnds}. */
    public Map<String, Long> endOffsets(Collection<String> partitions) {
        return offsets(logEnds(partitions));
    }

    /** Returns the end offsets that the broker reports to a consumer. */
    Map<String, Long> served(Collection<String> partitions) {
        return partitions.isEmpty()
                ? Map.of()
                : offsets(endOffsets(partitions, ListOffsetsRequest.CONSUMER_REPLICA_ID));
    }

    private static Map<String, Long> offsets(Map<String, LogEnd> ends) {
        Map<String, Long> offsets = new HashMap<>();
        ends.forEach((partition, end) -> offsets.put(partition, end.offset()));
        return offsets;
    }

    /** Returns the offsets of the broker's local replicas for a special timestamp of ListOffsets. */
    public Map<String, Long> localOffsets(Collection<String> partitions, long timestamp) {
        return offsets(listOffsets(
                partitions, ListOffsetsRequest.DEBUGGING_REPLICA_ID, timestamp, LIST_LOCAL_OFFSETS_VERSION));
    }

    private Map<String, LogEnd> endOffsets(Collection<String> partitions, int replicaId) {
        return listOffsets(partitions, replicaId, ListOffsetsRequest.LATEST_TIMESTAMP, LIST_OFFSETS_VERSION);
    }

    private Map<String, LogEnd> listOffsets(
            Collection<String> partitions, int replicaId, long timestamp, short version) {
        Map<TopicPartition, ListOffsetsPartition> requested = new HashMap<>();
        partitions.stream()
                .map(PartitionNames::parse)
                .forEach(partition -> requested.put(
                        partition,
                        new ListOffsetsPartition()
                                .setPartitionIndex(partition.partition())
                                .setTimestamp(timestamp)));
        var request = ListOffsetsRequest.Builder.forReplica(version, replicaId)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(requested));
        Map<String, LogEnd> ends = new HashMap<>();
        send(request, ListOffsetsResponse.class).stream()
                .flatMap(response -> response.topics().stream())
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.errorCode() == 0)
                        .forEach(partition ->
                                ends.put(topic.name() + "-" + partition.partitionIndex(), logEnd(partition))));
        return ends;
    }

    private static LogEnd logEnd(ListOffsetsPartitionResponse response) {
        int epoch = response.leaderEpoch();
        return new LogEnd(response.offset(), epoch < 0 ? OptionalInt.empty() : OptionalInt.of(epoch));
    }

    /**
     * Returns the high watermarks of the broker's local replicas, from a fetch at the given end offsets (KIP-392).
     * Omits replicas that are no longer in the given epoch.
     */
    Map<String, Long> highWatermarks(Map<String, LogEnd> ends) {
        if (ends.isEmpty()) {
            return Map.of();
        }
        Map<TopicPartition, FetchRequest.PartitionData> requested =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        ends.forEach((name, end) -> requested.put(
                PartitionNames.parse(name),
                new FetchRequest.PartitionData(
                        Uuid.ZERO_UUID,
                        end.offset(),
                        -1,
                        1,
                        end.epoch().stream().boxed().findFirst())));
        Map<String, Long> highWatermarks = new HashMap<>();
        send(FetchRequest.Builder.forConsumer(FETCH_VERSION, 0, 0, requested).setMaxBytes(1), FetchResponse.class)
                .stream()
                .flatMap(response -> response.responseData(Map.of(), FETCH_VERSION).entrySet().stream())
                .filter(entry -> entry.getValue().highWatermark() >= 0)
                .forEach(entry -> highWatermarks.put(
                        entry.getKey().toString(), entry.getValue().highWatermark()));
        return highWatermarks;
    }

    /** Sends a request. Any failure gives an empty result, and the next poll retries. */
    private <T extends AbstractResponse> Optional<T> send(AbstractRequest.Builder<?> request, Class<T> responseType) {
        try {
            return Optional.of(connection.send(request, responseType));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
