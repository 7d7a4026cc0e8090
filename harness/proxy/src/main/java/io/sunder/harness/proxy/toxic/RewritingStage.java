package io.sunder.harness.proxy.toxic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sunder.harness.proxy.flow.FlowStage;
import io.sunder.harness.proxy.frame.ProtocolState;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;

/**
 * Passes each size-prefixed Kafka frame through a function. Must be present from a connection's first byte. Other
 * protocols pass unchanged.
 */
final class RewritingStage extends FlowStage {
    /** Larger frames pass unchanged. A Fetch response has at most 55 MiB with Kafka's defaults. */
    private static final int MAX_BUFFERED_FRAME_BYTES = 64 << 20;

    private final ProtocolState protocolState;
    private final UnaryOperator<ByteBuffer> rewrite;
    private final ByteBuf buffer = Unpooled.buffer();
    private long passingBytes;

    RewritingStage(ProtocolState protocolState, UnaryOperator<ByteBuffer> rewrite) {
        this.protocolState = protocolState;
        this.rewrite = rewrite;
    }

    @Override
    public void data(ByteBuf chunk) {
        buffer.writeBytes(chunk);
        chunk.release();
        pass();
        while (!protocolState.isOpaque() && buffer.readableBytes() >= 2 * Integer.BYTES) {
            int length = buffer.getInt(buffer.readerIndex());
            if (length < Integer.BYTES) {
                protocolState.stopParsing(ProtocolState.Protocol.OTHER);
                break;
            }
            if (length > MAX_BUFFERED_FRAME_BYTES) {
                passingBytes = Integer.BYTES + (long) length;
                pass();
            } else if (length > buffer.readableBytes() - Integer.BYTES) {
                break;
            } else {
                next().data(Unpooled.wrappedBuffer(rewrite.apply(take(Integer.BYTES + length))));
            }
        }
        if (protocolState.isOpaque()) {
            forwardRemaining();
        }
        buffer.discardReadBytes();
    }

    /** Forwards the bytes of a frame that is too large to be buffered. */
    private void pass() {
        int count = (int) Math.min(passingBytes, buffer.readableBytes());
        if (count > 0) {
            passingBytes -= count;
            next().data(Unpooled.wrappedBuffer(take(count)));
        }
    }

    private ByteBuffer take(int count) {
        byte[] bytes = new byte[count];
        buffer.readBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private void forwardRemaining() {
        if (buffer.isReadable()) {
            next().data(Unpooled.wrappedBuffer(take(buffer.readableBytes())));
        }
    }

    @Override
    public void end() {
        forwardRemaining();
        next().end();
    }

    @Override
    public void removed() {

        forwardRemaining();
    }
}
