package io.sunder.broker.replica;

import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * The log of one replica, with its leader epoch cache. An append records the epochs of its batches, and a truncation
 * removes the epochs that start at or after the new log end offset.
 */
public interface ReplicaLog {
    /** Returns the log start offset. */
    long startOffset();

    /** Returns the log end offset (LEO): the offset of the next record. */
    long endOffset();

    /** Returns the base offset of the active segment. */
    long activeSegmentStart();

    /** Appends a producer's batch, assigning its offsets and leader epoch. Throws Kafka API exceptions. */
    Appended appendAsLeader(LogSlice batch, int leaderEpoch);

    /** Appends batches fetched from the leader, keeping their offsets and epochs. */
    void appendAsFollower(LogSlice batches);

    /**
     * Reads complete batches.
     *
     * @param fromOffset an offset in the first batch to read
     * @param upperBound only batches below this offset are read
     * @param atLeastOneBatch whether to return the first batch even if it exceeds {@code maxBytes}
     */
    LogSlice read(long fromOffset, int maxBytes, long upperBound, boolean atLeastOneBatch);

    /**
     * Removes all records from the offset onwards, including the entire batch that contains it. Also removes the epochs
     * that start at or after the new log end offset, even if no record is removed (KAFKA-10706).
     */
    void truncateTo(long offset);

    /** Removes all records and restarts the log at the given offset. */
    void truncateFullyAndStartAt(long offset);

    /** Advances the log start offset to the given offset, but not beyond the high watermark. */
    void advanceStartOffset(long offset, long highWatermark);

    /** Durably records the start offset of an epoch, even if no record follows (KAFKA-7415). */
    void assignEpoch(int epoch, long startOffset);

    /** Returns the leader epoch cache. Callers must not modify it. */
    LeaderEpochs epochs();

    /** Returns the end offset of an epoch in this log. See {@link LeaderEpochs#endOffsetFor}. */
    default EpochEnd endOfEpoch(int epoch) {
        return epochs().endOffsetFor(epoch, endOffset());
    }

    /**
     * The result of a leader append.
     *
     * @param timeMs the log append time; -1 if the records keep the producer's timestamps
     * @param duplicate whether the batch is a retry by an idempotent producer. If so, nothing was appended and the
     *     offsets are those of the original batch
     */
    record Appended(long baseOffset, long lastOffset, long timeMs, boolean duplicate) {}

    /** The logs of one broker. */
    interface ReplicaLogs {
        /** Returns the log of a partition, creating it if necessary. */
        ReplicaLog open(TopicPartition partition);

        /** Returns the high watermark that was checkpointed before the broker stopped, or 0 if there is none. */
        long checkpointedHighWatermark(TopicPartition partition);

        /** Deletes the log of a partition. */
        void delete(TopicPartition partition);
    }

    /** A sequence of complete record batches, opaque to the core: bytes in the server, lists in the simulation. */
    public interface LogSlice {
        /** The slice with no batches. */
        LogSlice EMPTY = new LogSlice() {
            @Override
            public int sizeInBytes() {
                return 0;
            }

            @Override
            public List<Span> spans() {
                return List.of();
            }
        };

        /** Returns the total size of the batches. */
        int sizeInBytes();

        /**
         * Returns the offsets and epoch of each batch, in order. Followers use them to validate fetched data. Throws
         * {@link org.apache.kafka.common.errors.CorruptRecordException} if a batch is corrupt.
         */
        List<Span> spans();

        /** The first and last offset of a batch, and the leader epoch in which it was written. */
        record Span(long baseOffset, long lastOffset, int leaderEpoch) {}
    }
}
