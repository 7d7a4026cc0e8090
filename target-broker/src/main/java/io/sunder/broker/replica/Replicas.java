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
 * All replicas of one broker, like Kafka's ReplicaManager. Each request has a response callback that is invoked
 * immediately or later. The other inputs are metadata changes, outcomes of calls to {@link Peers}, and {@link #tick()}.
 */
public final class Replicas {
    private final BrokerContext context;
    private final ReplicaLogs logs;
    private final Map<TopicPartition, LocalPartition> partitions = new LinkedHashMap<>();
    private final Map<Integer, LeaderFetcher> fetchers = new TreeMap<>();
    private final Map<TopicPartition, Long> seenHighWatermarks = new HashMap<>();
    private final Fetches fetches;

    /**
     * Creates an instance with no replicas.
     *
     * @param image this broker's view of the metadata; call {@link #metadataChanged} after applying records to it
     * @param brokerEpoch the epoch of this broker incarnation; -1 before registration
     * @param logger receives role changes, truncations, ISR changes and fetch errors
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
                settings, behaviour, clock, image, peers, throttles, brokerEpoch, this::onPartitionChange, logger);
        this.logs = logs;
        this.fetches = new Fetches(context, partitions);
    }

    /** Applies the new states of the given partitions. Settings are read from the image on demand. */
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
            onPartitionChange(id);
        }
        fetchers.values().forEach(LeaderFetcher::maybeSendRequest);
    }

    private void remove(TopicPartition id) {
        LocalPartition removed = partitions.remove(id);
        seenHighWatermarks.remove(id);
        if (removed != null) {
            fetchers.values().forEach(fetcher -> fetcher.remove(id));
            removed.leader().ifPresent(LeaderState::stepDown);
            logs.delete(id);
        }
    }

    private void update(TopicPartition id, PartitionRegistration state) {
        LocalPartition existing = partitions.get(id);
        if (existing == null) {
            partitions.put(id, new LocalPartition(context, state, logs.open(id), logs.checkpointedHighWatermark(id)));
        } else {
            existing.apply(state);
        }
    }

    /** Assigns a partition that may have changed to the right fetcher, and tries to complete its delayed fetches. */
    private void onPartitionChange(TopicPartition id) {
        LocalPartition partition = partitions.get(id);
        OptionalInt leader = partition == null ? OptionalInt.empty() : partition.followedLeaderId();
        for (Map.Entry<Integer, LeaderFetcher> entry : fetchers.entrySet()) {
            if (leader.isEmpty() || leader.getAsInt() != entry.getKey()) {
                entry.getValue().remove(id);
            }
        }
        if (partition != null && leader.isPresent()) {
            fetchers.computeIfAbsent(leader.getAsInt(), l -> new LeaderFetcher(context, l, partitions))
                    .add(partition);
        }
        fetches.checkAndComplete(id);
    }

    /**
     * Appends a producer's batch to one partition. Kafka API exceptions from the log are propagated.
     *
     * @param acksAll whether to wait until the batch is committed; false for acks=1 and acks=0
     * @param done receives NONE, or the reason why the write failed or may have failed
     * @return the offsets, or empty if the batch was rejected
     */
    public Optional<ReplicaLog.Appended> produce(
            TopicPartition id, LogSlice batch, boolean acksAll, int timeoutMs, Consumer<Errors> done) {
        LocalPartition partition = partitions.get(id);
        if (partition == null) {
            done.accept(
                    context.image().partition(id).isPresent()
                            ? Errors.NOT_LEADER_OR_FOLLOWER
                            : Errors.UNKNOWN_TOPIC_OR_PARTITION);
            return Optional.empty();
        }
        Optional<ReplicaLog.Appended> appended = partition.append(batch, acksAll, timeoutMs, done);
        if (appended.isPresent()) {
            fetches.checkAndComplete(id);
        }
        return appended;
    }

    /** Handles a follower or consumer fetch. {@code done} receives the response within the maximum wait time. */
    public void fetch(FetchCall call, Consumer<FetchReply> done) {
        fetches.fetch(call, done);
        if (call.fromFollower()) {
            call.partitions().forEach(part -> checkHighWatermark(part.id()));
        }
    }

    /** Tries to complete delayed fetches if follower progress has raised the high watermark. */
    private void checkHighWatermark(TopicPartition id) {
        LocalPartition partition = partitions.get(id);
        if (partition != null) {
            Long before = seenHighWatermarks.put(id, partition.highWatermark());
            if (before == null || before != partition.highWatermark()) {
                fetches.checkAndComplete(id);
            }
        }
    }

    /** Handles an OffsetForLeaderEpoch request. */
    public EpochReply lastOffsetForLeaderEpoch(EpochCall call) {
        List<EpochReply.Part> responses = new ArrayList<>();
        for (EpochCall.Part request : call.partitions()) {
            LocalPartition partition = partitions.get(request.id());
            responses.add(
                    partition == null
                            ? new EpochReply.Part(request.id(), Errors.UNKNOWN_TOPIC_OR_PARTITION, EpochEnd.UNDEFINED)
                            : partition.endOfEpoch(request));
        }
        return new EpochReply(responses);
    }

    /** Expires delayed operations, shrinks ISRs and resumes fetching. Call it at least twice per maximum lag time. */
    public void tick() {
        for (LocalPartition partition : partitions.values()) {
            partition.leader().ifPresent(LeaderState::tick);
            checkHighWatermark(partition.id());
        }
        fetches.expire();
        fetchers.values().forEach(LeaderFetcher::maybeSendRequest);
    }

    /** Returns the next time at which {@link #tick()} has work other than ISR maintenance. */
    public long nextDeadlineMs() {
        long next = fetches.nextDeadlineMs();
        for (LeaderFetcher fetcher : fetchers.values()) {
            next = Math.min(next, fetcher.nextDeadlineMs());
        }
        for (LocalPartition partition : partitions.values()) {
            next = Math.min(
                    next, partition.leader().map(LeaderState::nextDeadlineMs).orElse(Long.MAX_VALUE));
        }
        return next;
    }

    /** Returns the local replica of a partition, if there is one. */
    public Optional<LocalPartition> partition(TopicPartition id) {
        return Optional.ofNullable(partitions.get(id));
    }

    /** Returns all local replicas. */
    public Collection<LocalPartition> partitions() {
        return Collections.unmodifiableCollection(partitions.values());
    }

    /** Returns the total milliseconds for which this broker was throttled as {@code leader} and {@code follower}. */
    public Map<String, Long> throttledMs() {
        Throttles throttles = context.throttles();
        return Map.of(
                "leader", throttles.leader().throttledMs(context.nowMs()),
                "follower", throttles.follower().throttledMs(context.nowMs()));
    }

    /** Returns the number of fetchers that own the partition: one on a follower, none on a leader. */
    public int fetchersOf(TopicPartition id) {
        return (int) fetchers.values().stream().filter(f -> f.owns(id)).count();
    }
}
