package io.sunder.harness.proxy.frame;

import io.sunder.harness.proxy.frame.ProtocolState.RequestHead;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * An error that the engine returns instead of the broker's response, serialized by Kafka's own classes.
 *
 * <p>Clients require responses in request order. To preserve it, the engine sends the broker a {@link #placeholder}
 * instead of the request, and replaces the placeholder's response with the error.
 *
 * @param error any error except {@link Errors#NONE}
 */
public record InjectedError(Errors error) {
    /** During authentication a broker accepts no other request, so no placeholder can be sent. */
    private static final Set<ApiKeys> AUTHENTICATION = Set.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    /** Returns the names of all errors, in the order of their codes. */
    public static List<String> names() {
        return Arrays.stream(Errors.values())
                .filter(error -> error != Errors.NONE)
                .map(Errors::name)
                .toList();
    }

    /**
     * Parses a case-insensitive error name such as {@code NOT_LEADER_OR_FOLLOWER}.
     *
     * @throws IllegalArgumentException if the error is unknown, or the API does not support injected errors
     */
    public static InjectedError parse(ApiKeys api, String name) {
        if (!api.hasValidVersion() || AUTHENTICATION.contains(api)) {
            throw new IllegalArgumentException(api.name + " requests cannot be rejected with an error: "
                    + (AUTHENTICATION.contains(api)
                            ? "they are part of authentication"
                            : "Kafka has removed this API"));
        }
        return Arrays.stream(Errors.values())
                .filter(error -> error != Errors.NONE && error.name().equalsIgnoreCase(name))
                .findFirst()
                .map(InjectedError::new)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Kafka has no error '" + name + "'; one such as NOT_LEADER_OR_FOLLOWER was expected"));
    }

    /**
     * Returns the size-prefixed error response to a request. Empty if no response is expected (Produce with
     * {@code acks=0}), or if the response version cannot carry the error.
     *
     * @param request a frame without its size prefix
     * @throws RuntimeException if the request cannot be parsed
     */
    public Optional<ByteBuffer> responseTo(ByteBuffer request, NewerVersions newer) {
        RequestHeader header = RequestHeader.parse(request);
        ApiKeys api = header.apiKey();
        ApiMessage type = NewerVersions.empty(api, true);
        short known = NewerVersions.knownVersion(type, header.apiVersion());
        FrameReader body = new FrameReader(newer.toKnown(type, header.apiVersion(), request));
        AbstractResponse response =
                AbstractRequest.parseRequest(api, known, body).request.getErrorResponse(0, error.exception());
        if (response == null) {
            return Optional.empty();
        }
        RequestHeader knownHeader = new RequestHeader(api, known, header.clientId(), header.correlationId());
        ByteBuffer written = serializeResponse(knownHeader, response.data());
        // Parse it again, because an old version may lack the error field. DescribeLogDirs v1 does.
        if (!AbstractResponse.parseResponse(written.duplicate(), knownHeader)
                .errorCounts()
                .containsKey(error)) {
            return Optional.empty();
        }
        int headerBytes = knownHeader.toResponseHeader().size();
        ByteBuffer converted = newer.fromKnown(
                response.data(), header.apiVersion(), written.duplicate().position(headerBytes));
        return Optional.of(withSizePrefix(ByteBuffer.allocate(headerBytes + converted.remaining())
                .put(written.limit(headerBytes))
                .put(converted)
                .flip()));
    }

    /** Returns a size-prefixed request with the same correlation id that has no effect and works on every broker. */
    public static ByteBuffer placeholder(RequestHead request) {
        short version = 0;
        return withSizePrefix(new ApiVersionsRequest(new ApiVersionsRequestData(), version)
                .serializeWithHeader(
                        new RequestHeader(ApiKeys.API_VERSIONS, version, request.clientId(), request.correlationId())));
    }

    /** Serializes the response to a request, without a size prefix. */
    public static ByteBuffer serializeResponse(RequestHeader request, ApiMessage body) {
        ResponseHeader header = request.toResponseHeader();
        return RequestUtils.serialize(header.data(), header.headerVersion(), body, request.apiVersion());
    }

    public static ByteBuffer withSizePrefix(ByteBuffer content) {
        return ByteBuffer.allocate(Integer.BYTES + content.remaining())
                .putInt(content.remaining())
                .put(content)
                .flip();
    }
}
