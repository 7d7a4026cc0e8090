package io.sunder.broker.group;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.sunder.broker.group.Member.Responses;
import io.sunder.broker.replica.CoordinatorLog;
import io.sunder.broker.replica.MetadataImage;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ProducerIdAndEpoch;

/**
 * The group coordinator of one broker. Not thread-safe: all calls and all {@link CoordinatorLog} completions must occur
 * on one thread, which also completes the responses. Errors are returned in the responses unless documented otherwise.
 */
public final class GroupCoordinator {
    private static final Pattern REPEAT = Pattern.compile("[)]\\{(?:\\d+,)?(\\d+),?\\}");
    private static final int MAX_REGEX_SIZE = 2000;
    private static final int MAX_PARENTHESES = 100;

    private final GroupSettings settings;
    private final GroupClock clock;
    private final Supplier<String> ids;
    private final Map<Integer, Shard> shards = new TreeMap<>();

    /** Creates a coordinator with no partitions. {@code ids} generates the unique part of each member id. */
    public GroupCoordinator(GroupSettings settings, GroupClock clock, Supplier<String> ids) {
        this.settings = settings;
        this.clock = clock;
        this.ids = ids;
    }

    /**
     * Compiles a client's RE2 regular expression into a predicate that matches entire strings.
     *
     * @throws org.apache.kafka.common.errors.InvalidRegularExpression if the expression is invalid or too large
     */
    public static Predicate<String> matching(String regex) {
        // RE2 expands counted repetitions, and nested ones multiply. Nested groups consume stack.
        double size = regex.length();
        for (Matcher count = REPEAT.matcher(regex); count.find(); ) {
            size *= Math.max(1, Double.parseDouble(count.group(1)));
        }
        if (size > MAX_REGEX_SIZE || regex.chars().filter(c -> c == '(').count() > MAX_PARENTHESES) {
            throw Errors.INVALID_REGULAR_EXPRESSION.exception("the regular expression is too large for this broker");
        }
        try {
            return Pattern.compile(regex)::matches;
        } catch (PatternSyntaxException e) {
            throw Errors.INVALID_REGULAR_EXPRESSION.exception(e.getMessage());
        }
    }

    /** Becomes the coordinator of a partition, unless it already is in this epoch. {@link #tick} loads the groups. */
    public void onElection(int partition, int leaderEpoch, CoordinatorLog log) {
        Shard existing = shards.get(partition);
        if (existing == null || existing.leaderEpoch != leaderEpoch) {
            onResignation(partition);
            shards.put(partition, new Shard(settings, clock, ids, log, leaderEpoch));
        }
    }

    /** Stops coordinating a partition that the broker no longer leads. */
    public void onResignation(int partition) {
        Shard shard = shards.remove(partition);
        if (shard != null) {
            shard.close();
        }
    }

    /** Returns whether any partition is still being loaded. */
    public boolean loading() {
        return shards.values().stream().anyMatch(shard -> !shard.loaded());
    }

    /** Loads partitions and expires timeouts. Call it every few milliseconds. */
    public void tick() {
        List.copyOf(shards.values()).forEach(Shard::tick);
    }

    /** Returns NONE if this broker can serve the group, or else NOT_COORDINATOR or COORDINATOR_LOAD_IN_PROGRESS. */
    public Errors availability(String groupId, int partitions) {
        Shard shard = partitions > 0 ? shards.get(CoordinatorLog.partitionOf(groupId, partitions)) : null;
        if (shard == null) {
            return Errors.NOT_COORDINATOR;
        }
        return shard.loaded() ? Errors.NONE : Errors.COORDINATOR_LOAD_IN_PROGRESS;
    }

    private Shard shard(String groupId, int partitions) {
        return shards.get(CoordinatorLog.partitionOf(groupId, partitions));
    }

    private Optional<Group> group(String groupId, int partitions) {
        return shard(groupId, partitions).group(groupId);
    }

    /** Handles JoinGroup. */
    public CompletableFuture<JoinGroupResponseData> join(JoinCall call, int partitions) {
        Errors error = call.groupId().isEmpty() ? Errors.INVALID_GROUP_ID : availability(call.groupId(), partitions);
        if (error == Errors.NONE
                && (call.sessionTimeoutMs() < settings.minSessionTimeoutMs()
                        || call.sessionTimeoutMs() > settings.maxSessionTimeoutMs())) {
            error = Errors.INVALID_SESSION_TIMEOUT;
        }
        if (error == Errors.NONE
                && !call.memberId().isEmpty()
                && group(call.groupId(), partitions).isEmpty()) {
            error = Errors.UNKNOWN_MEMBER_ID;
        }
        if (error != Errors.NONE) {
            return CompletableFuture.completedFuture(Responses.join(call.memberId(), error));
        }
        Shard shard = shard(call.groupId(), partitions);
        return shard.membership.join(shard.getOrCreate(call.groupId()), call);
    }

