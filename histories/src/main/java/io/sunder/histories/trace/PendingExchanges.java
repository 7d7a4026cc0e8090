package io.sunder.histories.trace;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Pairs requests with their responses and deliveries. It holds an exchange until its response is delivered. */
public final class PendingExchanges<E extends TracedExchange> {
    private final Map<Long, E> byAwaited = new HashMap<>();

    public void add(E exchange) {
        if (!exchange.isDelivered()) {
            byAwaited.put(exchange.awaited(), exchange);
        }
    }

    /** Forgets an exchange for which its sender no longer waits. */
    public void abandon(E exchange) {
        byAwaited.remove(exchange.awaited());
    }

    /** Records a response that has reached its link, and returns its exchange if that was pending. */
    public Optional<E> responded(TraceMessage response) {
        E exchange = byAwaited.remove(response.request());
        if (exchange != null) {
            exchange.respond(response);
            add(exchange);
        }
        return Optional.ofNullable(exchange);
    }

    /** Records the end of a message's wait on its link, and returns its exchange if the link has passed it on. */
    public Optional<E> delivered(MessageDelivery delivery) {
        E exchange = delivery.delivered() ? byAwaited.remove(delivery.message()) : null;
        if (exchange != null) {
            exchange.passedOn(delivery.timeNanos());
            add(exchange);
        }
        return Optional.ofNullable(exchange);
    }
}
