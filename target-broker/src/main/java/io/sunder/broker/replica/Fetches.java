package io.sunder.broker.replica;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Answers fetches from the logs of this broker. One that asks for more than there is waits (a long poll): it is looked at again
 * when something happens to one of its partitions, and answered with what there is when its time is over.
 */
final class Fetches {
    private static final class Waiting {
        final FetchCall call;
        final long deadlineMs;
        final Consumer<FetchReply> done;
        boolean answered;

        Waiting(FetchCall call, long deadlineMs, Consumer<FetchReply> done) {
            this.call = call;
            this.deadlineMs = deadlineMs;
            this.done = done;
        }
    }

    /**
     * What a look at the logs gave.
     *
     * @param reply the answer as of now
     * @param bytes size of all records in it
     * @param urgent true when the answer must not wait: an error or a divergence
     */
    private record Found(FetchReply reply, long bytes, boolean urgent) {
        boolean suffices(FetchCall call) {
            return urgent || bytes >= call.minBytes();
        }
    }

    private final BrokerContext context;
    private final Map<TopicPartition, Partition> partitions;
    private final Map<TopicPartition, Set<Waiting>> watched = new HashMap<>();
    private final PriorityQueue<Waiting> byDeadline = new PriorityQueue<>(Comparator.comparingLong(w -> w.deadlineMs));

    Fetches(BrokerContext context, Map<TopicPartition, Partition> partitions) {
        this.context = context;
        this.partitions = partitions;
    }

    /** Answers at once if there is enough, or waits. */
    void arrived(FetchCall call, Consumer<FetchReply> done) {
        Found found = read(call, true);
        if (found.suffices(call) || call.maxWaitMs() <= 0 || call.partitions().isEmpty()) {
            noteSent(call, found.reply());
            done.accept(found.reply());
            return;
        }
        Waiting waiting = new Waiting(call, context.nowMs() + call.maxWaitMs(), done);
        byDeadline.add(waiting);
        call.partitions()
                .forEach(part -> watched.computeIfAbsent(part.id(), id -> new LinkedHashSet<>())
                        .add(waiting));
    }

    /** Something happened to the partition: records, the high watermark, the role, the epoch. */
    void touched(TopicPartition id) {
        for (Waiting waiting : List.copyOf(watched.getOrDefault(id, Set.of()))) {
            if (!waiting.answered) {
                Found found = read(waiting.call, false);
                if (found.suffices(waiting.call)) {
                    answer(waiting, found.reply());
                }
            }
        }
    }

    /** Answers those whose time is over with what there is. */
    void expire() {
        while (nextDeadlineMs() <= context.nowMs()) {
            Waiting waiting = byDeadline.remove();
            answer(waiting, read(waiting.call, false).reply());
        }
    }

    /** When the first one's time is over. */
    long nextDeadlineMs() {
        while (!byDeadline.isEmpty() && byDeadline.peek().answered) {
            byDeadline.remove();
        }
        return byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.peek().deadlineMs;
    }

    private void answer(Waiting waiting, FetchReply reply) {
        waiting.answered = true;
        for (FetchCall.Part part : waiting.call.partitions()) {
            watched.computeIfPresent(part.id(), (id, fetches) -> {
                fetches.remove(waiting);
                return fetches.isEmpty() ? null : fetches;
            });
        }
        noteSent(waiting.call, reply);
        waiting.done.accept(reply);
    }

    /** @param arriving true at the fetch's arrival, when it tells the follower's progress; false for another look later */
    private Found read(FetchCall call, boolean arriving) {
        List<FetchReply.Part> parts = new ArrayList<>(call.partitions().size());
        long bytes = 0;
        boolean urgent = false;
        for (FetchCall.Part asked : call.partitions()) {
            Partition partition = partitions.get(asked.id());
            FetchReply.Part part = partition == null
                    ? FetchReply.Part.failed(asked.id(), Errors.UNKNOWN_TOPIC_OR_PARTITION)
                    : read(partition, call, asked, (int) Math.max(0, call.maxBytes() - bytes), bytes == 0, arriving);
            parts.add(part);
            bytes += part.records().sizeInBytes();
            urgent |= part.error() != Errors.NONE || part.diverging().isPresent();
        }
        return new Found(new FetchReply(parts), bytes, urgent);
    }

