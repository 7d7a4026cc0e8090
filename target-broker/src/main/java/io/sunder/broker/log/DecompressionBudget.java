package io.sunder.broker.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Limits what the compressed batches of one request may expand to. Codecs and Kafka's record classes allocate the sizes
 * that the data declares, now or when the log is searched or cleaned, so those sizes are verified first.
 */
public final class DecompressionBudget {
    private static final long MAX_REQUEST_BYTES = 256L << 20;

    /** The start of snappy-java's stream format. Data without it is a single Snappy block. */
    private static final ByteBuffer SNAPPY_MAGIC =
            ByteBuffer.wrap(new byte[] {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0});

    private static final int SNAPPY_HEADER_BYTES = 16;

    private final long maxBatchBytes;
    private long remainingBytes = MAX_REQUEST_BYTES;

    /** Creates the budget of one request, in which no batch may expand to more than {@code maxBatchBytes}. */
    public DecompressionBudget(long maxBatchBytes) {
        this.maxBatchBytes = maxBatchBytes;
    }

    /**
     * Charges the first batch to the budget. The log rejects a batch of another format or with a wrong CRC, and any
     * further batch, without decompressing it.
     *
     * @throws RecordTooLargeException if it expands to too many bytes
     * @throws InvalidRecordException if it cannot be decompressed, or a declared size is wrong
     */
    public void charge(MemoryRecords records) {
        if (!(records.firstBatch() instanceof DefaultRecordBatch batch) || !batch.isCompressed() || !batch.isValid()) {
            return;
        }
        ByteBuffer compressed = records.buffer()
                .slice()
                .limit(batch.sizeInBytes())
                .position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD)
                .slice();
        long limit = Math.min(maxBatchBytes, remainingBytes);
        try {
            if (batch.compressionType() == CompressionType.SNAPPY) {
                checkSnappyBlocks(compressed.duplicate(), limit);
            }
            skipRecords(batch, compressed, limit);
        } catch (RecordTooLargeException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new InvalidRecordException("batch with unreadable records: " + e, e);
        }
    }

    private void skipRecords(DefaultRecordBatch batch, ByteBuffer compressed, long limit) throws IOException {
        Compression codec = Compression.of(batch.compressionType()).build();
        try (BufferSupplier buffers = BufferSupplier.create();
                InputStream in = codec.wrapForInput(compressed, RecordBatch.MAGIC_VALUE_V2, buffers)) {
            long bytes = 0;
            for (int i = 0; i < batch.countOrNull(); i++) {
                int size = ByteUtils.readVarint(in);
                bytes += checked(size, limit - bytes) + 1;
                remainingBytes -= size + 1L;
                in.skipNBytes(size);
            }
        }
    }

    /** Each block has its compressed size, and starts with its uncompressed size. Streams may be concatenated. */
    private void checkSnappyBlocks(ByteBuffer data, long limit) {
        if (!startsWithSnappyHeader(data)) {
            checkSnappyBlock(data, limit);
            return;
        }
        long bytes = 0;
        while (data.hasRemaining()) {
            if (startsWithSnappyHeader(data)) {
                data.position(data.position() + SNAPPY_HEADER_BYTES);
            } else {
                int size = data.getInt();
                bytes += checkSnappyBlock(data.slice(data.position(), size), limit - bytes);
                data.position(data.position() + size);
            }
        }
    }

    /** Charges the block, because the codec allocates its size even if the records end earlier. */
    private int checkSnappyBlock(ByteBuffer block, long limit) {
        int size = checked(ByteUtils.readUnsignedVarint(block), limit);
        remainingBytes -= size;
        return size;
    }

    private static boolean startsWithSnappyHeader(ByteBuffer data) {
        return data.remaining() >= SNAPPY_HEADER_BYTES
                && data.slice(data.position(), SNAPPY_MAGIC.capacity()).equals(SNAPPY_MAGIC);
    }

    private static int checked(int size, long limit) {
        if (size < 0) {
            throw new KafkaException("negative size " + size);
        }
        if (size > limit) {
            throw new RecordTooLargeException("the batch expands to more bytes than this broker has memory for");
        }
        return size;
    }
}
