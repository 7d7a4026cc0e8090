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

/** One partition of {@code __consumer_offsets} or {@code __transaction_state}, as its leader sees it in one leader epoch. */
public interface CoordinatorLog {
    /**
     * Appends one batch.
     *
     * @return completed once it is committed, on the thread that calls the coordinator. Fails with one of Kafka's API
     *     exceptions: before this returns if the batch was refused, later if it may or may not stay in the log.
     */
    CompletionStage<Void> append(MemoryRecords batch);

    /** The same for records that belong to no transaction. */
    default CompletionStage<Void> append(List<SimpleRecord> records) {
        return append(MemoryRecords.withRecords(Compression.NONE, records.toArray(SimpleRecord[]::new)));
    }

    /**
     * Reads committed batches in order, about a megabyte of them.
     *
     * @param fromOffset where to go on; at first 0, whatever the log's start is
     */
    Chunk read(long fromOffset);

    /** Which of so many partitions a group or a transactional id belongs to. */
    static int partitionOf(String key, int partitions) {
        return Utils.abs(key.hashCode()) % partitions;
    }

    /** What a coordinator's client is told of an append that failed. */
    static Errors forClients(Throwable failure) {
        Errors error = Errors.forException(failure);
        return switch (error) {
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> Errors.NOT_COORDINATOR;
            case UNKNOWN_TOPIC_OR_PARTITION, NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT ->
                Errors.COORDINATOR_NOT_AVAILABLE;
            default -> error;
        };
    }

    /**
     * Some batches.
     *
     * @param nextOffset where to go on
     * @param whole whether everything that was in the log when the leadership began has now been read
     */
    record Chunk(List<RecordBatch> batches, long nextOffset, boolean whole) {
        /** Copies the list. */
        public Chunk {
            batches = List.copyOf(batches);
        }

        /** Their records, without the markers of transactions. */
        public List<Record> records() {
            List<Record> records = new ArrayList<>();
            batches.stream().filter(batch -> !batch.isControlBatch()).forEach(batch -> batch.forEach(records::add));
            return records;
        }
    }
}
