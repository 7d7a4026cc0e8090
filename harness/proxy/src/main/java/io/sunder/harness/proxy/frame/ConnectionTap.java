package io.sunder.harness.proxy.frame;

import io.sunder.harness.proxy.frame.CapturedEvent.Kind;
import io.sunder.harness.proxy.frame.ProtocolState.RequestHead;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;

/** What the two {@link FlowTap}s of a connection share. Confined to the connection's event loop. */
public final class ConnectionTap {
    /** Beyond this limit, the oldest request is no longer tracked. With {@code acks=0}, none gets a response. */
    private static final int MAX_IN_FLIGHT = 4096;

    private final FrameCapture capture;
    private final String proxy;
    private final ProtocolState protocolState;
    private final boolean captured;
    private final long connection;
    /** The selected requests that have no response yet. */
    private final ArrayDeque<RequestHead> inFlight = new ArrayDeque<>();

    private long frames;
    private boolean stopped;
    private boolean open;
    private boolean awaitsResponse;

    public ConnectionTap(FrameCapture capture, String proxy, ProtocolState protocolState) {
        this.capture = capture;
        this.proxy = proxy;
        this.protocolState = protocolState;
        this.captured = capture.selectsProxy(proxy);
        this.open = captured;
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

    Optional<FrameCopy> selectRequest(ByteBuffer head, int length) {
        if (head.remaining() < FrameSplitter.HEAD_BYTES || !capture.selectsApi(head.getShort(0))) {
            return Optional.empty();
        }
        if (inFlight.size() == MAX_IN_FLIGHT) {
            inFlight.remove();
        }
        var request = new RequestHead(head.getShort(0), head.getShort(Short.BYTES), head.getInt(Integer.BYTES), "");
        inFlight.add(request);
        return Optional.of(new FrameCopy(
                ApiKeys.forId(request.apiKey()), request.version(), true, length, capture.newerVersions()));
    }

    Optional<FrameCopy> selectResponse(ByteBuffer head, int length) {
        for (Iterator<RequestHead> requests = inFlight.descendingIterator(); requests.hasNext(); ) {
            RequestHead request = requests.next();
            if (request.correlationId() == head.getInt(0)) {
                requests.remove();
                return Optional.of(new FrameCopy(
                        ApiKeys.forId(request.apiKey()), request.version(), false, length, capture.newerVersions()));
            }
        }
        return Optional.empty();
    }

    NewerVersions newerVersions() {
        return capture.newerVersions();
    }

    boolean isBackedUp() {
        return !stopped && capture.isFull();
    }

    boolean isPreviewed() {
        return (!stopped || !captured) && capture.preview().isActive(proxy);
    }

    boolean isExact() {
        return capture.preview().isExact(proxy);
    }

    List<CompletableFuture<FrameHandling>> preview(boolean request, ByteBuffer frame) {
        return capture.preview().arrived(proxy, connection, request, frame);
    }

    boolean isCaptured() {
        return captured;
    }

    List<CompletableFuture<FrameHandling>> previewUnparsed(boolean request) {
        boolean beginsMessage = request || awaitsResponse;
        awaitsResponse = request;
        return beginsMessage ? capture.preview().arrivedUnparsed(proxy, request) : List.of();
    }

    /** Reports a frame, and returns its number. */
    long frame(boolean request, FrameHandling handling, List<Integer> injectedParts, int size, ByteBuffer bytes) {
        capture.add(
                request ? Kind.REQUEST : Kind.RESPONSE,
                proxy,
                connection,
                ++frames,
                handling,
                injectedParts,
                size,
                bytes);
        return frames;
    }

    void release(long frame, FrameHandling handling) {
        capture.add(Kind.RELEASE, proxy, connection, frame, handling, List.of(), 0, ByteBuffer.allocate(0));
    }

    public void closed() {
        if (open) {
            open = false;
            stopped = true;

            report(Kind.CLOSED);
        }
    }

    private void report(Kind kind) {
        capture.add(kind, proxy, connection, 0, FrameHandling.FORWARDED, List.of(), 0, ByteBuffer.allocate(0));
    }
}
