package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import io.sunder.broker.group.GroupCoordinator.JoinCall.Protocol;
import io.sunder.broker.group.Rebalance.RebalanceTimer;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;

/** The state of one group. {@link Rebalance} and {@link Membership} implement its transitions. */
final class Group {
    final String id;
    final Map<TopicPartition, CommittedOffset> offsets = new LinkedHashMap<>();
    final TransactionalOffsets transactionalOffsets = new TransactionalOffsets();
    final RebalanceTimer timer = new RebalanceTimer();

    /** The ids of new members that have not yet rejoined with them, each with its expiration time. */
    final Map<String, Long> pendingMembers = new LinkedHashMap<>();

    /** The members of this generation that have not yet sent SyncGroup. */
    final Set<String> unsynced = new LinkedHashSet<>();

    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, String> instances = new HashMap<>();
    private Optional<ConsumerGroup> consumers = Optional.empty();
    private ClassicGroupState state = ClassicGroupState.EMPTY;
    private long stateSinceMs;
    private int generation;
    private final Map<TopicPartition, Integer> pendingOffsets = new HashMap<>();
    private int pendingWrites;
    private Optional<String> protocolType = Optional.empty();
    private Optional<String> protocolName = Optional.empty();
    private Optional<String> leaderId = Optional.empty();

    Group(String id, long wallMs) {
        this.id = id;
        this.stateSinceMs = wallMs;
    }

    /** Replaces the members and the generation with those of a group metadata record. */
    void restore(GroupMetadataValue stored) {
        clearMembers();
        protocolType = Optional.ofNullable(stored.protocolType()).filter(type -> !type.isEmpty());
        protocolName = Optional.ofNullable(stored.protocol());
        stored.members().forEach(member -> add(new Member(member, protocolName.orElse("")), protocolType));
        generation = stored.generation();
        leaderId = Optional.ofNullable(stored.leader());
        transitionTo(
                members.isEmpty() ? ClassicGroupState.EMPTY : ClassicGroupState.STABLE, stored.currentStateTimestamp());
    }

    ClassicGroupState state() {
        return state;
    }

    boolean is(ClassicGroupState expected) {
        return state == expected;
    }

    void transitionTo(ClassicGroupState next, long wallMs) {
        state = next;
        stateSinceMs = wallMs;
    }

    long stateSinceMs() {
        return stateSinceMs;
    }

    int generation() {
        return generation;
    }

    Optional<String> protocolType() {
        return protocolType;
    }

    Optional<String> protocolName() {
        return protocolName;
    }

    Optional<String> leaderId() {
        return leaderId;
    }

    boolean isLeader(String memberId) {
        return leaderId.isPresent() && leaderId.get().equals(memberId);
    }

    /** Elects a leader that has rejoined and can assign. Returns false if no member has rejoined. */
    boolean electLeader() {
        Optional<String> elected = leaderId.flatMap(this::member)
                .filter(Member::awaitsJoin)
                .map(Member::id)
                .or(this::firstRejoined);
        if (elected.isPresent()) {
            leaderId = elected;
        }
        return elected.isPresent();
    }

    private Optional<String> firstRejoined() {
        return members.values().stream()
                .filter(Member::awaitsJoin)
                .map(Member::id)
                .findFirst();
    }

    Collection<Member> members() {
        return members.values();
    }

    Optional<Member> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    /** Validates a member's identity. Returns NONE, UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID. */
    Errors check(String memberId, Optional<String> instanceId) {
        Optional<String> holder = instanceId.flatMap(this::memberOf);
        if (instanceId.isPresent() && !holder.equals(Optional.of(memberId))) {
            return holder.isPresent() ? Errors.FENCED_INSTANCE_ID : Errors.UNKNOWN_MEMBER_ID;
        }
        return members.containsKey(memberId) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
    }

    /** Validates a member's identity and generation. */
    Errors check(String memberId, Optional<String> instanceId, int generationId) {
        Errors error = check(memberId, instanceId);
        return error != Errors.NONE || generationId == generation ? error : Errors.ILLEGAL_GENERATION;
    }

    Optional<String> memberOf(String instanceId) {
        return Optional.ofNullable(instances.get(instanceId));
    }

    /** Returns the consumer protocol state, if the group uses that protocol. It then has no classic members. */
    Optional<ConsumerGroup> consumers() {
        return consumers;
    }

    /** Returns the consumer protocol state, converting the group to that protocol if necessary. */
    ConsumerGroup asConsumerGroup() {
        if (consumers.isEmpty()) {
            clearMembers();
            state = ClassicGroupState.EMPTY;
            consumers = Optional.of(new ConsumerGroup(id));
        }
        return consumers.get();
    }

