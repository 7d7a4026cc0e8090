package io.sunder.harness.proxy.frame;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Something that happened on a connection of a proxy whose frames are captured.
 *
 * @param timeNanos the time on the engine's clock
 * @param marker the value of {@link FrameCapture.Context#marker} at that time
 * @param connection the number of the connection within its engine
 * @param frame numbers the captured frames of a connection; 0 for an event of the whole connection
 * @param handling what the engine did with a frame; for {@link Kind#RELEASE}, either forwarded or dropped
 * @param injectedParts see {@link Rejection.Replacement#parts}
 * @param size the size of the frame, with its size prefix
 * @param bytes the {@linkplain FrameCopy copy} of the frame
 */
public record CapturedEvent(
        Kind kind,
        long timeNanos,
        long marker,
        String proxy,
        long connection,
        long frame,
        FrameHandling handling,
        List<Integer> injectedParts,
        int size,
        ByteBuffer bytes) {
    /** The type of event. */
    public enum Kind {
        REQUEST,
        RESPONSE,
        /** A held frame was forwarded or discarded. */
        RELEASE,
        /** The connection uses TLS. No frames follow. */
        ENCRYPTED,
        /** The connection carries something other than Kafka frames from here on. No frames follow. */
        UNREADABLE,
        CLOSED
    }
}
