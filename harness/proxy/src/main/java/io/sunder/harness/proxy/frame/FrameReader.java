package io.sunder.harness.proxy.frame;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/**
 * Reads a frame, and limits the number of its fields. An array element of a few bytes becomes an object, so one frame
 * could otherwise fill the harness's heap. Every element has a length or a number, so counting those is enough.
 */
public final class FrameReader extends ByteBufferAccessor {
    private static final int MAX_FIELDS = 200_000;

    private int fields;

    public FrameReader(ByteBuffer frame) {
        super(frame);
    }

    private void count() {
        if (++fields > MAX_FIELDS) {
            throw new InvalidRequestException("the frame has more than " + MAX_FIELDS + " fields");
        }
    }

    @Override
    public short readShort() {
        count();
        return super.readShort();
    }

    @Override
    public int readInt() {
        count();
        return super.readInt();
    }

    @Override
    public int readUnsignedVarint() {
        count();
        return super.readUnsignedVarint();
    }
}
