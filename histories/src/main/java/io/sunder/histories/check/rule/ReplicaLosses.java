package io.sunder.histories.check.rule;

import io.sunder.histories.check.rule.Excuse.LeaderChange;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.read.Event;

/**
 * Rules on a single replica that lacks committed data, or differs from the current log, after an election. Replicas
 * learn of an election at different times, so one may keep a discarded log until it rejoins the ISR.
 *
 * <p>See {@code docs/contributing/contract/replicas.md#an-outdated-replica-may-differ-until-it-rejoins} for a timeline.
 */
public final class ReplicaLosses {
    private final PartitionEvidence partition;
    private final Truncations truncations;
    private final Losses losses;

    ReplicaLosses(PartitionEvidence partition, Truncations truncations, Losses losses) {
        this.partition = partition;
        this.truncations = truncations;
        this.losses = losses;
    }

    /** Rules on a record that a replica had below its high watermark at {@code observedEvent}, and has lost since. */
    public Ruling ofReplicaRecord(int row, long observedEvent, long detectedEvent) {
        return Ruling.anyOf(truncations.lossy().stream()
                .filter(truncation -> losses.mayRemove(truncation, row, detectedEvent))
                .map(truncation -> truncation.removalOf(Math.min(observedEvent, partition.committedEvent(row)))));
    }

    /**
     * Rules on a replica that lacks committed data after its own election, but may not have learned of that yet. The
     * controller puts it into the ISR at once, while it goes on fetching from the previous leader. So the data may
     * still reach it, and survive the election.
     *
     * @param committedEvent index of the first event that shows the data committed
     * @param requestEvent index of the request for the replica's log end offset
     */
    public Ruling ofElectedReplica(int replica, long committedEvent, long requestEvent) {
        return Ruling.anyOf(truncations.lossy().stream()
                .filter(truncation -> truncation.election().to() == replica
                        && truncation.election().observedEvent() <= requestEvent
                        && requestEvent <= partition.timeline().learnedBy(replica, truncation.election()))
                .map(truncation -> truncation.removalOf(committedEvent)));
    }

    /**
     * Rules on a replica whose committed data differs from the current log at an offset. It may keep what a lossy
     * election removed, but only until it is in the ISR again (KIP-279).
     *
     * @param requestEvent index of the request that returned the replica's data
     * @param detectedEvent index of the event that shows the difference
     */
    public Ruling ofOutdatedReplica(int replica, long offset, long requestEvent, long detectedEvent) {
        return Ruling.anyOf(truncations.lossy().stream()
                .filter(truncation -> truncation.covers(offset, EventIndex.NONE, detectedEvent))
                .filter(truncation -> partition
                        .timeline()
                        .since(truncation.election())
                        .noneMatch(phase -> phase.observedEvent() < requestEvent && phase.hasInIsr(replica)))
                .map(Truncation::committed));
    }

    /**
     * Rules on a follower whose high watermark fell. A follower adopts the high watermark of its leader, and that of a
     * new leader may lag behind its predecessor's. The higher value must then be the predecessor's.
     */
    public Ruling ofLaggingHighWatermark(
            int replica, long previousHighWatermark, long previousEvent, long detectedEvent) {
        long writtenAfterEvent = losses.sentBelow(previousHighWatermark, previousEvent);
        return Ruling.anyOf(truncations.all().stream()
                .filter(truncation -> truncation.covers(Event.UNKNOWN_OFFSET, writtenAfterEvent, detectedEvent))
                .map(Truncation::election)
                .filter(election -> election.to() != replica || election.afterMissedEpochs())
                .map(election -> election.wasObserved()
                        ? Ruling.permitted(new LeaderChange(
                                election, "a follower adopts the new leader's high watermark, which may lag"))
                        : unobservedLeader()));
    }

    private Ruling unobservedLeader() {
        return partition.contract().replicationFactor() == 1
                ? Ruling.FORBIDDEN
                : Ruling.undecided("a new leader's high watermark may lag, and the history does not record who led "
                        + partition.timeline().name());
    }
}
