package io.sunder.harness.proxy.frame;

import io.sunder.harness.proxy.frame.Rejection.Replacement;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;

/** A request that is to fail. It reads and writes the frames of its exchange, in the version that the client uses. */
record ParsedRequest(RequestHeader header, AbstractRequest body, NewerVersions newer) {
    /** Parses a frame without its size prefix, or throws a {@link RuntimeException}. */
    static ParsedRequest of(ByteBuffer frame, NewerVersions newer) {
        RequestHeader header = RequestHeader.parse(frame);
        ApiMessage type = NewerVersions.empty(header.apiKey(), true);
        FrameReader body = new FrameReader(newer.toKnown(type, header.apiVersion(), frame));
        short known = NewerVersions.knownVersion(type, header.apiVersion());
        return new ParsedRequest(header, AbstractRequest.parseRequest(header.apiKey(), known, body).request, newer);
    }

    /** Returns the frame of the request with its current {@link #body}. */
    ByteBuffer frame() {
        return frame(bytes(header.data(), header.headerVersion()), body.data());
    }

    ByteBuffer responseFrame(ApiMessage response) {
        ResponseHeader head = header.toResponseHeader();
        return frame(bytes(head.data(), head.headerVersion()), response);
    }

    /** Reads the server's response, a frame without its size prefix, into an empty message. */
    <M extends ApiMessage> M readResponse(M empty, ByteBuffer frame) {
        ResponseHeader.parse(frame, header.toResponseHeader().headerVersion());
        return newer.read(empty, header.apiVersion(), frame);
    }

    /** Returns a response as the client parses it. An old version may lack the field of an error. */
    AbstractResponse asReceived(ApiMessage response) {
        return AbstractResponse.parseResponse(
                header.apiKey(), new FrameReader(bytes(response, body.version())), body.version());
    }

    /**
     * Returns a rejection in which the server has no part. Clients require responses in the order of their requests, so
     * the server gets a placeholder without any effect, and the response to that is replaced.
     */
    Rejection answeredWith(ApiMessage response) {
        short version = 0;
        ByteBuffer placeholder = new ApiVersionsRequest(new ApiVersionsRequestData(), version)
                .serializeWithHeader(
                        new RequestHeader(ApiKeys.API_VERSIONS, version, header.clientId(), header.correlationId()));
        Replacement answer = new Replacement(responseFrame(response), true, List.of());
        return new Rejection(
                new Replacement(FrameBytes.withSizePrefix(placeholder), true, List.of()),
                ignored -> Optional.of(answer));
    }

    private ByteBuffer frame(ByteBuffer head, ApiMessage message) {
        ByteBuffer rest = newer.fromKnown(message, header.apiVersion(), bytes(message, body.version()));
        return FrameBytes.withSizePrefix(head, rest);
    }

    private static ByteBuffer bytes(ApiMessage message, short version) {
        return MessageUtil.toByteBufferAccessor(message, version).buffer();
    }
}
