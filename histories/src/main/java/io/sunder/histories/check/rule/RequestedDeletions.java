package io.sunder.histories.check.rule;

/**
 * Rules on records that a DeleteRecords request (KIP-107) may have removed. The request moves the log start offset to
 * the requested offset and no further. It may take effect at any time after its fault began, even if it timed out.
 *
 * <p>See {@code docs/explanation/contract/cleanup.md#a-request-deletes-only-below-its-offset} for a timeline.
 */
final class RequestedDeletions {
    private final PartitionEvidence partition;

    RequestedDeletions(PartitionEvidence partition) {
        this.partition = partition;
    }

    /**
     * Rules on the deletion of an offset by an event. A completed request does not cover what is sent to its offsets
     * after a truncation.
     */
    Ruling ofOffset(long offset, long sendEvent, long deadlineEvent) {
        long before =
                partition.history().faults().deletedBefore(partition.index().name(), sendEvent, deadlineEvent);
        return offset < before
                ? Ruling.permitted("delete-records: the records before offset " + before + " were deleted on request")
                : Ruling.FORBIDDEN;
    }
}
