package io.sunder.histories.check.timeline;

/**
 * A period in which a partition had one state. It began between {@code earliestEvent} and {@code observedEvent}.
 *
 * @param earliestEvent all events below this index preceded the phase
 * @param observedEvent index of the first event that reported the state
 * @param observedNanos time of that event
 * @param beganNanos the time of the earliest evidence of the phase: that event, or a line in the leader's log. Texts
 *     and charts date the phase by it
 * @param currentEvent index of the first report by the controller, or {@link EventIndex#NEVER}
 * @param appliedEvent index of the first event by which the leader had applied the state, or {@link EventIndex#NEVER}
 * @param confirmedEvent the phase lasted beyond all events below this index
 * @param afterMissedEpochs whether leader epochs before this phase were not observed
 * @param gap the replicas that may have left the ISR unobserved, between the previous phase and this one
 */
public record Phase(
        ObservedState state,
        long earliestEvent,
        long observedEvent,
        long observedNanos,
        long beganNanos,
        long currentEvent,
        long appliedEvent,
        long confirmedEvent,
        boolean afterMissedEpochs,
        IsrGap gap) {
    public boolean hasInIsr(int node) {
        return state.isr().contains(node);
    }

    /** Returns whether a node may have been outside the ISR unobserved, just before this phase. */
    public boolean mayHaveSkippedExit(int node) {
        return gap.includes(node);
    }

    /** Returns whether the controller reported the state. A broker's metadata may be out of date. */
    public boolean isCurrent() {
        return currentEvent != EventIndex.NEVER;
    }

    Phase beginningAt(long nanos) {
        return new Phase(
                state,
                earliestEvent,
                observedEvent,
                observedNanos,
                nanos,
                currentEvent,
                appliedEvent,
                confirmedEvent,
                afterMissedEpochs,
                gap);
    }

    /** Returns this phase, prolonged by a later one with the same state. */
    Phase prolongedBy(Phase later) {
        return new Phase(
                state,
                earliestEvent,
                observedEvent,
                observedNanos,
                beganNanos,
                Math.min(currentEvent, later.currentEvent),
                Math.min(appliedEvent, later.appliedEvent),
                Math.max(confirmedEvent, later.confirmedEvent),
                afterMissedEpochs,
                gap);
    }
}
