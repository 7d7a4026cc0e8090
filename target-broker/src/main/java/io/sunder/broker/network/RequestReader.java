package io.sunder.broker.network;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/**
 * Reads a request, and limits the number of its fields. An array element of one byte becomes an object in the request
 * and another in the response, so a few megabytes could fill the heap. Record batches are not copied, and do not count.
 */
final class RequestReader extends ByteBufferAccessor {
    /** About 100,000 in a heap of 96 MB, which is enough to fetch 10,000 partitions. */
    private static final long MAX_FIELDS = Runtime.getRuntime().maxMemory() / 1024;

    /** A string or byte array counts as one field for each this many bytes. */
    private static final int BYTES_PER_FIELD = 64;

    private long fields;

    RequestReader(ByteBuffer frame) {
        super(frame);
    }

    private void count(int more) {
        fields += Math.max(0, more);
        if (fields > MAX_FIELDS) {
            throw new InvalidRequestException("the request has more than " + MAX_FIELDS + " fields");
        }
    }

    @Override
    public short readShort() {
        count(1);
        return super.readShort();
    }

    @Override
    public int readInt() {
        count(1);
        return super.readInt();
    }

    @Override
    public long readLong() {
        count(1);
        return super.readLong();
    }

    @Override
    public int readUnsignedVarint() {
        count(1);
        return super.readUnsignedVarint();
    }

    @Override
    public byte[] readArray(int size) {
        count(size / BYTES_PER_FIELD);
        return super.readArray(size);
    }
}
