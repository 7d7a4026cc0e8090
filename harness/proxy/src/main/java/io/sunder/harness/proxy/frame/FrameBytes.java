package io.sunder.harness.proxy.frame;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** Writes frames. */
public final class FrameBytes {
    private FrameBytes() {}

    /** Serializes the response to a request, without a size prefix. */
    public static ByteBuffer serializeResponse(RequestHeader request, ApiMessage body) {
        ResponseHeader header = request.toResponseHeader();
        return RequestUtils.serialize(header.data(), header.headerVersion(), body, request.apiVersion());
    }

    /** Returns the frame that consists of these pieces. */
    public static ByteBuffer withSizePrefix(ByteBuffer... pieces) {
        int size = Arrays.stream(pieces).mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        Arrays.stream(pieces).forEach(frame::put);
        return frame.flip();
    }
}
