package io.sunder.broker.replica;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/** The state of a leader replica: follower progress, the high watermark and delayed writes. See also {@link Isr}. */
final class LeaderState {
    /** An acks=all write or a record deletion that waits for the followers to reach an offset. */
    private record DelayedOperation(long requiredOffset, long deadlineMs, Consumer<Errors> done) {}

    private final BrokerContext context;
    private final LocalPartition partition;
    private final int epoch;
    private final long startOffset;
    private final Isr isr;
    private final Map<Integer, FollowerProgress> followers = new TreeMap<>();
    private final List<DelayedOperation> writes = new ArrayList<>();
    private final List<DelayedOperation> deletions = new ArrayList<>();
    private long lastAcksOneEndOffset;

    LeaderState(BrokerContext context, LocalPartition partition, PartitionRegistration state) {
        this.context = context;
        this.partition = partition;
        this.epoch = state.leaderEpoch();
        this.startOffset = partition.log().endOffset();
        this.isr = new Isr(context, partition, this, state.isr());
        updateAssignment(state);
    }

    int epoch() {
        return epoch;
    }

    /** Returns the log end offset at the start of this leader epoch. */
    long startOffset() {
        return startOffset;
    }

    Isr isr() {
        return isr;
    }

    Map<Integer, FollowerProgress> followers() {
        return followers;
    }

    /** Applies a new partition state within the same leader epoch. */
    void apply(PartitionRegistration state) {
        isr.commit(state.isr());
        updateAssignment(state);
        if (!context.has(Defect.KAFKA_13091)) {
            maybeIncrementLeaderHW();
        }
    }

    private void updateAssignment(PartitionRegistration state) {
        followers.keySet().retainAll(state.replicas());
        for (int replica : state.replicas()) {
            if (replica != context.brokerId()) {
                followers.computeIfAbsent(replica, r -> new FollowerProgress(context.nowMs()));
            }
        }
    }

    boolean underMinIsr() {
        int minimum =
                context.image().minInsync(partition.state(), context.settings().minInsyncReplicas());
        return isr.committed().size() < minimum;
    }

    /** Appends a batch. Calls {@code done} when the batch is committed (acks=all) or immediately (otherwise). */
    ReplicaLog.Appended append(LogSlice batch, boolean acksAll, long deadlineMs, Consumer<Errors> done) {
        ReplicaLog.Appended appended = partition.log().appendAsLeader(batch, epoch);
        if (acksAll) {
            writes.add(new DelayedOperation(appended.lastOffset() + 1, deadlineMs, done));
        } else {
            lastAcksOneEndOffset = appended.lastOffset() + 1;
        }
        maybeIncrementLeaderHW();
        if (!acksAll) {
            done.accept(Errors.NONE);
        }
        return appended;
    }

    /** Returns the highest possible high watermark: the smallest log end offset in the maximal ISR. */
    long allowedHighWatermark() {
        long allowed = partition.log().endOffset();
        for (int member : isr.maximal()) {
            FollowerProgress progress = followers.get(member);
            if (progress != null) {
                allowed = Math.min(allowed, progress.endOffset());
            } else if (member != context.brokerId()) {
                return -1;
            }
        }
        return allowed;
    }

    /** Commits nothing below the minimum ISR size, so replicas that leave then have all committed data (KIP-966). */
    void maybeIncrementLeaderHW() {
        boolean under = underMinIsr();
        if (!under) {
            partition.raiseHighWatermark(allowedHighWatermark());
        }
        complete(
                writes,
                write -> write.requiredOffset() <= partition.highWatermark(),
                under ? Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND : Errors.NONE);
    }

    /** Removes the matching operations before completing them, because a callback may add another one. */
    private static void complete(List<DelayedOperation> pending, Predicate<DelayedOperation> condition, Errors result) {
        if (pending.isEmpty()) {
            return;
        }
        Map<Boolean, List<DelayedOperation>> parts = pending.stream().collect(Collectors.partitioningBy(condition));
        pending.clear();
        pending.addAll(parts.get(false));
        Objects.requireNonNull(parts.get(true))
                .forEach(operation -> operation.done().accept(result));
    }

    /** Records a fetch from a follower whose log matches this one up to the fetch offset. */
    void updateFollowerFetchState(FetchCall call, FetchCall.Part part) {
        FollowerProgress progress = followers.get(call.replicaId());
        if (progress != null) {
            progress.updateFetchState(part, call.replicaEpoch(), partition.log().endOffset(), context.nowMs());
            isr.maybeExpandIsr(call.replicaId(), progress);
            maybeIncrementLeaderHW();
        }
    }

    /** Expires delayed writes (they may still be committed later), maintains the ISR and completes deletions. */
    void tick() {
        complete(writes, write -> write.deadlineMs() <= context.nowMs(), Errors.REQUEST_TIMED_OUT);
        isr.tick();
        complete(deletions, deletion -> deletion.requiredOffset() <= lowWatermark(), Errors.NONE);
        complete(deletions, deletion -> deletion.deadlineMs() <= context.nowMs(), Errors.REQUEST_TIMED_OUT);
    }

    /** See {@link LocalPartition#deleteRecords}. */
    void deleteRecords(long before, long deadlineMs, Consumer<Errors> done) {
        partition.log().advanceStartOffset(before, partition.highWatermark());
        deletions.add(new DelayedOperation(before, deadlineMs, done));
    }

    /** Returns the smallest log start offset of the live replicas. */
    private long lowWatermark() {
        return followers.entrySet().stream()
                .filter(each -> context.image()
                        .broker(each.getKey())
                        .filter(BrokerState::isActive)
                        .isPresent())
                .mapToLong(each -> each.getValue().startOffset())
                .reduce(partition.log().startOffset(), Math::min);
    }

    /** Returns the earliest deadline of a delayed write. */
    long nextDeadlineMs() {
        return writes.stream().mapToLong(DelayedOperation::deadlineMs).min().orElse(Long.MAX_VALUE);
    }

    /** Returns the offset up to which consumers can read. */
    long visibleEnd() {
        long end = partition.log().endOffset();
        if (context.has(Defect.KAFKA_9835)) {
            return end;
        }
        if (context.has(Defect.RP_14794)) {
            return Math.max(partition.highWatermark(), Math.min(lastAcksOneEndOffset, end));
        }
        if (context.has(Defect.KAFKA_9196)) {
            return Math.max(partition.highWatermark(), partition.log().activeSegmentStart());
        }
        return partition.highWatermark();
    }

    /** See {@link LocalPartition#preferredReplica}. */
    OptionalInt preferredReplica(String rack, long offset) {
        if (rack.isEmpty() || inRack(context.brokerId(), rack)) {
            return OptionalInt.empty();
        }
        return partition.state().isr().stream()
                .filter(id -> followers.containsKey(id)
                        && inRack(id, rack)
                        && followers.get(id).startOffset() <= offset
                        && followers.get(id).endOffset() >= offset)
                .mapToInt(id -> id)
                .findFirst();
    }

    private boolean inRack(int broker, String rack) {
        return context.image()
                .broker(broker)
                .filter(b -> b.isActive() && b.rack().equals(rack))
                .isPresent();
    }

    /** Fails all delayed operations. This replica can no longer determine whether the writes will be committed. */
    void stepDown() {
        complete(deletions, deletion -> true, Errors.NOT_LEADER_OR_FOLLOWER);
        complete(writes, write -> true, context.has(Defect.RP_3003) ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
