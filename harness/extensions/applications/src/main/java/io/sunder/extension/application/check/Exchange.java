package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ApplicationTimeline.Incarnation;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceMessage;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A request of an instance and what became of it. It changes while the trace is read. */
final class Exchange {
    private final TraceMessage request;
    private final Incarnation sender;
    private final Set<Long> undelivered = new HashSet<>(2);
    private Optional<TraceMessage> response = Optional.empty();

    Exchange(TraceMessage request, Incarnation sender) {
        this.request = request;
        this.sender = sender;
        noteHandling(request);
    }

    void onResponse(TraceMessage message) {
        response = Optional.of(message);
        noteHandling(message);
    }

    /** Notes that the link has passed on a held message. */
    void onDelivered(long sequence) {
        undelivered.remove(sequence);
    }

    private void noteHandling(TraceMessage message) {
        if (message.handling() != TraceMessage.Handling.FORWARDED
                && message.handling() != TraceMessage.Handling.INJECTED) {
            undelivered.add(message.sequence());
        }
    }

    TraceMessage request() {
        return request;
    }

    long sequence() {
        return request.sequence();
    }

    Incarnation sender() {
        return sender;
    }

    /** Returns the response, even if the link did not pass it on. */
    Optional<TraceMessage> response() {
        return response;
    }

    boolean reachedBroker() {
        return !undelivered.contains(request.sequence());
    }

    /** Returns whether the link passed a response on to the instance. */
    boolean wasAnswered() {
        return response.filter(message -> !undelivered.contains(message.sequence()))
                .isPresent();
    }

    /** Returns the error of the response as a whole or for a partition. */
    Optional<String> error(String partition) {
        return response.stream()
                .map(TraceMessage::body)
                .flatMap(body -> Stream.concat(
                        Stream.of(body.error()),
                        body.partitions().stream()
                                .filter(part -> part.partition().equals(partition))
                                .map(MessageBody.Part::error)))
                .filter(error -> !error.equals(MessageBody.NO_ERROR))
                .findFirst();
    }

    /** Returns whether the broker responded without an error for a partition. */
    boolean succeeded(String partition) {
        return response.isPresent() && error(partition).isEmpty();
    }

    /** Returns whether the broker received the request and did not reject it. */
    boolean mayHaveSucceeded(String partition) {
        return reachedBroker()
                && !request.isInjected(partition)
                && error(partition).isEmpty();
    }

    /** Returns the sequence numbers of the request and the response. */
    Stream<Long> messages() {
        return Stream.concat(Stream.of(request), response.stream()).map(TraceMessage::sequence);
    }
}
