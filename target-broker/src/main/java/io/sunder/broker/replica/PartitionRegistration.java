package io.sunder.broker.replica;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * The controller's view of a partition.
 *
 * @param leader the leader's broker id, or {@link #NO_LEADER}
 * @param leaderEpoch incremented on every leader change, including the re-election of the same broker
 * @param partitionEpoch incremented on every change to any field; an update names the epoch that it is based on
 * @param replicas the assigned brokers, preferred leader first; both old and new ones during a reassignment
 * @param isr the brokers that have all committed data and count towards acknowledgements
 * @param eligible the eligible leader replicas: brokers that left the ISR when it fell below the minimum. They still
 *     have all committed data, because nothing is committed below the minimum (KIP-966)
 * @param target the target replicas of the ongoing reassignment; empty if there is none
 * @param original the replicas before the ongoing reassignment, restored on cancellation; empty if there is none
 * @param lastLeader the last known leader, which the controller waits for if {@code isr} and {@code eligible} are empty
 */
public record PartitionRegistration(
        TopicPartition id,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        List<Integer> replicas,
        List<Integer> isr,
        List<Integer> eligible,
        List<Integer> target,
        List<Integer> original,
        int lastLeader) {
    /** The leader id of a partition that has no leader. */
    public static final int NO_LEADER = -1;

    /** Copies the lists. */
    public PartitionRegistration {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        eligible = List.copyOf(eligible);
        target = List.copyOf(target);
        original = List.copyOf(original);
        if (replicas.isEmpty()) {
            throw new IllegalArgumentException(id + " has no replicas");
        }
    }

    /** Returns a new partition with leader epoch and partition epoch 0. */
    public static PartitionRegistration created(
            TopicPartition id, List<Integer> replicas, List<Integer> isr, int leader) {
        return new PartitionRegistration(id, leader, 0, 0, replicas, isr, List.of(), List.of(), List.of(), leader);
    }

    /** Returns a copy with the next partition epoch and the given ISR and eligible leader replicas. */
    public PartitionRegistration withIsr(List<Integer> newIsr, List<Integer> newEligible) {
        return new PartitionRegistration(
                id,
                leader,
                leaderEpoch,
                partitionEpoch + 1,
                replicas,
                newIsr,
                newEligible,
                target,
                original,
                lastLeader);
    }

    /** Returns a copy with the next leader epoch and the given leader. */
    public PartitionRegistration withLeader(int newLeader, List<Integer> newIsr, List<Integer> newEligible) {
        return new PartitionRegistration(
                id,
                newLeader,
                leaderEpoch + 1,
                partitionEpoch + 1,
                replicas,
                newIsr,
                newEligible,
                target,
                original,
                newLeader == NO_LEADER ? lastLeader : newLeader);
    }

    /** Returns a copy with the given replicas and no ongoing reassignment. */
    public PartitionRegistration withReplicas(List<Integer> newReplicas) {
        return withAssignment(newReplicas, List.of(), List.of());
    }

    /**
     * Returns a copy with an ongoing reassignment. If one is already ongoing, its original replicas are kept.
     *
     * @param all the old and new replicas
     */
    public PartitionRegistration withReassignment(List<Integer> all, List<Integer> newTarget) {
        return withAssignment(all, newTarget, target.isEmpty() ? replicas : original);
    }

    private PartitionRegistration withAssignment(
            List<Integer> newReplicas, List<Integer> newTarget, List<Integer> newOriginal) {
        return new PartitionRegistration(
                id,
                leader,
                leaderEpoch,
                partitionEpoch + 1,
                newReplicas,
                isr,
                eligible,
                newTarget,
                newOriginal,
                lastLeader);
    }
}
