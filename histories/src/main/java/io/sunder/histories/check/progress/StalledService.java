package io.sunder.histories.check.progress;

import io.sunder.histories.check.timeline.EventTimes;
import io.sunder.histories.verdict.Extent;
import java.util.Optional;

/**
 * Something that kept trying after the last heal, and never advanced again.
 *
 * @param partition the id of the affected partition
 * @param description a sentence such as {@code consumer 4 received nothing from orders-0}
 * @param error the most frequent error of the attempts
 * @param firstEvent index of the completion of the first unsuccessful attempt
 * @param lastEvent index of the completion of the last one
 * @param nanos the length of the stall
 * @param evidence what the history shows about its cause
 * @param ofGroup whether a group stalled, rather than a single client or a partition
 * @param duringOutage whether the stall lasted until the heal of an outage, rather than to the end of the run
 */
public record StalledService(
        int partition,
        String description,
        Optional<String> error,
        long firstEvent,
        long lastEvent,
        long nanos,
        Evidence evidence,
        boolean ofGroup,
        boolean duringOutage) {
    /** What a history shows about the cause of a stall. */
    public enum Evidence {
        /** The timeouts and backoffs could explain a stall of this length. */
        WITHIN_LIMIT,
        /** The stall exceeds the limit, but the machine or something that is not recorded may have caused it. */
        UNATTRIBUTED,
        /** A leader missed its heartbeats during the stall, although there was no fault. */
        LEADER_FENCED,
        /** The stall exceeds the limit, and other clients or partitions were served during it. */
        PEERS_SERVED
    }

    /** Returns whether the stall is a violation. */
    public boolean isViolation() {
        return evidence == Evidence.PEERS_SERVED;
    }

    /** Returns a copy that is not a violation. */
    public StalledService unattributed() {
        return isViolation()
                ? new StalledService(
                        partition,
                        description,
                        error,
                        firstEvent,
                        lastEvent,
                        nanos,
                        Evidence.UNATTRIBUTED,
                        ofGroup,
                        duringOutage)
                : this;
    }

    /** Returns a copy for a stall during which a leader was fenced. It is not a violation. */
    public StalledService withFencedLeader() {
        return new StalledService(
                partition,
                description,
                error,
                firstEvent,
                lastEvent,
                nanos,
                Evidence.LEADER_FENCED,
                ofGroup,
                duringOutage);
    }

    StalledService asStallOfGroup() {
        return new StalledService(
                partition, description, error, firstEvent, lastEvent, nanos, evidence, true, duringOutage);
    }

    StalledService asStallDuringOutage() {
        return new StalledService(partition, description, error, firstEvent, lastEvent, nanos, evidence, ofGroup, true);
    }

    /** Returns the description, the times, the evidence and the error as one sentence. */
    public String describe(EventTimes times) {
        long end = times.time(lastEvent);
        return description + " between " + Extent.seconds(end - nanos) + " and " + Extent.seconds(end)
                + (duringOutage ? ", in an outage" : ", without a fault")
                + switch (evidence) {
                    case WITHIN_LIMIT -> "; a timeout may explain that";
                    case UNATTRIBUTED -> "; the history does not show that the cluster or the client is the cause";
                    case LEADER_FENCED -> "; leaders missed their heartbeats meanwhile, as on an overloaded machine";
                    case PEERS_SERVED -> ", while other requests were served";
                }
                + error.map(name -> "; the most frequent error was " + name).orElse("");
    }
}
