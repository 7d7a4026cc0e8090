package io.sunder.broker.group;

import io.sunder.broker.group.Group.GroupState;
import io.sunder.broker.group.GroupCoordinator.ConsumerCall;
import io.sunder.broker.group.GroupCoordinator.GroupClock;
import io.sunder.broker.group.GroupCoordinator.JoinCall.Protocol;
import io.sunder.broker.group.GroupLog.GroupRecords;
import io.sunder.broker.group.GroupLog.GroupRecords.Entry;
import io.sunder.broker.group.Offsets.Retention;
import io.sunder.broker.replica.CoordinatorLog;
import io.sunder.broker.replica.MetadataImage;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;

/** The groups of one partition of {@code __consumer_offsets}, from the start of a leadership to its end. */
final class Shard {
    private final CoordinatorLog log;
    private final GroupClock clock;
    private final GroupLog writer;
    private final Rebalance rebalance;
    private final Membership membership;
    private final Offsets offsets;
    private final Retention retention;
    private final GroupSettings settings;
    private final Map<String, Group> groups = new LinkedHashMap<>();
    private final Loading loading;
    private long nextOffset;
    private boolean loaded;
    private long nextCheckMs;

    Shard(GroupSettings settings, GroupClock clock, Supplier<String> ids, CoordinatorLog log) {
        this.log = log;
        this.clock = clock;
        this.writer = new GroupLog(log, clock);
        this.rebalance = new Rebalance(settings, clock, writer);
        this.membership = new Membership(settings, clock, ids, rebalance, writer);
        this.offsets = new Offsets(settings, clock, writer);
        this.retention = new Retention(settings.retentionMs());
        this.settings = settings;
        this.loading = new Loading(groups, clock);
    }

    boolean loaded() {
        return loaded;
    }

    Optional<Group> group(String id) {
        return Optional.ofNullable(groups.get(id));
    }

    Group created(String id) {
        return groups.computeIfAbsent(id, name -> new Group(name, clock.wallMs()));
    }

    List<Group> groups() {
        return List.copyOf(groups.values());
    }

    Membership membership() {
        return membership;
    }

    Offsets offsets() {
        return offsets;
    }

    /** See {@link GroupCoordinator#consumerHeartbeat}. */
    CompletionStage<ConsumerGroupHeartbeatResponseData> heartbeat(ConsumerCall call, MetadataImage image) {
        Group group = created(call.data().groupId());
        if (group.is(GroupState.DEAD)) {
            throw Errors.COORDINATOR_NOT_AVAILABLE.exception();
        }
        if (!group.is(GroupState.EMPTY)) {
            throw Errors.GROUP_ID_NOT_FOUND.exception(
                    "Group " + group.id()
                            + " has members with group.protocol=classic; on this broker a group changes its protocol only while it is empty");
        }
        ConsumerGroup consumers = group.asConsumerGroup();
        ConsumerGroupHeartbeatResponseData answer = consumers.heartbeat(call, image, settings, clock.nowMs());
        return consumers
                .save(writer, clock.wallMs())
                .thenApply(error -> error == Errors.NONE
                        ? answer
                        : new ConsumerGroupHeartbeatResponseData().setErrorCode(error.code()));
    }

    /** See {@link GroupCoordinator#endTransaction}. */
    CompletionStage<Void> endTransaction(MemoryRecords marker) {
        Map<Group, Long> places = groups.values().stream()
                .filter(group -> !group.undecided().isEmpty())
                .collect(Collectors.toMap(
                        group -> group, group -> group.undecided().place()));
        return log.append(marker)
                .thenRun(() -> places.forEach((group, place) ->
                        group.offsets().putAll(group.undecided().end(marker.firstBatch(), place))));
    }

    /** Loads on, or lets the groups' time pass. */
    void tick() {
        if (!loaded) {
            load();
            return;
        }
        for (Group group : groups()) {
            rebalance.tick(group);
            group.consumers()
                    .filter(consumers -> consumers.expire(clock.nowMs(), settings.consumerSessionMs()))
                    .ifPresent(consumers -> consumers.save(writer, clock.wallMs()));
            boolean nothing = group.is(GroupState.EMPTY)
                    && group.generation() == 0
                    && group.consumers().isEmpty()
                    && group.offsets().isEmpty()
                    && group.promisedIds().isEmpty();
            if (nothing && !group.isChanging()) {
                groups.remove(group.id());
            }
        }
        if (clock.nowMs() >= nextCheckMs) {
            nextCheckMs = clock.nowMs() + settings.retentionCheckIntervalMs();
            expire();
        }
    }

    /**
     * Forgets expired offsets, and groups without members of which nothing else is left. A group whose commits are on their
     * way is left for the next check: a tombstone behind them would take them away again.
     */
    private void expire() {
        for (Group group : groups()) {
            if (group.isChanging()) {
                continue;
            }
            Set<TopicPartition> expired = retention.expired(group, clock.wallMs());
            boolean all = expired.containsAll(group.offsets().keySet());
            if (all && group.isEmpty() && group.promisedIds().isEmpty()) {
                CompletableFuture<Errors> unused = remove(group);
            } else {
                offsets.expire(group, expired);
            }
        }
    }

