package io.sunder.harness.proxy.frame;

import io.sunder.harness.proxy.frame.CapturedEvent.Kind;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What the two {@link FlowTap}s of a connection share. Confined to the connection's event loop. */
public final class ConnectionTap {
    /** Beyond this limit, the oldest request is no longer tracked. With {@code acks=0}, none gets a response. */
    private static final int MAX_IN_FLIGHT = 4096;

    private final FrameCapture capture;
    private final String proxy;
    private final ProtocolState protocolState;
    private final long connection;
    /** The correlation ids of the selected requests that have no response yet. */
    private final ArrayDeque<Integer> inFlight = new ArrayDeque<>();

    private long frames;
    private long reservedBytes;
    private boolean stopped;
    private boolean open;

    public ConnectionTap(FrameCapture capture, String proxy, ProtocolState protocolState) {
        this.capture = capture;
        this.proxy = proxy;
        this.protocolState = protocolState;
        this.open = capture.selectsProxy(proxy);
        this.stopped = !open;
        this.connection = open ? capture.nextConnection() : -1;
    }

    /** Returns whether frames are still captured, and reports it if the connection has become unreadable. */
    boolean isActive() {
        if (!stopped && protocolState.isOpaque()) {
            stop();
        }
        return !stopped;
    }

    /** Reports that the frame boundaries are lost. */
    void stop() {
        if (!stopped) {
            stopped = true;
            report(protocolState.protocol() == ProtocolState.Protocol.TLS ? Kind.ENCRYPTED : Kind.UNREADABLE);
        }
    }

    boolean selectsRequest(short apiKey, int correlationId) {
        if (!capture.selectsApi(apiKey)) {
            return false;
        }
        if (inFlight.size() == MAX_IN_FLIGHT) {
            inFlight.remove();
        }
        return inFlight.add(correlationId);
    }

    boolean selectsResponse(int correlationId) {
        return inFlight.removeLastOccurrence(correlationId);
    }

    /** Reserves memory for the copy of a frame, until {@link #free} is called or the connection is closed. */
    boolean reserve(int bytes) {
        boolean reserved = capture.reserve(bytes);
        reservedBytes += reserved ? bytes : 0;
        return reserved;
    }

    void free(long bytes) {
        reservedBytes -= bytes;
        capture.free(bytes);
    }

    boolean isPreviewed() {
        return !stopped && capture.preview().isActive();
    }

    boolean isExact() {
        return capture.preview().isExact(proxy);
    }

    List<CompletableFuture<Handling>> preview(boolean request, ByteBuffer frame) {
        return capture.preview().arrived(proxy, connection, request, frame);
    }

    /** Reports a frame, and returns its number. */
    long frame(boolean request, Handling handling, int size, ByteBuffer bytes) {
        capture.add(request ? Kind.REQUEST : Kind.RESPONSE, proxy, connection, ++frames, handling, size, bytes);
        return frames;
    }

    void release(long frame, Handling handling) {
        capture.add(Kind.RELEASE, proxy, connection, frame, handling, 0, ByteBuffer.allocate(0));
    }

    public void closed() {
        if (open) {
            open = false;
            stopped = true;
            free(reservedBytes);
            report(Kind.CLOSED);
        }
    }

    private void report(Kind kind) {
        capture.add(kind, proxy, connection, 0, Handling.FORWARDED, 0, ByteBuffer.allocate(0));
    }
}
