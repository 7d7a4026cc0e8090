package io.sunder.harness.proxy.frame;

import io.netty.buffer.ByteBuf;
import io.sunder.harness.proxy.frame.ProtocolState.Protocol;
import io.sunder.harness.proxy.frame.ProtocolState.RequestHead;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Finds the frame boundaries in one direction of a connection, starting at its first byte. A frame starts with a 4-byte
 * size that excludes itself. A request continues with API key (2 bytes), version (2), correlation id (4) and client id
 * (2-byte length, -1 for null); a response with the correlation id (4). The body is skipped. Not thread-safe.
 */
public final class FrameScanner {
    private static final int LENGTH_BYTES = 4;
    private static final int REQUEST_FIXED_BYTES = 10;
    private static final int RESPONSE_FIXED_BYTES = 4;
    /** A size of 256 MiB or more is not a Kafka request. Kafka's default limit is 100 MiB. */
    private static final int MAX_FIRST_BYTE = 0x0f;

    private static final int TLS_HANDSHAKE = 0x16;
    private static final int MAX_VERSION = 100;
    private static final int MAX_CLIENT_ID_BYTES = 4096;

    private final ProtocolState protocolState;
    private final boolean requests;
    private byte[] head = new byte[128];
    private int headBytes;
    private int headNeeded = LENGTH_BYTES;
    private boolean headComplete;
    private int length;
    private long bodyRemaining;
    private long frameIndex;
    private boolean stopped;
    private Optional<RequestHead> current = Optional.empty();
    private String clientId = "";
    private byte[] clientIdBytes = new byte[0];

    public FrameScanner(ProtocolState protocolState, boolean requests) {
        this.protocolState = protocolState;
        this.requests = requests;
    }

    /** Returns whether parsing has stopped. */
    public boolean isOpaque() {
        return stopped || protocolState.isOpaque();
    }

    /** Returns whether the bytes scanned so far end at a frame boundary. */
    public boolean isAtBoundary() {
        return headComplete ? bodyRemaining == 0 : headBytes == 0;
    }

    /** Returns whether the current frame's header has been read, so that {@link #request} is valid. */
    public boolean isHeadComplete() {
        return headComplete;
    }

    /** Returns the size of the current frame including its size prefix. Valid once the header is complete. */
    public long frameBytes() {
        return (long) LENGTH_BYTES + length;
    }

    /** Returns the number of frames before the current one. */
    public long frameIndex() {
        return frameIndex;
    }

    /** Returns the header of the current request, or of the request being answered; empty if that is unknown. */
    public Optional<RequestHead> request() {
        return current;
    }

    /**
     * Advances to the end of the current header, frame or buffer, whichever comes first.
     *
     * @param from the start index; the buffer's reader index is not changed
     * @return the number of bytes consumed; all available bytes once parsing has stopped
     */
    public int scan(ByteBuf bytes, int from) {
        int available = bytes.writerIndex() - from;
        if (headComplete && bodyRemaining == 0) {
            startFrame();
        }
        if (isOpaque()) {
            return available;
        }
        if (headComplete) {
            int step = (int) Math.min(bodyRemaining, available);
            bodyRemaining -= step;
            return step;
        }
        if (!requests && protocolState.protocol() == Protocol.UNKNOWN && available > 0) {
            // In the Kafka protocol the client always sends first.
            protocolState.stopParsing(Protocol.OTHER);
        }
        int consumed = 0;
        while (consumed < available && !headComplete && !isOpaque()) {
            int step = Math.min(available - consumed, headNeeded - headBytes);
            bytes.getBytes(from + consumed, head, headBytes, step);
            headBytes += step;
            consumed += step;
            readHead();
        }
        return isOpaque() ? available : consumed;
    }

    private void startFrame() {
        // SaslHandshake v0 is followed by raw tokens without Kafka headers, which cannot be parsed.
        RequestHead previous = requests ? current.orElse(null) : null;
        if (previous != null && previous.apiKey() == ApiKeys.SASL_HANDSHAKE.id && previous.version() == 0) {
            protocolState.stopParsing(Protocol.OTHER);
        }
        frameIndex++;
        headComplete = false;
        headBytes = 0;
        headNeeded = LENGTH_BYTES;
        current = Optional.empty();
    }

    private void readHead() {
        if (head[0] < 0 || (requests && head[0] > MAX_FIRST_BYTE)) {
            stopParsing();
        } else if (headBytes == headNeeded) {
            if (headNeeded == LENGTH_BYTES) {
                readLength();
            } else if (requests) {
                readRequest();
            } else {
                current = protocolState.onResponse(ByteBuffer.wrap(head).getInt(LENGTH_BYTES));
                completeHead();
            }
        }
    }

    private void readLength() {
        length = ByteBuffer.wrap(head).getInt(0);
        int fixed = requests ? REQUEST_FIXED_BYTES : RESPONSE_FIXED_BYTES;
        if (length < fixed) {
            stopParsing();
        } else {
            headNeeded = LENGTH_BYTES + fixed;
        }
    }

    private void readRequest() {
        ByteBuffer fields = ByteBuffer.wrap(head);
        int nameBytes = Math.max(0, fields.getShort(LENGTH_BYTES + 8));
        int headerSize = LENGTH_BYTES + REQUEST_FIXED_BYTES + Math.min(nameBytes, MAX_CLIENT_ID_BYTES);
        if (REQUEST_FIXED_BYTES + nameBytes > length) {
            stopParsing();
            return;
        }
        if (headNeeded < headerSize) {
            head = headerSize > head.length ? Arrays.copyOf(head, headerSize) : head;
            headNeeded = headerSize;
            return;
        }
        short api = fields.getShort(LENGTH_BYTES);
        short version = fields.getShort(LENGTH_BYTES + 2);
        if (protocolState.protocol() == Protocol.UNKNOWN && !isPlausible(api, version)) {
            stopParsing();
            return;
        }
        RequestHead request = new RequestHead(api, version, fields.getInt(LENGTH_BYTES + 4), readClientId(headerSize));
        protocolState.onRequest(request);
        current = Optional.of(request);
        completeHead();
    }

    private static boolean isPlausible(short api, short version) {
        return ApiKeys.hasId(api) && version >= 0 && version <= MAX_VERSION;
    }

    /** Decodes the client id, reusing the previous string because the id rarely changes. */
    private String readClientId(int end) {
        int start = LENGTH_BYTES + REQUEST_FIXED_BYTES;
        if (!Arrays.equals(head, start, end, clientIdBytes, 0, clientIdBytes.length)) {
            clientIdBytes = Arrays.copyOfRange(head, start, end);
            clientId = new String(clientIdBytes, StandardCharsets.UTF_8);
        }
        return clientId;
    }

    private void completeHead() {
        headComplete = true;
        bodyRemaining = frameBytes() - headBytes;
    }

    private void stopParsing() {
        stopped = true;
        if (requests) {
            protocolState.stopParsing(head[0] == TLS_HANDSHAKE ? Protocol.TLS : Protocol.OTHER);
        }
    }
}