    /** Handles SyncGroup. */
    public CompletableFuture<SyncGroupResponseData> sync(SyncGroupRequestData call, int partitions) {
        Errors error = availability(call.groupId(), partitions);
        if (error != Errors.NONE) {
            return CompletableFuture.completedFuture(Responses.sync(error));
        }
        Shard shard = shard(call.groupId(), partitions);
        return shard.group(call.groupId())
                .map(group -> shard.membership.sync(group, call))
                .orElseGet(() -> CompletableFuture.completedFuture(Responses.sync(Errors.UNKNOWN_MEMBER_ID)));
    }

    /** Handles Heartbeat. */
    public Errors heartbeat(HeartbeatRequestData call, int partitions) {
        Errors error = availability(call.groupId(), partitions);
        if (error != Errors.NONE) {
            return error;
        }
        Shard shard = shard(call.groupId(), partitions);
        return shard.group(call.groupId())
                .map(group -> shard.membership.heartbeat(group, call))
                .orElse(Errors.UNKNOWN_MEMBER_ID);
    }

    /**
     * Handles ConsumerGroupHeartbeat.
     *
     * @throws org.apache.kafka.common.errors.ApiException the error to return to the member
     */
    public CompletionStage<ConsumerGroupHeartbeatResponseData> consumerHeartbeat(
            ConsumerCall call, MetadataImage image, int partitions) {
        ConsumerGroupHeartbeatRequestData data = call.data();
        if (data.groupId().isEmpty()
                || (data.memberEpoch() == 0 && (data.rebalanceTimeoutMs() < 0 || data.topicPartitions() == null))) {
            throw Errors.INVALID_REQUEST.exception(
                    "a join requires a group id, a rebalance timeout and an empty partition list");
        }
        availability(data.groupId(), partitions).maybeThrow();
        if (data.memberId().isEmpty()) {
            data.setMemberId(ids.get());
        }
        return shard(data.groupId(), partitions).heartbeat(call, image);
    }

    /** Describes a group; empty unless it uses the consumer protocol. Check {@link #availability} first. */
    public Optional<ConsumerGroupDescribeResponseData.DescribedGroup> describeConsumers(
            String groupId, Function<Uuid, String> topicNames, int partitions) {
        return group(groupId, partitions).flatMap(Group::consumers).map(group -> group.describe(topicNames));
    }

    /** Writes a marker, which commits or discards a transaction's offsets. Fails with a Kafka API exception. */
    public CompletionStage<Void> endTransaction(int partition, MemoryRecords marker) {
        Shard shard = shards.get(partition);
        return shard != null && shard.loaded()
                ? shard.endTransaction(marker)
                : CompletableFuture.failedFuture(Errors.NOT_LEADER_OR_FOLLOWER.exception());
    }

    /** Returns the partitions with offsets in open transactions. Check {@link #availability} first. */
    public Set<TopicPartition> pendingTransactionalPartitions(String groupId, int partitions) {
        return group(groupId, partitions)
                .map(group -> group.transactionalOffsets.partitions())
                .orElse(Set.of());
    }

    /** Handles LeaveGroup for one member. Check {@link #availability} first. */
    public Errors leave(String groupId, MemberIdentity identity, int partitions) {
        Shard shard = shard(groupId, partitions);
        return shard.group(groupId)
                .map(group -> shard.membership.leave(group, identity))
                .orElse(Errors.UNKNOWN_MEMBER_ID);
    }

    /** Handles OffsetCommit and returns a result for each partition. */
    public CompletableFuture<Map<TopicPartition, Errors>> commit(CommitCall call, int partitions) {
        Errors error = availability(call.groupId(), partitions);
        if (error == Errors.NONE
                && call.generation() >= 0
                && group(call.groupId(), partitions).isEmpty()) {
            error = Errors.ILLEGAL_GENERATION;
        }
        if (error != Errors.NONE) {
            Map<TopicPartition, Errors> results = new HashMap<>();
            for (TopicPartition id : call.offsets().keySet()) {
                results.put(id, error);
            }
            return CompletableFuture.completedFuture(results);
        }
        Shard shard = shard(call.groupId(), partitions);
        return shard.offsets.commit(shard.getOrCreate(call.groupId()), call);
    }

    /** Returns the group's committed offsets. Check {@link #availability} first. */
    public Map<TopicPartition, CommittedOffset> offsets(String groupId, int partitions) {
        return group(groupId, partitions)
                .map(group -> Map.copyOf(group.offsets))
                .orElse(Map.of());
    }

    /** Handles DeleteGroups for one group. */
    public CompletableFuture<Errors> delete(String groupId, int partitions) {
        Errors error = availability(groupId, partitions);
        return error == Errors.NONE
                ? shard(groupId, partitions).delete(groupId)
                : CompletableFuture.completedFuture(error);
    }

    /** Deletes the committed offsets of deleted topics. */
    public void onTopicsDeleted(Set<String> topics) {
        shards.values().stream().filter(Shard::loaded).forEach(shard -> shard.deleteTopicOffsets(topics));
    }

