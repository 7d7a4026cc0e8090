package io.sunder.harness.proxy.frame;

import java.io.IOException;

/** The reading end of an engine's {@link FrameCapture}, in this process or through the engine's API. */
public interface CaptureSource {
    /** Removes and returns the oldest events. */
    CaptureBatch drain() throws IOException;

    /** Returns whether the times are those of the reader's own clock. */
    default boolean isInProcess() {
        return false;
    }

    /** Tells an engine in this process that nobody drains it any more. Another one notices that after a timeout. */
    default void abandon() {}
}
