package io.sunder.harness.link.trace;

import io.sunder.harness.proxy.frame.CapturedEvent;
import io.sunder.harness.proxy.frame.FrameHandling;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MessageDelivery;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Turns the captured events of a cluster into the entries of a trace. It sees the events from the start of the cluster,
 * also while no run writes a trace, because fetch sessions and metadata are older than a run. Not thread-safe.
 */
final class TrafficDecoder {
    private static final int MAX_IN_FLIGHT = 4096;

    private static final Set<ApiKeys> CONSUMER_APIS = EnumSet.of(
            ApiKeys.FETCH,
            ApiKeys.SHARE_FETCH,
            ApiKeys.LIST_OFFSETS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.OFFSET_COMMIT,
            ApiKeys.OFFSET_FETCH,
            ApiKeys.HEARTBEAT,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT);

    private final MessageDecoder messages;
    private final NewerVersions newer;
    private final EventFeed feed;
    private final InstanceActivity activity = new InstanceActivity();
    private final FetchSessions sessions;
    private final Map<Long, Connection> connections = new LinkedHashMap<>();
    private Optional<CommittedMetadata> metadata;
    private Optional<String> metadataGap = Optional.empty();
    private Optional<TraceOutput> output = Optional.empty();
    private long timeNanos;
    private long eventsBefore;

    /** A request without a response so far. {@code session} is empty unless it is a full Fetch request. */
    private static final class InFlight {
        private RequestHeader header;
        private Optional<FetchSessions.Session> session = Optional.empty();
        private long sequence = -1;
        /** Whether the broker got a placeholder, whose response the link replaces with an error. */
        private boolean intercepted;

        InFlight(RequestHeader header) {
            this.header = header;
        }
    }

    private static final class Connection {
        private final long id;
        private final TraceRecorder.Route route;
        private final Map<Integer, InFlight> inFlight = new LinkedHashMap<>();
        /** The sequence numbers of held messages, by frame number. */
        private final Map<Long, Long> held = new HashMap<>();

        private Optional<String> unreadable = Optional.empty();
        /** Whether a response has matched a request. The first bytes of another protocol can resemble a request. */
        private boolean speaksKafka;

        Connection(long id, TraceRecorder.Route route) {
            this.id = id;
            this.route = route;
        }

        InFlight track(RequestHeader header) {
            InFlight request = new InFlight(header);
            inFlight.put(header.correlationId(), request);
            if (inFlight.size() > MAX_IN_FLIGHT) {
                inFlight.remove(inFlight.keySet().iterator().next());
            }
            return request;
        }

        /** Returns the name of the application's instance that opened the connection, if one did. */
        Optional<String> instance() {
            return Optional.of(route.from())
                    .filter(from -> InstanceNames.number(from).isPresent());
        }
    }

    TrafficDecoder(
            TopicNames names, Optional<TraceRecorder.MetadataLog> metadataLog, EventFeed feed, NewerVersions newer) {
        this.feed = feed;
        this.newer = newer;
        this.sessions = new FetchSessions(names);
        this.messages = new MessageDecoder(names, newer);
        this.metadata = metadataLog.map(log -> new CommittedMetadata(log, names));
    }

    /** Returns the APIs to capture. The Metadata requests of instances name topics that may not exist. */
    Set<Short> apiKeys(boolean hasInstances) {
        Set<Short> keys = new HashSet<>(messages.apiKeys());
        if (hasInstances) {
            keys.add(ApiKeys.METADATA.id);
        }
        return keys;
    }

    InstanceActivity activity() {
        return activity;
    }

    /** Starts a trace with the current metadata, and with the gaps that still apply. */
    void begin(TraceOutput out) {
        output = Optional.of(out);
        timeNanos = 0;
        eventsBefore = 0;
        metadata.ifPresent(log -> log.snapshot().forEach(change -> metadataChange(change, true)));
        metadata.ifPresent(log -> {
            log.startTrace();
            out.holdAfter(log.earliestNextChange());
        });
        metadataGap.ifPresent(reason -> gap(TraceGap.Kind.METADATA, "", "", reason));
        for (Connection connection : connections.values()) {
            connection.inFlight.values().forEach(request -> request.sequence = -1);
            connection.held.clear();
            connection.unreadable.ifPresent(reason -> unreadable(connection, reason));
        }
    }

    void end() {
        output = Optional.empty();
    }

    /**
     * Handles the next event. Its time and its count of events are lower bounds, so those of the last entry apply too.
     */
    void accept(CapturedEvent event, long connectionId, TraceRecorder.Route route, long nanos, long events) {
        timeNanos = Math.max(timeNanos, nanos);
        eventsBefore = Math.max(eventsBefore, events);
        Connection connection = connections.computeIfAbsent(connectionId, id -> new Connection(id, route));
        switch (event.kind()) {
            case REQUEST, RESPONSE -> frame(connection, event);
            case RELEASE -> release(connection, event);
            case ENCRYPTED -> unreadable(connection, "the traffic is encrypted with TLS");
            case UNREADABLE -> unreadable(connection, "the traffic is not made of Kafka frames");
            case CLOSED -> {
                connections.remove(connectionId);
                output.ifPresent(out -> out.connectionClosed(connectionId));
            }
        }
    }

