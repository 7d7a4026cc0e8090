package io.sunder.harness.proxy.flow;

import io.netty.buffer.ByteBuf;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A step in a flow's pipeline. The default implementation forwards everything immediately. All methods run on the
 * connection's event loop.
 */
public class FlowStage {
    private @Nullable FlowStage next;

    /** Sets the next stage. */
    public final void setNext(FlowStage following) {
        next = following;
    }

    protected final FlowStage next() {
        return Objects.requireNonNull(next, "a stage was used before it was added to a flow");
    }

    /** Handles a chunk, and takes ownership of the buffer. */
    public void data(ByteBuf chunk) {
        next().data(chunk);
    }

    /** Signals that no more bytes are available for now, so that forwarded bytes can be sent. */
    public void flush() {
        next().flush();
    }

    /** Signals the end of the stream. */
    public void end() {
        next().end();
    }

    /** Returns whether the stage can accept more bytes. If not, the flow stops reading from its source. */
    public boolean accepting() {
        return next().accepting();
    }

    /** Forwards the held bytes that are due. */
    void pump() {}

    /** Called when the toxic is removed. Forwards all held bytes and delayed events. */
    public void removed() {}

    /** Takes over from the previous stage of a toxic whose settings have changed. */
    protected void replace(FlowStage previous) {
        previous.removed();
    }

    /** Releases all held bytes, because the receiver has disconnected. */
    protected void discard() {}
}
