package io.sunder.broker.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;

/** A member of a {@link ConsumerGroup}: what it has told, and its way from the partitions that it has to those that it is to have. */
final class ConsumerMember {
    /** The epoch of a static member that has left, and whose partitions wait for it. */
    static final int AWAY = ConsumerGroupHeartbeatRequest.LEAVE_GROUP_STATIC_MEMBER_EPOCH;

    /** A partition as this protocol names it. */
    record PartitionId(Uuid topic, int number) {
        /** One entry for each topic, with the numbers in order. */
        static <T> List<T> byTopic(Collection<PartitionId> partitions, BiFunction<Uuid, List<Integer>, T> entry) {
            Map<Uuid, List<Integer>> numbers = new TreeMap<>();
            partitions.forEach(id -> numbers.computeIfAbsent(id.topic(), topic -> new ArrayList<>())
                    .add(id.number()));
            return numbers.entrySet().stream()
                    .map(each -> entry.apply(
                            each.getKey(), each.getValue().stream().sorted().toList()))
                    .toList();
        }
    }

    ConsumerGroupMemberMetadataValue told = new ConsumerGroupMemberMetadataValue()
            .setInstanceId(null)
            .setRackId(null)
            .setServerAssignor(null);
    int epoch;

    /** The epoch in which it spoke when it was given the present one; if that answer was lost, it speaks in it again. */
    int previousEpoch;

    /** What it may read, each with the epoch since which. */
    final Map<PartitionId, Integer> assigned = new HashMap<>();

    /** What it was asked to give up, likewise; nobody else gets it before it has. */
    final Map<PartitionId, Integer> revoking = new HashMap<>();

    final Set<PartitionId> target = new LinkedHashSet<>();
    List<Uuid> topics = List.of();
    long heardMs;
    long revokingSinceMs;

    /** Takes what a heartbeat tells, in which null stands for "as before"; says whether anything is new. */
    boolean update(ConsumerGroupHeartbeatRequestData call, String clientId, String clientHost) {
        ConsumerGroupMemberMetadataValue before = told.duplicate();
        told.setClientId(clientId).setClientHost(clientHost);
        Optional.ofNullable(call.instanceId()).ifPresent(told::setInstanceId);
        Optional.ofNullable(call.rackId()).ifPresent(told::setRackId);
        Optional.ofNullable(call.serverAssignor()).ifPresent(told::setServerAssignor);
        Optional.ofNullable(call.subscribedTopicNames()).ifPresent(told::setSubscribedTopicNames);
        Optional.ofNullable(call.subscribedTopicRegex()).ifPresent(told::setSubscribedTopicRegex);
        if (call.rebalanceTimeoutMs() >= 0) {
            told.setRebalanceTimeoutMs(call.rebalanceTimeoutMs());
        }
        return !told.equals(before);
    }

    Predicate<String> subscription() {
        return GroupCoordinator.matching(told.subscribedTopicRegex()).or(told.subscribedTopicNames()::contains);
    }

    boolean holds(PartitionId id) {
        return assigned.containsKey(id) || revoking.containsKey(id);
    }

    boolean heldIn(PartitionId id, int itsEpoch) {
        return assigned.getOrDefault(id, revoking.getOrDefault(id, Integer.MAX_VALUE)) <= itsEpoch;
    }

    /**
     * One step towards its target: first it gives up what it is to lose, then it takes the group's epoch, and what is free.
     *
     * @param owned what it says that it has; empty if it doesn't say
     */
    void reconcile(int groupEpoch, Optional<Set<PartitionId>> owned, Predicate<PartitionId> free, long nowMs) {
        if (owned.filter(has -> Collections.disjoint(has, revoking.keySet())).isPresent()) {
            revoking.clear();
        }
        if (!revoking.isEmpty()) {
            return;
        }
        revoking.putAll(assigned);
        revoking.keySet().removeAll(target);
        assigned.keySet().retainAll(target);
        revokingSinceMs = nowMs;
        if (revoking.isEmpty()
                || owned.filter(has -> Collections.disjoint(has, revoking.keySet()))
                        .isPresent()) {
            revoking.clear();
            epoch = groupEpoch;
            target.stream().filter(free).forEach(id -> assigned.put(id, epoch));
        }
    }

    boolean settled(int groupEpoch) {
        return epoch == groupEpoch && assigned.keySet().equals(target);
    }

    /** As the log has it; the states are Kafka's stable, unrevoked and unreleased. */
    ConsumerGroupCurrentMemberAssignmentValue assignment() {
        int state = !revoking.isEmpty() ? 1 : assigned.keySet().containsAll(target) ? 0 : 2;
        return new ConsumerGroupCurrentMemberAssignmentValue()
                .setMemberEpoch(epoch)
                .setPreviousMemberEpoch(previousEpoch)
                .setState((byte) state)
                .setAssignedPartitions(written(assigned))
                .setPartitionsPendingRevocation(written(revoking));
    }

    private static List<TopicPartitions> written(Map<PartitionId, Integer> since) {
        return PartitionId.byTopic(
                since.keySet(),
                (topic, numbers) -> new TopicPartitions()
                        .setTopicId(topic)
                        .setPartitions(numbers)
                        .setAssignmentEpochs(numbers.stream()
                                .map(number -> since.get(new PartitionId(topic, number)))
                                .toList()));
    }

    void restore(ConsumerGroupCurrentMemberAssignmentValue value) {
        epoch = value.memberEpoch();
        previousEpoch = value.previousMemberEpoch();
        read(value.assignedPartitions(), assigned);
        read(value.partitionsPendingRevocation(), revoking);
        target.clear();
        target.addAll(assigned.keySet());
    }

    private void read(List<TopicPartitions> written, Map<PartitionId, Integer> since) {
        since.clear();
        for (TopicPartitions topic : written) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                since.put(
                        new PartitionId(topic.topicId(), topic.partitions().get(i)),
                        topic.assignmentEpochs() == null
                                ? epoch
                                : topic.assignmentEpochs().get(i));
            }
        }
    }
}
