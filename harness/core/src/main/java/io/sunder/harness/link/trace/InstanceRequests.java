package io.sunder.harness.link.trace;

import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.proxy.frame.FrameHandling;
import io.sunder.harness.proxy.frame.NewerVersions;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Shows the requests of an application's instances, and their responses, to a listener before the links deliver them.
 * Thread-safe.
 */
public final class InstanceRequests {

    /** Bounds the memory, since a request with {@code acks=0} gets no response. */
    private static final int MAX_IN_FLIGHT = 100_000;

    /** Where a request goes. */
    public sealed interface Request {}

    /**
     * A request to a broker.
     *
     * @param topics those of a Produce request, sorted
     * @param traced whether the links see the requests of this API
     */
    public record ToKafka(ApiKeys api, List<String> topics, boolean traced) implements Request {}

    /** A request to a service, in a protocol that Sunder does not know. */
    public record ToService(String service) implements Request {}

    /** Is called on the threads of the links, so it must not block. */
    @FunctionalInterface
    public interface Listener {

        /** Returns a future if the link must keep the request, or its response, until that completes. */
        Optional<CompletableFuture<FrameHandling>> arrived(String instance, Request request, boolean response);
    }

    private record Exchange(long connection, int correlationId) {}

    private record Watched(String instance, Optional<ToService> service, Listener listener) {

        List<CompletableFuture<FrameHandling>> show(Request request, boolean response) {
            return listener.arrived(instance, request, response).stream().toList();
        }
    }

    private final LinkMesh mesh;
    private final TopicNames names;
    private final NewerVersions newer;
    private final Set<Short> tracedApis;
    private final Map<Exchange, ToKafka> inFlight = new ConcurrentHashMap<>();
    private volatile Map<String, Watched> byProxy = Map.of();

    InstanceRequests(LinkMesh mesh, TopicNames names, NewerVersions newer) {
        this.mesh = mesh;
        this.names = names;
        this.newer = newer;
        this.tracedApis = new MessageDecoder(names, newer).apiKeys();
    }

    /** Starts to watch the links that the instances have now. */
    public void watch(Listener listener) {
        Map<String, Watched> watched = new HashMap<>();
        mesh.proxies().forEach((proxy, link) -> {
            if (link.isFromInstance()) {
                Optional<ToService> service =
                        Optional.ofNullable(mesh.services().get(link.to())).map(ToService::new);
                watched.put(proxy, new Watched(link.from(), service, listener));
            }
        });
        byProxy = Map.copyOf(watched);
    }

    boolean watches(String proxy) {
        return byProxy.containsKey(proxy);
    }

    /** Returns the request in a frame without its size prefix, or empty if it is malformed. */
    public Optional<ToKafka> parse(ByteBuffer frame) {
        try {
            RequestHeader header = RequestHeader.parse(frame);
            List<String> topics = header.apiKey() == ApiKeys.PRODUCE ? topics(header, frame) : List.of();
            return Optional.of(new ToKafka(header.apiKey(), topics, tracedApis.contains(header.apiKey().id)));
        } catch (RuntimeException malformed) {
            return Optional.empty();
        }
    }

    private List<String> topics(RequestHeader header, ByteBuffer body) {
        return newer.read(new ProduceRequestData(), header.apiVersion(), body).topicData().stream()
                .map(topic -> topic.name().isEmpty() ? names.of(topic.topicId()) : topic.name())
                .sorted()
                .toList();
    }

    /** Handles a Kafka frame at a proxy that is {@linkplain #watches watched}. */
    List<CompletableFuture<FrameHandling>> arrived(String proxy, long connection, boolean request, ByteBuffer frame) {
        Exchange exchange = new Exchange(connection, frame.getInt(request ? Integer.BYTES : 0));
        Optional<ToKafka> found = request ? parse(frame) : Optional.ofNullable(inFlight.remove(exchange));
        if (request && inFlight.size() < MAX_IN_FLIGHT) {
            found.ifPresent(parsed -> inFlight.put(exchange, parsed));
        }
        return found.map(parsed -> watched(proxy).show(parsed, !request)).orElse(List.of());
    }

    /** Handles a message at a proxy of a service. */
    List<CompletableFuture<FrameHandling>> arrivedUnparsed(String proxy, boolean request) {
        Watched link = watched(proxy);
        return link.service.map(service -> link.show(service, !request)).orElse(List.of());
    }

    private Watched watched(String proxy) {
        return Objects.requireNonNull(byProxy.get(proxy));
    }
}
