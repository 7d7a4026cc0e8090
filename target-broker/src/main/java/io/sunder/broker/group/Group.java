package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.CommittedOffset;
import io.sunder.broker.group.GroupCoordinator.JoinCall.Protocol;
import io.sunder.broker.group.Rebalance.RebalanceTimer;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** The state of one group. {@link Rebalance} and {@link Membership} implement its transitions. */
final class Group {
    private final String id;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, String> instances = new HashMap<>();
    private final Map<String, Long> pendingMembers = new LinkedHashMap<>();
    private final Set<String> unsynced = new LinkedHashSet<>();
    private final Map<TopicPartition, CommittedOffset> offsets = new LinkedHashMap<>();
    private final RebalanceTimer timer = new RebalanceTimer();
    private final TransactionalOffsets transactionalOffsets = new TransactionalOffsets();
    private Optional<ConsumerGroup> consumers = Optional.empty();
    private GroupState state = GroupState.EMPTY;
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

    /** Restores the generation from a group metadata record. */
    void restore(int generationId, Optional<String> type, Optional<String> name, Optional<String> leader) {
        generation = generationId;
        protocolType = type;
        protocolName = name;
        leaderId = leader;
    }

    String id() {
        return id;
    }

    GroupState state() {
        return state;
    }

    boolean is(GroupState expected) {
        return state == expected;
    }

    void transitionTo(GroupState next, long wallMs) {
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

    void setLeader(String memberId) {
        leaderId = Optional.of(memberId);
    }

    Collection<Member> members() {
        return members.values();
    }

    Optional<Member> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    /** Validates a member's identity. Returns NONE, UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID. */
    Errors check(String memberId, Optional<String> instanceId) {
        if (instanceId.isPresent()) {
            Optional<String> holder = memberOf(instanceId.get());
            if (holder.isPresent() && !holder.get().equals(memberId)) {
                return Errors.FENCED_INSTANCE_ID;
            }
            if (holder.isEmpty()) {
                return Errors.UNKNOWN_MEMBER_ID;
            }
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

    /** Returns the ids of new members that have not yet rejoined with them, each with its expiration time. */
    Map<String, Long> pendingMembers() {
        return pendingMembers;
    }

    /** Returns the members of this generation that have not yet sent SyncGroup. */
    Set<String> unsynced() {
        return unsynced;
    }

    Map<TopicPartition, CommittedOffset> offsets() {
        return offsets;
    }

    TransactionalOffsets transactionalOffsets() {
        return transactionalOffsets;
    }

    /** Returns the consumer protocol state, if the group uses that protocol. It then has no classic members. */
    Optional<ConsumerGroup> consumers() {
        return consumers;
    }

    /** Returns the consumer protocol state, converting the group to that protocol if necessary. */
    ConsumerGroup asConsumerGroup() {
        if (consumers.isEmpty()) {
            clearMembers();
            state = GroupState.EMPTY;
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
        return is(GroupState.EMPTY) && consumers.map(ConsumerGroup::isEmpty).orElse(true);
    }

    /** Records that an offset commit for these partitions is being written to the log. */
    void commitBegins(Set<TopicPartition> ids) {
        writeBegins();
        ids.forEach(id -> pendingOffsets.merge(id, 1, Integer::sum));
    }

    void commitEnds(Set<TopicPartition> ids) {
        writeEnds();
        ids.forEach(id -> pendingOffsets.computeIfPresent(id, (key, writes) -> writes == 1 ? null : writes - 1));
    }

    /** Returns the partitions with a committed, pending or transactional offset. */
    Set<TopicPartition> partitionsInLog() {
        Set<TopicPartition> ids = new HashSet<>(offsets.keySet());
        ids.addAll(pendingOffsets.keySet());
        ids.addAll(transactionalOffsets.partitions());
        return ids;
    }

    void writeBegins() {
        pendingWrites++;
    }

    void writeEnds() {
        pendingWrites--;
    }

    /** Returns whether offset changes are being written or are waiting for a transaction marker. */
    boolean hasPendingWrites() {
        return pendingWrites > 0 || !transactionalOffsets.isEmpty();
    }

    RebalanceTimer timer() {
        return timer;
    }

    void add(Member member, Optional<String> type) {
        if (members.isEmpty()) {
            protocolType = type;
        }
        if (leaderId.isEmpty()) {
            leaderId = Optional.of(member.id());
        }
        members.put(member.id(), member);
        member.instanceId().ifPresent(instance -> instances.put(instance, member.id()));
        pendingMembers.remove(member.id());
    }

    void remove(Member member) {
        members.remove(member.id());
        member.instanceId().ifPresent(instance -> instances.remove(instance, member.id()));
        unsynced.remove(member.id());
        if (isLeader(member.id())) {
            leaderId = members.values().stream()
                    .filter(Member::awaitsJoin)
                    .map(Member::id)
                    .findFirst()
                    .or(() -> members.keySet().stream().findFirst());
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
        members.values().stream().limit(1).forEach(m -> m.protocols().forEach(p -> names.add(p.name())));
        for (Member member : members.values()) {
            names.retainAll(member.protocols().stream().map(Protocol::name).toList());
        }
        return names;
    }

    /** Selects, among the protocols that all members support, the one that most members prefer. */
    Optional<String> selectProtocol() {
        Set<String> candidates = candidateProtocols();
        Map<String, Integer> votes = new LinkedHashMap<>();
        candidates.forEach(name -> votes.put(name, 0));
        members.values()
                .forEach(member -> member.protocols().stream()
                        .map(Protocol::name)
                        .filter(candidates::contains)
                        .findFirst()
                        .ifPresent(name -> votes.merge(name, 1, Integer::sum)));
        return votes.entrySet().stream()
                .max(Comparator.comparingInt(Map.Entry::getValue))
                .map(Map.Entry::getKey);
    }

    /** Starts the next generation with the current members. */
    void nextGeneration() {
        generation++;
        protocolName = members.isEmpty() ? Optional.empty() : selectProtocol();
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

    /** The state of a classic group. */
    enum GroupState {
        /** The group has no members, but may have offsets. */
        EMPTY("Empty"),
        /** The group waits for its members to rejoin. The next generation starts when all have, or on timeout. */
        PREPARING_REBALANCE("PreparingRebalance"),
        /** The generation has started, and the group waits for the leader's assignment. */
        COMPLETING_REBALANCE("CompletingRebalance"),
        /** The assignment is available to all members. */
        STABLE("Stable"),
        /** The group was deleted, or its partition has moved to another coordinator. */
        DEAD("Dead");

        private final String displayName;

        GroupState(String displayName) {
            this.displayName = displayName;
        }

        /** Returns the name used in the protocol. */
        String displayName() {
            return displayName;
        }
    }
}
