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

/** Tells a coordinator which partitions of its topic this broker has come to lead, and which it leads no more. On the core thread. */
final class LedPartitions {
    /** Hears of the beginning of a leadership. */
    interface Elected {
        void lead(int partition, int leaderEpoch, CoordinatorLog log);
    }

    private final BrokerCore core;
    private final String topic;
    private final int timeoutMs;
    private final Elected elected;
    private final IntConsumer resigned;
    private final Map<Integer, ReplicatedLog> logs = new HashMap<>();

    /** @param timeoutMs how long a write waits for its replication */
    LedPartitions(BrokerCore core, String topic, int timeoutMs, Elected elected, IntConsumer resigned) {
        this.core = core;
        this.topic = topic;
        this.timeoutMs = timeoutMs;
        this.elected = elected;
        this.resigned = resigned;
    }

    /** To be called before every answer, so that nobody is answered from a lost leadership. */
    void refresh() {
        for (int number : List.copyOf(logs.keySet())) {
            ReplicatedLog log = logs.get(number);
            if (log != null && !log.leads()) {
                logs.remove(number);
                resigned.accept(number);
            }
        }
        for (PartitionRegistration state : core.image().partitions(topic)) {
            int number = state.id().partition();
            Optional<Partition> led = core.replicas().partition(state.id()).filter(Partition::leads);
            if (led.isPresent() && !logs.containsKey(number)) {
                logs.put(number, new ReplicatedLog(core.replicas(), led.get(), timeoutMs));
                elected.lead(number, led.get().state().leaderEpoch(), logs.get(number));
            }
        }
    }
}
