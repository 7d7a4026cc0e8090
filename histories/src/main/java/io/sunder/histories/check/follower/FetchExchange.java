package io.sunder.histories.check.follower;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TracedExchange;
import io.sunder.histories.verdict.Bottleneck.Kind;
import java.util.Optional;

/** A follower's Fetch request and its response, and what their times and sizes say about a bottleneck. */
public final class FetchExchange extends TracedExchange {

    /** A slow link takes no more than this from the leader at once, so the trace shows a larger response late. */
    private static final int LINK_BUFFER_BYTES = 65_536;

    /** A leader that is not held up needs less than this to respond. */
    private static final long PROMPT_NANOS = 100_000_000;

    private long recordBytes = -1;

    FetchExchange(TraceMessage request) {
        super(request);
    }

    /** Returns the response's {@linkplain #part part} for a partition. */
    public Optional<FetchApi.Result> result(String partition) {
        return part(partition).map(FetchApi.Result.class::cast);
    }

    /** Returns whether there is neither a part for a partition, nor an error for all. */
    boolean hasNothingFor(String partition) {
        return part(partition).isEmpty() && error(partition).isEmpty();
    }

    /**
     * Returns where the time of this exchange went, for a follower that lacked a record.
     *
     * @param lackedSinceNanos since when the leader has had that record
     * @param ownFaultUntilNanos until when a fault of the follower or its links was active. The trace does not show
     *     that such a fault has closed the connection
     */
    Kind bottleneck(FetchApi.Position position, long lackedSinceNanos, boolean inIsr, long ownFaultUntilNanos) {
        TraceMessage request = request();
        TraceMessage response = response().orElse(null);
        long arrivedNanos = arrivedNanos();
        if (isAtServer() && request.handling() == Handling.HELD) {
            return Kind.LINK;
        } else if (response == null) {
            return arrivedNanos == NOT_YET || ownFaultUntilNanos >= arrivedNanos ? Kind.NO_FETCH : Kind.LEADER;
        } else if (!isDelivered()) {
            return Kind.LINK;
        } else if (error(position.partition()).isPresent()) {
            return Kind.ERRORS;
        }
        if (recordBytes < 0) {
            recordBytes = ((FetchApi.Response) response.body())
                    .partitions().stream().mapToLong(FetchApi.Result::bytes).sum();
        }
        int bytes = result(position.partition()).map(FetchApi.Result::bytes).orElse(0);
        boolean full = bytes >= position.maxBytes()
                || (recordBytes > 0 && recordBytes + position.maxBytes() - bytes > maxBytes());
        if (bytes == 0 && !full && !inIsr && lackedSinceNanos <= arrivedNanos) {
            return Kind.THROTTLE; // Kafka throttles only the followers outside the ISR
        }
        boolean shownLate = isSlowed() && response.bytes() > LINK_BUFFER_BYTES;
        long respondedNanos = shownLate ? arrivedNanos : response.timeNanos();
        long requestNanos = arrivedNanos - request.timeNanos();
        long linkNanos = requestNanos + deliveredNanos() - respondedNanos;
        long leaderNanos = respondedNanos - Math.max(arrivedNanos, lackedSinceNanos);
        if (linkNanos > Math.max(0, leaderNanos)) {
            boolean sizeIsFree = requestNanos * 4 >= linkNanos && requestNanos * 4 <= linkNanos * 3;
            return full && sizeIsFree ? Kind.FETCH_SIZE : Kind.LINK;
        }
        return full && leaderNanos < PROMPT_NANOS ? Kind.FETCH_SIZE : Kind.LEADER;
    }

    /** Returns whether a link has held the request or the response. */
    boolean isSlowed() {
        return request().handling() == Handling.HELD
                || response()
                        .filter(message -> message.handling() == Handling.HELD)
                        .isPresent();
    }

    private int maxBytes() {
        return ((FetchApi.Request) request().body()).maxBytes();
    }
}
