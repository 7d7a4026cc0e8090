package io.sunder.histories.check.invariant;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides when a partition has recovered from a violation: every replica that can be elected has all that the present
 * leader has committed, and no follower is still told to truncate. The violation can then cause no other one.
 */
final class PartitionRecovery {
    private final TracedPartition partition;
    /** The leader epoch of each follower's last accepted fetch since the violation, if it lacked nothing committed. */
    private final Map<Integer, Integer> caughtUp = new HashMap<>();
    /** The followers whose logs did not match the leader's at their last fetch. */
    private final Set<Integer> mismatched = new HashSet<>();

    PartitionRecovery(TracedPartition partition) {
        this.partition = partition;
    }

    /** Forgets what the followers had before a violation. */
    void onViolation() {
        caughtUp.clear();
    }

    /** Records a response that tells a follower to truncate its log, or to start a new one. */
    void onMismatch(int follower) {
        caughtUp.remove(follower);
        mismatched.add(follower);
    }

    /** Records the latest fetch of a follower, which the leader has served. */
    void onAccepted(int follower, LeaderTenure leadership, FetchApi.Position position) {
        mismatched.remove(follower);
        if (position.fetchOffset() >= leadership.committed().offset()) {
            caughtUp.put(follower, position.currentLeaderEpoch());
        } else {
            caughtUp.remove(follower);
        }
    }

    boolean isComplete() {
        MetadataChange.Partition state = partition.logged();
        return state.partitionEpoch() == partition.partitionEpoch()
                && state.leader() >= 0
                && state.elr().isEmpty()
                && state.replicas().stream().noneMatch(mismatched::contains)
                && caughtUp.containsValue(state.leaderEpoch())
                && state.isr().stream()
                        .allMatch(member ->
                                member == state.leader() || caughtUp.getOrDefault(member, -1) == state.leaderEpoch());
    }
}
