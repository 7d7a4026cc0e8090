package io.sunder.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.TooLongFrameException;
import java.nio.ByteBuffer;

/**
 * Splits the stream into frames with a four-byte size prefix. Each frame gets its own heap buffer, which Kafka's
 * classes parse without another copy and which the log may modify. The buffer grows as the bytes arrive, because
 * the size prefix is only a claim.
 */
final class FrameDecoder extends ChannelInboundHandlerAdapter {
    private static final int GROWTH_FACTOR = 4;

    private final int maxBytes;
    private final FrameMemory memory;
    private final ByteBuffer size = ByteBuffer.allocate(Integer.BYTES);
    private ByteBuffer frame = ByteBuffer.allocate(0);
    private boolean reserved;

    /** Creates a decoder that throws on frames larger than {@code maxBytes}. */
    FrameDecoder(int maxBytes) {
        this(maxBytes, new FrameMemory(maxBytes));
    }

    /** Creates a decoder whose incomplete frames share a memory limit with other connections. */
    FrameDecoder(int maxBytes, FrameMemory memory) {
        this.maxBytes = maxBytes;
        this.memory = memory;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable()) {
                fill(size, bytes);
                if (!size.hasRemaining()) {
                    readFrame(context, bytes, checked(size.getInt(0)));
                }
            }
        } finally {
            bytes.release();
        }
    }

    private void readFrame(ChannelHandlerContext context, ByteBuf bytes, int frameSize) {
        long needed = Math.min(frameSize, (long) frame.position() + bytes.readableBytes());
        if (needed > frame.capacity()) {
            int capacity = (int) Math.min(frameSize, needed * GROWTH_FACTOR);
            if (reserved || needed < frameSize) {
                memory.reserve(context.channel(), capacity);
                reserved = true;
            }
            frame = ByteBuffer.allocate(capacity).put(frame.flip());
        }
        fill(frame, bytes);
        if (frame.position() == frameSize) {
            ByteBuffer complete = frame.flip();
            reset(context);
            context.fireChannelRead(complete);
        }
    }

    private void reset(ChannelHandlerContext context) {
        size.clear();
        frame = ByteBuffer.allocate(0);
        if (reserved) {
            memory.release(context.channel());
            reserved = false;
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        reset(context);
        context.fireChannelInactive();
    }

    private static void fill(ByteBuffer target, ByteBuf source) {
        int count = Math.min(target.remaining(), source.readableBytes());
        int end = target.limit();
        target.limit(target.position() + count);
        source.readBytes(target);
        target.limit(end);
    }

    private int checked(int frameSize) {
        if (frameSize < 0 || frameSize > maxBytes) {
            throw new TooLongFrameException("received a frame of " + frameSize + " bytes; the maximum is " + maxBytes);
        }
        return frameSize;
    }
}
