package io.sunder.histories.check.timeline;

import java.util.List;

/**
 * A replica becomes the leader of a partition. All other replicas then truncate their logs to match it (KIP-101).
 *
 * @param from the previous leader, or {@link ObservedState#NO_LEADER} if it is unknown
 * @param to the new leader, which may be the previous one, or {@link ObservedState#NO_LEADER} if it is unknown
 * @param earliestEvent all events below this index preceded the new leader's first action
 * @param observedEvent index of the event that reported the election. If the history only leaves room for one, it is
 *     the index of the next report, or {@link EventIndex#NEVER}
 * @param nanos the time that texts and charts give for it; see {@link Phase#beganNanos}
 * @param isrBefore the last ISR before the election that was not empty
 * @param elrBefore the eligible leader replicas before the election, if they were observed
 * @param after the first state after the election
 * @param afterOffline whether the partition was observed without a leader before the election
 * @param afterMissedEpochs whether epochs were not observed, so that there may have been other leaders in between
 * @param mayHaveFallenBehind whether a new leader may have left the ISR before its election, unobserved
 * @param isrMayHaveShrunk whether the previous leader may have become the only member of the ISR, unobserved
 */
public record Election(
        int from,
        int to,
        long earliestEvent,
        long observedEvent,
        long nanos,
        List<Integer> isrBefore,
        List<Integer> elrBefore,
        ObservedState after,
        boolean afterOffline,
        boolean afterMissedEpochs,
        boolean mayHaveFallenBehind,
        boolean isrMayHaveShrunk) {
    /** Returns any number of elections that may have taken place between two events, without being observed. */
    static Election unobserved(long earliestEvent, long latestEvent) {
        int unknown = ObservedState.NO_LEADER;
        ObservedState after = new ObservedState(unknown, -1, List.of(), List.of());
        return new Election(
                unknown, unknown, earliestEvent, latestEvent, 0, List.of(), List.of(), after, false, true, true, true);
    }

    public boolean wasObserved() {
        return to != ObservedState.NO_LEADER;
    }

    /** Returns whether another replica than the previous leader may have led. */
    public boolean changesLeader() {
        return from != to || afterMissedEpochs;
    }

    /** Returns whether the new leader was observed to be neither in the ISR nor an eligible leader replica. */
    public boolean unclean() {
        // The last member leaves the ISR for the eligible leader replicas, and loses that place too if it crashed.
        boolean inIsr = isrBefore.contains(to) && !(afterOffline && !elrBefore.isEmpty());
        return !isrBefore.isEmpty() && !inIsr && !elrBefore.contains(to);
    }

    /** Describes an observed election, for example {@code leader 1 changed to 2 at 12.400 s}. */
    public String describe() {
        String leaders = "leader " + from + " changed to " + to;
        if (from == to) {
            leaders = afterMissedEpochs
                    ? "leader " + to + " was elected again after unobserved epochs"
                    : "leader " + to + " was elected again";
        }
        String outside = isrBefore.contains(to)
                ? " (outside the eligible leader replicas " + elrBefore + ")"
                : " (outside the ISR " + isrBefore + ")";
        return leaders + (unclean() ? outside : "") + " at " + EventTimes.seconds(nanos);
    }
}
