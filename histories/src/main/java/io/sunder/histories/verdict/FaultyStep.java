package io.sunder.histories.verdict;

import java.util.List;
import java.util.Optional;

/**
 * The place in the protocol trace at which an invariant was broken, or at which an application lost or duplicated a
 * result.
 *
 * @param sequence the sequence number of the message or metadata change that shows the faulty step
 * @param timeNanos the time of that message, in nanoseconds since the start of the history
 * @param messages the sequence numbers of all messages that prove the anomaly, ascending; includes {@code sequence}
 * @param mechanism how the step came about, if the trace shows one of the known ways
 */
public record FaultyStep(long sequence, long timeNanos, List<Long> messages, Optional<Mechanism> mechanism) {
    /** The causes that distinguish known bugs from new ones. */
    public enum Mechanism {
        /** A leader relied on a fetch from one of its earlier epochs, although another broker had led in between. */
        MISSED_EPOCH,
        /** A replica truncated as a response had told it to in an epoch before the records were committed. */
        STALE_DIVERGENCE,
        /** A coordinator acknowledged a write that its followers lacked, after it had itself become a follower. */
        ACKNOWLEDGED_AS_FOLLOWER,
        /** The ISR's fetches allowed a higher end offset than the response had, and every later request found it. */
        HIGH_WATERMARK_CAUGHT_UP,
        /** The leader's high watermark was still behind at the response with a low end offset, or after it. */
        HIGH_WATERMARK_STILL_BEHIND,
        /** An instance committed the offset of an input, and ended before it had produced or stored the result. */
        COMMIT_BEFORE_RESULT,
        /** An instance committed the offset of an input and kept running, but never produced or stored the result. */
        RESULT_DROPPED,
        /** An instance ended while it handled an input, and the next one committed that input without a result. */
        SKIPPED_AFTER_RESTART,
        /** An instance committed the offset of an input, although a write of its results failed or got no response. */
        RESULT_WRITE_FAILED,
        /** An instance committed the offset of an input, although it sent its results with acks=0. */
        RESULT_UNACKNOWLEDGED,
        /** A write of results was acknowledged with acks=1, and then truncated. */
        RESULT_TRUNCATED,
        /** A write of results was acknowledged with acks=all, and the cluster lost it. */
        RESULT_LOST_BY_BROKER,
        /** An instance committed the offset of an input that it had not fetched. */
        INPUT_SKIPPED,
        /** An instance was interrupted between a result and the commit of its input, which was then processed again. */
        RESULT_BEFORE_COMMIT,
        /** A coordinator acknowledged a commit, and later returned a lower offset. */
        COMMIT_NOT_RETURNED,
        /** An instance fetched an input again without resuming from a committed offset of the same group. */
        INPUT_FETCHED_AGAIN,
        /** An instance without idempotence sent a result again that a broker had appended. */
        RETRY_WITHOUT_IDEMPOTENCE,
        /** An instance fetched the input of an aborted transaction with read_uncommitted. */
        ABORTED_INPUT_READ
    }

    /** Creates a step without a known mechanism. */
    public FaultyStep(long sequence, long timeNanos, List<Long> messages) {
        this(sequence, timeNanos, messages, Optional.empty());
    }

    public FaultyStep {
        messages = messages.stream().distinct().sorted().toList();
        if (!messages.contains(sequence)) {
            throw new IllegalArgumentException("message " + sequence + " is not among the messages " + messages);
        }
    }
}
