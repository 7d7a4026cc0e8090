package io.sunder.harness.toxiproxy;

import io.sunder.harness.toxiproxy.Conversation.RequestHead;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * An error that requests are answered with in the broker's place, in the words of Kafka's own classes.
 *
 * <p>Kafka answers in order, and clients take anything else for a broken peer. So that the answer comes in its turn, whatever
 * else is under way, the broker gets a {@link #placeholder} instead of the request, and the answer takes the place of its response.
 *
 * @param error any but {@link Errors#NONE}
 */
public record ErrorAnswer(Errors error) {
    /** While a client logs in, a broker takes no other request than the next step. */
    private static final Set<ApiKeys> LOGIN = Set.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    /**
     * Reads an error's name, such as {@code NOT_LEADER_OR_FOLLOWER}, in whatever case.
     *
     * @throws IllegalArgumentException with a message for a person if there is no such error, or none for requests of this API
     */
    public static ErrorAnswer parse(ApiKeys api, String name) {
        if (!api.hasValidVersion() || LOGIN.contains(api)) {
            throw new IllegalArgumentException(api.name + " requests can't be answered with an error: "
                    + (LOGIN.contains(api) ? "they are part of a login" : "Kafka has them no more"));
        }
        return Arrays.stream(Errors.values())
                .filter(error -> error != Errors.NONE && error.name().equalsIgnoreCase(name))
                .findFirst()
                .map(ErrorAnswer::new)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Kafka has no error '" + name + "'; one such as NOT_LEADER_OR_FOLLOWER was expected"));
    }

    /**
     * The response to a request, as a frame with its length; empty if none is expected, as by a producer with {@code acks=0}, or
     * if a response in the request's version doesn't carry the error.
     *
     * @param request a frame without its length
     * @throws RuntimeException whatever kafka-clients throws of bytes that are not what their head says
     */
    Optional<ByteBuffer> to(ByteBuffer request) {
        RequestHeader header = RequestHeader.parse(request);
        AbstractRequest parsed = AbstractRequest.parseRequest(
                        header.apiKey(), header.apiVersion(), new ByteBufferAccessor(request))
                .request;
        AbstractResponse response = parsed.getErrorResponse(0, error.exception());
        if (response == null) {
            return Optional.empty();
        }
        ByteBuffer written = RequestUtils.serialize(
                header.toResponseHeader().data(),
                header.toResponseHeader().headerVersion(),
                response.data(),
                header.apiVersion());
        // Read again, since an old version may have no place for what the newest has: DescribeLogDirs 1 loses the
        // error.
        boolean carried = AbstractResponse.parseResponse(written.duplicate(), header)
                .errorCounts()
                .containsKey(error);
        return carried ? Optional.of(framed(written)) : Optional.empty();
    }

    /** A request that every broker answers and that changes nothing, with the number of the given one; a frame with its length. */
    static ByteBuffer placeholder(RequestHead request) {
        short version = 0;
        return framed(new ApiVersionsRequest(new ApiVersionsRequestData(), version)
                .serializeWithHeader(
                        new RequestHeader(ApiKeys.API_VERSIONS, version, request.clientId(), request.correlationId())));
    }

    static ByteBuffer framed(ByteBuffer content) {
        return ByteBuffer.allocate(Integer.BYTES + content.remaining())
                .putInt(content.remaining())
                .put(content)
                .flip();
    }
}
