package io.sunder.histories.check.timeline;

import java.util.List;

/**
 * The metadata of a partition.
 *
 * @param leader the leader's node id, or {@link #NO_LEADER}
 * @param epoch the leader epoch, or -1 if the broker has none
 * @param isr the in-sync replicas
 * @param elr the eligible leader replicas (KIP-966); empty if the source does not report them
 */
public record ObservedState(int leader, int epoch, List<Integer> isr, List<Integer> elr) {
    /** The leader of a partition that has none, or whose leader is unknown. */
    public static final int NO_LEADER = -1;

    public ObservedState {
        isr = isr.stream().sorted().toList();
        elr = elr.stream().sorted().toList();
    }

    public boolean hasLeader() {
        return leader >= 0;
    }
}
