package io.sunder.broker.quorum;

import io.sunder.broker.quorum.ControllerThread.EventContext;
import io.sunder.broker.replica.PartitionRegistration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.AlterPartitionReassignmentsResponse;
import org.apache.kafka.common.requests.ElectLeadersRequest;
import org.apache.kafka.common.requests.ElectLeadersResponse;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;

/** Handles admin requests for leader elections and partition reassignments. */
final class PartitionChanges {
    private PartitionChanges() {}

    static AbstractResponse elect(EventContext context, ElectLeadersRequest request) {
        boolean unclean = ElectionType.valueOf(request.data().electionType()) == ElectionType.UNCLEAN;
        boolean all = request.data().topicPartitions() == null;
        List<TopicPartition> requested = new ArrayList<>();
        if (all) {
            context.image().partitions().stream().map(PartitionRegistration::id).forEach(requested::add);
        } else {
            for (var topic : request.data().topicPartitions()) {
                topic.partitions().forEach(p -> requested.add(new TopicPartition(topic.topic(), p)));
            }
        }
        Map<String, ReplicaElectionResult> results = new TreeMap<>();
        for (TopicPartition id : requested) {
            Errors error = context.stage(context.controller().elect(id, unclean));
            if (!all || error != Errors.ELECTION_NOT_NEEDED) {
                results.computeIfAbsent(id.topic(), t -> new ReplicaElectionResult().setTopic(t))
                        .partitionResult()
                        .add(new PartitionResult()
                                .setPartitionId(id.partition())
                                .setErrorCode(error.code())
                                .setErrorMessage(error == Errors.NONE ? null : error.message()));
            }
        }
        return new ElectLeadersResponse(
                new ElectLeadersResponseData().setReplicaElectionResults(new ArrayList<>(results.values())));
    }

    static AbstractResponse reassign(EventContext context, AlterPartitionReassignmentsRequest request) {
        AlterPartitionReassignmentsResponseData response = new AlterPartitionReassignmentsResponseData();
        for (ReassignableTopic topic : request.data().topics()) {
            ReassignableTopicResponse results = new ReassignableTopicResponse().setName(topic.name());
            for (ReassignablePartition partition : topic.partitions()) {
                Errors error =
                        reassign(context, new TopicPartition(topic.name(), partition.partitionIndex()), partition);
                results.partitions()
                        .add(new ReassignablePartitionResponse()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code())
                                .setErrorMessage(error == Errors.NONE ? null : error.message()));
            }
            response.responses().add(results);
        }
        return new AlterPartitionReassignmentsResponse(response);
    }

    /** A null replica list cancels the ongoing reassignment. */
    private static Errors reassign(EventContext context, TopicPartition id, ReassignablePartition partition) {
        if (partition.replicas() == null) {
            return context.stage(context.controller().cancelReassignment(id));
        }
        return context.stage(context.controller().reassign(id, partition.replicas()));
    }

    static AbstractResponse listReassignments(EventContext context, ListPartitionReassignmentsRequest request) {
        Set<TopicPartition> requested = new HashSet<>();
        boolean all = request.data().topics() == null;
        if (!all) {
            for (var topic : request.data().topics()) {
                topic.partitionIndexes().forEach(p -> requested.add(new TopicPartition(topic.name(), p)));
            }
        }
        Map<String, OngoingTopicReassignment> found = new TreeMap<>();
        for (PartitionRegistration state : context.image().partitions()) {
            if (!state.target().isEmpty() && (all || requested.contains(state.id()))) {
                found.computeIfAbsent(state.id().topic(), t -> new OngoingTopicReassignment().setName(t))
                        .partitions()
                        .add(ongoing(state));
            }
        }
        return new ListPartitionReassignmentsResponse(
                new ListPartitionReassignmentsResponseData().setTopics(new ArrayList<>(found.values())));
    }

    private static OngoingPartitionReassignment ongoing(PartitionRegistration state) {
        return new OngoingPartitionReassignment()
                .setPartitionIndex(state.id().partition())
                .setReplicas(state.replicas())
                .setAddingReplicas(state.target().stream()
                        .filter(r -> !state.original().contains(r))
                        .toList())
                .setRemovingReplicas(state.replicas().stream()
                        .filter(r -> !state.target().contains(r))
                        .toList());
    }
}
