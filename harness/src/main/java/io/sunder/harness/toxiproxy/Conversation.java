package io.sunder.harness.toxiproxy;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * What is known of one connection: whether it carries Kafka frames, and which requests wait for their
 * response. Kafka answers in order; a request without a response (Produce with acks=0, or one that got lost
 * on the way) is passed over once a later one is answered. Not thread-safe.
 */
final class Conversation {
    /** Requests that are remembered at most; a client with more under way has the oldest forgotten. */
    private static final int MOST_IN_FLIGHT = 4096;

    /** What the connection carries. */
    enum Protocol {
        /** Too little was seen yet. */
        UNKNOWN,
        /** Kafka frames. */
        KAFKA,
        /** A TLS handshake came first: everything is encrypted. */
        TLS,
        /** Something else, or Kafka in a form that cannot be followed, such as raw SASL tokens. */
        OTHER
    }

    /**
     * What every request begins with.
     *
     * @param apiKey the API's number
     * @param version the version of the API that request and response are written in
     * @param correlationId the client's number for the request, which the response repeats
     * @param clientId the client's name, empty where it gives none
     */
    record RequestHead(short apiKey, short version, int correlationId, String clientId) {
        /** The API, unless kafka-clients does not know it or this version of it. */
        Optional<ApiKeys> api() {
            if (!ApiKeys.hasId(apiKey)) {
                return Optional.empty();
            }
            ApiKeys api = ApiKeys.forId(apiKey);
            return api.isVersionSupported(version) ? Optional.of(api) : Optional.empty();
        }
    }

    private final ArrayDeque<RequestHead> inFlight = new ArrayDeque<>();
    private final Map<Integer, ByteBuffer> answers = new HashMap<>();
    private Consumer<RequestHead> onAnswer = request -> {};
    private Protocol protocol = Protocol.UNKNOWN;

    Protocol protocol() {
        return protocol;
    }

    /** Whether the bytes are known to be none that can be told apart as frames. */
    boolean isOpaque() {
        return protocol == Protocol.TLS || protocol == Protocol.OTHER;
    }

    /** From now on the connection's bytes are not looked at any more. */
    void giveUp(Protocol what) {
        protocol = what;
        inFlight.clear();
    }

    void asked(RequestHead request) {
        protocol = Protocol.KAFKA;
        if (inFlight.size() == MOST_IN_FLIGHT) {
            inFlight.remove();
        }
        inFlight.add(request);
    }

    /** Has the response to the request with this number replaced by another frame. */
    void answer(int correlationId, ByteBuffer frame) {
        answers.put(correlationId, frame);
    }

    /** Names who hears of each request whose response begins to pass. */
    void onAnswer(Consumer<RequestHead> listener) {
        onAnswer = listener;
    }

    boolean hasAnswers() {
        return !answers.isEmpty();
    }

    boolean hasAnswerTo(RequestHead request) {
        return answers.containsKey(request.correlationId());
    }

    /** The frame that takes the place of the response to this request; there has to be one. */
    ByteBuffer takeAnswerTo(RequestHead request) {
        return Objects.requireNonNull(answers.remove(request.correlationId()));
    }

    /** The request that a response with this number answers; it and all before it wait no more. */
    Optional<RequestHead> answered(int correlationId) {
        int before = 0;
        for (Iterator<RequestHead> each = inFlight.iterator(); each.hasNext(); before++) {
            RequestHead request = each.next();
            if (request.correlationId() == correlationId) {
                for (int i = 0; i <= before; i++) {
                    inFlight.remove();
                }
                onAnswer.accept(request);
                return Optional.of(request);
            }
        }
        return Optional.empty();
    }
}
