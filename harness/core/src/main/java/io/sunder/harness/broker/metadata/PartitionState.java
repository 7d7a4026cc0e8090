package io.sunder.harness.broker.metadata;

import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The state of a partition in the controller's metadata log.
 *
 * @param leader the leader's node id, or -1 if there is none
 * @param epoch the leader epoch
 * @param isr the in-sync replicas, sorted
 * @param elr the eligible leader replicas (KIP-966), sorted
 * @param topicId distinguishes the partition from that of an earlier or later topic with the same name
 */
public record PartitionState(int leader, int epoch, List<Integer> isr, List<Integer> elr, Uuid topicId) {
    public PartitionState {
        isr = isr.stream().sorted().toList();
        elr = elr.stream().sorted().toList();
    }
}
