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
     * @throws RuntimeException if kafka-clients cannot parse the request
     */
    public Optional<ByteBuffer> responseTo(ByteBuffer request) {
        RequestHeader header = RequestHeader.parse(request);
        AbstractRequest parsed =
                AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new FrameReader(request)).request;
        AbstractResponse response = parsed.getErrorResponse(0, error.exception());
        if (response == null) {
            return Optional.empty();
        }
        ByteBuffer written = serializeResponse(header, response.data());
        // Parse it again, because an old version may lack the error field. DescribeLogDirs v1 does.
        boolean carried = AbstractResponse.parseResponse(written.duplicate(), header)
                .errorCounts()
                .containsKey(error);
        return carried ? Optional.of(withSizePrefix(written)) : Optional.empty();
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
