package io.sunder.histories.trace;

import io.sunder.histories.trace.TraceMessage.Handling;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request, and how far it and its response have come. {@link PendingExchanges} keeps it up to date. */
public class TracedExchange {
    /** The time of what has not happened. */
    public static final long NOT_YET = -1;

    private final TraceMessage request;
    private @Nullable TraceMessage response;
    private @Nullable Map<String, MessageBody.Part> parts;
    private long arrivedNanos;
    private long deliveredNanos = NOT_YET;

    protected TracedExchange(TraceMessage request) {
        this.request = request;
        this.arrivedNanos = request.handling() == Handling.FORWARDED ? request.timeNanos() : NOT_YET;
    }

    public TraceMessage request() {
        return request;
    }

    /** Returns the response, once it has reached the link. */
    public Optional<TraceMessage> response() {
        return Optional.ofNullable(response);
    }

    /** Returns when the request reached the server, or {@link #NOT_YET}. */
    public long arrivedNanos() {
        return arrivedNanos;
    }

    /** Returns when the response reached the sender of the request, or {@link #NOT_YET}. */
    public long deliveredNanos() {
        return deliveredNanos;
    }

    public boolean isDelivered() {
        return deliveredNanos != NOT_YET;
    }

    /** Returns whether the server has got the request, and has not responded. */
    public boolean isAtServer() {
        return response == null && arrivedNanos != NOT_YET;
    }

    /** Returns the response's part for a partition. A fetch session omits it if there is nothing new. */
    public Optional<MessageBody.Part> part(String partition) {
        if (response == null) {
            return Optional.empty();
        } else if (parts == null) {
            parts = new HashMap<>();
            for (MessageBody.Part part : response.body().partitions()) {
                parts.putIfAbsent(part.partition(), part);
            }
        }
        return Optional.ofNullable(parts.get(partition));
    }

    /** Returns the error of the response, or of its part for a partition. */
    public Optional<String> error(String partition) {
        String ofAll = response == null ? MessageBody.NO_ERROR : response.body().error();
        return ofAll.equals(MessageBody.NO_ERROR)
                ? part(partition).map(MessageBody.Part::error).filter(code -> !code.equals(MessageBody.NO_ERROR))
                : Optional.of(ofAll);
    }

    /** Returns the sequence number of the message whose response or delivery comes next. */
    long awaited() {
        return (response == null ? request : response).sequence();
    }

    void respond(TraceMessage message) {
        response = message;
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
}
