package io.sunder.harness.proxy.frame;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The protocol state of one connection: whether it carries Kafka frames, and which requests are in flight. Kafka
 * responds in order, so a request without a response (lost, or Produce with acks=0) is removed when a later request
 * gets its response. Not thread-safe.
 */
public final class ProtocolState {
    /** Beyond this limit, the oldest in-flight request is no longer tracked. */
    private static final int MAX_IN_FLIGHT = 4096;

    /** The protocol of a connection. */
    public enum Protocol {
        /** Not enough bytes have been seen yet. */
        UNKNOWN,
        /** Kafka frames. */
        KAFKA,
        /** The connection started with a TLS handshake. */
        TLS,
        /** Another protocol, or Kafka traffic that cannot be parsed, such as raw SASL tokens. */
        OTHER
    }

    /**
     * The fields of a request header that the engine needs.
     *
     * @param clientId empty if the client sends none
     */
    public record RequestHead(short apiKey, short version, int correlationId, String clientId) {
        /** Returns the API, or empty if kafka-clients does not support it in this version. */
        public Optional<ApiKeys> api() {
            if (!ApiKeys.hasId(apiKey)) {
                return Optional.empty();
            }
            ApiKeys api = ApiKeys.forId(apiKey);
            return api.isVersionSupported(version) ? Optional.of(api) : Optional.empty();
        }
    }

    private final ArrayDeque<RequestHead> inFlight = new ArrayDeque<>();
    private final Map<Integer, Rejection> rejections = new HashMap<>();
    private Consumer<RequestHead> responseListener = request -> {};
    private Protocol protocol = Protocol.UNKNOWN;

    public Protocol protocol() {
        return protocol;
    }

    /** Returns whether the traffic is known not to be parseable as frames. */
    public boolean isOpaque() {
        return protocol == Protocol.TLS || protocol == Protocol.OTHER;
    }

    /** Stops parsing the connection. */
    public void stopParsing(Protocol detected) {
        protocol = detected;
        inFlight.clear();
    }

    void onRequest(RequestHead request) {
        protocol = Protocol.KAFKA;
        if (inFlight.size() == MAX_IN_FLIGHT) {
            inFlight.remove();
        }
        inFlight.add(request);
    }

    /** Registers a request whose response must be replaced. */
    public void reject(RequestHead request, Rejection rejection) {
        rejections.put(request.correlationId(), rejection);
    }

    /** Sets the listener that receives a request when its response starts to arrive. */
    public void setResponseListener(Consumer<RequestHead> listener) {
        responseListener = listener;
    }

    public boolean hasRejections() {
        return !rejections.isEmpty();
    }

    public boolean isRejected(RequestHead request) {
        return rejections.containsKey(request.correlationId());
    }

    /** Removes and returns the rejection of a request. One must be registered. */
    public Rejection takeRejection(RequestHead request) {
        return Objects.requireNonNull(rejections.remove(request.correlationId()));
    }

    /** Returns the request with a response's correlation id, and stops tracking it and all earlier requests. */
    Optional<RequestHead> onResponse(int correlationId) {
        for (RequestHead request : inFlight) {
            if (request.correlationId() == correlationId) {
                while (inFlight.remove().correlationId() != correlationId) {
                    // Earlier requests will not get a response.
                }
                responseListener.accept(request);
                return Optional.of(request);
            }
        }
        return Optional.empty();
    }
}
