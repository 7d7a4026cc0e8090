package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.GroupProgress.RedeliveryAfterAck;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.FaultEffects.Effect;

/**
 * Rules on the deliveries of a share group (KIP-932). An acknowledgement is replicated before the broker responds. The
 * lock of an acquired record is not: it ends with the member's connection, and with the leader epoch.
 */
public final class ShareDeliveries {
    private final PartitionEvidence partition;
    private final DeposedLeaders deposed;

    ShareDeliveries(PartitionEvidence partition, DeposedLeaders deposed) {
        this.partition = partition;
        this.deposed = deposed;
    }

    /** Rules on a record that a poll returned after its acknowledgement. The member may have fetched it long before. */
    public Ruling redelivery(RedeliveryAfterAck record) {
        long acknowledged = record.acknowledged();
        long fetchedAfter = record.fetchedAfter();
        if (partition.timeline().mayHaveBeenRecreated(acknowledged, record.event())) {
            return Ruling.permitted("the topic was deleted and recreated, so its old offsets are obsolete");
        }
        return InternalTopic.shareGroupState(partition)
                .loss(acknowledged, acknowledged, record.event())
                .or(() -> Ruling.permittedIf(
                        disturbedFetches(Math.min(fetchedAfter, acknowledged), Math.max(fetchedAfter, acknowledged)),
                        "a fault may have delayed the fetch response until its lock had ended"))
                .or(() -> Ruling.anyOf(partition.timeline().elections().stream()
                        .filter(election -> election.earliestEvent() <= acknowledged
                                && deposed.steppedDownBy(election) > fetchedAfter)
                        .map(election -> DeposedLeaders.ofEarlierLeader(
                                partition,
                                election,
                                acknowledged,
                                "the member may have acquired the record from an earlier leader"))));
    }

    /** Rules on a record that the group has passed without delivering it, between its send and a later event. */
    public Ruling archiving(long sentEvent, long detectedEvent) {
        return Ruling.permittedIf(
                partition.contract().assignment() == Assignment.SHARE && disturbedFetches(sentEvent, detectedEvent),
                "fetch responses may have been lost until the record reached the delivery count limit");
    }

    private boolean disturbedFetches(long fromEvent, long toEvent) {
        return partition.history().faults().all().stream()
                .filter(fault -> fault.overlaps(fromEvent, toEvent))
                .anyMatch(fault ->
                        fault.effects().partitionsClients() || fault.effects().any(Effect.PAUSE, Effect.SLOWDOWN));
    }
}
