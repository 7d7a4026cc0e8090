package io.sunder.broker.log;

import io.sunder.broker.replica.ReplicaLog.LogSlice;
import io.sunder.broker.replica.ReplicaLog.LogSlice.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;

/**
 * Kafka record batches: either bytes received from the network, or a slice of a log file that stays open for at least
 * {@code file.delete.delay.ms}. A slice starts with the batch that contains the requested offset, so its first record
 * may precede that offset. As clients expect, the size limit may cut off the last batch.
 */
public record KafkaBatches(Records records) implements LogSlice {
    static final KafkaBatches NONE = new KafkaBatches(MemoryRecords.EMPTY);
    /** Up to this size, copying is cheaper than a separate zero-copy transfer. */
    private static final int MAX_COPY_BYTES = 32 << 10;

    /** Returns the records for a response: a copy if they are small, otherwise a view of the file. */
    public Records forResponse() {
        return sizeInBytes() > MAX_COPY_BYTES ? records : inMemory();
    }

    /**
     * Returns the records, read into memory if necessary.
     *
     * @throws UncheckedIOException if the file cannot be read
     */
    public MemoryRecords inMemory() {
        if (!(records instanceof FileRecords file)) {
            return (MemoryRecords) records;
        }
        try {
            ByteBuffer bytes = ByteBuffer.allocate(file.sizeInBytes());
            file.readInto(bytes, 0);
            return MemoryRecords.readableRecords(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int sizeInBytes() {
        return records.sizeInBytes();
    }

    @Override
    public List<Span> spans() {
        List<Span> spans = new ArrayList<>();
        for (RecordBatch batch : records.batches()) {
            batch.ensureValid();
            spans.add(new Span(batch.baseOffset(), batch.lastOffset(), batch.partitionLeaderEpoch()));
        }
        return spans;
    }
}