    private void frame(Connection connection, CapturedEvent event) {
        boolean request = event.kind() == CapturedEvent.Kind.REQUEST;
        TraceRecorder.Route route = request ? connection.route : connection.route.reversed();
        ByteBuffer head = event.bytes().slice();
        InFlight exchange = request ? connection.track(fixedHeader(head)) : connection.inFlight.remove(head.getInt(0));
        if (exchange == null) {
            gap(TraceGap.Kind.FRAME, route.from(), route.to(), "a response has no known request");
            return;
        }
        connection.speaksKafka |= !request;
        if (request) {
            exchange.intercepted = event.handling() == FrameHandling.INTERCEPTED;
        } else if (exchange.intercepted && event.handling() != FrameHandling.INJECTED) {
            return; // the link has discarded the response to the placeholder, for example because the client is gone
        }
        ApiKeys api = exchange.header.apiKey();
        Optional<String> problem = decode(connection, event, exchange);
        // Metadata requests are captured, but are no part of the trace.
        if (problem.isPresent() && api != ApiKeys.METADATA) {
            boolean ofConsumer = TraceMessage.isClient(connection.route.from()) && CONSUMER_APIS.contains(api);
            String frame = (request ? "a request of " : "a response of ") + api.name + " version "
                    + exchange.header.apiVersion();
            TraceGap.Kind kind = ofConsumer ? TraceGap.Kind.CONSUMER_FRAME : TraceGap.Kind.FRAME;
            gap(kind, route.from(), route.to(), frame + " cannot be parsed: " + problem.get());
        }
    }

    /** Reads the first eight bytes of a request, which are captured of every frame and are the same in all versions. */
    private static RequestHeader fixedHeader(ByteBuffer head) {
        return new RequestHeader(ApiKeys.forId(head.getShort()), head.getShort(), "", head.getInt());
    }

    /** Records a frame, or returns why that is impossible. */
    private Optional<String> decode(Connection connection, CapturedEvent event, InFlight exchange) {
        ApiKeys api = exchange.header.apiKey();
        short version = exchange.header.apiVersion();
        Optional<String> unknownVersion = api.isVersionSupported(version)
                ? Optional.empty()
                : newer.problem(NewerVersions.empty(api, event.kind() == CapturedEvent.Kind.REQUEST), version);
        if (unknownVersion.isPresent()) {
            return unknownVersion;
        }

        try {
            if (event.kind() == CapturedEvent.Kind.REQUEST) {
                request(connection, event, exchange);
            } else {
                response(connection, event, exchange);
            }
            return Optional.empty();
        } catch (RuntimeException malformed) {
            // The message of the exception might quote the frame.
            return Optional.of(malformed.getClass().getSimpleName());
        }
    }

    private void request(Connection connection, CapturedEvent event, InFlight request) {
        ByteBuffer frame = event.bytes().slice();
        RequestHeader header = RequestHeader.parse(frame);
        request.header = header;
        if (header.apiKey() == ApiKeys.METADATA) {
            connection.instance().ifPresent(instance -> activity.named(instance, namedTopics(header, frame)));
            return;
        }
        Supplier<MessageBody> body = () -> messages.decodeRequest(header, frame);
        if (header.apiKey() == ApiKeys.FETCH) {
            FetchRequestData data = newer.read(new FetchRequestData(), header.apiVersion(), frame);
            FetchSessions.Session session = sessions.resolve(connection.route.to(), data);
            request.session = Optional.of(session).filter(any -> FetchSessions.isFull(data));
            body = () -> LogMessages.fetch(data, session.positions());
        }
        request.sequence = message(connection, connection.route, event, header, -1, body);
    }

