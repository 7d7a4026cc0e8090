package io.sunder.histories.check.outage;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.GroupApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.PendingExchanges;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedExchange;
import io.sunder.histories.trace.TransactionApi;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest requests of the clients and the followers, and how far each has come. */
final class OpenExchanges {

    private static final int CONSUMER = -1;

    /** A sender that has been silent for this long is forgotten, so that closed clients do not accumulate. */
    private static final long MAX_SILENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The kinds of requests. */
    enum Lane {
        PRODUCE,
        CONSUME,
        REPLICATE,
        COORDINATE
    }

    /** An exchange of one of the lanes. */
    static final class Exchange extends TracedExchange {
        private final Channel channel;

        private Exchange(TraceMessage request, Channel channel) {
            super(request);
            this.channel = channel;
        }

        /** Returns the error for a partition, or for the whole request, if it arrived at or after a time. */
        Optional<String> error(String partition, long sinceNanos) {
            return response()
                    .filter(sent -> isDelivered() && sent.timeNanos() >= sinceNanos)
                    .flatMap(_ -> error(partition));
        }

        /** Returns whether the link, and not the server, has answered for a partition. */
        boolean isInjected(String partition) {
            return request().isInjected(partition)
                    || response().filter(sent -> sent.isInjected(partition)).isPresent();
        }

        boolean isSuccessful() {
            return isDelivered()
                    && error("").isEmpty()
                    && response().orElseThrow().body().partitions().stream()
                            .allMatch(part -> part.error().equals(MessageBody.NO_ERROR));
        }

        /** Returns whether the trace would omit the repetitions of this exchange. */
        boolean mayBeRepeated() {
            return response().map(TraceMessage::body).orElse(null) instanceof FetchApi.Response fetched
                    && fetched.partitions().stream().allMatch(result -> result.bytes() == 0);
        }

        Optional<FetchApi.Position> position(String partition) {
            return request().body() instanceof FetchApi.Request fetch
                    ? fetch.positions().find(partition)
                    : Optional.empty();
        }
    }

    /** The requests of one lane from one sender to one broker. A new connection ends those of the previous one. */
    private static final class Channel {
        final Lane lane;
        final Deque<Exchange> unanswered = new ArrayDeque<>();

        @Nullable
        Exchange latest;

        @Nullable
        Exchange received;

        Channel(Lane lane) {
            this.lane = lane;
        }
    }

    private final Map<List<?>, Channel> channels = new HashMap<>();
    private final PendingExchanges<Exchange> pending = new PendingExchanges<>();

    /** For each partition, the last Produce exchange. */
    private final Map<String, Exchange> written = new HashMap<>();

    /** For each partition and consumer, the last exchange whose response has named the partition. */
    private final Map<String, Map<String, Exchange>> consumed = new HashMap<>();

    /** For each partition, the last fetch of a consumer that got an error, unless any has got records since. */
    private final Map<String, Exchange> failedReads = new HashMap<>();

    /** Records a request that has arrived at its link. */
    void onRequest(TraceMessage request) {
        boolean ofClient = TraceMessage.isSharedByClients(request.from());
        switch (request.body()) {
            case ProduceApi.Request produce
            when ofClient && produce.acks() != 0 -> {
                Exchange exchange = open(Lane.PRODUCE, request);
                produce.partitions().forEach(records -> written.put(records.partition(), exchange));
            }
            case FetchApi.Request fetch when ofClient && fetch.replicaId() == CONSUMER -> open(Lane.CONSUME, request);
            case FetchApi.Request fetch
            when !ofClient && fetch.replicaId() >= 0 && !fetch.concerns(MetadataChange.LOG) ->
                open(Lane.REPLICATE, request);
            case TransactionApi.Request _, GroupApi.Request _ when ofClient -> open(Lane.COORDINATE, request);
            default -> {}
        }
    }

    private Exchange open(Lane lane, TraceMessage request) {
        List<?> key = key(lane, request.from(), request.clientId(), lane == Lane.COORDINATE ? "" : request.to());
        Channel channel = channels.get(key);
        if (channel == null) {
            long forgottenNanos = request.timeNanos() - MAX_SILENCE_NANOS;
            channels.values()
                    .removeIf(old -> old.latest != null && old.latest.request().timeNanos() < forgottenNanos);
            channel = new Channel(lane);
            channels.put(key, channel);
        } else if (channel.latest != null && channel.latest.request().connection() != request.connection()) {
            channel.unanswered.forEach(pending::abandon);
            channel.unanswered.clear();
        }
        Exchange exchange = new Exchange(request, channel);
        channel.latest = exchange;
        channel.unanswered.add(exchange);
        pending.add(exchange);
        advanced(exchange);
        return exchange;
    }

