package io.sunder.harness.run.recovery;

import io.sunder.harness.run.observe.ClusterView.PartitionView;
import java.util.Map;
import java.util.Set;

/**
 * The brokers that stay down or cut off, or whose log directory stays failed, and the state that a partition must reach
 * without their replicas.
 *
 * @param online for each of these brokers, the partitions whose replicas it still serves
 */
record DownBrokers(Map<Integer, Set<String>> online) {
    /**
     * Returns whether the replicas of all other brokers are in sync, and no offline replica is. A partition may stay
     * without a leader if none of those other replicas is in sync.
     */
    boolean hasRecovered(String partition, PartitionView state) {
        if (state.leader().isEmpty()) {
            return state.isr().stream().allMatch(online::containsKey);
        }
        return state.replicas().stream()
                .allMatch(broker -> online.containsKey(broker)
                        ? !state.isr().contains(broker) || online.get(broker).contains(partition)
                        : state.isr().contains(broker));
    }
}