    /** Resets the group to an empty classic group. */
    void clearMembers() {
        List.copyOf(members.values()).forEach(this::remove);
        consumers = Optional.empty();
    }

    /** Returns whether the group has no members of either protocol. */
    boolean isEmpty() {
        return is(ClassicGroupState.EMPTY)
                && consumers.map(ConsumerGroup::isEmpty).orElse(true);
    }

    /** Records that an offset commit for these partitions is being written to the log. */
    void commitStarted(Set<TopicPartition> ids) {
        writeStarted();
        ids.forEach(id -> pendingOffsets.merge(id, 1, Integer::sum));
    }

    void commitCompleted(Set<TopicPartition> ids) {
        writeCompleted();
        ids.forEach(id -> pendingOffsets.computeIfPresent(id, (partition, writes) -> writes == 1 ? null : writes - 1));
    }

    /** Returns the partitions with a committed, pending or transactional offset. */
    Set<TopicPartition> partitionsInLog() {
        Set<TopicPartition> ids = new HashSet<>(offsets.keySet());
        ids.addAll(pendingOffsets.keySet());
        ids.addAll(transactionalOffsets.partitions());
        return ids;
    }

    void writeStarted() {
        pendingWrites++;
    }

    void writeCompleted() {
        pendingWrites--;
    }

    /** Returns whether offset changes are being written or are waiting for a transaction marker. */
    boolean hasPendingWrites() {
        return pendingWrites > 0 || !transactionalOffsets.isEmpty();
    }

    void add(Member member, Optional<String> type) {
        if (members.isEmpty()) {
            protocolType = type;
        }
        if (leaderId.isEmpty()) {
            leaderId = Optional.of(member.id());
        }
        members.put(member.id(), member);
        member.instanceId.ifPresent(instance -> instances.put(instance, member.id()));
        pendingMembers.remove(member.id());
    }

    void remove(Member member) {
        members.remove(member.id());
        member.instanceId.ifPresent(instance -> instances.remove(instance, member.id()));
        unsynced.remove(member.id());
        if (isLeader(member.id())) {
            leaderId = firstRejoined().or(() -> members.keySet().stream().findFirst());
        }
    }

    /** Replaces a static member's id. The member keeps its assignment and, if it is the leader, its leadership. */
    Member replace(String instanceId, String newId) {
        Member member = members.remove(instances.get(instanceId));
        String oldId = member.id();
        member.failPendingRequests(Errors.FENCED_INSTANCE_ID);
        member.rename(newId);
        members.put(newId, member);
        instances.put(instanceId, newId);
        if (isLeader(oldId)) {
            leaderId = Optional.of(newId);
        }
        if (unsynced.remove(oldId)) {
            unsynced.add(newId);
        }
        return member;
    }

    /** Returns whether one of the given protocols is supported by all members. */
    boolean accepts(String type, List<Protocol> protocols) {
        if (type.isEmpty() || protocols.isEmpty()) {
            return false;
        }
        return members.isEmpty()
                || (protocolType.equals(Optional.of(type))
                        && protocols.stream().anyMatch(p -> candidateProtocols().contains(p.name())));
    }

    private Set<String> candidateProtocols() {
        Set<String> names = new LinkedHashSet<>();
        members.values().stream().findFirst().ifPresent(first -> names.addAll(first.protocolNames()));
        members.values().forEach(member -> names.retainAll(member.protocolNames()));
        return names;
    }

    /** Selects, among the protocols that all members support, the one that most members prefer. */
    Optional<String> selectProtocol() {
        Set<String> candidates = candidateProtocols();
        List<String> votes = members.values().stream()
                .flatMap(member -> member.protocolNames().stream()
                        .filter(candidates::contains)
                        .limit(1))
                .toList();
        return candidates.stream().max(Comparator.comparingInt(name -> Collections.frequency(votes, name)));
    }

    /** Starts the next generation with the current members. */
    void nextGeneration() {
        generation++;
        protocolName = selectProtocol();
        if (members.isEmpty()) {
            leaderId = Optional.empty();
        }
    }

    int rebalanceTimeoutMs() {
        return members.values().stream()
                .mapToInt(Member::rebalanceTimeoutMs)
                .max()
                .orElse(0);
    }

    /** Returns whether all members, including pending ones, have joined. */
    boolean hasAllMembersJoined() {
        return pendingMembers.isEmpty() && members.values().stream().allMatch(Member::awaitsJoin);
    }
}
