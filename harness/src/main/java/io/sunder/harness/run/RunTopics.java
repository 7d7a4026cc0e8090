package io.sunder.harness.run;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.workloads.client.BrokerConnection;
import io.sunder.workloads.client.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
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
 * Creates, describes and deletes the topics of a run, by plain requests: kafka-clients' Admin needs more of a broker than many have.
 * Methods throw {@link RunException} if the cluster refuses, or doesn't answer in time.
 */
final class RunTopics {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofSeconds(6);
    private static final Duration MOMENT = Duration.ofSeconds(2);
    private static final int REQUEST_TIMEOUT_MS = 5_000;

    private final Brokers brokers;
    private final List<String> made = new ArrayList<>();

    RunTopics(Brokers brokers) {
        this.brokers = brokers;
    }

    private interface Question<T> {
        T to(BrokerConnection broker) throws IOException;
    }

    /** Asks one broker after the other, since only one of them may be the controller, or know a new topic yet. */
    private <T> T insist(String problem, Question<T> question) throws InterruptedException {
        Deadline deadline = Deadline.after(DEADLINE);
        for (int turn = 0; ; turn++) {
            try (BrokerConnection broker =
                    brokers.connect(1 + turn % brokers.numbers().size(), PATIENCE)) {
                return question.to(broker);
            } catch (IOException | ApiException e) {
                boolean mayPass = e instanceof RetriableException
                        || (e instanceof IOException && !(e.getCause() instanceof UnsupportedVersionException));
                if (!mayPass || deadline.passed()) {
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

    /** The requests that the cluster says it takes. */
    Set<ApiKeys> apis() throws InterruptedException {
        return insist("no broker tells what it can do", BrokerConnection::apis);
    }

    private static MetadataResponseTopic describe(BrokerConnection broker, String topic, boolean creating)
            throws IOException {
        return Optional.ofNullable(
                        broker.ask(new MetadataRequest.Builder(List.of(topic), creating), MetadataResponse.class)
                                .data()
                                .topics()
                                .find(topic))
                .orElse(new MetadataResponseTopic().setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
    }

    private static boolean isUnknown(MetadataResponseTopic topic) {
        return topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code();
    }

    /**
     * Makes those that are not given, and returns the ids of all by name. It never takes over a topic that another has made.
     *
     * @param shared whether others may create topics in this cluster, too
     */
    Map<String, String> provide(List<TopicSpec> topics, boolean shared) throws InterruptedException {
        Map<String, String> ids = new HashMap<>();
        for (TopicSpec topic : topics) {
            String name = "the topic " + topic.name();
            boolean there =
                    !isUnknown(insist(name + " can't be described", broker -> describe(broker, topic.name(), false)));
            boolean own = made.contains(topic.name());
            if (!own && there != topic.given()) {
                throw new RunException(
                        there
                                ? "the cluster has " + name
                                        + " already, or hides it from this user; give the scenario's topic another name,"
                                        + " or 'given: true' if the run may write to it"
                                : name + " is 'given', but the cluster doesn't have it");
            }
            if (!own && !there) {
                create(topic, shared);
            }
            ids.put(topic.name(), insist(name + " can't be described", broker -> {
                MetadataResponseTopic told = describe(broker, topic.name(), false);
                require(told.errorCode(), null);
                if (told.partitions().size() != topic.partitions()) {
                    throw new RunException(name + " has " + told.partitions().size()
                            + " partitions, and the scenario says " + topic.partitions());
                }
                return told.topicId().toString();
            }));
        }
        return ids;
    }

    /**
     * A broker without CreateTopics may make what it is asked for. "It exists" can be the answer to the very first request: a broker
     * repeats what it passes on to a slow controller.
     */
    private void create(TopicSpec topic, boolean shared) throws InterruptedException {
        AtomicBoolean unanswered = new AtomicBoolean();
        made.add(insist("the topic " + topic.name() + " can't be created", broker -> {
            if (!broker.apis().contains(ApiKeys.CREATE_TOPICS)) {
                require(
                        describe(broker, topic.name(), true).errorCode(),
                        "the cluster has no CreateTopics, and doesn't make topics that it is asked for");
                return topic.name();
            }
            boolean mayBeOurs = unanswered.getAndSet(true) || !shared;
            for (var result : broker.ask(creation(topic), CreateTopicsResponse.class)
                    .data()
                    .topics()) {
                unanswered.set(mayBeOurs || result.errorCode() == Errors.REQUEST_TIMED_OUT.code());
                if (!shared && result.errorCode() == Errors.INVALID_REPLICA_ASSIGNMENT.code()) {
                    // The brokers are ours and exist. But all may be fenced for a moment, as after their controller's
                    // restart.
                    throw new IOException(Errors.INVALID_REPLICA_ASSIGNMENT
                            .exception(result.errorMessage())
                            .getMessage());
                }
                if (!mayBeOurs || result.errorCode() != Errors.TOPIC_ALREADY_EXISTS.code()) {
                    require(result.errorCode(), result.errorMessage());
                }
            }
            return topic.name();
        }));
    }

    private CreateTopicsRequest.Builder creation(TopicSpec topic) {
        boolean placed = !topic.replicas().isEmpty();
        var wanted = new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(placed ? -1 : topic.partitions())
                .setReplicationFactor((short) (placed ? -1 : topic.replicationFactor()));
        topic.replicas()
                .forEach(numbers -> wanted.assignments()
                        .add(new CreatableReplicaAssignment()
                                .setPartitionIndex(wanted.assignments().size())
                                .setBrokerIds(
                                        numbers.stream().map(brokers::ownId).toList())));
        topic.config()
                .forEach((name, value) -> wanted.configs()
                        .add(new CreatableTopicConfig().setName(name).setValue(value)));
        var request = new CreateTopicsRequestData().setTimeoutMs(REQUEST_TIMEOUT_MS);
        request.topics().add(wanted);
        return new CreateTopicsRequest.Builder(request);
    }

    /** Those that {@link #provide} has made. */
    List<String> made() {
        return List.copyOf(made);
    }

    void delete(String topic) throws InterruptedException {
        insist("the topic " + topic + " can't be deleted", broker -> {
            var request =
                    new DeleteTopicsRequestData().setTopicNames(List.of(topic)).setTimeoutMs(REQUEST_TIMEOUT_MS);
            broker.ask(new DeleteTopicsRequest.Builder(request), DeleteTopicsResponse.class).data().responses().stream()
                    .filter(result -> result.errorCode() != Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                    .forEach(result -> require(result.errorCode(), result.errorMessage()));
            return topic;
        });
    }

    /** Each topic's configuration in force, defaults included; where the cluster doesn't tell, what the scenario asked for. */
    Map<String, Map<String, String>> configurations(List<TopicSpec> topics) throws InterruptedException {
        Map<String, Map<String, String>> all = new HashMap<>();
        for (TopicSpec topic : topics) {
            var resource = new DescribeConfigsResource()
                    .setResourceType(ConfigResource.Type.TOPIC.id())
                    .setResourceName(topic.name())
                    .setConfigurationKeys(null);
            var request = new DescribeConfigsRequest.Builder(
                    new DescribeConfigsRequestData().setResources(List.of(resource)));
            all.put(topic.name(), insist("the configuration of " + topic.name() + " can't be read", broker -> {
                Map<String, String> entries = new HashMap<>(topic.config());
                if (broker.apis().contains(ApiKeys.DESCRIBE_CONFIGS)) {
                    for (var result : broker.ask(request, DescribeConfigsResponse.class)
                            .data()
                            .results()) {
                        require(result.errorCode(), result.errorMessage());
                        result.configs().stream()
                                .filter(entry -> entry.value() != null)
                                .forEach(entry -> entries.put(entry.name(), entry.value()));
                    }
                }
                return entries;
            }));
        }
        return all;
    }

    /** Which of these partitions every broker says it does not have; none if one of them is silent. */
    Set<String> missing(Collection<String> keys) {
        Set<String> missing = new HashSet<>(keys);
        for (int number : brokers.numbers()) {
            try (BrokerConnection broker = brokers.connect(number, MOMENT)) {
                for (String key : List.copyOf(missing)) {
                    MetadataResponseTopic told = describe(broker, key.substring(0, key.lastIndexOf('-')), false);
                    if (told.errorCode() == 0
                            ? told.partitions().stream().anyMatch(there -> key.endsWith("-" + there.partitionIndex()))
                            : !isUnknown(told)) {
                        missing.remove(key);
                    }
                }
            } catch (IOException e) {
                return Set.of();
            }
        }
        return missing;
    }
}
