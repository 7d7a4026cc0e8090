package io.sunder.broker.replica;

import io.sunder.broker.replica.LeaderEpochs.EpochEnd;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * The log of one replica, with the leader epochs that it keeps beside the records. Epochs follow the records: an append
 * notes the epoch of its batches, a truncation drops the epochs that begin at the new end or behind it.
 */
public interface ReplicaLog {
    /** Offset of the first record that is still there. */
    long startOffset();

    /** The log end offset (LEO): the offset of the next record. */
    long endOffset();

    /** The last stable offset (LSO): where the first transaction begins whose end is not committed; at most the high watermark. */
    default long lastStableOffset(long highWatermark) {
        return highWatermark;
    }

    /** Where the segment that is written now begins: all segments before it were rolled. */
    long activeSegmentStart();

    /** Appends a producer's batch: gives it offsets from the log's end on and the epoch. Throws Kafka's API exceptions. */
    Appended appendAsLeader(LogSlice batch, int leaderEpoch);

    /** Appends what a leader sent, offsets and epochs unchanged. */
    void appendAsFollower(LogSlice batches);

    /**
     * Reads whole batches.
     *
     * @param fromOffset the first batch is the one that holds it
     * @param maxBytes at most so many bytes
     * @param upperBound batches below this offset only
     * @param atLeastOneBatch gives the first batch even when it is larger
     */
    LogSlice read(long fromOffset, int maxBytes, long upperBound, boolean atLeastOneBatch);

    /**
     * Removes everything from the offset on; a batch that holds it goes whole. Epochs that begin at the new end or behind
     * it go too, also when no record does (KAFKA-10706).
     */
    void truncateTo(long offset);

    /** Removes everything, and begins anew at the offset. */
    void truncateFullyAndStartAt(long offset);

    /** Gives up what lies before the offset, at most up to the high watermark. */
    void advanceStartOffset(long offset, long highWatermark);

    /** Notes that an epoch begins at an offset (KAFKA-7415: also when no record follows). Durable on return. */
    void assignEpoch(int epoch, long startOffset);

    /** The log's epochs, to be read only. */
    LeaderEpochs epochs();

    /** Where an epoch ends in this log, see {@link LeaderEpochs#endOf}. */
    default EpochEnd endOfEpoch(int epoch) {
        return epochs().endOf(epoch, endOffset());
    }

    /**
     * Outcome of a leader's append.
     *
     * @param baseOffset offset of the batch's first record
     * @param lastOffset offset of the batch's last record
     * @param timeMs the time that the log gave the records; -1 if they keep the producer's
     * @param duplicate whether an idempotent producer had sent the batch before: nothing was appended, and the offsets are
     *     those of the first time
     */
    record Appended(long baseOffset, long lastOffset, long timeMs, boolean duplicate) {}

    /** The logs of one broker. */
    interface ReplicaLogs {
        /** The log of a partition, created empty if there is none. */
        ReplicaLog open(TopicPartition partition);

        /** The high watermark that was checkpointed before the broker stopped; 0 if there is none. */
        long checkpointedHighWatermark(TopicPartition partition);

        /** Removes the log. */
        void delete(TopicPartition partition);
    }

    /** A run of whole record batches. The core never looks inside: the server's are Kafka's bytes, the simulation's are lists. */
    public interface LogSlice {
        /** Nothing. */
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

        /** Size of all batches. */
        int sizeInBytes();

        /**
         * The batches in order, as their headers tell. Only a follower asks, to validate what it received; throws
         * {@link org.apache.kafka.common.errors.CorruptRecordException} when a batch is damaged.
         */
        List<Span> spans();

        /**
         * One batch.
         *
         * @param baseOffset offset of its first record
         * @param lastOffset offset of its last record
         * @param leaderEpoch the epoch in which a leader wrote it
         */
        record Span(long baseOffset, long lastOffset, int leaderEpoch) {}
    }
}
