package io.sunder.harness.run.admin;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.PartitionName;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

/**
 * Creates, describes and deletes the topics of a run. It sends raw requests, because the Admin client needs APIs that
 * many Kafka-compatible brokers lack. Methods throw {@link RunException} if a request is rejected or times out.
 */
public final class RunTopics {
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(6);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final int REQUEST_TIMEOUT_MS = 5_000;
    private static final int DELETE_BY_ID_VERSION = 6;
    private static final Set<Errors> ALREADY_DELETED =
            Set.of(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID);

    private final Brokers brokers;

    /** The id of each topic that the run created; zero if the cluster has no topic ids. */
    private final Map<String, Uuid> created = new LinkedHashMap<>();

    public RunTopics(Brokers brokers) {
        this.brokers = brokers;
    }

    private interface Call<T> {
        T send(BrokerConnection broker) throws IOException;
    }

    /** Retries a request on each broker in turn, since only one may be the controller or have seen a new topic yet. */
    private <T> T retry(String problem, Call<T> call) throws InterruptedException {
        Deadline deadline = Deadline.after(RETRY_TIMEOUT);
        for (int attempt = 0; ; attempt++) {
            try (BrokerConnection broker =
                    brokers.connect(1 + attempt % brokers.numbers().size(), RESPONSE_TIMEOUT)) {
                return call.send(broker);
            } catch (IOException | ApiException e) {
                boolean retriable = e instanceof RetriableException
                        || (e instanceof IOException && !(e.getCause() instanceof UnsupportedVersionException));
                if (!retriable || deadline.passed()) {
                    throw new RunException(problem + ": " + e.getMessage(), e);
                }
            }
            Clock.system().sleep(Duration.ofMillis(25).toNanos());
        }
    }

    private static void require(short code, @Nullable String message) {
        if (code != 0) {
            throw Errors.forCode(code).exception(message);
        }
    }

    /** Returns the APIs that the cluster advertises. */
    Set<ApiKeys> apis() throws InterruptedException {
        return retry("no broker reported its supported APIs", BrokerConnection::apis);
    }

