package io.sunder.harness.proxy.flow;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.ScheduledFuture;
import io.sunder.harness.proxy.frame.FrameHandling;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entrance of a flow. It shows arriving frames to the capture's {@code FrameCapture.Preview}, which can keep them
 * from the stages until a fault is injected. A toxic that is added meanwhile then applies to those frames. While the
 * preview is inactive, chunks pass at once. Confined to the connection's event loop.
 */
final class ArrivalGate {
    /** Bounds the wait, because the injection may itself need the frame. */
    private static final long MAX_WAIT_MS = 500;

    /** On an exact link, only an injection that hangs exceeds the wait. */
    private static final long MAX_EXACT_WAIT_MS = 30_000;

    private final Flow flow;
    private final Consumer<ByteBuf> stages;
    /** The chunks that the tap has not seen. */
    private final List<ByteBuf> unseen = new ArrayList<>();
    /** The chunk that the tap has seen, and the stages have not. */
    private @Nullable ByteBuf waiting;

    private @Nullable ScheduledFuture<?> timeout;
    /** Identifies the current wait, so that the end of an earlier one does not open the gate. */
    private long waits;

    ArrivalGate(Flow flow, Consumer<ByteBuf> stages) {
        this.flow = flow;
        this.stages = stages;
    }

    boolean isClosed() {
        return waiting != null;
    }

    /** The chunks of one read are joined for a preview, because no toxic applies to a partly forwarded frame. */
    void receive(ByteBuf chunk) {
        if (isClosed() || !unseen.isEmpty() || flow.tap().isPreviewed()) {
            unseen.add(chunk);
        } else {
            flow.tap().receiving(chunk);
            stages.accept(chunk);
        }
    }

    /** Called when the source has no more bytes for now. */
    void readComplete() {
        if (isClosed() || unseen.isEmpty()) {
            return;
        }
        ByteBuf chunk = takeUnseen();
        List<CompletableFuture<FrameHandling>> injections = flow.tap().preview();
        if (injections.isEmpty()) {
            stages.accept(chunk);
            return;
        }
        waiting = chunk;
        long wait = ++waits;
        Runnable resume = () -> {
            if (isClosed() && waits == wait) {
                boolean dropped =
                        injections.stream().anyMatch(one -> one.getNow(FrameHandling.HELD) == FrameHandling.DROPPED);
                endWait(dropped ? this::drop : stages);
                flow.readComplete();
            }
        };
        timeout = flow.loop()
                .schedule(resume, flow.tap().isExact() ? MAX_EXACT_WAIT_MS : MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        var unused = CompletableFuture.allOf(injections.toArray(CompletableFuture<?>[]::new))
                .thenRunAsync(resume, flow.loop());
    }

    /** Passes all chunks to the stages now, because the connection is ending. An exact link drops a waiting one. */
    void open() {
        endWait(flow.tap().isExact() ? this::drop : stages);
        if (!unseen.isEmpty()) {
            stages.accept(takeUnseen());
        }
    }

    private void endWait(Consumer<ByteBuf> destination) {
        ByteBuf chunk = waiting;
        if (chunk != null && timeout != null) {
            waiting = null;
            timeout.cancel(false);
            destination.accept(chunk);
        }
    }

    /** Closes the connection, because later bytes would follow a gap. */
    private void drop(ByteBuf chunk) {
        chunk.release();
        unseen.forEach(ByteBuf::release);
        unseen.clear();
        flow.tap().discardingAll();
        flow.tap().received(false);
        flow.connection().closeNow();
    }

    /** Joins the unseen chunks, and shows them to the tap. */
    private ByteBuf takeUnseen() {
        ByteBuf[] chunks = unseen.toArray(ByteBuf[]::new);
        unseen.clear();
        ByteBuf joined = chunks.length == 1 ? chunks[0] : flow.copyOf(Unpooled.wrappedBuffer(chunks));
        flow.tap().receiving(joined);
        return joined;
    }
}
