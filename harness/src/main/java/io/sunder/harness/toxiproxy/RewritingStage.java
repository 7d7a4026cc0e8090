package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;

/** Hands on each Kafka frame as a function makes it anew, with its length. It must be there from the first byte; what is no Kafka passes. */
final class RewritingStage extends FlowStage {
    private final Conversation conversation;
    private final UnaryOperator<ByteBuffer> change;
    private final ByteBuf begun = Unpooled.buffer();

    RewritingStage(Conversation conversation, UnaryOperator<ByteBuffer> change) {
        this.conversation = conversation;
        this.change = change;
    }

    @Override
    void data(ByteBuf chunk) {
        begun.writeBytes(chunk);
        chunk.release();
        while (!conversation.isOpaque() && begun.readableBytes() >= 2 * Integer.BYTES) {
            int length = begun.getInt(begun.readerIndex());
            if (length < Integer.BYTES) {
                conversation.giveUp(Conversation.Protocol.OTHER);
                break;
            }
            if (length > begun.readableBytes() - Integer.BYTES) {
                break;
            }
            next().data(Unpooled.wrappedBuffer(change.apply(take(Integer.BYTES + length))));
        }
        if (conversation.isOpaque()) {
            handOnTheRest();
        }
        begun.discardReadBytes();
    }

    private ByteBuffer take(int count) {
        byte[] bytes = new byte[count];
        begun.readBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private void handOnTheRest() {
        if (begun.isReadable()) {
            next().data(Unpooled.wrappedBuffer(take(begun.readableBytes())));
        }
    }

    @Override
    void end() {
        handOnTheRest();
        next().end();
    }

    @Override
    void removed() {

        handOnTheRest();
    }
}
