package io.sunder.broker.replica;

import io.sunder.broker.defect.Defect;
import io.sunder.broker.replica.Peers.EpochCall;
import io.sunder.broker.replica.Peers.EpochReply;
import io.sunder.broker.replica.Peers.FetchCall;
import io.sunder.broker.replica.Peers.FetchReply;
import io.sunder.broker.replica.Peers.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * The fetch loop for all partitions that this broker replicates from one leader. It has one request in flight at a
 * time, and sends OffsetForLeaderEpoch before fetching if a partition may need truncation.
 */
final class LeaderFetcher {
    private final BrokerContext context;
    private final int leader;
    private final Map<TopicPartition, LocalPartition> partitions;
    private final Map<TopicPartition, LocalPartition> followed = new LinkedHashMap<>();
    private boolean inFlight;

    /** {@code partitions} contains all partitions of the broker, not only those fetched from this leader. */
    LeaderFetcher(BrokerContext context, int leader, Map<TopicPartition, LocalPartition> partitions) {
        this.context = context;
        this.leader = leader;
        this.partitions = partitions;
    }

    void add(LocalPartition partition) {
        followed.putIfAbsent(partition.id(), partition);
    }

    void remove(TopicPartition id) {
        followed.remove(id);
    }

    boolean owns(TopicPartition id) {
        return followed.containsKey(id);
    }

    /** Sends the next request, unless one is in flight or no partition is ready. */
    void maybeSendRequest() {
        if (inFlight || followed.isEmpty()) {
            return;
        }
        List<EpochCall.Part> epochRequests = new ArrayList<>();
        List<FetchCall.Part> fetches = new ArrayList<>();
        boolean catchingUp = false;
        for (LocalPartition partition : followed.values()) {
            FollowerState follower = partition.follower().orElseThrow();
            if (follower.paused()) {
                continue;
            }
            follower.truncatePostponed();
            if (follower.needsEpochEndOffset()) {
                epochRequests.add(follower.epochRequest());
            } else if (!context.throttles()
                    .follower()
                    .shouldThrottle(partition.state(), context.brokerId(), context.nowMs())) {
                fetches.add(follower.fetch());
                catchingUp |= follower.catchingUp();
            }
        }
        if (!epochRequests.isEmpty()) {
            fetchEpochEndOffsets(new EpochCall(epochRequests));
        } else if (!fetches.isEmpty()) {
            fetch(fetches, catchingUp);
        }
    }

    private void fetchEpochEndOffsets(EpochCall call) {
        inFlight = true;
        Runnable onFailure = () -> {
            inFlight = false;
            call.partitions().forEach(part -> pause(part.id(), part.currentEpoch()));
        };
        context.peers().fetchEpochEndOffsets(leader, call, new Outcome<>(reply -> onResponse(call, reply), onFailure));
    }

    private void onResponse(EpochCall call, EpochReply reply) {
        inFlight = false;
        for (int i = 0; i < reply.partitions().size(); i++) {
            EpochCall.Part request = call.partitions().get(i);
            EpochReply.Part response = reply.partitions().get(i);
            currentFollower(request.id(), request.currentEpoch())
                    .ifPresent(follower -> follower.processResponse(request, response));
        }
        maybeSendRequest();
    }

    /** Sends a fetch. A follower that is catching up uses a wait time of 0; otherwise the leader may long-poll. */
    private void fetch(List<FetchCall.Part> parts, boolean catchingUp) {
        ReplicaSettings settings = context.settings();
        FetchCall call = new FetchCall(
                settings.brokerId(),
                context.brokerEpoch().getAsLong(),
                catchingUp ? 0 : settings.fetchWaitMaxMs(),
                settings.fetchMinBytes(),
                settings.fetchResponseMaxBytes(),
                parts);
        inFlight = true;
        Runnable onFailure = () -> {
            inFlight = false;
            parts.forEach(part -> pause(part.id(), part.leaderEpoch()));
        };
        context.peers().fetch(leader, call, new Outcome<>(reply -> onResponse(call, reply), onFailure));
    }

    private void onResponse(FetchCall call, FetchReply reply) {
        inFlight = false;
        for (int i = 0; i < reply.partitions().size(); i++) {
            processPartitionData(call.partitions().get(i), reply.partitions().get(i));
        }
        maybeSendRequest();
    }

    private void pause(TopicPartition id, int requestEpoch) {
        currentFollower(id, requestEpoch).ifPresent(FollowerState::pause);
    }

    /** Returns the follower unless its leader or epoch has changed, because responses can be late (KAFKA-13207). */
    private Optional<FollowerState> currentFollower(TopicPartition id, int requestEpoch) {
        return Optional.ofNullable(followed.get(id))
                .flatMap(LocalPartition::follower)
                .filter(follower -> requestEpoch < 0 || follower.epoch() == requestEpoch);
    }

    private void processPartitionData(FetchCall.Part request, FetchReply.Part response) {
        Optional<FollowerState> follower = currentFollower(request.id(), request.leaderEpoch());
        LocalPartition partition = partitions.get(request.id());
        if (follower.isPresent()) {
            if (follower.get().processResponse(request, response)) {
                // Move partitions that received records to the end, so that full responses do not starve the others.
                followed.remove(request.id());
                followed.put(request.id(), partition);
            }
        } else if (context.has(Defect.KAFKA_13207) && response.diverging().isPresent() && partition != null) {
            partition.truncate(response.diverging().get());
            context.onPartitionChange().accept(request.id());
        }
    }

    /** Returns the earliest time at which the next request can be sent. */
    long nextDeadlineMs() {
        long now = context.nowMs();
        long throttled = now + context.throttles().follower().waitMs(now);
        return inFlight
                ? Long.MAX_VALUE
                : followed.values().stream()
                        .mapToLong(partition -> Math.max(
                                throttled, partition.follower().orElseThrow().pausedUntilMs()))
                        .min()
                        .orElse(Long.MAX_VALUE);
    }
}
