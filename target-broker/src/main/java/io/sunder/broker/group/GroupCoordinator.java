package io.sunder.broker.group;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.sunder.broker.group.Group.GroupState;
import io.sunder.broker.group.Member.Answers;
import io.sunder.broker.replica.CoordinatorLog;
import io.sunder.broker.replica.MetadataImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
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
 * The group coordinator of one broker. Not thread-safe: all calls and the completions of {@link CoordinatorLog} come
 * from one thread, on which the answers are completed, too. Errors are in the answers, unless a method
 * says otherwise.
 */
public final class GroupCoordinator {
    private static final Pattern REPEAT = Pattern.compile("[)]\\{(?:\\d+,)?(\\d+),?\\}");
    private static final int LARGEST_REGEX = 2000;
    private static final int MOST_PARENTHESES = 100;

    private final GroupSettings settings;
    private final GroupClock clock;
    private final Supplier<String> ids;
    private final Map<Integer, Led> shards = new TreeMap<>();

    private record Led(int leaderEpoch, Shard shard) {}

    /** @param ids draws the parts of member ids that must never come twice */
    public GroupCoordinator(GroupSettings settings, GroupClock clock, Supplier<String> ids) {
        this.settings = settings;
        this.clock = clock;
        this.ids = ids;
    }

    /**
     * What a client's regular expression matches as a whole, in the syntax of RE2.
     *
     * @throws org.apache.kafka.common.errors.InvalidRegularExpression if it is none
     */
    public static Predicate<String> matching(String regex) {
        // Counted repeats are written out, and those within one another multiply; nesting takes stack.
        double size = regex.length();
        for (Matcher count = REPEAT.matcher(regex); count.find(); ) {
            size *= Math.max(1, Double.parseDouble(count.group(1)));
        }
        if (size > LARGEST_REGEX || regex.chars().filter(c -> c == '(').count() > MOST_PARENTHESES) {
            throw Errors.INVALID_REGULAR_EXPRESSION.exception("the regular expression is too large for this broker");
        }
        try {
            return Pattern.compile(regex)::matches;
        } catch (PatternSyntaxException e) {
            throw Errors.INVALID_REGULAR_EXPRESSION.exception(e.getMessage());
        }
    }

    /** The broker leads a partition; does nothing if that is known. Its groups are loaded by {@link #tick}. */
    public void lead(int partition, int leaderEpoch, CoordinatorLog log) {
        Led known = shards.get(partition);
        if (known == null || known.leaderEpoch() != leaderEpoch) {
            resign(partition);
            shards.put(partition, new Led(leaderEpoch, new Shard(settings, clock, ids, log)));
        }
    }

    /** The broker doesn't lead the partition any more. */
    public void resign(int partition) {
        Led led = shards.remove(partition);
        if (led != null) {
            led.shard().close();
        }
    }

    /** Whether it has not read all groups of the partitions that it leads yet. */
    public boolean loading() {
        return shards.values().stream().anyMatch(led -> !led.shard().loaded());
    }

    /** Lets time pass; call it every few ms. */
    public void tick() {
        List.copyOf(shards.values()).forEach(led -> led.shard().tick());
    }

    /** NONE if this broker answers for groups of the partition, or why not. */
    public Errors availability(String groupId, int partitions) {
        Led led = partitions > 0 ? shards.get(CoordinatorLog.partitionOf(groupId, partitions)) : null;
        if (led == null) {
            return Errors.NOT_COORDINATOR;
        }
        return led.shard().loaded() ? Errors.NONE : Errors.COORDINATOR_LOAD_IN_PROGRESS;
    }

    private Shard shard(String groupId, int partitions) {
        return shards.get(CoordinatorLog.partitionOf(groupId, partitions)).shard();
    }

    /** JoinGroup. */
    public CompletableFuture<JoinGroupResponseData> join(JoinCall call, int partitions) {
        Errors error = call.groupId().isEmpty() ? Errors.INVALID_GROUP_ID : availability(call.groupId(), partitions);
        if (error == Errors.NONE
                && (call.sessionTimeoutMs() < settings.minSessionTimeoutMs()
                        || call.sessionTimeoutMs() > settings.maxSessionTimeoutMs())) {
            error = Errors.INVALID_SESSION_TIMEOUT;
        }
        if (error == Errors.NONE
                && !call.memberId().isEmpty()
                && shard(call.groupId(), partitions).group(call.groupId()).isEmpty()) {
            error = Errors.UNKNOWN_MEMBER_ID;
        }
        if (error != Errors.NONE) {
            return CompletableFuture.completedFuture(Answers.join(call.memberId(), error));
        }
        Shard shard = shard(call.groupId(), partitions);
        return shard.membership().join(shard.created(call.groupId()), call);
    }

