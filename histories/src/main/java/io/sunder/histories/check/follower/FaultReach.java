package io.sunder.histories.check.follower;

import io.sunder.histories.check.follower.CatchUp.Hindrance;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.Set;

/** Says which faults concern a follower, given the other replicas of its partition and its last leader. */
record FaultReach(int follower, int leader, Set<Integer> replicas, Set<Integer> controllers) {
    /** Returns whether a fault is one of the follower, or of its links to other replicas. */
    boolean isOwn(RecordedFault fault) {
        // Some faults on links record no effect, because they excuse nothing.
        return fault.effects().disturbs(follower, replicas)
                || replicas.stream().anyMatch(peer -> fault.targets().contains(follower + ">" + peer));
    }

    Hindrance hindrance(RecordedFault fault) {
        FaultEffects effects = fault.effects();
        if (effects.on(follower, Effect.CONTROLLER_PARTITION)
                || effects.on(leader, Effect.CONTROLLER_PARTITION)
                || controllers.stream().anyMatch(id -> effects.on(id, Effect.values()))) {
            return Hindrance.DECISIVE;
        }
        return isOwn(fault) || effects.disturbs(leader, Set.of(follower)) ? Hindrance.POSSIBLE : Hindrance.NONE;
    }
}