    private static List<?> key(Lane lane, String from, String clientId, String to) {
        return List.of(lane, from, clientId, to);
    }

    /** Records a response that has arrived at its link, and returns its exchange if that is one of a lane. */
    Optional<Exchange> onResponse(TraceMessage response) {
        Optional<Exchange> found = pending.responded(response);
        found.ifPresent(OpenExchanges::advanced);
        found.filter(exchange -> exchange.channel.lane == Lane.CONSUME)
                .ifPresent(exchange -> onRead(exchange, response));
        return found;
    }

    private void onRead(Exchange exchange, TraceMessage response) {
        for (MessageBody.Part part : response.body().partitions()) {
            consumed.computeIfAbsent(part.partition(), _ -> new HashMap<>()).put(response.clientId(), exchange);
            if (!part.error().equals(MessageBody.NO_ERROR)) {
                failedReads.put(part.partition(), exchange);
            } else if (part instanceof FetchApi.Result result && result.bytes() > 0) {
                failedReads.remove(part.partition());
            }
        }
    }

    void onDelivery(MessageDelivery delivery) {
        pending.delivered(delivery).ifPresent(OpenExchanges::advanced);
    }

    private static void advanced(Exchange exchange) {
        if (exchange.isAtServer()) {
            exchange.channel.received = exchange;
        } else if (exchange.isDelivered()) {
            exchange.channel.unanswered.remove(exchange);
        }
    }

    Optional<Exchange> lastWrite(String partition) {
        return Optional.ofNullable(written.get(partition));
    }

    /** Returns the last fetch of a partition by any consumer that had not passed an offset. */
    Optional<Exchange> lastRead(String partition, long offset) {
        Stream<Exchange> latest = channels.values().stream()
                .filter(channel -> channel.lane == Lane.CONSUME)
                .flatMap(channel -> Stream.ofNullable(channel.latest));
        // Each consumer counts only with its last fetch, which may have gone to another broker.
        Map<String, Exchange> byConsumer = new HashMap<>(consumed.getOrDefault(partition, Map.of()));
        latest.filter(exchange -> exchange.position(partition).isPresent())
                .forEach(exchange -> byConsumer.merge(
                        exchange.request().clientId(),
                        exchange,
                        (one, other) ->
                                one.request().sequence() > other.request().sequence() ? one : other));
        return last(
                byConsumer.values().stream(),
                exchange -> exchange.position(partition)
                        .filter(position -> position.fetchOffset() <= offset)
                        .isPresent());
    }

    /** Returns the last fetch of a partition that failed, if no consumer has got its records since. */
    Optional<Exchange> failedRead(String partition) {
        return Optional.ofNullable(failedReads.get(partition));
    }

    /** Returns the last fetch that a leader has received from a follower, if it includes a partition. */
    Optional<Exchange> lastReplication(String partition, int follower, int leader) {
        return last(
                channels.values().stream()
                        .filter(channel -> channel.lane == Lane.REPLICATE)
                        .flatMap(channel -> Stream.ofNullable(channel.received)),
                exchange -> exchange.request().fromNode() == follower
                        && exchange.request().toNode() == leader
                        && exchange.position(partition).isPresent());
    }

    private static Optional<Exchange> last(Stream<Exchange> exchanges, Predicate<Exchange> filter) {
        return exchanges
                .filter(filter)
                .max(Comparator.comparingLong(exchange -> exchange.request().sequence()));
    }

    /** Returns the oldest Produce request that a broker has not answered, of the sender of a request. */
    Optional<Exchange> firstUnansweredWrite(TraceMessage request, int broker) {
        return Optional.ofNullable(
                        channels.get(key(Lane.PRODUCE, request.from(), request.clientId(), Integer.toString(broker))))
                .map(channel -> channel.unanswered.peek());
    }

    /** Returns the last request to a group or transaction coordinator, of the sender of a request. */
    Optional<Exchange> lastCoordination(TraceMessage request) {
        return Optional.ofNullable(channels.get(key(Lane.COORDINATE, request.from(), request.clientId(), "")))
                .map(channel -> channel.latest);
    }
}
