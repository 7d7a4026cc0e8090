package io.sunder.broker.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.TooLongFrameException;
import java.nio.ByteBuffer;

/**
 * Splits the stream into frames with a four-byte size prefix. Each frame gets its own heap buffer, which Kafka's
 * classes parse without another copy and which the log may modify.
 */
final class FrameDecoder extends ChannelInboundHandlerAdapter {
    private final int maxBytes;
    private final ByteBuffer size = ByteBuffer.allocate(Integer.BYTES);
    private ByteBuffer frame = ByteBuffer.allocate(0);

    /** Creates a decoder that throws on frames larger than {@code maxBytes}. */
    FrameDecoder(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable()) {
                if (size.hasRemaining()) {
                    fill(size, bytes);
                    if (!size.hasRemaining()) {
                        frame = ByteBuffer.allocate(checked(size.getInt(0)));
                    }
                }
                if (!size.hasRemaining()) {
                    fill(frame, bytes);
                    if (!frame.hasRemaining()) {
                        size.clear();
                        context.fireChannelRead(frame.flip());
                    }
                }
            }
        } finally {
            bytes.release();
        }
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
