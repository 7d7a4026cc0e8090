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
 * Serves fetch requests from the local logs. A fetch for which there is not enough data is delayed (long poll). It is
 * checked again whenever one of its partitions changes, and completes with the available data when its wait time
 * expires.
 */
final class Fetches {
    private static final class DelayedFetch {
        final FetchCall call;
        final long deadlineMs;
        final Consumer<FetchReply> done;
        boolean completed;

        DelayedFetch(FetchCall call, long deadlineMs, Consumer<FetchReply> done) {
            this.call = call;
            this.deadlineMs = deadlineMs;
            this.done = done;
        }
    }

    /** A response and the size of its records. An urgent one has an error or a diverging epoch and is not delayed. */
    private record ReadResult(FetchReply reply, long bytes, boolean urgent) {
        boolean satisfies(FetchCall call) {
            return urgent || bytes >= call.minBytes();
        }
    }

    private final BrokerContext context;
    private final Map<TopicPartition, LocalPartition> partitions;
    private final Map<TopicPartition, Set<DelayedFetch>> watched = new HashMap<>();
    private final PriorityQueue<DelayedFetch> byDeadline =
            new PriorityQueue<>(Comparator.comparingLong(w -> w.deadlineMs));

    Fetches(BrokerContext context, Map<TopicPartition, LocalPartition> partitions) {
        this.context = context;
        this.partitions = partitions;
    }

    /** Completes the fetch immediately if enough data is available, and delays it otherwise. */
    void fetch(FetchCall call, Consumer<FetchReply> done) {
        ReadResult result = read(call, true);
        if (result.satisfies(call) || call.maxWaitMs() <= 0 || call.partitions().isEmpty()) {
            recordSentBytes(call, result.reply());
            done.accept(result.reply());
            return;
        }
        DelayedFetch delayed = new DelayedFetch(call, context.nowMs() + call.maxWaitMs(), done);
        byDeadline.add(delayed);
        call.partitions()
                .forEach(part -> watched.computeIfAbsent(part.id(), id -> new LinkedHashSet<>())
                        .add(delayed));
    }

    /** Tries to complete delayed fetches after the partition's log, high watermark, role or epoch has changed. */
    void checkAndComplete(TopicPartition id) {
        for (DelayedFetch delayed : List.copyOf(watched.getOrDefault(id, Set.of()))) {
            if (!delayed.completed) {
                ReadResult result = read(delayed.call, false);
                if (result.satisfies(delayed.call)) {
                    complete(delayed, result.reply());
                }
            }
        }
    }

    /** Completes expired fetches with the data that is available. */
    void expire() {
        while (nextDeadlineMs() <= context.nowMs()) {
            DelayedFetch delayed = byDeadline.remove();
            complete(delayed, read(delayed.call, false).reply());
        }
    }

    /** Returns the earliest deadline of a delayed fetch. */
    long nextDeadlineMs() {
        while (!byDeadline.isEmpty() && byDeadline.peek().completed) {
            byDeadline.remove();
        }
        return byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.peek().deadlineMs;
    }

    private void complete(DelayedFetch delayed, FetchReply reply) {
        delayed.completed = true;
        for (FetchCall.Part part : delayed.call.partitions()) {
            watched.computeIfPresent(part.id(), (id, fetches) -> {
                fetches.remove(delayed);
                return fetches.isEmpty() ? null : fetches;
            });
        }
        recordSentBytes(delayed.call, reply);
        delayed.done.accept(reply);
    }

    /** Reads the logs. Follower progress is updated only on the first attempt, when {@code firstAttempt} is true. */
    private ReadResult read(FetchCall call, boolean firstAttempt) {
        List<FetchReply.Part> parts = new ArrayList<>(call.partitions().size());
        long bytes = 0;
        boolean urgent = false;
        for (FetchCall.Part requested : call.partitions()) {
            LocalPartition partition = partitions.get(requested.id());
            FetchReply.Part part = partition == null
                    ? FetchReply.Part.failed(requested.id(), Errors.UNKNOWN_TOPIC_OR_PARTITION)
                    : read(partition, call, requested, bytes, firstAttempt);
            parts.add(part);
            bytes += part.records().sizeInBytes();
            urgent |= part.error() != Errors.NONE || part.diverging().isPresent();
        }
        return new ReadResult(new FetchReply(parts), bytes, urgent);
    }