    /** SyncGroup. */
    public CompletableFuture<SyncGroupResponseData> sync(SyncGroupRequestData call, int partitions) {
        Errors error = availability(call.groupId(), partitions);
        if (error != Errors.NONE) {
            return CompletableFuture.completedFuture(Answers.sync(error));
        }
        Shard shard = shard(call.groupId(), partitions);
        return shard.group(call.groupId())
                .map(group -> shard.membership().sync(group, call))
                .orElseGet(() -> CompletableFuture.completedFuture(Answers.sync(Errors.UNKNOWN_MEMBER_ID)));
    }

    /** Heartbeat. */
    public Errors heartbeat(HeartbeatRequestData call, int partitions) {
        Errors error = availability(call.groupId(), partitions);
        if (error != Errors.NONE) {
            return error;
        }
        Shard shard = shard(call.groupId(), partitions);
        return shard.group(call.groupId())
                .map(group -> shard.membership().heartbeat(group, call))
                .orElse(Errors.UNKNOWN_MEMBER_ID);
    }

    /**
     * ConsumerGroupHeartbeat.
     *
     * @throws org.apache.kafka.common.errors.ApiException what the member is to hear
     */
    public CompletionStage<ConsumerGroupHeartbeatResponseData> consumerHeartbeat(
            ConsumerCall call, MetadataImage image, int partitions) {
        ConsumerGroupHeartbeatRequestData data = call.data();
        if (data.groupId().isEmpty()
                || (data.memberEpoch() == 0 && (data.rebalanceTimeoutMs() < 0 || data.topicPartitions() == null))) {
            throw Errors.INVALID_REQUEST.exception(
                    "who joins tells its group, its rebalance timeout, and that it has no partitions");
        }
        availability(data.groupId(), partitions).maybeThrow();
        if (data.memberId().isEmpty()) {
            data.setMemberId(ids.get());
        }
        return shard(data.groupId(), partitions).heartbeat(call, image);
    }

    /** ConsumerGroupDescribe, of one group; empty unless it has that protocol. Ask {@link #availability} first. */
    public Optional<ConsumerGroupDescribeResponseData.DescribedGroup> describeConsumers(
            String groupId, Function<Uuid, String> topicNames, int partitions) {
        return shard(groupId, partitions)
                .group(groupId)
                .flatMap(Group::consumers)
                .map(group -> group.describe(topicNames));
    }

    /** Writes a transaction's marker, by which its offsets count or go. Fails with one of Kafka's API exceptions. */
    public CompletionStage<Void> endTransaction(int partition, MemoryRecords marker) {
        Led led = shards.get(partition);
        return led != null && led.shard().loaded()
                ? led.shard().endTransaction(marker)
                : CompletableFuture.failedFuture(Errors.NOT_LEADER_OR_FOLLOWER.exception());
    }

    /** The partitions for which the group has offsets in open transactions; ask {@link #availability} first. */
    public Set<TopicPartition> undecided(String groupId, int partitions) {
        return shard(groupId, partitions)
                .group(groupId)
                .map(group -> group.undecided().partitions())
                .orElse(Set.of());
    }

    /** LeaveGroup, of one member; ask {@link #availability} first. */
    public Errors leave(String groupId, MemberIdentity who, int partitions) {
        Shard shard = shard(groupId, partitions);
        return shard.group(groupId)
                .map(group -> shard.membership().leave(group, who))
                .orElse(Errors.UNKNOWN_MEMBER_ID);
    }

