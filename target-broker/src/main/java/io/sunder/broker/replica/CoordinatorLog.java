package io.sunder.broker.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** The leader's view of one {@code __consumer_offsets} or {@code __transaction_state} partition in one leader epoch. */
public interface CoordinatorLog {
    /**
     * Appends one batch.
     *
     * @return a stage that completes on the coordinator's thread when the batch is committed. It fails with a Kafka API
     *     exception: before this method returns if the batch was rejected, or later if the outcome is unknown.
     */
    CompletionStage<Void> append(MemoryRecords batch);

    /** Appends non-transactional records as one batch. */
    default CompletionStage<Void> append(List<SimpleRecord> records) {
        return append(MemoryRecords.withRecords(Compression.NONE, records.toArray(SimpleRecord[]::new)));
    }

    /** Reads about one megabyte of committed batches. Start at offset 0, regardless of the log start offset. */
    Chunk read(long fromOffset);

    /** Returns the partition that a group id or transactional id maps to. */
    static int partitionOf(String key, int partitions) {
        return Utils.abs(key.hashCode()) % partitions;
    }

    /** Maps an append failure to the error that the coordinator returns to clients. */
    static Errors toClientError(Throwable failure) {
        Errors error = Errors.forException(failure);
        return switch (error) {
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> Errors.NOT_COORDINATOR;
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT ->
                Errors.COORDINATOR_NOT_AVAILABLE;
            default -> error;
        };
    }

    /**
     * The result of one read.
     *
     * @param nextOffset the offset to continue from
     * @param complete whether all records that were in the log at the start of the leader epoch have now been read
     */
    record Chunk(List<RecordBatch> batches, long nextOffset, boolean complete) {
        /** Copies the list. */
        public Chunk {
            batches = List.copyOf(batches);
        }

        /** Returns the records of the batches, excluding transaction markers. */
        public List<Record> records() {
            List<Record> records = new ArrayList<>();
            batches.stream().filter(batch -> !batch.isControlBatch()).forEach(batch -> batch.forEach(records::add));
            return records;
        }
    }
}