    private FetchReply.Part read(
            Partition partition, FetchCall call, FetchCall.Part asked, int left, boolean first, boolean arriving) {
        Errors refusal = refusal(partition, call, asked);
        if (refusal != Errors.NONE) {
            return FetchReply.Part.failed(asked.id(), refusal);
        }
        Optional<EpochEnd> diverging = divergence(partition.log(), asked);
        if (arriving && call.fromFollower() && (diverging.isEmpty() || context.has(Defect.KAFKA_13141))) {
            partition.leader().ifPresent(leader -> leader.followerFetched(call, asked));
        }
        if (diverging.isPresent()) {
            return answer(partition, Errors.NONE, diverging, LogSlice.EMPTY);
        }
        long bound = bound(partition, call);
        boolean refusedAsUncommitted = context.has(Defect.RP_16146) && !call.fromFollower() && asked.offset() > bound;
        if (outOfRange(partition.log(), asked.offset()) || refusedAsUncommitted) {
            boolean ahead = asked.offset() > partition.log().endOffset();
            boolean mayCome = partition.leader().isEmpty() && ahead;
            return answer(
                    partition,
                    mayCome ? Errors.OFFSET_NOT_AVAILABLE : Errors.OFFSET_OUT_OF_RANGE,
                    Optional.empty(),
                    LogSlice.EMPTY);
        }
        boolean nothing = asked.offset() >= bound || throttled(partition, call) || (left == 0 && !first);
        LogSlice records = nothing
                ? LogSlice.EMPTY
                : partition.log().read(asked.offset(), Math.min(left, asked.maxBytes()), bound, first);
        return answer(partition, Errors.NONE, Optional.empty(), records);
    }

    private Errors refusal(Partition partition, FetchCall call, FetchCall.Part asked) {
        boolean checked = !call.fromFollower() || context.behaviour().fencesFollowers();
        Errors fenced = checked ? partition.fence(asked.leaderEpoch()) : Errors.NONE;
        if (fenced != Errors.NONE) {
            return fenced;
        }
        if (partition.leader().isEmpty()) {
            boolean served = !call.fromFollower() && partition.follower().isPresent();
            return served ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
        }
        return call.fromFollower() ? strange(partition.leader().get(), call) : Errors.NONE;
    }

    /** A replica that is not assigned, or speaks from an earlier life than one that was heard already (KAFKA-15221). */
    private static Errors strange(LeaderState leader, FetchCall call) {
        FollowerProgress progress = leader.followers().get(call.replicaId());
        if (progress == null) {
            return Errors.UNKNOWN_LEADER_EPOCH;
        }
        boolean earlier = call.replicaEpoch() >= 0 && call.replicaEpoch() < progress.brokerEpoch();
        return earlier ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.NONE;
    }

    /** Whether the asker's last record, by its epoch, can't be in this log (KIP-595). */
    private static Optional<EpochEnd> divergence(ReplicaLog log, FetchCall.Part asked) {
        if (asked.lastFetchedEpoch() < 0 || asked.offset() < log.startOffset()) {
            return Optional.empty();
        }
        EpochEnd end = log.endOfEpoch(asked.lastFetchedEpoch());
        boolean differs = end.defined() && (end.epoch() < asked.lastFetchedEpoch() || end.endOffset() < asked.offset());
        return differs ? Optional.of(end) : Optional.empty();
    }

    private static boolean outOfRange(ReplicaLog log, long offset) {
        return offset < log.startOffset() || offset > log.endOffset();
    }

    /** Followers read all; consumers what is committed, from a follower as far as it knows (KIP-392). */
    private long bound(Partition partition, FetchCall call) {
        long end = partition.log().endOffset();
        if (call.fromFollower()) {
            return end;
        }
        long known = context.has(Defect.KAFKA_9835) ? end : partition.highWatermark();
        long visible = partition.leader().map(LeaderState::visibleEnd).orElse(known);
        boolean onlyDecided = call.readCommitted() && !context.has(Defect.KAFKA_9807);
        return onlyDecided ? partition.log().lastStableOffset(visible) : visible;
    }

    private boolean throttled(Partition partition, FetchCall call) {
        return call.fromFollower()
                && context.throttles().leader().holdsBack(partition.state(), call.replicaId(), context.nowMs());
    }

    private static FetchReply.Part answer(
            Partition partition, Errors error, Optional<EpochEnd> diverging, LogSlice records) {
        return new FetchReply.Part(
                partition.id(),
                error,
                partition.highWatermark(),
                partition.log().startOffset(),
                diverging,
                records);
    }

    /** Notes what goes out: the bytes that count against the throttle. */
    private void noteSent(FetchCall call, FetchReply reply) {
        for (FetchReply.Part part : reply.partitions()) {
            Partition partition = partitions.get(part.id());
            if (partition != null && call.fromFollower() && partition.leads()) {

                context.throttles().leader().passed(part.id(), part.records().sizeInBytes(), context.nowMs());
            }
        }
    }
}
