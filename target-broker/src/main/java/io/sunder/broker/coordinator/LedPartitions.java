package io.sunder.broker.coordinator;

import io.sunder.broker.network.BrokerCore;
import io.sunder.broker.replica.CoordinatorLog;
import io.sunder.broker.replica.Partition;
import io.sunder.broker.replica.PartitionRegistration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Notifies a coordinator when this broker gains or loses leadership of a partition of its topic. Core thread only. */
final class LedPartitions {
    /** Called when this broker becomes the leader of a partition. */
    interface ElectionListener {
        void onElection(int partition, int leaderEpoch, CoordinatorLog log);
    }

    private final BrokerCore core;
    private final String topic;
    private final int timeoutMs;
    private final ElectionListener elected;
    private final IntConsumer resigned;
    private final Map<Integer, ReplicatedLog> logs = new HashMap<>();

    /** {@code timeoutMs} is the maximum time that a write waits for replication. */
    LedPartitions(BrokerCore core, String topic, int timeoutMs, ElectionListener elected, IntConsumer resigned) {
        this.core = core;
        this.topic = topic;
        this.timeoutMs = timeoutMs;
        this.elected = elected;
        this.resigned = resigned;
    }

    /** Applies leadership changes. Call it before each request, so that a former leader never responds. */
    void refresh() {
        for (int number : List.copyOf(logs.keySet())) {
            ReplicatedLog log = logs.get(number);
            if (log != null && !log.isLeader()) {
                logs.remove(number);
                resigned.accept(number);
            }
        }
        for (PartitionRegistration state : core.image().partitions(topic)) {
            int number = state.id().partition();
            Optional<Partition> leader = core.leaderPartition(state.id());
            if (leader.isPresent() && !logs.containsKey(number)) {
                logs.put(number, new ReplicatedLog(core.replicas(), leader.get(), timeoutMs));
                elected.onElection(number, leader.get().state().leaderEpoch(), logs.get(number));
            }
        }
    }
}
