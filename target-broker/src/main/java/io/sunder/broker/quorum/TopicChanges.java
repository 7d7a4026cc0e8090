package io.sunder.broker.quorum;

import io.sunder.broker.quorum.ControllerThread.EventContext;
import io.sunder.broker.replica.BrokerState;
import io.sunder.broker.replica.MetadataImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.apache.kafka.common.requests.DeleteTopicsResponse;

/**
 * Handles CreateTopics, CreatePartitions and DeleteTopics requests.
 *
 * @param defaultPartitions {@code num.partitions}
 * @param defaultReplicas {@code default.replication.factor}
 */
record TopicChanges(int defaultPartitions, short defaultReplicas) {
    /** The partitions of a cluster. Each costs memory and open files, which a single request must not exhaust. */
    static final int MAX_PARTITIONS = 4_000;

    AbstractResponse create(EventContext context, CreateTopicsRequest request) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        for (CreatableTopic topic : request.data().topics()) {
            var result = new CreateTopicsResponseData.CreatableTopicResult().setName(topic.name());
            try {
                create(context, topic, request.data().validateOnly(), result);
            } catch (ApiException e) {
                result.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
            }
            response.topics().add(result);
        }
        return new CreateTopicsResponse(response);
    }

    private void create(
            EventContext context,
            CreatableTopic topic,
            boolean validateOnly,
            CreateTopicsResponseData.CreatableTopicResult topicResult) {
        Topic.validate(topic.name());
        if (context.image().topics().containsKey(topic.name())) {
            throw new TopicExistsException("Topic '" + topic.name() + "' already exists.");
        }
        Map<String, String> configs = new TreeMap<>();
        topic.configs().forEach(config -> {
            if (config.value() != null) {
                configs.put(config.name(), config.value());
            }
        });
        ConfigChanges.requireTopicSettings(configs);
        requireRoom(
                context.image(),
                Math.max(topic.numPartitions(), topic.assignments().size()));
        List<List<Integer>> replicas = topic.assignments().isEmpty()
                ? placed(context.image(), topic)
                : assigned(topic.assignments().stream().toList());
        Uuid id = Uuid.randomUuid();
        if (!validateOnly) {
            context.stage(context.controller().createTopic(topic.name(), id, replicas, configs))
                    .maybeThrow();
        }
        topicResult
                .setTopicId(validateOnly ? Uuid.ZERO_UUID : id)
                .setNumPartitions(replicas.size())
                .setReplicationFactor((short) replicas.get(0).size());
    }

    private List<List<Integer>> placed(MetadataImage image, CreatableTopic topic) {
        int count = topic.numPartitions() == -1 ? defaultPartitions : topic.numPartitions();
        int factor = topic.replicationFactor() == -1 ? defaultReplicas : topic.replicationFactor();
        if (count < 1) {
            throw new InvalidPartitionsException("Number of partitions was set to an invalid non-positive value.");
        }
        return roundRobin(image, count, factor);
    }

    private static List<List<Integer>> assigned(List<CreatableReplicaAssignment> assignments) {
        List<CreatableReplicaAssignment> sorted = new ArrayList<>(assignments);
        sorted.sort(Comparator.comparingInt(CreatableReplicaAssignment::partitionIndex));
        for (int i = 0; i < sorted.size(); i++) {
            if (sorted.get(i).partitionIndex() != i) {
                throw new InvalidReplicaAssignmentException("partitions should be a consecutive 0-based sequence");
            }
        }
        return sorted.stream().map(CreatableReplicaAssignment::brokerIds).toList();
    }

    AbstractResponse delete(EventContext context, DeleteTopicsRequest request) {
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        List<DeleteTopicState> requested = new ArrayList<>(request.data().topics());
        request.data().topicNames().forEach(name -> requested.add(new DeleteTopicState().setName(name)));
        for (DeleteTopicState topic : requested) {
            var result = new DeleteTopicsResponseData.DeletableTopicResult()
                    .setName(topic.name())
                    .setTopicId(topic.topicId());
            try {
                String name = topic.name() != null
                        ? topic.name()
                        : context.image()
                                .topicName(topic.topicId())
                                .orElseThrow(() -> new UnknownTopicIdException("unknown topic " + topic.topicId()));
                result.setName(name).setTopicId(context.image().topics().getOrDefault(name, topic.topicId()));
                context.stage(context.controller().deleteTopic(name)).maybeThrow();
            } catch (ApiException e) {
                result.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
            }
            response.responses().add(result);
        }
        return new DeleteTopicsResponse(response);
    }

    AbstractResponse createPartitions(EventContext context, CreatePartitionsRequest request) {
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        for (CreatePartitionsTopic topic : request.data().topics()) {
            var result = new CreatePartitionsResponseData.CreatePartitionsTopicResult().setName(topic.name());
            try {
                createPartitions(context, topic, request.data().validateOnly());
            } catch (ApiException e) {
                result.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
            }
            response.results().add(result);
        }
        return new CreatePartitionsResponse(response);
    }

    private static void createPartitions(EventContext context, CreatePartitionsTopic topic, boolean validateOnly) {
        var existing = context.image().partitions(topic.name());
        if (existing.isEmpty()) {
            throw new UnknownTopicOrPartitionException("unknown topic " + topic.name());
        }
        int additional = Math.max(0, topic.count()) - existing.size();
        if (additional <= 0) {
            throw new InvalidPartitionsException("Topic currently has " + existing.size()
                    + " partitions, which is not fewer" + " than the requested " + topic.count() + ".");
        }
        if (topic.assignments() != null && topic.assignments().size() != additional) {
            throw new InvalidRequestException(additional + " partitions are being added, but "
                    + topic.assignments().size() + " assignments were given");
        }
        requireRoom(context.image(), additional);
        int replicas = existing.iterator().next().replicas().size();
        List<List<Integer>> placed = topic.assignments() == null
                ? roundRobin(context.image(), additional, replicas)
                : topic.assignments().stream().map(a -> a.brokerIds()).toList();
        if (!validateOnly) {
            context.stage(context.controller().createPartitions(topic.name(), placed))
                    .maybeThrow();
        }
    }

    private static void requireRoom(MetadataImage image, int additional) {
        if (Math.max(1, additional) > MAX_PARTITIONS - image.partitions().size()) {
            throw new PolicyViolationException("this cluster can have at most " + MAX_PARTITIONS + " partitions");
        }
    }

    /** Assigns replicas to the active brokers, starting one broker further for each partition. */
    private static List<List<Integer>> roundRobin(MetadataImage image, int partitions, int replicas) {
        List<Integer> brokers = image.brokers().values().stream()
                .filter(BrokerState::isActive)
                .map(BrokerState::id)
                .toList();
        if (replicas < 1 || replicas > brokers.size()) {
            throw new InvalidReplicationFactorException(
                    "Replication factor: " + replicas + ", but " + brokers.size() + " brokers are available");
        }
        int first = image.partitions().size();
        List<List<Integer>> placed = new ArrayList<>();
        for (int p = 0; p < partitions; p++) {
            List<Integer> assignment = new ArrayList<>();
            for (int r = 0; r < replicas; r++) {
                assignment.add(brokers.get((first + p + r) % brokers.size()));
            }
            placed.add(assignment);
        }
        return placed;
    }
}
