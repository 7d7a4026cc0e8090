package io.sunder.harness.report;

import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.TraceMessage;
import java.util.Optional;

/** A traced message, with its request if it is a response, and with the end of its wait once the trace shows it. */
final class PairedMessage {
    private final TraceMessage message;
    private final Optional<PairedMessage> request;
    private Optional<MessageDelivery> release = Optional.empty();

    PairedMessage(TraceMessage message, Optional<PairedMessage> request) {
        this.message = message;
        this.request = request;
    }

    TraceMessage message() {
        return message;
    }

    Optional<PairedMessage> request() {
        return request;
    }

    /** Returns the body of the request, if this is a response to a request of that type. */
    <T extends MessageBody.RequestBody> Optional<T> requestBody(Class<T> type) {
        return request.map(paired -> paired.message.body())
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** Returns the delivery or discarding of a held message. */
    Optional<MessageDelivery> release() {
        return release;
    }

    void release(MessageDelivery delivery) {
        release = Optional.of(delivery);
    }

    /** Returns the time at which the link passed the message on, if it did. */
    long arrivalNanos() {
        return release.map(MessageDelivery::timeNanos).orElse(message.timeNanos());
    }

    /** Returns whether the receiver has been sent the message, as far as the trace has been read. */
    boolean hasArrived() {
        return switch (message.handling()) {
            case FORWARDED, INJECTED -> true;
            case HELD -> release.filter(MessageDelivery::delivered).isPresent();
            case DROPPED, INTERCEPTED -> false;
        };
    }
}