    private FetchReply.Part read(
            LocalPartition partition, FetchCall call, FetchCall.Part requested, long bytesRead, boolean firstAttempt) {
        ReplicaLog log = partition.log();
        Errors error = validate(partition, call, requested);
        if (error != Errors.NONE) {
            return FetchReply.Part.failed(requested.id(), error);
        }
        Optional<EpochEnd> diverging = divergence(log, requested);
        if (firstAttempt && call.fromFollower() && (diverging.isEmpty() || context.has(Defect.KAFKA_13141))) {
            partition.leader().ifPresent(leader -> leader.updateFollowerFetchState(call, requested));
        }
        if (diverging.isPresent()) {
            return partitionResponse(partition, Errors.NONE, diverging, LogSlice.EMPTY);
        }
        long bound = maxReadableOffset(partition, call);
        boolean rejectedAsUncommitted =
                context.has(Defect.RP_16146) && !call.fromFollower() && requested.offset() > bound;
        boolean ahead = requested.offset() > log.endOffset();
        if (ahead || requested.offset() < log.startOffset() || rejectedAsUncommitted) {
            boolean mayBecomeAvailable = partition.leader().isEmpty() && ahead;
            Errors rangeError = mayBecomeAvailable ? Errors.OFFSET_NOT_AVAILABLE : Errors.OFFSET_OUT_OF_RANGE;
            return partitionResponse(partition, rangeError, Optional.empty(), LogSlice.EMPTY);
        }
        int remainingBytes = (int) Math.max(0, call.maxBytes() - bytesRead);
        boolean first = bytesRead == 0;
        boolean skipRead = requested.offset() >= bound || throttled(partition, call) || (remainingBytes == 0 && !first);
        LogSlice records = skipRead
                ? LogSlice.EMPTY
                : log.read(requested.offset(), Math.min(remainingBytes, requested.maxBytes()), bound, first);
        return partitionResponse(partition, Errors.NONE, Optional.empty(), records);
    }

    private Errors validate(LocalPartition partition, FetchCall call, FetchCall.Part requested) {
        boolean checked = !call.fromFollower() || context.behaviour().fencesFollowers();
        Errors fenced = checked ? partition.checkCurrentLeaderEpoch(requested.leaderEpoch()) : Errors.NONE;
        if (fenced != Errors.NONE) {
            return fenced;
        }
        if (partition.leader().isEmpty()) {
            boolean served = !call.fromFollower() && partition.follower().isPresent();
            return served ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
        }
        return call.fromFollower() ? validateReplica(partition.leader().get(), call) : Errors.NONE;
    }

    /** Rejects a replica that is not assigned, or whose broker epoch is older than one already seen (KAFKA-15221). */
    private static Errors validateReplica(LeaderState leader, FetchCall call) {
        FollowerProgress progress = leader.followers().get(call.replicaId());
        if (progress == null) {
            return Errors.UNKNOWN_LEADER_EPOCH;
        }
        boolean staleEpoch = call.replicaEpoch() >= 0 && call.replicaEpoch() < progress.brokerEpoch();
        return staleEpoch ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.NONE;
    }

    /** Returns the diverging epoch if the fetcher's last record cannot be in this log (KIP-595). */
    private static Optional<EpochEnd> divergence(ReplicaLog log, FetchCall.Part requested) {
        if (requested.lastFetchedEpoch() < 0 || requested.offset() < log.startOffset()) {
            return Optional.empty();
        }
        EpochEnd end = log.endOfEpoch(requested.lastFetchedEpoch());
        boolean differs =
                end.defined() && (end.epoch() < requested.lastFetchedEpoch() || end.endOffset() < requested.offset());
        return differs ? Optional.of(end) : Optional.empty();
    }

    /** Returns the read limit: the log end for followers, the local high watermark or LSO for consumers (KIP-392). */
    private long maxReadableOffset(LocalPartition partition, FetchCall call) {
        long end = partition.log().endOffset();
        if (call.fromFollower()) {
            return end;
        }
        long known = context.has(Defect.KAFKA_9835) ? end : partition.highWatermark();
        return partition.leader().map(LeaderState::visibleEnd).orElse(known);
    }

    private boolean throttled(LocalPartition partition, FetchCall call) {
        return call.fromFollower()
                && context.throttles().leader().shouldThrottle(partition.state(), call.replicaId(), context.nowMs());
    }

    private static FetchReply.Part partitionResponse(
            LocalPartition partition, Errors error, Optional<EpochEnd> diverging, LogSlice records) {
        return new FetchReply.Part(
                partition.id(),
                error,
                partition.highWatermark(),
                partition.log().startOffset(),
                diverging,
                records);
    }

    /** Records the bytes sent to a follower against the leader throttle. */
    private void recordSentBytes(FetchCall call, FetchReply reply) {
        for (FetchReply.Part part : reply.partitions()) {
            LocalPartition partition = partitions.get(part.id());
            if (partition != null && call.fromFollower() && partition.isLeader()) {
                context.throttles()
                        .leader()
                        .recordBytes(part.id(), part.records().sizeInBytes(), context.nowMs());
            }
        }
    }
}
