package io.sunder.broker.replica;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/**
 * What a replica does while it leads: its followers' progress, the high watermark, writes that wait. {@link Isr} tells who is
 * in sync.
 */
final class LeaderState {
    /** A write with acks=all, or a deletion of records, that waits until the followers have come so far. */
    private record Write(long requiredOffset, long deadlineMs, Consumer<Errors> done) {}

    private final BrokerContext context;
    private final Partition partition;
    private final int epoch;
    private final long startOffset;
    private final Isr isr;
    private final Map<Integer, FollowerProgress> followers = new TreeMap<>();
    private List<Write> writes = new ArrayList<>();
    private final List<Write> deletions = new ArrayList<>();
    private long visibleTooEarly;

    LeaderState(BrokerContext context, Partition partition, PartitionRegistration state) {
        this.context = context;
        this.partition = partition;
        this.epoch = state.leaderEpoch();
        this.startOffset = partition.log().endOffset();
        this.isr = new Isr(context, partition, this, state.isr());
        assigned(state);
    }

    int epoch() {
        return epoch;
    }

    /** The log end when it began to lead. */
    long startOffset() {
        return startOffset;
    }

    Isr isr() {
        return isr;
    }

    Map<Integer, FollowerProgress> followers() {
        return followers;
    }

    /** Takes the controller's state of this same leader epoch. */
    void apply(PartitionRegistration state) {
        isr.commit(state.isr());
        assigned(state);
        if (!context.has(Defect.KAFKA_13091)) {
            advanceHighWatermark();
        }
    }

    private void assigned(PartitionRegistration state) {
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

    /** Appends a batch; with acks=all {@code done} hears when it is committed, else at once. */
    ReplicaLog.Appended append(LogSlice batch, boolean acksAll, long deadlineMs, Consumer<Errors> done) {
        ReplicaLog.Appended appended = partition.log().appendAsLeader(batch, epoch);
        if (acksAll) {
            writes.add(new Write(appended.lastOffset() + 1, deadlineMs, done));
        } else {
            visibleTooEarly = appended.lastOffset() + 1;
        }
        advanceHighWatermark();
        if (!acksAll) {
            done.accept(Errors.NONE);
        }
        return appended;
    }

    /** The high watermark that the members' progress allows: the smallest end of all that may be in the ISR. */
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

    /** Below the minimum ISR nothing is committed (KIP-966): who leaves the ISR then still has all that is. */
    void advanceHighWatermark() {
        boolean under = underMinIsr();
        if (!under) {
            partition.raiseHighWatermark(allowedHighWatermark());
        }
        answer(
                write -> write.requiredOffset() <= partition.highWatermark(),
                under ? Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND : Errors.NONE);
    }

    /** Takes the writes out before answering: an answer may bring the next one. */
    private void answer(Predicate<Write> which, Errors outcome) {
        if (writes.isEmpty()) {
            return;
        }
        Map<Boolean, List<Write>> parts = writes.stream().collect(Collectors.partitioningBy(which));
        writes = new ArrayList<>(parts.get(false));
        parts.get(true).forEach(write -> write.done().accept(outcome));
    }

    /** A follower fetched, and its log agrees with this one up to that offset. */
    void followerFetched(FetchCall call, FetchCall.Part part) {
        FollowerProgress progress = followers.get(call.replicaId());
        if (progress != null) {
            progress.fetched(part.offset(), call.replicaEpoch(), partition.log().endOffset(), context.nowMs());
            progress.startsAt(part.logStartOffset());
            isr.followerFetched(call.replicaId(), progress);
            advanceHighWatermark();
        }
    }

    /** Answers the writes whose time is over, which may still be committed later, and looks after the ISR. */
    void tick() {
        answer(write -> write.deadlineMs() <= context.nowMs(), Errors.REQUEST_TIMED_OUT);
        isr.tick();
        answerDeletions(deletion -> deletion.requiredOffset() <= lowWatermark(), Errors.NONE);
        answerDeletions(deletion -> deletion.deadlineMs() <= context.nowMs(), Errors.REQUEST_TIMED_OUT);
    }

    /** See {@link Partition#deleteRecords}. */
    void deleteRecords(long before, long deadlineMs, Consumer<Errors> done) {
        partition.log().advanceStartOffset(before, partition.highWatermark());
        deletions.add(new Write(before, deadlineMs, done));
    }

    /** The smallest log start of the replicas that live. */
    private long lowWatermark() {
        return followers.entrySet().stream()
                .filter(each -> context.image()
                        .broker(each.getKey())
                        .filter(BrokerState::usable)
                        .isPresent())
                .mapToLong(each -> each.getValue().startOffset())
                .reduce(partition.log().startOffset(), Math::min);
    }

    private void answerDeletions(Predicate<Write> which, Errors outcome) {
        for (Write deletion : List.copyOf(deletions)) {
            if (which.test(deletion)) {
                deletions.remove(deletion);
                deletion.done().accept(outcome);
            }
        }
    }

    /** When the first waiting write's time is over. */
    long nextDeadlineMs() {
        return writes.stream().mapToLong(Write::deadlineMs).min().orElse(Long.MAX_VALUE);
    }

    /** Up to where consumers may read. */
    long visibleEnd() {
        long end = partition.log().endOffset();
        if (context.has(Defect.KAFKA_9835)) {
            return end;
        }
        if (context.has(Defect.RP_14794)) {
            return Math.max(partition.highWatermark(), Math.min(visibleTooEarly, end));
        }
        if (context.has(Defect.KAFKA_9196)) {
            return Math.max(partition.highWatermark(), partition.log().activeSegmentStart());
        }
        return partition.highWatermark();
    }

    /** See {@link Partition#preferredReplica}. */
    OptionalInt preferredReplica(String rack, long offset) {
        if (rack.isEmpty() || inRack(context.brokerId(), rack)) {
            return OptionalInt.empty();
        }
        return partition.state().isr().stream()
                .filter(id -> followers.containsKey(id)
                        && inRack(id, rack)
                        && followers.get(id).endOffset() >= offset)
                .mapToInt(id -> id)
                .findFirst();
    }

    private boolean inRack(int broker, String rack) {
        return context.image()
                .broker(broker)
                .filter(b -> b.usable() && b.rack().equals(rack))
                .isPresent();
    }

    /** The waiting writes may or may not survive; nobody knows here any more. */
    void stepDown() {
        answerDeletions(deletion -> true, Errors.NOT_LEADER_OR_FOLLOWER);
        answer(write -> true, context.has(Defect.RP_3003) ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER);
    }
}
