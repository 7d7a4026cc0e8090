package io.sunder.broker.group;

import io.sunder.broker.group.GroupCoordinator.ConsumerCall;
import io.sunder.broker.group.GroupCoordinator.GroupClock;
import io.sunder.broker.group.GroupLog.GroupRecords;
import io.sunder.broker.group.GroupLog.GroupRecords.Entry;
import io.sunder.broker.group.Offsets.Retention;
import io.sunder.broker.replica.CoordinatorLog;
import io.sunder.broker.replica.MetadataImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.ClassicGroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The groups of one {@code __consumer_offsets} partition during one leader epoch. */
final class Shard {
    final int leaderEpoch;
    final Membership membership;
    final Offsets offsets;
    private final CoordinatorLog log;
    private final GroupClock clock;
    private final GroupLog writer;
    private final Rebalance rebalance;
    private final Retention retention;
    private final GroupSettings settings;
    private final Map<String, Group> groups = new LinkedHashMap<>();
    private long nextOffset;
    private boolean loaded;
    private long nextCheckMs;

    Shard(GroupSettings settings, GroupClock clock, Supplier<String> ids, CoordinatorLog log, int leaderEpoch) {
        this.leaderEpoch = leaderEpoch;
        this.log = log;
        this.clock = clock;
        this.writer = new GroupLog(log, clock);
        this.rebalance = new Rebalance(settings, clock, writer);
        this.membership = new Membership(settings, clock, ids, rebalance, writer);
        this.offsets = new Offsets(settings, clock, writer);
        this.retention = new Retention(settings.retentionMs());
        this.settings = settings;
    }

    boolean loaded() {
        return loaded;
    }

    Optional<Group> group(String id) {
        return Optional.ofNullable(groups.get(id));
    }

    Group getOrCreate(String id) {
        return groups.computeIfAbsent(id, name -> new Group(name, clock.wallMs()));
    }

    List<Group> groups() {
        return List.copyOf(groups.values());
    }

    /** See {@link GroupCoordinator#consumerHeartbeat}. */
    CompletionStage<ConsumerGroupHeartbeatResponseData> heartbeat(ConsumerCall call, MetadataImage image) {
        Group group = getOrCreate(call.data().groupId());
        if (group.is(ClassicGroupState.DEAD)) {
            throw Errors.COORDINATOR_NOT_AVAILABLE.exception();
        }
        if (!group.is(ClassicGroupState.EMPTY)) {
            throw Errors.GROUP_ID_NOT_FOUND.exception(
                    "Group " + group.id
                            + " has members with group.protocol=classic; this broker changes the protocol of a group only while it is empty");
        }
        ConsumerGroup consumers = group.asConsumerGroup();
        ConsumerGroupHeartbeatResponseData result = consumers.heartbeat(call, image, settings, clock.nowMs());
        return consumers
                .save(writer, clock.wallMs())
                .thenApply(error -> error == Errors.NONE
                        ? result
                        : new ConsumerGroupHeartbeatResponseData().setErrorCode(error.code()));
    }

    /** See {@link GroupCoordinator#endTransaction}. */
    CompletionStage<Void> endTransaction(MemoryRecords marker) {
        Map<Group, Long> positions = groups.values().stream()
                .filter(group -> !group.transactionalOffsets.isEmpty())
                .collect(Collectors.toMap(group -> group, group -> group.transactionalOffsets.position()));
        return log.append(marker)
                .thenRun(() -> positions.forEach((group, position) ->
                        group.offsets.putAll(group.transactionalOffsets.end(marker.firstBatch(), position))));
    }

    /** Continues loading, or expires the timeouts of the groups. */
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
            boolean removable = group.is(ClassicGroupState.EMPTY)
                    && group.generation() == 0
                    && group.consumers().isEmpty()
                    && group.offsets.isEmpty()
                    && group.pendingMembers.isEmpty();
            if (removable && !group.hasPendingWrites()) {
                groups.remove(group.id);
            }
        }
        if (clock.nowMs() >= nextCheckMs) {
            nextCheckMs = clock.nowMs() + settings.retentionCheckIntervalMs();
            expire();
        }
    }

    /**
     * Deletes expired offsets, and empty groups that have no offsets left. Groups with pending commits are skipped
     * until the next check, because a later tombstone would delete those commits.
     */
    private void expire() {
        for (Group group : groups()) {
            if (group.hasPendingWrites()) {
                continue;
            }
            Set<TopicPartition> expired = retention.expired(group, clock.wallMs());
            boolean all = expired.containsAll(group.offsets.keySet());
            if (all && group.isEmpty() && group.pendingMembers.isEmpty()) {
                CompletableFuture<Errors> unused = remove(group);
            } else {
                offsets.expire(group, expired);
            }
        }
    }

    private void load() {
        CoordinatorLog.Chunk chunk = log.read(nextOffset);
        chunk.batches().forEach(this::replay);
        nextOffset = chunk.nextOffset();
        loaded = chunk.complete();
        if (loaded) {
            long now = clock.nowMs();
            nextCheckMs = now + settings.retentionCheckIntervalMs();
            groups.values().forEach(group -> group.members().forEach(member -> member.resetSession(now)));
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
        group.transitionTo(ClassicGroupState.DEAD, clock.wallMs());
        group.writeStarted();
        return writer.remove(group).toCompletableFuture().thenApply(error -> {
            group.writeCompleted();
            if (error == Errors.NONE) {
                groups.remove(group.id);
            } else {
                group.transitionTo(ClassicGroupState.EMPTY, emptySinceMs);
            }
            return error;
        });
    }

    void deleteTopicOffsets(Set<String> topics) {
        groups().forEach(group -> offsets.deleteTopicOffsets(group, topics));
    }

    /** Unloads the groups and fails pending requests with NOT_COORDINATOR. */
    void close() {
        for (Group group : groups()) {
            group.transitionTo(ClassicGroupState.DEAD, clock.wallMs());
            List.copyOf(group.members()).forEach(member -> member.failPendingRequests(Errors.NOT_COORDINATOR));
        }
        groups.clear();
    }

    /** Applies a batch of the log while the groups are being loaded. */
    private void replay(RecordBatch batch) {
        if (batch.isControlBatch()) {
            groups.values().stream()
                    .filter(group -> !group.transactionalOffsets.isEmpty())
                    .forEach(group -> group.offsets.putAll(group.transactionalOffsets.end(batch, Long.MAX_VALUE)));
            return;
        }
        for (Record record : batch) {
            Entry entry = GroupRecords.read(record);
            if (entry instanceof Entry.OfGroup stored) {
                stored.value()
                        .ifPresentOrElse(
                                value -> getOrCreate(stored.id()).restore(value), () -> groups.remove(stored.id()));
            } else if (entry instanceof Entry.OfOffset stored) {
                replay(stored, batch);
            } else if (entry instanceof Entry.OfConsumers stored) {
                stored.change().accept(getOrCreate(stored.id()).asConsumerGroup());
            }
        }
    }

    private void replay(Entry.OfOffset entry, RecordBatch batch) {
        Group group = getOrCreate(entry.group());
        if (batch.isTransactional()) {
            group.transactionalOffsets.add(
                    batch.producerId(), Map.of(entry.partition(), entry.value().orElseThrow()));
        } else {
            group.offsets.compute(
                    entry.partition(), (id, before) -> entry.value().orElse(null));
            group.transactionalOffsets.supersede(Set.of(entry.partition()), Long.MAX_VALUE);
        }
    }
}
