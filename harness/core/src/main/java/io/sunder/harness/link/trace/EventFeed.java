package io.sunder.harness.link.trace;

import io.sunder.harness.proxy.frame.FrameHandling;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.ProtocolEvent;
import io.sunder.histories.trace.ProtocolEvents;
import io.sunder.histories.trace.TraceEntry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes the events of a trace to subscribers while it is recorded. The recorder's lock guards it. */
public final class EventFeed {
    private final ProtocolEvents events = new ProtocolEvents();
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private volatile boolean subscribed;

    /** Receives events on the threads of the links or of the recorder, so it must not block. */
    public interface Subscriber {
        /** Handles the events of one entry of the trace. */
        void recorded(List<ProtocolEvent> events);

        /** Returns whether {@link #arrived} should be called for the requests, or the responses, of an API. */
        boolean awaits(String api, boolean request);

        /**
         * Handles the events of a message that has reached its link, and that is {@link #recorded} later. Only an
         * engine in this process calls it.
         *
         * @return a future if the link must keep the message until that completes, with {@code DROPPED} if the link
         *     must then close the connection instead of delivering the message
         */
        Optional<CompletableFuture<FrameHandling>> arrived(List<ProtocolEvent> events);
    }

    /** The end of a subscription. */
    @FunctionalInterface
    public interface Subscription {
        void cancel();
    }

    EventFeed() {}

    void add(Subscriber subscriber) {
        subscribers.add(subscriber);
        subscribed = true;
    }

    void remove(Subscriber subscriber) {
        subscribers.remove(subscriber);
        subscribed = !subscribers.isEmpty();
    }

    /** Needs no lock. */
    boolean hasSubscribers() {
        return subscribed;
    }

    /** Needs no lock. */
    boolean awaits(String api, boolean request) {
        return subscribers.stream().anyMatch(subscriber -> subscriber.awaits(api, request));
    }

    void recorded(TraceEntry entry) {
        // Later events are relative to the metadata, so it is followed even without subscribers.
        if (entry instanceof MetadataChange || subscribed) {
            List<ProtocolEvent> derived = events.next(entry);
            subscribers.forEach(subscriber -> subscriber.recorded(derived));
        }
    }

    /** Returns the futures for which the link must keep a message. */
    List<CompletableFuture<FrameHandling>> arrived(String sender, String receiver, MessageBody body) {
        List<ProtocolEvent> derived = events.of(sender, receiver, body);
        return subscribers.stream()
                .flatMap(subscriber -> subscriber.arrived(derived).stream())
                .toList();
    }
}