    /** OffsetCommit: an outcome per partition. */
    public CompletableFuture<Map<TopicPartition, Errors>> commit(CommitCall call, int partitions) {
        Errors error = availability(call.groupId(), partitions);
        if (error == Errors.NONE
                && call.generation() >= 0
                && shard(call.groupId(), partitions).group(call.groupId()).isEmpty()) {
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
        return shard.offsets().commit(shard.created(call.groupId()), call);
    }

    /** The group's offsets; ask {@link #availability} first. */
    public Map<TopicPartition, CommittedOffset> offsets(String groupId, int partitions) {
        return shard(groupId, partitions)
                .group(groupId)
                .map(group -> Map.copyOf(group.offsets()))
                .orElse(Map.of());
    }

    /** DeleteGroups, of one group. */
    public CompletableFuture<Errors> delete(String groupId, int partitions) {
        Errors error = availability(groupId, partitions);
        return error == Errors.NONE
                ? shard(groupId, partitions).delete(groupId)
                : CompletableFuture.completedFuture(error);
    }

    /** Topics were deleted: their offsets go, too. */
    public void forget(Set<String> topics) {
        shards.values().stream().map(Led::shard).filter(Shard::loaded).forEach(shard -> shard.forget(topics));
    }

    /** ListGroups: all groups of the partitions that this broker leads. */
    public List<ListedGroup> list() {
        List<ListedGroup> listed = new ArrayList<>();
        shards.values()
                .forEach(led -> led.shard()
                        .groups()
                        .forEach(group -> listed.add(new ListedGroup()
                                .setGroupId(group.id())
                                .setProtocolType(group.consumers()
                                        .map(any -> "consumer")
                                        .or(group::protocolType)
                                        .orElse(""))
                                .setGroupState(group.consumers()
                                        .map(ConsumerGroup::state)
                                        .orElse(group.state().word()))
                                .setGroupType(group.consumers().isPresent() ? "consumer" : "classic"))));
        return listed;
    }

    /** DescribeGroups, of one group; empty if there is none. Ask {@link #availability} first. */
    public Optional<DescribedGroup> describe(String groupId, int partitions) {
        return shard(groupId, partitions)
                .group(groupId)
                .filter(group -> group.consumers().isEmpty())
                .map(group -> {
                    String protocol = group.protocolName().orElse("");
                    boolean stable = group.is(GroupState.STABLE);
                    return new DescribedGroup()
                            .setGroupId(groupId)
                            .setGroupState(group.state().word())
                            .setProtocolType(group.protocolType().orElse(""))
                            .setProtocolData(stable ? protocol : "")
                            .setMembers(group.members().stream()
                                    .map(m -> new DescribedGroupMember()
                                            .setMemberId(m.id())
                                            .setGroupInstanceId(m.instanceId().orElse(null))
                                            .setClientId(m.clientId())
                                            .setClientHost(m.clientHost())
                                            .setMemberMetadata(stable ? m.metadata(protocol) : Member.NO_ASSIGNMENT)
                                            .setMemberAssignment(stable ? m.assignment() : Member.NO_ASSIGNMENT))
                                    .toList());
                });
    }

    /**
     * A member asks to be in the next generation.
     *
     * @param groupId which group
     * @param memberId its id, "" if it has none yet
     * @param instanceId {@code group.instance.id} of a static member
     * @param requiresKnownId a new dynamic member first gets an id and has to come back with it (KIP-394)
     * @param canSkipAssignment whether it understands that as a leader it may have nothing to assign (KIP-814)
     * @param clientId the client's name for itself
     * @param clientHost where it is
     * @param rebalanceTimeoutMs how long a rebalance waits for it
     * @param sessionTimeoutMs how long it may be silent
     * @param protocolType {@code consumer} for consumers
     * @param protocols what it can do, best liked first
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

        /**
         * One way to assign partitions.
         *
         * @param name the assignor's name
         * @param metadata the subscription, which the coordinator doesn't understand
         */
        public record Protocol(String name, ByteBuffer metadata) {
            /** Keeps the bytes from being read away. */
            public Protocol {
                metadata = metadata.asReadOnlyBuffer();
            }

            byte[] bytes() {
                return Utils.toArray(metadata.duplicate());
            }
        }
    }

    /** A heartbeat of the consumer protocol, with the client's name for itself and where it is. */
    public record ConsumerCall(ConsumerGroupHeartbeatRequestData data, String clientId, String clientHost) {}

    /**
     * A commit of offsets.
     *
     * @param groupId which group
     * @param memberId which member, "" for a consumer that assigned itself or an administrator
     * @param instanceId {@code group.instance.id} of a static member
     * @param generation the member's generation, negative without one
     * @param offsets what to commit
     * @param producer in whose transaction; {@link ProducerIdAndEpoch#NONE} in none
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

        /** Outside transactions. */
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
     * Where a group goes on reading in one partition.
     *
     * @param offset the next offset to read
     * @param leaderEpoch epoch of the last record read; -1 if not told
     * @param metadata the committer's own words
     * @param commitTimestampMs when, in ms since 1970
     */
    public record CommittedOffset(long offset, int leaderEpoch, String metadata, long commitTimestampMs) {}

    /** The time, as the coordinator needs it. */
    public interface GroupClock {
        /** Monotonic time in ms: sessions and rebalances are measured by it. */
        long nowMs();

        /** Time since 1970 in ms: it is written into records. */
        long wallMs();
    }
}