    private void load() {
        CoordinatorLog.Chunk chunk = log.read(nextOffset);
        chunk.batches().forEach(loading::take);
        nextOffset = chunk.nextOffset();
        loaded = chunk.whole();
        if (loaded) {
            long now = clock.nowMs();
            nextCheckMs = now + settings.retentionCheckIntervalMs();
            groups.values().forEach(group -> group.members().forEach(member -> member.heard(now)));
            groups.values().forEach(group -> group.consumers().ifPresent(consumers -> consumers.loaded(now)));
        }
    }

    CompletableFuture<Errors> delete(String id) {
        Group group = groups.get(id);
        if (group == null) {
            return CompletableFuture.completedFuture(Errors.GROUP_ID_NOT_FOUND);
        }
        if (!group.isEmpty()) {
            return CompletableFuture.completedFuture(Errors.NON_EMPTY_GROUP);
        }
        return remove(group);
    }

    private CompletableFuture<Errors> remove(Group group) {
        long emptySinceMs = group.stateSinceMs();
        group.become(GroupState.DEAD, clock.wallMs());
        CompletableFuture<Errors> answer = new CompletableFuture<>();
        group.writeBegins();
        writer.remove(group).thenAccept(error -> {
            group.writeEnds();
            if (error == Errors.NONE) {
                groups.remove(group.id());
            } else {
                group.become(GroupState.EMPTY, emptySinceMs);
            }
            answer.complete(error);
        });
        return answer;
    }

    void forget(Set<String> topics) {
        groups().forEach(group -> offsets.forget(group, topics));
    }

    /** The leadership is over: whoever waits is sent to the new coordinator. */
    void close() {
        for (Group group : groups()) {
            group.become(GroupState.DEAD, clock.wallMs());
            List.copyOf(group.members()).forEach(member -> member.refuse(Errors.NOT_COORDINATOR));
        }
        groups.clear();
    }

    /** Rebuilds the groups of a partition from its records. */
    static final class Loading {
        private final Map<String, Group> groups;
        private final GroupClock clock;

        Loading(Map<String, Group> groups, GroupClock clock) {
            this.groups = groups;
            this.clock = clock;
        }

        void take(RecordBatch batch) {
            if (batch.isControlBatch()) {
                groups.values().stream()
                        .filter(group -> !group.undecided().isEmpty())
                        .forEach(group ->
                                group.offsets().putAll(group.undecided().end(batch, Long.MAX_VALUE)));
                return;
            }
            for (Record record : batch) {
                Entry entry = GroupRecords.read(record);
                if (entry instanceof Entry.OfGroup told) {
                    told.value()
                            .ifPresentOrElse(value -> restore(group(told.id()), value), () -> groups.remove(told.id()));
                } else if (entry instanceof Entry.OfOffset told) {
                    take(told, batch);
                } else if (entry instanceof Entry.OfConsumers told) {
                    told.change().accept(group(told.id()).asConsumerGroup());
                }
            }
        }

        private Group group(String id) {
            return groups.computeIfAbsent(id, any -> new Group(id, clock.wallMs()));
        }

        private void take(Entry.OfOffset entry, RecordBatch batch) {
            Group group = group(entry.group());
            if (batch.isTransactional()) {
                group.undecided()
                        .add(
                                batch.producerId(),
                                Map.of(entry.partition(), entry.value().orElseThrow()));
            } else {
                group.offsets()
                        .compute(
                                entry.partition(), (id, before) -> entry.value().orElse(null));
                group.undecided().supersede(Set.of(entry.partition()), Long.MAX_VALUE);
            }
        }

        private static void restore(Group group, GroupMetadataValue value) {
            group.clearMembers();
            Optional<String> type = Optional.ofNullable(value.protocolType()).filter(name -> !name.isEmpty());
            Optional<String> protocol = Optional.ofNullable(value.protocol());
            for (GroupMetadataValue.MemberMetadata told : value.members()) {
                List<Protocol> protocols =
                        List.of(new Protocol(protocol.orElse(""), ByteBuffer.wrap(told.subscription())));
                Member member = new Member(
                        told.memberId(),
                        Optional.ofNullable(told.groupInstanceId()),
                        told.clientId(),
                        told.clientHost(),
                        protocols);
                group.add(
                        member.timed(
                                told.rebalanceTimeout() < 0 ? told.sessionTimeout() : told.rebalanceTimeout(),
                                told.sessionTimeout(),
                                told.assignment()),
                        type);
            }
            group.restore(value.generation(), type, protocol, Optional.ofNullable(value.leader()));
            group.become(
                    value.members().isEmpty() ? GroupState.EMPTY : GroupState.STABLE, value.currentStateTimestamp());
        }
    }
}
