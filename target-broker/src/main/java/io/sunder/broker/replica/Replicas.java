package io.sunder.broker.replica;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.ReplicaLog.LogSlice;
import io.sunder.broker.replica.ReplicaLog.ReplicaLogs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;

/**
 * All replicas of one broker. Requests come in with a consumer for the answer, which is called at once or later; the other
 * inputs are changed metadata, outcomes of calls to {@link Peers}, and {@link #tick()}.
 */
public final class Replicas {
    private final BrokerContext context;
    private final ReplicaLogs logs;
    private final Map<TopicPartition, Partition> partitions = new LinkedHashMap<>();
    private final Map<Integer, LeaderFetcher> fetchers = new TreeMap<>();
    private final Map<TopicPartition, Long> seenHighWatermarks = new HashMap<>();
    private final Fetches fetches;

    /**
     * @param image the metadata as this broker knows it; whoever applies records calls {@link #metadataChanged}
     * @param brokerEpoch the epoch of this life, -1 before the registration
     * @param logger hears of roles, truncations, changes of the ISR and errors in fetches
     */
    public Replicas(
            ReplicaSettings settings,
            Behaviour behaviour,
            LongSupplier clock,
            ReplicaLogs logs,
            Peers peers,
            MetadataImage image,
            LongSupplier brokerEpoch,
            Logger logger) {
        Throttles throttles = new Throttles(settings, image);
        this.context = new BrokerContext(
                settings, behaviour, clock, image, peers, throttles, brokerEpoch, this::settle, logger);
        this.logs = logs;
        this.fetches = new Fetches(context, partitions);
    }

    /** Takes the new states of partitions; settings are read from the image whenever they are needed. */
    public void metadataChanged(Collection<TopicPartition> changed) {
        context.throttles().metadataChanged();
        for (TopicPartition id : changed) {
            Optional<PartitionRegistration> state =
                    context.image().partition(id).filter(s -> s.replicas().contains(context.brokerId()));
            if (state.isEmpty()) {
                remove(id);
            } else {
                update(id, state.get());
            }
            settle(id);
        }
        fetchers.values().forEach(LeaderFetcher::pump);
    }

    private void remove(TopicPartition id) {
        Partition gone = partitions.remove(id);
        seenHighWatermarks.remove(id);
        if (gone != null) {
            fetchers.values().forEach(fetcher -> fetcher.remove(id));
            gone.leader().ifPresent(LeaderState::stepDown);
            logs.delete(id);
        }
    }

    private void update(TopicPartition id, PartitionRegistration state) {
        Partition known = partitions.get(id);
        if (known == null) {
            partitions.put(id, new Partition(context, state, logs.open(id), logs.checkpointedHighWatermark(id)));
        } else {
            known.apply(state);
        }
    }

    /** After anything that may have changed a partition: gives it to the right fetcher, looks at waiting fetches. */
    private void settle(TopicPartition id) {
        Partition partition = partitions.get(id);
        OptionalInt leader = partition == null ? OptionalInt.empty() : partition.follows();
        for (Map.Entry<Integer, LeaderFetcher> entry : fetchers.entrySet()) {
            if (leader.isEmpty() || leader.getAsInt() != entry.getKey()) {
                entry.getValue().remove(id);
            }
        }
        if (partition != null && leader.isPresent()) {
            LeaderFetcher fetcher =
                    fetchers.computeIfAbsent(leader.getAsInt(), l -> new LeaderFetcher(context, l, partitions));
            if (!fetcher.owns(id)) {
                fetcher.add(partition);
            }
        }
        fetches.touched(id);
    }

    /**
     * A producer's batch for one partition.
     *
     * @param acksAll true to wait until it is committed; for acks=1 and acks=0 the answer comes at once
     * @param timeoutMs how long to wait
     * @param done hears NONE, or why the write failed or may have failed
     * @return the offsets, empty when the batch was refused. Kafka's API exceptions of the log pass through.
     */
    public Optional<ReplicaLog.Appended> produce(
            TopicPartition id, LogSlice batch, boolean acksAll, int timeoutMs, Consumer<Errors> done) {
        Partition partition = partitions.get(id);
        if (partition == null) {
            done.accept(
                    context.image().partition(id).isPresent()
                            ? Errors.NOT_LEADER_OR_FOLLOWER
                            : Errors.UNKNOWN_TOPIC_OR_PARTITION);
            return Optional.empty();
        }
        Optional<ReplicaLog.Appended> appended = partition.append(batch, acksAll, timeoutMs, done);
        if (appended.isPresent()) {
            fetches.touched(id);
        }
        return appended;
    }

    /** A fetch of a follower or a consumer; {@code done} gets the answer, at the latest after the call's wait. */
    public void fetch(FetchCall call, Consumer<FetchReply> done) {
        fetches.arrived(call, done);
        if (call.fromFollower()) {
            call.partitions().forEach(part -> touchIfRisen(part.id()));
        }
    }

    /** A follower's progress can raise the high watermark, for which consumers wait. */
    private void touchIfRisen(TopicPartition id) {
        Partition partition = partitions.get(id);
        if (partition != null) {
            Long before = seenHighWatermarks.put(id, partition.highWatermark());
            if (before == null || before != partition.highWatermark()) {
                fetches.touched(id);
            }
        }
    }

    /** Where epochs end (OffsetForLeaderEpoch). */
    public EpochReply epochEnds(EpochCall call) {
        List<EpochReply.Part> answers = new ArrayList<>();
        for (EpochCall.Part asked : call.partitions()) {
            Partition partition = partitions.get(asked.id());
            answers.add(
                    partition == null
                            ? new EpochReply.Part(asked.id(), Errors.UNKNOWN_TOPIC_OR_PARTITION, EpochEnd.UNDEFINED)
                            : partition.endOfEpoch(asked));
        }
        return new EpochReply(answers);
    }

    /** Lets time pass: expires what waits, shrinks ISRs, goes on fetching. Call it at least every half lag time. */
    public void tick() {
        for (Partition partition : partitions.values()) {
            partition.leader().ifPresent(LeaderState::tick);
            touchIfRisen(partition.id());
        }
        fetches.expire();
        fetchers.values().forEach(LeaderFetcher::pump);
    }

    /** When {@link #tick()} has something to do if nothing happens before, other than looking after the ISR. */
    public long nextDeadlineMs() {
        long next = fetches.nextDeadlineMs();
        for (LeaderFetcher fetcher : fetchers.values()) {
            next = Math.min(next, fetcher.nextDeadlineMs());
        }
        for (Partition partition : partitions.values()) {
            next = Math.min(
                    next, partition.leader().map(LeaderState::nextDeadlineMs).orElse(Long.MAX_VALUE));
        }
        return next;
    }

    /** The replica of a partition. */
    public Optional<Partition> partition(TopicPartition id) {
        return Optional.ofNullable(partitions.get(id));
    }

    /** All replicas. */
    public Collection<Partition> partitions() {
        return Collections.unmodifiableCollection(partitions.values());
    }

    /** Milliseconds in which replication throttles have held this broker back so far, as {@code leader} and as {@code follower}. */
    public Map<String, Long> throttledMs() {
        Throttles throttles = context.throttles();
        return Map.of(
                "leader", throttles.leader().heldMs(context.nowMs()),
                "follower", throttles.follower().heldMs(context.nowMs()));
    }

    /** How many fetchers own the partition: one on a follower, none on a leader. */
    public int fetchersOf(TopicPartition id) {
        return (int) fetchers.values().stream().filter(f -> f.owns(id)).count();
    }
}
