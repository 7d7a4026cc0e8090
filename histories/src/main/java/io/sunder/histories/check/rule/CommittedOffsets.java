package io.sunder.histories.check.rule;

import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.timeline.EventIndex;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Rules on a group's committed offset that is no longer in effect. Commits are records of the offsets topic.
 *
 * <p>See {@code docs/contributing/contract/consumers.md#a-commit-is-lost-only-like-a-record} for a timeline.
 *
 * <p>See {@code docs/contributing/contract/consumers.md#committed-offsets-expire} for a timeline.
 */
public final class CommittedOffsets {
    private final PartitionEvidence partition;

    CommittedOffsets(PartitionEvidence partition) {
        this.partition = partition;
    }

    /**
     * Rules on the loss of a commit. If several partitions of the offsets topic were observed, the group may use any.
     *
     * @param writtenEvent index of an event before its record was written
     * @param committedEvent index of the commit's acknowledgement
     * @param detectedEvent index of the event that reveals the loss
     */
    public Ruling loss(long writtenEvent, long committedEvent, long detectedEvent) {
        return Ruling.anyOf(losses(writtenEvent, committedEvent, detectedEvent));
    }

    /** Returns a ruling for each event that can have lost a commit; see {@link #loss}. */
    public Stream<Ruling> losses(long writtenEvent, long committedEvent, long detectedEvent) {
        return Stream.concat(
                Stream.of(RequestedDeletions.ofGroupState(partition, committedEvent, detectedEvent)),
                InternalTopic.consumerOffsets(partition).losses(writtenEvent, committedEvent, detectedEvent));
    }

    /**
     * Rules on a group that has no committed offset any more. The coordinator expires the offsets of an empty group.
     */
    public Ruling expiry(long committedEvent, long detectedEvent) {
        long retentionMs = partition.contract().lifetimes().committedOffsetMs();
        return Ruling.permittedIf(
                        new Ages(partition.history()).mayReach(retentionMs, committedEvent, detectedEvent),
                        new Setting(
                                "offsets.retention.minutes",
                                TimeUnit.MILLISECONDS.toMinutes(retentionMs),
                                "the group's offsets may have expired"))
                .asNormal();
    }

    /** Rules on a response that lacks an acknowledged commit. A coordinator reads its own state, without a lease. */
    public Ruling staleResponse(long committedEvent, long requestEvent) {
        return InternalTopic.consumerOffsets(partition).staleRead(committedEvent, requestEvent);
    }

    /** Rules on the loss of the marker of a transaction that has committed offsets, or of that transaction's state. */
    public Ruling lossOfMarker(long detectedEvent) {
        return InternalTopic.consumerOffsets(partition)
                .loss(EventIndex.NONE, detectedEvent, detectedEvent)
                .or(() ->
                        InternalTopic.transactionState(partition).loss(EventIndex.NONE, detectedEvent, detectedEvent));
    }
}
