package io.sunder.broker.log;

import io.sunder.broker.defect.Behaviour;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Validates batches before they are appended, and assigns offsets and epochs on the leader. */
final class BatchValidation {
    private BatchValidation() {}

    /**
     * Thrown if a follower receives batches that do not continue its log: an offset is below the log end offset,
     * offsets decrease, or a leader epoch is older than the latest one. Nothing is appended. The replica must determine
     * where its log diverges from the leader's.
     */
    static final class OutOfOrderAppendException extends KafkaException {
        private static final long serialVersionUID = 1;

        OutOfOrderAppendException(String message) {
            super(message);
        }
    }

    /**
     * Validates and returns a producer's batch. There must be exactly one batch, with magic 2, a valid CRC and size,
     * consecutive offsets, and timestamps in the allowed range. It needs keys if the log is compacted, and a sequence
     * if it has a producer id. It must not be part of a transaction.
     */
    static MutableRecordBatch fromProducer(MemoryRecords records, LogConfig config, long nowMs) {
        MutableRecordBatch batch = onlyBatch(records);
        requireMagic2(batch);
        checkSize(batch, config);
        batch.ensureValid();
        if (batch.isControlBatch()) {
            throw new InvalidRecordException("clients may not write control batches");
        }
        if (batch.isTransactional()) {
            throw new InvalidRecordException("this broker does not support transactions");
        }
        if (batch.hasProducerId() && batch.baseSequence() < 0) {
            throw new InvalidRecordException("batch of producer " + batch.producerId() + " without a sequence");
        }
        try {
            checkRecords(batch, config, nowMs);
        } catch (ApiException e) {
            throw e;
        } catch (KafkaException e) {
            // A decompression error is the producer's fault, even if its cause is an IOException.
            throw new InvalidRecordException("batch with unreadable records: " + e.getMessage(), e);
        }
        return batch;
    }

    private static MutableRecordBatch onlyBatch(MemoryRecords records) {
        Iterator<MutableRecordBatch> batches = records.batches().iterator();
        if (!batches.hasNext()) {
            throw new InvalidRecordException("no record batch in " + records.sizeInBytes() + " bytes");
        }
        MutableRecordBatch batch = batches.next();
        if (batches.hasNext()) {
            throw new InvalidRecordException("more than one record batch for a partition");
        }
        return batch;
    }

    private static void requireMagic2(RecordBatch batch) {
        if (batch.magic() != RecordBatch.MAGIC_VALUE_V2) {
            throw new InvalidRecordException("batch with magic " + batch.magic() + ": only magic 2 is supported");
        }
    }

    private static void checkSize(RecordBatch batch, LogConfig config) {
        if (batch.sizeInBytes() > config.maxMessageBytes()) {
            throw new RecordTooLargeException(
                    "batch of " + batch.sizeInBytes() + " bytes: max.message.bytes is " + config.maxMessageBytes());
        }
        if (batch.sizeInBytes() > config.segmentBytes()) {
            throw new RecordBatchTooLargeException(
                    "batch of " + batch.sizeInBytes() + " bytes: segment.bytes is " + config.segmentBytes());
        }
    }

    private static void checkRecords(MutableRecordBatch batch, LogConfig config, long nowMs) {
        long expected = batch.lastOffset() - batch.baseOffset() + 1;
        long count = 0;
        try (BufferSupplier buffers = BufferSupplier.create();
                CloseableIterator<Record> records = batch.skipKeyValueIterator(buffers)) {
            while (records.hasNext()) {
                Record record = records.next();
                if (record.offset() != batch.baseOffset() + count) {
                    throw new InvalidRecordException("record " + count + " has offset " + record.offset()
                            + " in a batch with base offset " + batch.baseOffset());
                }
                if (config.cleanup().compacts() && !record.hasKey()) {
                    throw new InvalidRecordException("Compacted topic cannot accept message without key");
                }
                checkTimestamp(record.timestamp(), config, nowMs);
                count++;
            }
        }
        if (count == 0 || count != expected) {
            throw new InvalidRecordException(
                    "batch with " + count + " records, but its offset range implies " + expected);
        }
    }

    private static void checkTimestamp(long timestampMs, LogConfig config, long nowMs) {
        if (config.timestampType() != TimestampType.CREATE_TIME || timestampMs == RecordBatch.NO_TIMESTAMP) {
            return;
        }
        if (nowMs - timestampMs > config.timestampBeforeMaxMs() || timestampMs - nowMs > config.timestampAfterMaxMs()) {
            throw new InvalidTimestampException("record timestamp " + timestampMs + " at " + nowMs + ": the limits are "
                    + config.timestampBeforeMaxMs() + " ms before and " + config.timestampAfterMaxMs() + " ms after");
        }
    }

    /** Sets the offsets, the leader epoch and, with {@code LogAppendTime}, the timestamp of a producer's batch. */
    static void assignOffsets(
            MutableRecordBatch batch, long baseOffset, int leaderEpoch, LogConfig config, long nowMs) {
        long count = batch.lastOffset() - batch.baseOffset() + 1;
        batch.setLastOffset(baseOffset + count - 1);
        batch.setPartitionLeaderEpoch(leaderEpoch);
        if (config.timestampType() == TimestampType.LOG_APPEND_TIME) {
            batch.setMaxTimestamp(TimestampType.LOG_APPEND_TIME, nowMs);
        } else if (batch.timestampType() != TimestampType.CREATE_TIME) {
            throw new InvalidTimestampException("batch with timestamp type " + batch.timestampType().name);
        }
    }

    /**
     * Validates and returns the complete batches from a leader: CRC, magic 2, increasing offsets from the log end
     * offset (compaction can leave gaps), and non-decreasing leader epochs. A partial last batch is ignored.
     */
    static List<MutableRecordBatch> fromLeader(
            MemoryRecords records, long endOffset, OptionalInt latestEpoch, Behaviour behaviour) {
        List<MutableRecordBatch> batches = new ArrayList<>();
        long next = endOffset;
        int epoch = latestEpoch.orElse(RecordBatch.NO_PARTITION_LEADER_EPOCH);
        for (MutableRecordBatch batch : records.batches()) {
            requireMagic2(batch);
            batch.ensureValid();
            if (batch.baseOffset() < next || batch.lastOffset() < batch.baseOffset()) {
                throw new OutOfOrderAppendException("batch with offsets " + batch.baseOffset() + " to "
                        + batch.lastOffset() + ": expected offset " + next + " or later");
            }
            checkEpoch(batch.partitionLeaderEpoch(), epoch, behaviour);
            next = batch.nextOffset();
            epoch = Math.max(epoch, batch.partitionLeaderEpoch());
            batches.add(batch);
        }
        return batches;
    }

    static void checkEpoch(int epoch, int latestEpoch, Behaviour behaviour) {
        if (epoch < latestEpoch && !behaviour.acceptsOlderEpochs()) {
            throw new OutOfOrderAppendException(
                    "batch of leader epoch " + epoch + ": the log already has epoch " + latestEpoch);
        }
    }
}
