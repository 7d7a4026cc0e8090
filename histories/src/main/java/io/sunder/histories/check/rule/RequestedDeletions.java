package io.sunder.histories.check.rule;

import io.sunder.histories.check.rule.Excuse.InjectedFault;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.read.Event;

/**
 * Rules on records that a DeleteRecords request (KIP-107) may have removed. The request moves the log start offset to
 * the requested offset and no further. It may take effect at any time after its fault began, even if it timed out.
 *
 * <p>See {@code docs/contributing/contract/cleanup.md#a-request-deletes-only-below-its-offset} for a timeline.
 */
public final class RequestedDeletions {
    private final PartitionEvidence partition;

    RequestedDeletions(PartitionEvidence partition) {
        this.partition = partition;
    }

    /**
     * Rules on the deletion of an offset by an event. A completed request does not cover what is sent to its offsets
     * after a truncation.
     */
    Ruling ofOffset(long offset, long sendEvent, long deadlineEvent) {
        String name = partition.index().name();
        return partition
                .history()
                .faults()
                .deletion(name, sendEvent, deadlineEvent)
                .filter(fault -> offset < fault.effects().deletedBefore(name))
                .map(fault -> Ruling.permitted(new InjectedFault(
                        fault,
                        "the records before offset " + fault.effects().deletedBefore(name)
                                + " were deleted on request")))
                .orElse(Ruling.FORBIDDEN);
    }

    /** Rules on the deletion of a record, or of its topic, at any time. */
    public static Ruling ofRecord(PartitionEvidence partition, int row) {
        long offset = partition.records().offset(row);
        return ofTopic(partition, EventIndex.NEVER, "the topic was deleted on request")
                .or(() -> offset == Event.UNKNOWN_OFFSET
                        ? Ruling.FORBIDDEN
                        : new RequestedDeletions(partition)
                                .ofOffset(offset, partition.records().invoked(row), EventIndex.NEVER))
                .asNormal();
    }

    /**
     * Rules on something that the deletion of the topic explains, if a fault requested that before an event.
     *
     * @param effect what the deletion explains
     */
    public static Ruling ofTopic(PartitionEvidence partition, long event, String effect) {
        return partition
                .history()
                .faults()
                .topicDeletion(partition.index().name())
                .filter(fault -> fault.beginIndex() < event)
                .map(fault -> Ruling.permitted(new InjectedFault(fault, effect)))
                .orElse(Ruling.FORBIDDEN);
    }

    /**
     * Rules on a group that has lost its state in the topic between two events. A new topic id is only the broker's
     * word, so it permits nothing without a fault that requested the deletion.
     */
    static Ruling ofGroupState(PartitionEvidence partition, long storedEvent, long detectedEvent) {
        return ofTopic(partition, detectedEvent, "the coordinator removes the offsets of a deleted topic")
                .asNormal()
                .or(() -> partition.timeline().mayHaveBeenRecreated(storedEvent, detectedEvent)
                        ? Ruling.undecided(partition.index().name()
                                + " has a new topic id, but the history has no request to delete the topic")
                        : Ruling.FORBIDDEN);
    }
}
