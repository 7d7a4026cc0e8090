package io.sunder.harness.proxy.frame;

import io.sunder.harness.proxy.frame.ErrorPlaces.Place;
import io.sunder.harness.proxy.frame.FrameContents.Partition;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * An error that the engine returns to a client, in the place of the response where a broker puts it.
 *
 * @param ofParts whether partitions, topics or members fail, rather than the whole request
 * @param partition the only partition that fails; empty for all
 */
public record InjectedError(Errors error, boolean ofParts, Optional<Partition> partition) {
    /** During authentication a broker accepts no other request, so no placeholder can be sent. */
    private static final Set<ApiKeys> AUTHENTICATION = Set.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE);

    private static final Set<Errors> OF_FETCH_SESSIONS = Set.of(
            Errors.FETCH_SESSION_ID_NOT_FOUND, Errors.INVALID_FETCH_SESSION_EPOCH, Errors.FETCH_SESSION_TOPIC_ID_ERROR);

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
     * @throws IllegalArgumentException if no broker returns that error to the API or for one partition, or if it cannot
     *     be injected
     */
    public static InjectedError parse(ApiKeys api, String name, Optional<Partition> partition) {
        if (!api.hasValidVersion() || AUTHENTICATION.contains(api)) {
            throw new IllegalArgumentException(api.name + " requests cannot be rejected with an error: "
                    + (AUTHENTICATION.contains(api)
                            ? "they are part of authentication"
                            : "Kafka has removed this API"));
        }
        Errors error = names().stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .map(Errors::valueOf)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Kafka has no error '" + name + "'; one such as NOT_LEADER_OR_FOLLOWER was expected"));
        Set<Place> places = ErrorPlaces.of(api, error);
        if (!isPossible(places, partition)) {
            throw new IllegalArgumentException(refusal(api, error, places)
                    + Arrays.stream(Errors.values())
                            .filter(other -> isPossible(ErrorPlaces.of(api, other), partition))
                            .map(Errors::name)
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
        return new InjectedError(error, partition.isPresent() || !places.contains(Place.REQUEST), partition);
    }

    private static boolean isPossible(Set<Place> places, Optional<Partition> partition) {
        return places.contains(Place.PART) || (partition.isEmpty() && places.contains(Place.REQUEST));
    }

    private static String refusal(ApiKeys api, Errors error, Set<Place> places) {
        if (places.isEmpty()) {
            return "no broker answers " + api.name + " with " + error + "; write one of ";
        } else if (places.contains(Place.STATEFUL)) {
            return error + " cannot be injected into " + api.name
                    + ", because it depends on the server's state, which a link cannot make up; write one of ";
        }
        return error + " fails a whole " + api.name
                + " request, not one partition; remove 'partition', or write one of ";
    }

    /**
     * Returns how to fail a request. Empty if it lacks the partition, expects no response (Produce with {@code
     * acks=0}), or cannot get this error, for example in its version.
     *
     * @param frame the request without its size prefix
     * @param session the fetch session of its connection
     * @throws RuntimeException if the request cannot be parsed
     */
    public Optional<Rejection> reject(ByteBuffer frame, NewerVersions newer, FetchSessionView session) {
        ParsedRequest request = ParsedRequest.of(frame, newer);
        ApiMessage data = request.body().data();
        var forwarded = new ForwardedErrors(
                request, error, part -> partition.isEmpty() || partition.get().matches(part));
        if (ofParts && data instanceof FetchRequestData fetch) {
            return forwarded.ofFetch(fetch, session);
        } else if (ofParts && data instanceof ProduceRequestData produce) {
            return forwarded.ofProduce(produce);
        } else if (ofParts && data instanceof MetadataRequestData metadata) {
            return forwarded.ofMetadata(metadata);
        }
        // The counts of AssignReplicasToDirs omit its partitions.
        boolean counted = request.header().apiKey() != ApiKeys.ASSIGN_REPLICAS_TO_DIRS;
        return madeUpResponse(request)
                .filter(response ->
                        !counted || request.asReceived(response).errorCounts().containsKey(error))
                .map(request::answeredWith);
    }

    private Optional<ApiMessage> madeUpResponse(ParsedRequest request) {
        if (ofParts) {
            return Optional.of(new PartErrors(error).responseTo(request.body()));
        } else if (OF_FETCH_SESSIONS.contains(error) && request.body().data() instanceof FetchRequestData fetch) {
            return new FetchMetadata(fetch.sessionId(), fetch.sessionEpoch()).isFull()
                    ? Optional.empty()
                    : Optional.of(new FetchResponseData().setErrorCode(error.code()));
        }
        return Optional.ofNullable(request.body().getErrorResponse(0, error.exception()))
                .map(AbstractResponse::data);
    }
}
