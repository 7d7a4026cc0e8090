package io.sunder.histories.check.follower;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.verdict.Bottleneck.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A follower's Fetch request, and how far it and its response have come. */
public final class FetchExchange {
    private static final long NOT_YET = -1;

    /** A slow link takes no more than this from the leader at once, so the trace shows a larger response late. */
    private static final int LINK_BUFFER_BYTES = 65_536;

    /** A leader that is not held up needs less than this to respond. */
    private static final long PROMPT_NANOS = 100_000_000;

    private final TraceMessage request;
    private final Map<String, FetchApi.Result> results = new HashMap<>();
    private @Nullable TraceMessage response;
    private long arrivedNanos;
    private long deliveredNanos = NOT_YET;
    private long recordBytes;

    FetchExchange(TraceMessage request) {
        this.request = request;
        this.arrivedNanos = request.handling() == Handling.FORWARDED ? request.timeNanos() : NOT_YET;
    }

    public TraceMessage request() {
        return request;
    }

    public Optional<TraceMessage> response() {
        return Optional.ofNullable(response);
    }

    /** Returns when the request reached the leader, or -1. */
    public long arrivedNanos() {
        return arrivedNanos;
    }

    /** Returns the response's part for a partition. A fetch session omits it if there is nothing new. */
    public Optional<FetchApi.Result> result(String partition) {
        return Optional.ofNullable(results.get(partition));
    }

    /** Returns the error of the response, or of its part for a partition. */
    public Optional<String> error(String partition) {
        String ofAll = response == null ? MessageBody.NO_ERROR : response.body().error();
        return ofAll.equals(MessageBody.NO_ERROR)
                ? result(partition).map(FetchApi.Result::error).filter(code -> !code.equals(MessageBody.NO_ERROR))
                : Optional.of(ofAll);
    }

    /** Returns whether there is neither a part for a partition, nor an error for all. */
    boolean hasNothingFor(String partition) {
        return !results.containsKey(partition)
                && (response == null || response.body().error().equals(MessageBody.NO_ERROR));
    }

    boolean isDelivered() {
        return deliveredNanos != NOT_YET;
    }

    void respond(TraceMessage message, FetchApi.Response body) {
        response = message;
        for (FetchApi.Result result : body.partitions()) {
            results.putIfAbsent(result.partition(), result);
            recordBytes += result.bytes();
        }
        if (message.handling() == Handling.FORWARDED || message.handling() == Handling.INJECTED) {
            deliveredNanos = message.timeNanos();
        }
    }

    /** Notes that the link has passed on the request or, once there is one, the response. */
    void passedOn(long nanos) {
        if (response == null) {
            arrivedNanos = nanos;
        } else {
            deliveredNanos = nanos;
        }
    }

    /**
     * Returns where the time of this exchange went, for a follower that lacked a record.
     *
     * @param lackedSinceNanos since when the leader has had that record
     * @param ownFaultUntilNanos until when a fault of the follower or its links was active. The trace does not show
     *     that such a fault has closed the connection
     */
    Kind bottleneck(FetchApi.Position position, long lackedSinceNanos, boolean inIsr, long ownFaultUntilNanos) {
        if (response == null && arrivedNanos != NOT_YET && request.handling() == Handling.HELD) {
            return Kind.LINK;
        } else if (response == null) {
            return arrivedNanos == NOT_YET || ownFaultUntilNanos >= arrivedNanos ? Kind.NO_FETCH : Kind.LEADER;
        } else if (!isDelivered()) {
            return Kind.LINK;
        } else if (error(position.partition()).isPresent()) {
            return Kind.ERRORS;
        }
        int bytes = result(position.partition()).map(FetchApi.Result::bytes).orElse(0);
        boolean full = bytes >= position.maxBytes()
                || (recordBytes > 0 && recordBytes + position.maxBytes() - bytes > maxBytes());
        if (bytes == 0 && !full && !inIsr && lackedSinceNanos <= arrivedNanos) {
            return Kind.THROTTLE; // Kafka throttles only the followers outside the ISR
        }
        boolean slowed = request.handling() == Handling.HELD || response.handling() == Handling.HELD;
        boolean shownLate = slowed && response.bytes() > LINK_BUFFER_BYTES;
        long respondedNanos = shownLate ? arrivedNanos : response.timeNanos();
        long requestNanos = arrivedNanos - request.timeNanos();
        long linkNanos = requestNanos + deliveredNanos - respondedNanos;
        long leaderNanos = respondedNanos - Math.max(arrivedNanos, lackedSinceNanos);
        if (linkNanos > Math.max(0, leaderNanos)) {
            boolean sizeIsFree = requestNanos * 4 >= linkNanos && requestNanos * 4 <= linkNanos * 3;
            return full && sizeIsFree ? Kind.FETCH_SIZE : Kind.LINK;
        }
        return full && leaderNanos < PROMPT_NANOS ? Kind.FETCH_SIZE : Kind.LEADER;
    }

    private int maxBytes() {
        return ((FetchApi.Request) request.body()).maxBytes();
    }
}
