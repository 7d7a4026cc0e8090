package io.sunder.harness.proxy.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Divides a stream into size-prefixed frames without consuming it, and copies those that a listener selects. */
final class FrameSplitter {
    /** The API key, version and correlation id of a request. */
    static final int HEAD_BYTES = 8;

    /** Receives the frames. */
    interface Listener {
        /**
         * Returns an empty copy if a frame is selected.
         *
         * @param head its first bytes: eight, unless the frame is shorter
         * @param length its size without the prefix
         */
        Optional<FrameCopy> select(ByteBuffer head, int length);

        /** Called after the last byte of each frame, with its size including the prefix. */
        void complete(int size, Optional<ByteBuffer> copy);
    }

    private final Listener listener;
    private final byte[] head = new byte[HEAD_BYTES];
    private Optional<FrameCopy> copy = Optional.empty();
    private int prefixBytes;
    private int length;
    private int position;

    FrameSplitter(Listener listener) {
        this.listener = listener;
    }

    /** Handles the next bytes of the stream. Returns false if a frame has an impossible size. */
    boolean split(ByteBuf chunk) {
        int at = chunk.readerIndex();
        while (at < chunk.writerIndex()) {
            if (prefixBytes < Integer.BYTES) {
                length = length << Byte.SIZE | chunk.getUnsignedByte(at++);
                if (++prefixBytes == Integer.BYTES && (length < Integer.BYTES || length + Integer.BYTES < 0)) {
                    return false;
                }
            } else {
                at += position < Math.min(HEAD_BYTES, length) ? readHead(chunk, at) : readBody(chunk, at);
                if (position == length) {
                    endFrame();
                }
            }
        }
        return true;
    }

    private int readHead(ByteBuf chunk, int at) {
        int headBytes = Math.min(HEAD_BYTES, length);
        int step = Math.min(chunk.writerIndex() - at, headBytes - position);
        chunk.getBytes(at, head, position, step);
        position += step;
        if (position == headBytes) {
            copy = listener.select(ByteBuffer.wrap(head, 0, headBytes), length);
            copy.ifPresent(started -> started.add(Unpooled.wrappedBuffer(head), 0, headBytes));
        }
        return step;
    }

    private int readBody(ByteBuf chunk, int at) {
        int step = Math.min(chunk.writerIndex() - at, length - position);
        copy.ifPresent(started -> started.add(chunk, at, step));
        position += step;
        return step;
    }

    private void endFrame() {
        Optional<ByteBuffer> copied = copy.map(FrameCopy::finish);
        int size = Integer.BYTES + length;
        copy = Optional.empty();
        prefixBytes = 0;
        length = 0;
        position = 0;
        listener.complete(size, copied);
    }
}