    /** Handles ListGroups: returns the groups of all partitions that this broker leads. */
    public List<ListedGroup> list() {
        return shards.values().stream()
                .flatMap(shard -> shard.groups().stream())
                .map(GroupCoordinator::listed)
                .toList();
    }

    private static ListedGroup listed(Group group) {
        ListedGroup listed = new ListedGroup().setGroupId(group.id);
        return group.consumers().isPresent()
                ? listed.setGroupType("consumer")
                        .setProtocolType("consumer")
                        .setGroupState(group.consumers().get().state())
                : listed.setGroupType("classic")
                        .setProtocolType(group.protocolType().orElse(""))
                        .setGroupState(group.state().toString());
    }

    /** Describes a classic group; empty if there is none. Check {@link #availability} first. */
    public Optional<DescribedGroup> describe(String groupId, int partitions) {
        return group(groupId, partitions)
                .filter(group -> group.consumers().isEmpty())
                .map(group -> {
                    String protocol = group.protocolName().orElse("");
                    boolean stable = group.is(ClassicGroupState.STABLE);
                    return new DescribedGroup()
                            .setGroupId(groupId)
                            .setGroupState(group.state().toString())
                            .setProtocolType(group.protocolType().orElse(""))
                            .setProtocolData(stable ? protocol : "")
                            .setMembers(group.members().stream()
                                    .map(m -> new DescribedGroupMember()
                                            .setMemberId(m.id())
                                            .setGroupInstanceId(m.instanceId.orElse(null))
                                            .setClientId(m.clientId)
                                            .setClientHost(m.clientHost)
                                            .setMemberMetadata(stable ? m.metadata(protocol) : Member.NO_ASSIGNMENT)
                                            .setMemberAssignment(stable ? m.assignment() : Member.NO_ASSIGNMENT))
                                    .toList());
                });
    }

    /**
     * A JoinGroup request.
     *
     * @param memberId the member id; "" for a new member
     * @param instanceId the {@code group.instance.id} of a static member
     * @param requiresKnownId whether a new dynamic member must first obtain an id and rejoin with it (KIP-394)
     * @param canSkipAssignment whether the client, as leader, supports skipping the assignment (KIP-814)
     * @param rebalanceTimeoutMs the maximum time that a rebalance waits for the member
     * @param sessionTimeoutMs the maximum time between heartbeats
     * @param protocolType {@code consumer} for consumers
     * @param protocols the supported protocols in order of preference
     */
    public record JoinCall(
            String groupId,
            String memberId,
            Optional<String> instanceId,
            boolean requiresKnownId,
            boolean canSkipAssignment,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            String protocolType,
            List<Protocol> protocols) {
        /** Copies the list. */
        public JoinCall {
            protocols = List.copyOf(protocols);
        }

        /** An assignment protocol: the assignor's name, and a subscription that is opaque to the coordinator. */
        public record Protocol(String name, ByteBuffer metadata) {
            /** Stores a read-only view of the metadata. */
            public Protocol {
                metadata = metadata.asReadOnlyBuffer();
            }

            byte[] bytes() {
                return Utils.toArray(metadata.duplicate());
            }
        }
    }

    /** A ConsumerGroupHeartbeat request with the client's id and address. */
    public record ConsumerCall(ConsumerGroupHeartbeatRequestData data, String clientId, String clientHost) {}

    /**
     * An offset commit request.
     *
     * @param memberId the member id; "" for a manually assigned consumer or an admin client
     * @param instanceId the {@code group.instance.id} of a static member
     * @param generation the member's generation; negative if it has none
     * @param producer the transactional producer, or {@link ProducerIdAndEpoch#NONE}
     */
    public record CommitCall(
            String groupId,
            String memberId,
            Optional<String> instanceId,
            int generation,
            Map<TopicPartition, CommittedOffset> offsets,
            ProducerIdAndEpoch producer) {
        /** Copies the map. */
        public CommitCall {
            offsets = Map.copyOf(offsets);
        }

        /** Creates a non-transactional commit. */
        public CommitCall(
                String groupId,
                String memberId,
                Optional<String> instanceId,
                int generation,
                Map<TopicPartition, CommittedOffset> offsets) {
            this(groupId, memberId, instanceId, generation, offsets, ProducerIdAndEpoch.NONE);
        }
    }

    /**
     * A group's committed offset for one partition.
     *
     * @param offset the next offset to read
     * @param leaderEpoch the leader epoch of the last record read; -1 if not provided
     * @param metadata arbitrary text supplied by the client
     * @param commitTimestampMs the commit time in milliseconds since the epoch
     */
    public record CommittedOffset(long offset, int leaderEpoch, String metadata, long commitTimestampMs) {}

    /** The clocks used by the coordinator. */
    public interface GroupClock {
        /** Returns the monotonic time in milliseconds, used for session and rebalance timeouts. */
        long nowMs();

        /** Returns the wall-clock time in milliseconds since the epoch, used in records. */
        long wallMs();
    }
}
