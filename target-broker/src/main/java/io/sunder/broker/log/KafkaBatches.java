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
 * Kafka's record batches: bytes that came over the network, or a part of a log's file, which stays open at least until {@code
 * file.delete.delay.ms} have passed. A part of a log begins with the batch that holds the offset asked for, so the first record may
 * lie before it. The last batch may be cut off by the size limit, as clients expect.
 *
 * @param ofCoordinator whether a coordinator wrote them: they may be markers then, and have no sequence
 */
public record KafkaBatches(Records records, boolean ofCoordinator) implements LogSlice {
    static final KafkaBatches NONE = new KafkaBatches(MemoryRecords.EMPTY);
    /** Up to this size a copy costs less than a transfer of its own. */
    private static final int COPIED_BYTES = 32 << 10;

    /** Of a client or a leader, or from a log. */
    public KafkaBatches(Records records) {
        this(records, false);
    }

    /** As a response takes them: a copy of few, a view of the file for many. */
    public Records forResponse() {
        return sizeInBytes() > COPIED_BYTES ? records : inMemory();
    }

    /**
     * All of them in memory.
     *
     * @throws UncheckedIOException if the file can't be read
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
