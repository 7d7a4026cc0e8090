package io.sunder.histories.check.timeline;

import java.util.List;
import java.util.Optional;

/**
 * Consecutive reports of one partition state from the same source.
 *
 * @param reporters the brokers that reported the state, if the history names them
 * @param topicId the topic id, or an empty string
 * @param event index of the first report
 * @param timeNanos time of the first report
 * @param asOfEvent the source still had this state after all events below this index
 * @param gap the replicas that may have left the ISR since the previous report
 */
record Observation(
        ObservedState state,
        Optional<List<Integer>> reporters,
        String topicId,
        long event,
        long timeNanos,
        long asOfEvent,
        Authority authority,
        IsrGap gap) {
    /** What a report proves about its state. Each constant proves all that the previous one does. */
    enum Authority {
        /** A broker's metadata had the state, which may have been replaced long before. */
        CACHE,
        /** The state was the latest that the controller had committed. */
        CONTROLLER,
        /** The leader had also applied it. */
        LEADER
    }

    /**
     * Returns the brokers that had the state. A report that names none describes the cluster as its leader knows it.
     */
    List<Integer> knownTo() {
        return reporters.orElse(List.of(state.leader()));
    }

    boolean isRepeatedBy(Observation next) {
        return (next.gap.isEmpty() || (next.authority == Authority.CACHE && gap.all()))
                && state.equals(next.state)
                && reporters.equals(next.reporters)
                && topicId.equals(next.topicId);
    }

    Observation confirmedAsOf(long laterEvent) {
        return new Observation(
                state, reporters, topicId, event, timeNanos, Math.max(asOfEvent, laterEvent), authority, gap);
    }
}
