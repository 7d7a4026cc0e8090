package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets that a partition has received during a test, and those that a consumer of committed records can read.
 *
 * @param firstOffset the end offset before the test
 * @param logEndOffset the end of the longest replica, which includes every acknowledged record that still exists
 */
record PartitionOffsets(
        TopicPartition partition,
        long firstOffset,
        long logStartOffset,
        long lastStableOffset,
        long highWatermark,
        long logEndOffset) {

    /** Returns a copy that ends no later than earlier offsets, so that records produced since then are not awaited. */
    PartitionOffsets upTo(PartitionOffsets earlier) {
        long end = Math.min(logEndOffset, earlier.logEndOffset);
        return new PartitionOffsets(
                partition, firstOffset, logStartOffset, lastStableOffset, Math.min(highWatermark, end), end);
    }

    /** Returns why a read would miss some of the records; empty if it would not. */
    Optional<Criterion> unreadable() {
        if (logStartOffset > firstOffset) {
            return untested(firstOffset, logStartOffset, "were deleted, so they cannot be compared");
        } else if (lastStableOffset < highWatermark) {
            return untested(lastStableOffset, logEndOffset, "cannot be read, because a transaction is still open");
        } else if (highWatermark < logEndOffset) {
            return untested(highWatermark, logEndOffset, "cannot be read, because they are not replicated yet");
        }
        return Optional.empty();
    }

    private Optional<Criterion> untested(long from, long to, String why) {
        return Optional.of(new Criterion.Untested("offsets " + from + "-" + (to - 1) + " of " + partition + " " + why));
    }
}
