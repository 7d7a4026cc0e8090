package io.sunder.harness.proxy.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sunder.harness.proxy.frame.ProtocolState.RequestHead;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Watches both ends of a flow, and reports each selected frame and what became of it. It changes nothing.
 *
 * <p>Stages may delay frames and replace them one for one, and a stream ends at the first byte that a stage discards.
 * The n-th frame that reaches the sink is therefore the n-th frame from the source. A frame is reported just before
 * its last byte is written to the sink, or, if the stages keep it, once they have handled its last chunk.
 */
public final class FlowTap {
    private final ConnectionTap connection;
    private final boolean requests;
    private final FrameSplitter incoming = new FrameSplitter(new Incoming());
    private final FrameSplitter outgoing = new FrameSplitter(new Outgoing());
    /** The selected frames that the current chunk has completed. */
    private final ArrayDeque<Arrived> unreported = new ArrayDeque<>();

    private final ArrayDeque<Held> held = new ArrayDeque<>();

    /** The selected frames that are passing through a real Toxiproxy without toxics. */
    private final ArrayDeque<Arrived> inTransit = new ArrayDeque<>();

    private boolean expectsTransit;
    private long received;
    private long receivedBeforeChunk;
    private long forwarded;
    private long firstDiscarded = Long.MAX_VALUE;

    /** A complete frame. {@code index} counts all frames of the flow, from 0. */
    private static final class Arrived {
        private final long index;
        private int size;
        private ByteBuffer bytes;
        private boolean replaced;
        private List<Integer> injectedParts = List.of();

        Arrived(long index, int size, ByteBuffer bytes) {
            this.index = index;
            this.size = size;
            this.bytes = bytes;
        }
    }

    private record Held(long index, long frame) {}

    public FlowTap(ConnectionTap connection, boolean requests) {
        this.connection = connection;
        this.requests = requests;
    }

    /** Called before the stages get a chunk from the source. */
    public void receiving(ByteBuf chunk) {
        receivedBeforeChunk = received;
        if (connection.isActive() && !incoming.split(chunk)) {
            connection.stop();
        }
    }

    /** Returns the target's newer versions of messages, as the reader of the trace has given them. */
    public NewerVersions newerVersions() {
        return connection.newerVersions();
    }

    /** Returns whether the flow must not read from its source for now; see {@link FrameCapture#isFull}. */
    public boolean isBackedUp() {
        return connection.isBackedUp();
    }

    /** Returns whether {@link #preview} can keep a frame waiting. */
    public boolean isPreviewed() {
        return connection.isPreviewed();
    }

    /** See {@link FrameCapture.Preview#isExact}. */
    public boolean isExact() {
        return connection.isExact();
    }

    /** Shows the frames of the current chunk to the preview, and returns the futures that they must wait for. */
    public List<CompletableFuture<FrameHandling>> preview() {
        if (!connection.isCaptured()) {
            return connection.previewUnparsed(requests);
        }
        return unreported.stream()
                .flatMap(frame -> connection.preview(requests, frame.bytes.slice()).stream())
                .toList();
    }

    /**
     * Called after the stages have handled the chunk. {@code passedOn} is whether no fault on messages keeps a frame.
     */
    public void received(boolean passedOn) {
        receivedBeforeChunk = received;
        if (!connection.isActive()) {
            unreported.clear();
        }
        for (Arrived frame = unreported.poll(); frame != null; frame = unreported.poll()) {
            if (expectsTransit && passedOn && frame.index < firstDiscarded) {
                inTransit.add(frame);
            } else {
                endTransit();
                reportKept(frame);
            }
        }
    }

    /**
     * Sets whether frames reach the sink a moment after the stages have handled them. They do not count as held for
     * that.
     */
    public void expectTransit(boolean expected) {
        expectsTransit = expected;
        if (!expected) {
            endTransit();
        }
    }

    /** Reports the frames in transit as held, so that no later report precedes them. */
    private void endTransit() {
        while (!inTransit.isEmpty() && connection.isActive()) {
            reportKept(inTransit.remove());
        }
    }

    private void reportKept(Arrived frame) {
        report(frame, frame.index >= firstDiscarded ? FrameHandling.DROPPED : FrameHandling.HELD);
    }

    /** Called before a chunk is written to the sink. */
    public void forwarding(ByteBuf chunk) {
        if (connection.isActive() && !outgoing.split(chunk)) {
            connection.stop();
        }
    }

    /** Called when a stage discards bytes, and with them the current chunk and all later ones. */
    public void discardingAll() {
        discardingFrom(receivedBeforeChunk);
    }

    /** Called when a stage discards the frame with this index and all later ones. */
    public void discardingFrom(long index) {
        firstDiscarded = Math.min(firstDiscarded, index);
    }

    /** Called when an error replaces the frame with this index. Either way, the frame of the client is reported. */
    public void replacing(long index, RequestHead request, Rejection.Replacement replacement) {
        for (Arrived frame : unreported) {
            if (frame.index == index) {
                frame.replaced = replacement.whole();
                frame.injectedParts = replacement.parts();
                if (!requests) {
                    frame.size = replacement.frame().remaining();
                    int length = frame.size - Integer.BYTES;
                    FrameCopy copy = new FrameCopy(
                            ApiKeys.forId(request.apiKey()), request.version(), false, length, newerVersions());
                    copy.add(Unpooled.wrappedBuffer(replacement.frame()), Integer.BYTES, length);
                    frame.bytes = copy.finish();
                }
            }
        }
    }

    /** Called when the sink can take no more bytes. */
    public void sinkClosed() {
        discardingFrom(forwarded);
        expectTransit(false);
        for (Held frame = held.poll(); frame != null && connection.isActive(); frame = held.poll()) {
            connection.release(frame.frame(), FrameHandling.DROPPED);
        }
    }

    private void report(Arrived frame, FrameHandling handling) {
        FrameHandling replaced = requests ? FrameHandling.INTERCEPTED : FrameHandling.INJECTED;
        long number = connection.frame(
                requests, frame.replaced ? replaced : handling, frame.injectedParts, frame.size, frame.bytes);
        if (handling == FrameHandling.HELD && !frame.replaced) {
            held.add(new Held(frame.index, number));
        }
    }

    private final class Incoming implements FrameSplitter.Listener {
        @Override
        public Optional<FrameCopy> select(ByteBuffer head, int length) {
            return requests ? connection.selectRequest(head, length) : connection.selectResponse(head, length);
        }

        @Override
        public void complete(int size, Optional<ByteBuffer> copy) {
            copy.ifPresent(bytes -> unreported.add(new Arrived(received, size, bytes)));
            received++;
        }
    }

    private final class Outgoing implements FrameSplitter.Listener {
        @Override
        public Optional<FrameCopy> select(ByteBuffer head, int length) {
            return Optional.empty();
        }

        @Override
        public void complete(int size, Optional<ByteBuffer> copy) {
            if (!held.isEmpty() && held.element().index() == forwarded) {
                connection.release(held.remove().frame(), FrameHandling.FORWARDED);
            } else if (!inTransit.isEmpty() && inTransit.element().index == forwarded) {
                report(inTransit.remove(), FrameHandling.FORWARDED);
            } else if (!unreported.isEmpty() && unreported.element().index == forwarded) {
                report(unreported.remove(), FrameHandling.FORWARDED);
            }
            forwarded++;
        }
    }
}
