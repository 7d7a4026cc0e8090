package io.sunder.histories.check.rule;

/**
 * Rules on records that a DeleteRecords request (KIP-107) may have removed. The request moves the log start offset to
 * the requested offset and no further. It may take effect at any time after its fault began, even if it timed out.
 */
final class RequestedDeletions {
    private final PartitionEvidence partition;

    RequestedDeletions(PartitionEvidence partition) {
        this.partition = partition;
    }

    /** Rules on an offset that the log no longer has at the given event. An unknown offset may be any. */
    Ruling ofOffset(long offset, long detectedEvent) {
        long before = partition
                .history()
                .faults()
                .deletedBefore(partition.index().name(), partition.deletedBy(detectedEvent));
        return before > 0 && offset < before
                ? Ruling.permitted("delete-records: the records before offset " + before + " were deleted on request")
                : Ruling.FORBIDDEN;
    }
}