    private static MetadataResponseTopic describe(BrokerConnection broker, String topic, boolean autoCreate)
            throws IOException {
        var response = broker.send(new MetadataRequest.Builder(List.of(topic), autoCreate), MetadataResponse.class);
        return Objects.requireNonNullElse(
                response.data().topics().find(topic),
                new MetadataResponseTopic().setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
    }

    private static boolean isUnknown(MetadataResponseTopic topic) {
        return topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code();
    }

    /**
     * Creates the topics that are not marked as existing, and returns the ids of all topics by name. Fails if a topic
     * to be created already exists.
     *
     * @param shared whether other clients may also create topics in this cluster
     */
    public Map<String, String> ensureCreated(List<TopicSpec> topics, boolean shared) throws InterruptedException {
        Map<String, String> ids = new HashMap<>();
        for (TopicSpec topic : topics) {
            String name = "the topic " + topic.name();
            boolean exists =
                    !isUnknown(retry(name + " cannot be described", broker -> describe(broker, topic.name(), false)));
            boolean alreadyCreated = created.containsKey(topic.name());
            if (!alreadyCreated && exists && !topic.existing()) {
                throw new RunException("the cluster has " + name + " already, or hides it from this user; rename the"
                        + " scenario's topic, or set 'existing: true' if the run may write to it");
            }
            if (!alreadyCreated && !exists) {
                if (topic.existing()) {
                    throw new RunException(name + " has 'existing: true', but does not exist in the cluster");
                }
                create(topic, shared);
            }
            ids.put(topic.name(), retry(name + " cannot be described", broker -> {
                MetadataResponseTopic metadata = describe(broker, topic.name(), false);
                require(metadata.errorCode(), null);
                if (metadata.partitions().size() != topic.partitions()) {
                    throw wrongPartitionCount(topic, metadata.partitions().size());
                }
                created.replace(topic.name(), Uuid.ZERO_UUID, metadata.topicId());
                return metadata.topicId().toString();
            }));
        }
        return ids;
    }

    /**
     * Creates a topic, using auto-creation if the broker lacks CreateTopics. Even the first attempt can return
     * TOPIC_ALREADY_EXISTS, because a broker retries a request that it forwards to a slow controller.
     */
    private void create(TopicSpec topic, boolean shared) throws InterruptedException {
        AtomicBoolean mayHaveSucceeded = new AtomicBoolean();
        created.put(topic.name(), retry("the topic " + topic.name() + " cannot be created", broker -> {
            if (!broker.apis().contains(ApiKeys.CREATE_TOPICS)) {
                require(
                        describe(broker, topic.name(), true).errorCode(),
                        "the cluster supports neither CreateTopics nor automatic topic creation");
                return Uuid.ZERO_UUID;
            }
            boolean mayBeOurs = mayHaveSucceeded.getAndSet(true) || !shared;
            var response = broker.send(creation(topic), CreateTopicsResponse.class);
            for (var result : response.data().topics()) {
                mayHaveSucceeded.set(mayBeOurs || result.errorCode() == Errors.REQUEST_TIMED_OUT.code());
                Errors error = Errors.forCode(result.errorCode());
                if (!shared
                        && (error == Errors.INVALID_REPLICA_ASSIGNMENT || error == Errors.INVALID_REPLICATION_FACTOR)) {
                    // The brokers exist, but all may be fenced briefly, for example after a controller restart. Retry.
                    throw new IOException(error.exception(result.errorMessage()).getMessage());
                }
                if (!mayBeOurs || result.errorCode() != Errors.TOPIC_ALREADY_EXISTS.code()) {
                    require(result.errorCode(), result.errorMessage());
                }
            }
            return response.data().topics().stream()
                    .map(result -> result.topicId())
                    .findFirst()
                    .orElse(Uuid.ZERO_UUID);
        }));
    }

    private CreateTopicsRequest.Builder creation(TopicSpec topic) {
        boolean placed = !topic.replicas().isEmpty();
        var creatable = new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(placed ? -1 : topic.partitions())
                .setReplicationFactor((short) (placed ? -1 : topic.replicationFactor()));
        var assignments = creatable.assignments();
        for (List<Integer> replicas : topic.replicas()) {
            assignments.add(new CreatableReplicaAssignment()
                    .setPartitionIndex(assignments.size())
                    .setBrokerIds(replicas.stream().map(brokers::nodeId).toList()));
        }
        var configs = creatable.configs();
        topic.config()
                .forEach((name, value) ->
                        configs.add(new CreatableTopicConfig().setName(name).setValue(value)));
        var request = new CreateTopicsRequestData().setTimeoutMs(REQUEST_TIMEOUT_MS);
        request.topics().add(creatable);
        return new CreateTopicsRequest.Builder(request);
    }

    /** Returns the id of a topic that the run created; zero if the cluster has no topic ids. */
    public synchronized Uuid id(String topic) {
        return created.getOrDefault(topic, Uuid.ZERO_UUID);
    }

    /**
     * Creates a topic again that {@link #delete} has deleted, and returns its new id. Can be repeated after a failure.
     */
    public synchronized Uuid createAgain(TopicSpec topic, Uuid deletedId) throws InterruptedException {
        create(topic, false);
        if (id(topic.name()).equals(Uuid.ZERO_UUID)) {
            // An earlier attempt has created it, and a broker may still describe the deleted one.
            created.put(topic.name(), retry("the topic " + topic.name() + " cannot be described", broker -> {
                Uuid id = describe(broker, topic.name(), false).topicId();
                if (id.equals(Uuid.ZERO_UUID) || id.equals(deletedId)) {
                    throw new IOException("no broker has the new topic");
                }
                return id;
            }));
        }
        return id(topic.name());
    }

    /** Returns the topics that {@link #ensureCreated} created. */
    public List<String> created() {
        return List.copyOf(created.keySet());
    }

    /**
     * Deletes a topic that the run created, by its id if the cluster supports that.
     *
     * @return false if the name now belongs to another topic, which is left alone
     */
    public boolean delete(String topic) throws InterruptedException {
        Uuid id = created.getOrDefault(topic, Uuid.ZERO_UUID);
        return retry("the topic " + topic + " cannot be deleted", broker -> {
            var request = new DeleteTopicsRequestData().setTimeoutMs(REQUEST_TIMEOUT_MS);
            Uuid current = describe(broker, topic, false).topicId();
            boolean hasId = !id.equals(Uuid.ZERO_UUID);
            if (hasId && !current.equals(Uuid.ZERO_UUID) && !current.equals(id)) {
                return false;
            }
            if (hasId && broker.latestVersion(ApiKeys.DELETE_TOPICS) >= DELETE_BY_ID_VERSION) {
                request.setTopics(List.of(new DeleteTopicState().setTopicId(id)));
            } else {
                request.setTopicNames(List.of(topic));
            }
            var response = broker.send(new DeleteTopicsRequest.Builder(request), DeleteTopicsResponse.class);
            for (DeletableTopicResult result : response.data().responses()) {
                requireDeleted(result, hasId && current.equals(id));
            }
            return true;
        });
    }

    /**
     * A controller looks up the topic before it checks that it is active, and knows none just after its start. So an
     * unknown topic counts as deleted only if the broker no longer describes it. Otherwise, the request is retried.
     */
    static void requireDeleted(DeletableTopicResult result, boolean stillDescribed) throws IOException {
        if (!ALREADY_DELETED.contains(Errors.forCode(result.errorCode()))) {
            require(result.errorCode(), result.errorMessage());
        } else if (stillDescribed) {
            throw new IOException("the controller does not know the topic, but a broker still describes it");
        }
    }

    /** Returns each topic's effective configuration, or the scenario's if the cluster lacks DescribeConfigs. */
    public Map<String, Map<String, String>> configurations(List<TopicSpec> topics) throws InterruptedException {
        Map<String, Map<String, String>> all = new HashMap<>();
        for (TopicSpec topic : topics) {
            Map<String, String> entries = new HashMap<>(topic.config());
            entries.putAll(configuration(topic.name()));
            all.put(topic.name(), entries);
        }
        return all;
    }

    /** Returns a topic's effective configuration, which is empty if the cluster lacks DescribeConfigs. */
    public Map<String, String> configuration(String topic) throws InterruptedException {
        return retry(
                "the configuration of " + topic + " cannot be read",
                broker -> describeConfigs(broker, ConfigResource.Type.TOPIC, topic));
    }

    /** Returns the first broker's effective configuration, which is empty if the broker does not report it. */
    public Map<String, String> brokerConfiguration() {
        try (BrokerConnection broker = brokers.connect(1, RESPONSE_TIMEOUT)) {
            return describeConfigs(broker, ConfigResource.Type.BROKER, Integer.toString(brokers.nodeId(1)));
        } catch (IOException | ApiException e) {
            return Map.of();
        }
    }

    private static Map<String, String> describeConfigs(BrokerConnection broker, ConfigResource.Type type, String name)
            throws IOException {
        Map<String, String> entries = new HashMap<>();
        if (broker.apis().contains(ApiKeys.DESCRIBE_CONFIGS)) {
            var resource = new DescribeConfigsResource()
                    .setResourceType(type.id())
                    .setResourceName(name)
                    .setConfigurationKeys(null);
            var request = new DescribeConfigsRequest.Builder(
                    new DescribeConfigsRequestData().setResources(List.of(resource)));
            var response = broker.send(request, DescribeConfigsResponse.class);
            for (var result : response.data().results()) {
                require(result.errorCode(), result.errorMessage());
                result.configs().stream()
                        .filter(entry -> entry.value() != null)
                        .forEach(entry -> entries.put(entry.name(), entry.value()));
            }
        }
        return entries;
    }

    /** Returns the partitions that every broker reports as missing; none if any broker does not respond. */
    public Set<String> missing(Collection<String> partitions) {
        Set<String> missing = new HashSet<>(partitions);
        for (int number : brokers.numbers()) {
            try (BrokerConnection broker = brokers.connect(number, PROBE_TIMEOUT)) {
                for (String partition : List.copyOf(missing)) {
                    if (mayExist(broker, partition)) {
                        missing.remove(partition);
                    }
                }
            } catch (IOException e) {
                return Set.of();
            }
        }
        return missing;
    }

    private static boolean mayExist(BrokerConnection broker, String partition) throws IOException {
        MetadataResponseTopic topic = describe(broker, PartitionName.topicOf(partition), false);
        return topic.errorCode() == 0
                ? topic.partitions().stream().anyMatch(found -> partition.endsWith("-" + found.partitionIndex()))
                : !isUnknown(topic);
    }

    private static ScenarioException wrongPartitionCount(TopicSpec topic, int actual) {
        String cause = topic.existing()
                ? ""
                : "; the cluster ignored the requested number, or creates topics only automatically";
        return new ScenarioException(
                "topic " + topic.name(),
                "it has " + actual + " partitions, but the scenario specifies " + topic.partitions() + cause
                        + "\n        write 'topics: [{name: " + topic.name() + ", partitions: " + actual
                        + "}]' in the scenario ('sunder run NAME --print' prints one from the library)"
                        + (topic.existing() ? "" : ",\n        or set the broker's default, in Kafka num.partitions"));
    }
}