    private List<String> namedTopics(RequestHeader header, ByteBuffer frame) {
        var topics = newer.read(new MetadataRequestData(), header.apiVersion(), frame)
                .topics();
        return Stream.ofNullable(topics)
                .flatMap(List::stream)
                .flatMap(topic -> Stream.ofNullable(topic.name()))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private void response(Connection connection, CapturedEvent event, InFlight request) {
        ByteBuffer frame = event.bytes().slice();
        RequestHeader header = request.header;
        if (header.apiKey() == ApiKeys.METADATA) {
            return;
        }
        MessageDecoder.skipResponseHeader(header, frame);
        TraceRecorder.Route route = connection.route.reversed();
        if (header.apiKey() != ApiKeys.FETCH) {
            message(connection, route, event, header, request.sequence, () -> messages.decodeResponse(header, frame));
            return;
        }
        FetchResponseData data = newer.read(new FetchResponseData(), header.apiVersion(), frame);
        request.session.ifPresent(session -> sessions.start(route.from(), data.sessionId(), session));
        long sequence = message(connection, route, event, header, request.sequence, () -> messages.fetch(data));
        request.session
                .filter(any -> event.handling() != FrameHandling.INJECTED
                        && event.injectedParts().isEmpty())
                .flatMap(session -> session.positions().find(MetadataChange.LOG))
                .ifPresent(position ->
                        followMetadata(new CommittedMetadata.Exchange(position, request.sequence, sequence), data));
    }

    private void followMetadata(CommittedMetadata.Exchange exchange, FetchResponseData response) {
        if (metadata.isEmpty()) {
            return;
        }
        try {
            for (var topic : response.responses()) {
                for (var part : topic.partitions()) {
                    metadata.get().fetched(exchange, part).forEach(change -> metadataChange(change, false));
                }
            }
            output.ifPresent(out -> out.holdAfter(metadata.get().earliestNextChange()));
        } catch (RuntimeException e) {
            metadata = Optional.empty();
            output.ifPresent(out -> out.holdAfter(Long.MAX_VALUE));
            metadataGap = Optional.of("the metadata log cannot be followed: " + e.getMessage());
            gap(TraceGap.Kind.METADATA, "", "", metadataGap.get());
        }
    }

    /** Decodes and writes a message if a trace is being written. Returns its sequence number, or -1. */
    private long message(
            Connection connection,
            TraceRecorder.Route route,
            CapturedEvent event,
            RequestHeader header,
            long request,
            Supplier<MessageBody> decoder) {
        Optional<MessageBody> ofInstance = connection.instance().map(instance -> {
            MessageBody decoded = decoder.get();
            activity.exchanged(instance, connection.id, decoded);
            return decoded;
        });
        if (output.isEmpty() || !output.get().isOpen()) {
            output.ifPresent(TraceOutput::omit);
            return -1;
        }
        MessageBody body = ofInstance.orElseGet(decoder);
        long sequence = output.get().nextSequence();
        add(
                output.get(),
                new TraceMessage(
                        sequence,
                        timeNanos,
                        eventsBefore,
                        route.from(),
                        route.to(),
                        connection.id,
                        MessageFields.text(header.clientId()),
                        header.apiVersion(),
                        request,
                        event.size(),
                        inTrace(event.handling()),
                        0,
                        body,
                        event.injectedParts().stream()
                                .map(part -> body.partitions().get(part).partition())
                                .toList()));
        if (event.handling() == FrameHandling.HELD) {
            connection.held.put(event.frame(), sequence);
        }
        return sequence;
    }

    private static TraceMessage.Handling inTrace(FrameHandling handling) {
        return switch (handling) {
            case FORWARDED -> TraceMessage.Handling.FORWARDED;
            case HELD -> TraceMessage.Handling.HELD;
            case DROPPED -> TraceMessage.Handling.DROPPED;
            case INTERCEPTED -> TraceMessage.Handling.INTERCEPTED;
            case INJECTED -> TraceMessage.Handling.INJECTED;
        };
    }

    private void add(TraceOutput out, TraceEntry entry) {
        out.add(entry);
        feed.recorded(entry);
    }

    /**
     * Decodes a frame that {@link #accept} will get later, if the feed awaits its API. A Fetch request is not decoded,
     * because that advances its session.
     */
    Optional<MessageBody> preview(long connection, boolean request, ByteBuffer frame) {
        Optional<RequestHeader> found = request
                ? Optional.of(RequestHeader.parse(frame)).filter(one -> one.apiKey() != ApiKeys.FETCH)
                : Optional.ofNullable(connections.get(connection))
                        .map(known -> known.inFlight.get(frame.getInt(0)))
                        .map(inFlight -> inFlight.header);
        return found.filter(header -> feed.awaits(header.apiKey().name, request))
                .map(header -> {
                    if (request) {
                        return messages.decodeRequest(header, frame);
                    }
                    MessageDecoder.skipResponseHeader(header, frame);
                    return header.apiKey() == ApiKeys.FETCH
                            ? messages.fetch(newer.read(new FetchResponseData(), header.apiVersion(), frame))
                            : messages.decodeResponse(header, frame);
                });
    }

    private void release(Connection connection, CapturedEvent event) {
        Long message = connection.held.remove(event.frame());
        boolean delivered = event.handling() == FrameHandling.FORWARDED;
        if (message != null) {
            output.ifPresent(out ->
                    out.add(new MessageDelivery(out.nextSequence(), timeNanos, eventsBefore, message, delivered)));
        }
    }

    private void unreadable(Connection connection, String reason) {
        connection.unreadable = Optional.of(reason);
        TraceGap.Kind kind = connection.speaksKafka ? TraceGap.Kind.FRAME : TraceGap.Kind.CONNECTION;
        gap(kind, connection.route.from(), connection.route.to(), reason);
    }

    private void metadataChange(CommittedMetadata.Change change, boolean initial) {
        output.ifPresent(out -> {
            var entry = new MetadataChange(
                    out.nextSequence(), timeNanos, eventsBefore, change.offset(), initial, change.state());
            out.insert(entry, initial ? Long.MAX_VALUE : change.earliestSequence());
            feed.recorded(entry);
        });
    }

    private void gap(TraceGap.Kind kind, String from, String to, String detail) {
        output.ifPresent(
                out -> out.add(new TraceGap(out.nextSequence(), timeNanos, eventsBefore, kind, from, to, detail)));
    }
}
