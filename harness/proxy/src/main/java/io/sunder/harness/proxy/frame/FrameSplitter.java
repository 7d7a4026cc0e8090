package io.sunder.harness.proxy.frame;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Divides a stream into size-prefixed frames without consuming it, and copies those that a listener selects. */
final class FrameSplitter {
    /** Of a larger frame, only the start is copied. */
    private static final int MAX_COPIED_BYTES = 16 << 20;

    /** The API key, version and correlation id of a request. */
    private static final int HEAD_BYTES = 8;

    /** Receives the frames. */
    interface Listener {
        /** Returns whether to copy the frame that starts with these bytes: eight, unless the frame is shorter. */
        boolean selects(ByteBuffer head);

        /** Returns whether there is memory to copy a selected frame. Otherwise, only its start is copied. */
        boolean reserve(int bytes);

        /** Called after the last byte of each frame. {@code copy} is empty unless the frame was selected. */
        void complete(int size, ByteBuffer copy);
    }

    private final Listener listener;
    private byte[] bytes = new byte[HEAD_BYTES];
    private int prefixBytes;
    private int length;
    private int position;
    private int wanted;
    private boolean selected;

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
                wanted = Math.min(HEAD_BYTES, length);
            } else {
                at += readBody(chunk, at);
            }
        }
        return true;
    }

    private int readBody(ByteBuf chunk, int at) {
        boolean copying = position < wanted;
        int step = Math.min(chunk.writerIndex() - at, (copying ? wanted : length) - position);
        if (copying) {
            chunk.getBytes(at, bytes, position, step);
        }
        position += step;
        if (copying && !selected && position == wanted) {
            selected = listener.selects(ByteBuffer.wrap(bytes, 0, position));
            if (selected && length <= MAX_COPIED_BYTES && listener.reserve(length)) {
                wanted = length;
                bytes = Arrays.copyOf(bytes, length);
            }
        }
        if (position == length) {
            endFrame();
        }
        return step;
    }

    private void endFrame() {
        ByteBuffer copy = ByteBuffer.wrap(bytes, 0, selected ? wanted : 0);
        int size = Integer.BYTES + length;
        bytes = selected ? new byte[HEAD_BYTES] : bytes;
        prefixBytes = 0;
        length = 0;
        position = 0;
        selected = false;
        listener.complete(size, copy);
    }
}
