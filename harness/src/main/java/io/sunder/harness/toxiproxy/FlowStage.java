package io.sunder.harness.toxiproxy;

import io.netty.buffer.ByteBuf;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A step in a flow's pipeline. The default implementation forwards everything immediately. All methods run on the
 * connection's event loop.
 */
class FlowStage {
    private @Nullable FlowStage next;

    /** Sets the next stage. */
    final void setNext(FlowStage following) {
        next = following;
    }

    final FlowStage next() {
        return Objects.requireNonNull(next, "a stage was used before it was added to a flow");
    }

    /** Handles a chunk, and takes ownership of the buffer. */
    void data(ByteBuf chunk) {
        next().data(chunk);
    }

    /** Signals that no more bytes are available for now, so that forwarded bytes can be sent. */
    void flush() {
        next().flush();
    }

    /** Signals the end of the stream. */
    void end() {
        next().end();
    }

    /** Returns whether the stage can accept more bytes. If not, the flow stops reading from its source. */
    boolean accepting() {
        return next().accepting();
    }

    /** Forwards the held bytes that are due. */
    void pump() {}

    /** Called when the toxic is removed. Forwards all held bytes and delayed events. */
    void removed() {}

    /** Takes over from the previous stage of a toxic whose settings have changed. */
    void replace(FlowStage previous) {
        previous.removed();
    }

    /** Releases all held bytes, because the receiver has disconnected. */
    void discard() {}
}
