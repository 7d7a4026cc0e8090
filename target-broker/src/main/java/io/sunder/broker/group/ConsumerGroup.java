package io.sunder.broker.group;

import io.sunder.broker.group.ConsumerMember.PartitionId;
import io.sunder.broker.group.GroupCoordinator.CommitCall;
import io.sunder.broker.group.GroupCoordinator.ConsumerCall;
import io.sunder.broker.replica.MetadataImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataValue;

/**
 * The members of a group with {@code group.protocol=consumer} (KIP-848). The coordinator assigns; each member moves towards its
 * part by its heartbeats, and nobody waits for the others. A member is answered only once all that has changed in the group is
 * committed, so the next coordinator never gives a partition to two.
 */
final class ConsumerGroup {
    private final String id;
    private final Map<String, ConsumerMember> members = new TreeMap<>();

    /** Members, former ones too, whose last change is not known to be in the log, with the number of that change. */
    private final Map<String, Long> unsaved = new TreeMap<>();

    private Map<String, Uuid> topicIds = Map.of();
    private int epoch;
    private long assignedAsOf = -1;
    private long changes;
    private long changesSaved;

    ConsumerGroup(String id) {
        this.id = id;
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /**
     * Takes a heartbeat; the answer may leave after {@link #save}.
     *
     * @throws org.apache.kafka.common.errors.ApiException what the member is to hear
     */
    ConsumerGroupHeartbeatResponseData heartbeat(
            ConsumerCall asked, MetadataImage image, GroupSettings settings, long nowMs) {
        ConsumerGroupHeartbeatRequestData call = asked.data();
        ConsumerGroupHeartbeatResponseData answer = new ConsumerGroupHeartbeatResponseData()
                .setMemberId(call.memberId())
                .setHeartbeatIntervalMs(settings.consumerHeartbeatMs());
        Optional.ofNullable(call.serverAssignor()).ifPresent(Assignor::named);
        Optional.ofNullable(call.subscribedTopicRegex()).ifPresent(GroupCoordinator::matching);
        Optional<Set<PartitionId>> owned = Optional.ofNullable(call.topicPartitions())
                .map(topics -> topics.stream()
                        .flatMap(topic ->
                                topic.partitions().stream().map(number -> new PartitionId(topic.topicId(), number)))
                        .collect(Collectors.toSet()));
        ConsumerMember member = call.memberEpoch() == 0 ? join(call, settings.maxSize()) : known(call, owned);
        member.heardMs = nowMs;
        if (call.memberEpoch() < 0) {
            leave(call, member);
            return answer.setMemberEpoch(call.memberEpoch());
        }
        if (member.update(call, asked.clientId(), asked.clientHost())) {
            membershipChanged(call.memberId());
        }
        assign(image);
        var before = member.assignment();
        member.reconcile(
                epoch, owned, partition -> members.values().stream().noneMatch(other -> other.holds(partition)), nowMs);
        if (member.epoch != call.memberEpoch()) {
            member.previousEpoch = call.memberEpoch();
        }
        boolean changed = !member.assignment().equals(before);
        if (changed) {
            changed(call.memberId());
        }
        // After an error, or without an answer, a member tells everything again.
        if (changed || owned.isPresent()) {
            answer.setAssignment(new ConsumerGroupHeartbeatResponseData.Assignment()
                    .setTopicPartitions(PartitionId.byTopic(
                            member.assigned.keySet(),
                            (topic, numbers) -> new ConsumerGroupHeartbeatResponseData.TopicPartitions()
                                    .setTopicId(topic)
                                    .setPartitions(numbers))));
        }
        return answer.setMemberEpoch(member.epoch);
    }

    private ConsumerMember join(ConsumerGroupHeartbeatRequestData call, int maxSize) {
        Optional<String> holder = otherHolder(call);
        if (holder.isPresent()) {
            if (members.get(holder.get()).epoch != ConsumerMember.AWAY) {
                throw Errors.UNRELEASED_INSTANCE_ID.exception();
            }
            members.put(call.memberId(), members.remove(holder.get()));
            changed(holder.get());
        } else if (!members.containsKey(call.memberId()) && members.size() >= maxSize) {
            throw Errors.GROUP_MAX_SIZE_REACHED.exception();
        }
        changed(call.memberId());
        return member(call.memberId());
    }

    /** Another member with the caller's {@code group.instance.id}. */
    private Optional<String> otherHolder(ConsumerGroupHeartbeatRequestData call) {
        return members.keySet().stream()
                .filter(other -> call.instanceId() != null
                        && !other.equals(call.memberId())
                        && call.instanceId().equals(members.get(other).told.instanceId()))
                .findFirst();
    }

    private ConsumerMember known(ConsumerGroupHeartbeatRequestData call, Optional<Set<PartitionId>> owned) {
        ConsumerMember member = members.get(call.memberId());
        if (member == null) {
            throw (otherHolder(call).isPresent() ? Errors.FENCED_INSTANCE_ID : Errors.UNKNOWN_MEMBER_ID).exception();
        }
        boolean missedAnAnswer = call.memberEpoch() == member.previousEpoch
                && member.epoch != ConsumerMember.AWAY
                && owned.filter(member.assigned.keySet()::containsAll).isPresent();
        if (call.memberEpoch() > 0 && call.memberEpoch() != member.epoch && !missedAnAnswer) {
            throw Errors.FENCED_MEMBER_EPOCH.exception();
        }
        return member;
    }

    private void leave(ConsumerGroupHeartbeatRequestData call, ConsumerMember member) {
        if (call.memberEpoch() == ConsumerMember.AWAY) {
            member.epoch = ConsumerMember.AWAY;
            member.revoking.clear();
            changed(call.memberId());
        } else {
            remove(call.memberId());
        }
    }

    private void remove(String memberId) {
        members.remove(memberId);
        membershipChanged(memberId);
    }

    private void changed(String memberId) {
        unsaved.put(memberId, ++changes);
    }

    private void membershipChanged(String memberId) {
        epoch++;
        changed(memberId);
        assignedAsOf = -1;
    }

    /** Anew, if members or metadata have changed. */
    private void assign(MetadataImage image) {
        if (assignedAsOf == image.endOffset()) {
            return;
        }
        assignedAsOf = image.endOffset();
        topicIds = Map.copyOf(image.topics());
        Map<Uuid, Integer> partitions = new LinkedHashMap<>();
        for (ConsumerMember member : members.values()) {
            List<String> names = image.topics().keySet().stream()
                    .filter(member.subscription())
                    .toList();
            member.topics = names.stream().map(topicIds::get).toList();
            names.forEach(name ->
                    partitions.put(topicIds.get(name), image.partitions(name).size()));
        }
        List<Set<PartitionId>> before = targets();
        assignor().assign(members.values(), partitions);
        if (!targets().equals(before) && members.values().stream().anyMatch(member -> member.epoch == epoch)) {
            epoch++;
            changes++;
        }
    }

    private List<Set<PartitionId>> targets() {
        return members.values().stream()
                .map(member -> Set.copyOf(member.target))
                .toList();
    }

    /** The one that most members name. */
    private Assignor assignor() {
        return Collections.max(
                List.of(Assignor.values()),
                Comparator.comparingLong(each -> members.values().stream()
                        .filter(member -> each.word().equals(member.told.serverAssignor()))
                        .count()));
    }

    /** Takes out who has been silent for a session, or keeps partitions for longer than it said; says whether anybody was. */
    boolean expire(long nowMs, int sessionMs) {
        List<String> late = members.keySet().stream()
                .filter(memberId -> {
                    ConsumerMember member = members.get(memberId);
                    return nowMs - member.heardMs >= sessionMs
                            || (!member.revoking.isEmpty()
                                    && nowMs - member.revokingSinceMs >= member.told.rebalanceTimeoutMs());
                })
                .toList();
        late.forEach(this::remove);
        return !late.isEmpty();
    }

    /** Whether a commit is a member's; an older epoch will do for partitions that it has had since then (KIP-1251). */
    Errors check(CommitCall call) {
        ConsumerMember member = members.get(call.memberId());
        if (member == null) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        boolean stillItsOwn = call.generation() < member.epoch
                && call.offsets().keySet().stream()
                        .allMatch(partition -> member.heldIn(
                                new PartitionId(
                                        topicIds.getOrDefault(partition.topic(), Uuid.ZERO_UUID),
                                        partition.partition()),
                                call.generation()));
        return call.generation() == member.epoch || stillItsOwn ? Errors.NONE : Errors.STALE_MEMBER_EPOCH;
    }

    boolean subscribesTo(String topic) {
        return members.values().stream()
                .anyMatch(member -> member.subscription().test(topic));
    }

    /** Writes what the log is not known to have. */
    CompletionStage<Errors> save(GroupLog log, long wallMs) {
        if (changes == changesSaved) {
            return CompletableFuture.completedFuture(Errors.NONE);
        }
        long saving = changes;
        return log.append(
                        records(Optional.of(new ConsumerGroupMetadataValue().setEpoch(epoch)), wallMs),
                        Errors.UNKNOWN_SERVER_ERROR)
                .thenApply(error -> {
                    if (error == Errors.NONE) {
                        changesSaved = saving;
                        unsaved.values().removeIf(change -> change <= saving);
                    }
                    return error;
                });
    }

    /** @param own the group's own record; empty for the end of a group without members */
    List<SimpleRecord> records(Optional<ApiMessage> own, long wallMs) {
        List<SimpleRecord> records = new ArrayList<>();
        for (String memberId : unsaved.keySet()) {
            Optional<ConsumerMember> member = Optional.ofNullable(members.get(memberId));
            records.add(record(
                    new ConsumerGroupMemberMetadataKey().setGroupId(id).setMemberId(memberId),
                    member.map(known -> known.told),
                    wallMs));
            records.add(record(
                    new ConsumerGroupCurrentMemberAssignmentKey().setGroupId(id).setMemberId(memberId),
                    member.map(ConsumerMember::assignment),
                    wallMs));
        }
        records.add(record(new ConsumerGroupMetadataKey().setGroupId(id), own, wallMs));
        return records;
    }

    private static SimpleRecord record(ApiMessage key, Optional<ApiMessage> value, long wallMs) {
        return new SimpleRecord(
                wallMs,
                MessageUtil.toCoordinatorTypePrefixedBytes(key),
                value.map(message -> MessageUtil.toVersionPrefixedBytes((short) 0, message))
                        .orElse(null));
    }

    /** The member, which is added if it is not there. */
    ConsumerMember member(String memberId) {
        return members.computeIfAbsent(memberId, any -> new ConsumerMember());
    }

    void restore(int itsEpoch) {
        epoch = itsEpoch;
    }

    void restore(String memberId, Optional<ConsumerGroupMemberMetadataValue> told) {
        told.ifPresentOrElse(value -> member(memberId).told = value, () -> members.remove(memberId));
    }

    /** The log is read: everybody's time begins anew. */
    void loaded(long nowMs) {
        for (ConsumerMember member : members.values()) {
            member.heardMs = nowMs;
            member.revokingSinceMs = nowMs;
        }
    }

    String state() {
        GroupState withMembers = members.values().stream().allMatch(member -> member.settled(epoch))
                ? GroupState.STABLE
                : GroupState.RECONCILING;
        return (members.isEmpty() ? GroupState.EMPTY : withMembers).toString();
    }

    DescribedGroup describe(Function<Uuid, String> names) {
        DescribedGroup told = new DescribedGroup()
                .setGroupId(id)
                .setGroupState(state())
                .setGroupEpoch(epoch)
                .setAssignmentEpoch(epoch)
                .setAssignorName(assignor().word());
        members.forEach((memberId, member) -> told.members()
                .add(new ConsumerGroupDescribeResponseData.Member()
                        .setMemberId(memberId)
                        .setMemberType((byte) 1)
                        .setMemberEpoch(member.epoch)
                        .setInstanceId(member.told.instanceId())
                        .setRackId(member.told.rackId())
                        .setClientId(member.told.clientId())
                        .setClientHost(member.told.clientHost())
                        .setSubscribedTopicNames(member.told.subscribedTopicNames())
                        .setSubscribedTopicRegex(member.told.subscribedTopicRegex())
                        .setAssignment(described(member.assigned.keySet(), names))
                        .setTargetAssignment(described(member.target, names))));
        return told;
    }

    private static ConsumerGroupDescribeResponseData.Assignment described(
            Set<PartitionId> partitions, Function<Uuid, String> names) {
        return new ConsumerGroupDescribeResponseData.Assignment()
                .setTopicPartitions(PartitionId.byTopic(
                        partitions,
                        (topic, numbers) -> new ConsumerGroupDescribeResponseData.TopicPartitions()
                                .setTopicId(topic)
                                .setTopicName(names.apply(topic))
                                .setPartitions(numbers)));
    }
}
