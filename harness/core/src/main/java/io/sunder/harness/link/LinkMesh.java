package io.sunder.harness.link;

import eu.rekawek.toxiproxy.Proxy;
import io.sunder.harness.proxy.EngineAddress;
import io.sunder.harness.proxy.HangingAttempts;
import io.sunder.harness.proxy.frame.CaptureSource;
import io.sunder.harness.proxy.frame.FrameCapture;
import io.sunder.histories.history.PartitionName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates links and applies effects to them through the Toxiproxy HTTP API. Methods throw
 * {@link LinkException} if the engine fails or rejects a request. Thread-safe.
 */
public final class LinkMesh implements AutoCloseable {
    private static final long DEFAULT_SEED = 1;

    private final Engines engines;
    private final Map<LinkId, ProxiedLink> links = new ConcurrentHashMap<>();
    private final Map<String, String> topicIds = new ConcurrentHashMap<>();
    private final Map<String, String> serviceNames = new ConcurrentHashMap<>();
    private final Set<AppliedEffect> active = ConcurrentHashMap.newKeySet();

    private final Optional<BandwidthExchange> bandwidth;
    private final AtomicInteger injections = new AtomicInteger();
    private volatile Function<LinkId, SocketBuffers> socketBuffers =
            _ -> new SocketBuffers(SocketBuffers.End.tuned("both ends"), SocketBuffers.End.tuned("both ends"));

    private LinkMesh(Engines engines) {
        this.engines = engines;
        this.bandwidth = engines.all().size() > 1
                ? Optional.of(new BandwidthExchange(engines.all(), this::limitsNodes))
                : Optional.empty();
    }

    private boolean limitsNodes() {
        return active.stream()
                .anyMatch(applied -> applied.effect instanceof Throttle limit && limit.per() == Throttle.Scope.NODE);
    }

    /** Creates a mesh with its own embedded engine, which stops when the mesh is closed. */
    public static LinkMesh embedded() {
        return embedded(DEFAULT_SEED);
    }

    /** Like {@link #embedded()}, with the given random seed for jitter and slice sizes. */
    public static LinkMesh embedded(long seed) {
        return new LinkMesh(Engines.embedded(seed));
    }

    /** Like {@link #embedded(long)}, on a simulated network. */
    public static LinkMesh embedded(long seed, HangingAttempts attempts) {
        return new LinkMesh(Engines.embedded(seed, Optional.of(attempts)));
    }

    /**
     * Like {@link #embedded(long)}, with an existing Toxiproxy on this machine for the effects on bytes. Its token is
     * read from the variable that Toxiproxy's own programs use.
     */
    public static LinkMesh throughToxiproxy(InetSocketAddress api, long seed) {
        RealToxiproxy server = RealToxiproxy.local(
                api,
                System.getenv().getOrDefault(RealToxiproxy.TOKEN_VARIABLE, ""),
                "sunder-" + UUID.randomUUID().toString().substring(0, 8) + "-");
        server.requireResponse();
        return new LinkMesh(Engines.embedded(seed).through(server, () -> {}));
    }

    /** Like {@link #embedded(long)}, with a {@code toxiproxy-server} that the mesh starts and stops. */
    public static LinkMesh throughToxiproxy(Path program, long seed) {
        try {
            ToxiproxyProcess process = ToxiproxyProcess.start(program);
            return new LinkMesh(Engines.embedded(seed).through(process.server(), process));
        } catch (IOException e) {
            throw new LinkException("cannot start " + program + " as a toxiproxy-server", e);
        }
    }

    /** Creates a mesh on existing engines, whose API addresses are keyed by the {@code from} of their links. */
    public static LinkMesh connect(Map<String, EngineAddress> apis, Optional<RealToxiproxy> toxiproxy) {
        return new LinkMesh(reachable(Engines.each(apis, toxiproxy)));
    }

    /** Like {@link #connect(Map, Optional)}, with an engine in this process for instances and client groups. */
    public static LinkMesh connectWithInstances(
            Map<String, EngineAddress> apis, Optional<RealToxiproxy> toxiproxy, long seed) {
        Engines existing = reachable(Engines.each(apis, toxiproxy));
        return new LinkMesh(Engines.embedded(seed).forInstancesBefore(existing));
    }

    private static Engines reachable(Engines engines) {
        engines.requireReachable();
        return engines;
    }

    /** Returns whether a proxy runs in another process, and so can die during a run. */
    public boolean hasExternalProxies() {
        return engines.areExternal();
    }

    /** Throws {@link LinkException} unless all engines and the real Toxiproxy respond. */
    public void requireAlive() {
        engines.requireReachable();
        Optional<RealToxiproxy.Hop> any = links.values().stream()
                .flatMap(link -> link.toxiproxy().stream())
                .findAny();
        try {
            if (any.isPresent()) {
                any.get().hasAll(Set.of());
            }
        } catch (IOException e) {
            throw new LinkException("Toxiproxy has lost its proxies", e);
        }
    }

    /** Creates all the links or none. They are listening when this method returns. */
    public synchronized void add(Collection<LinkEndpoint> endpoints) {
        List<ProxiedLink> created = new ArrayList<>();
        try {
            for (LinkEndpoint endpoint : endpoints) {
                created.add(createLink(endpoint));
            }
        } catch (LinkException e) {
            remove(created, e);
            throw e;
        }
        for (ProxiedLink link : created) {
            links.put(link.endpoint().id(), link);
        }
    }

    private ProxiedLink createLink(LinkEndpoint requested) {
        EngineApi engine = engines.of(requested.id());
        try {
            Proxy proxy = engine.client()
                    .createProxy(
                            requested.id().from() + "-to-" + requested.id().to(),
                            format(requested.listen()),
                            format(requested.upstream()));
            String listen = proxy.getListen();
            int port = Integer.parseInt(listen.substring(listen.lastIndexOf(':') + 1));
            InetSocketAddress bound = new InetSocketAddress(requested.listen().getHostString(), port);
            Optional<RealToxiproxy> toxiproxy = engines.toxiproxyOf(requested.id());
            return new ProxiedLink(
                    new LinkEndpoint(requested.id(), bound, requested.upstream()),
                    proxy,
                    engine,
                    toxiproxy.isPresent()
                            ? Optional.of(toxiproxy.get().join(proxy.getName(), engine))
                            : Optional.empty());
        } catch (IOException e) {
            throw new LinkException(
                    "cannot create link " + requested.id() + " from " + requested.listen() + " to "
                            + requested.upstream(),
                    e);
        }
    }

    /** Formats {@code address:port} as engines and the operating system do. */
    public static String format(InetSocketAddress address) {
        String host = address.isUnresolved()
                ? address.getHostString()
                : address.getAddress().getHostAddress();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    private static void remove(Collection<ProxiedLink> toRemove, LinkException failure) {
        for (ProxiedLink link : toRemove) {
            try {
                link.delete();
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
    }

    /** Returns the URL of each engine's API, and last that of the real Toxiproxy. They grant control of the links. */
    public List<URI> engines() {
        return Stream.concat(
                        engines.all().stream()
                                .map(engine -> engine.address().root())
                                .sorted(),
                        engines.toxiproxy().stream().map(RealToxiproxy::url))
                .toList();
    }

    /** Returns the ids of all links, sorted. */
    public Set<LinkId> links() {
        return links.keySet().stream().map(LinkId::withoutPort).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the link and the links to additional ports of the same node. */
    public List<LinkId> ports(LinkId link) {
        return links.keySet().stream()
                .filter(each -> each.withoutPort().equals(link))
                .sorted()
                .toList();
    }

    /**
     * Makes the given links rewrite broker addresses in responses, so that their clients keep using them.
     *
     * @param advertised the {@code host:port} that the cluster advertises for each link's broker
     * @param replacement returns the {@code host:port} under which clients reach a link
     */
    public void rewriteAdvertisedAddresses(Map<LinkId, String> advertised, Function<LinkId, String> replacement) {
        String pairs = advertised.entrySet().stream()
                .map(each -> each.getValue() + "=" + replacement.apply(each.getKey()))
                .collect(Collectors.joining(","));
        addFrameToxic(
                advertised::containsKey,
                "downstream",
                new LinkEffect.LinkToxic("kafka_addresses", Map.of("addresses", pairs)));
    }

    /** Makes the client links downgrade ApiVersions requests to version 3.  */
    public void downgradeApiVersionsRequests() {
        addFrameToxic(
                LinkId::isFromClient, "upstream", new LinkEffect.LinkToxic("kafka_downgrade_api_versions", Map.of()));
    }

    private void addFrameToxic(Predicate<LinkId> chosen, String stream, LinkEffect.LinkToxic toxic) {
        try {
            for (ProxiedLink link : links.values()) {
                if (chosen.test(link.endpoint().id())) {
                    link.add(toxic.type(), stream, toxic);
                }
            }
        } catch (IOException e) {
            throw new LinkException("cannot rewrite Kafka frames on client links", e);
        }
    }

    /** Returns the addresses of a link, with the port that was actually bound. */
    public LinkEndpoint endpoint(LinkId id) {
        return link(id).endpoint();
    }

    ProxiedLink link(LinkId id) {
        ProxiedLink link = links.get(id);
        if (link == null) {
            throw new IllegalArgumentException("no link " + id.printed() + " in the mesh; there are "
                    + links().stream().map(LinkId::printed).toList());
        }
        return link;
    }

    /**
     * Applies an effect, which is active when this method returns. Bytes pass through several effects on a link in the
     * order in which they were applied. A partially applied effect is undone on failure.
     */
    public AppliedEffect apply(LinkId id, LinkEffect effect, Direction direction) {
        AppliedEffect applied = new AppliedEffect(link(id), withTopicId(effect), direction, active::remove);
        active.add(applied);
        try {
            applied.apply();
        } catch (IOException e) {
            LinkException failure = new LinkException("cannot apply " + applied, e);
            healOrSuppress(applied, failure);
            throw failure;
        }
        return applied;
    }

    /** Returns a number for a fault that differs from those of all others on this mesh. */
    public int nextInjection() {
        return injections.incrementAndGet();
    }

    /** Registers the socket buffers at the ends of each link. */
    public void registerSocketBuffers(Function<LinkId, SocketBuffers> ofLink) {
        socketBuffers = ofLink;
    }

    public SocketBuffers socketBuffers(LinkId link) {
        return socketBuffers.apply(link);
    }

    /** Registers topic ids by name, because newer Kafka frames identify a topic only by its id. */
    public void registerTopicIds(Map<String, String> idsByName) {
        topicIds.putAll(idsByName);
    }

    /** Registers the name of an application's service, at whose id some links end. */
    public void registerService(int id, String name) {
        serviceNames.put(Integer.toString(id), name);
    }

    /** Returns the names of the application's services, by the {@code to} of their links. */
    public Map<String, String> services() {
        return Map.copyOf(serviceNames);
    }

    private LinkEffect withTopicId(LinkEffect effect) {
        if (effect instanceof FrameEffect frames && !frames.filter().partition().isEmpty()) {
            String topic = PartitionName.topicOf(frames.filter().partition());
            return frames.withTopicId(topicIds.getOrDefault(topic, frames.topicId()));
        }
        return effect;
    }

    /** Returns the link of each proxy, by the name that the proxy has in its engine. */
    public Map<String, LinkId> proxies() {
        Map<String, LinkId> proxies = new TreeMap<>();
        links.forEach((id, link) -> proxies.put(link.name(), id.withoutPort()));
        return proxies;
    }

    /** Makes every engine capture the frames of new connections.  An engine in this process is the first. */
    public List<CaptureSource> capture(FrameCapture.Selection selection, FrameCapture.Context context)
            throws IOException {
        List<CaptureSource> sources = new ArrayList<>();
        for (EngineApi engine : engines.all()) {
            sources.add(engine.capture(selection, context));
        }
        return sources;
    }

    private static void healOrSuppress(AppliedEffect applied, LinkException failure) {
        try {
            applied.heal();
        } catch (LinkException e) {
            failure.addSuppressed(e);
        }
    }

    /** Returns whether the link has no active effect. */
    public boolean isUntouched(LinkId id) {
        return active.stream().noneMatch(effect -> effect.link().equals(id));
    }

    /** Returns the links that the active effects block. */
    public BlockedLinks blocked() {
        return new BlockedLinks(blocked(direction -> true), blocked(direction -> direction != Direction.RESPONSE));
    }

    private Set<LinkId> blocked(Predicate<Direction> chosen) {
        return active.stream()
                .filter(applied -> applied.effect.blocks() && chosen.test(applied.direction))
                .map(applied -> applied.link().withoutPort())
                .collect(Collectors.toSet());
    }

    /** Heals every active effect, continuing after failures. */
    public void resetAll() {
        LinkException failure = new LinkException("not every effect could be healed");
        List.copyOf(active).forEach(applied -> healOrSuppress(applied, failure));
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
    }

    /** Heals all effects, removes the links, and stops the engines that this mesh started. */
    @Override
    public synchronized void close() {
        LinkException failure = new LinkException("the link mesh did not close cleanly");
        List.copyOf(active).forEach(applied -> healOrSuppress(applied, failure));
        bandwidth.ifPresent(BandwidthExchange::close);
        remove(links.values(), failure);
        links.clear();
        try {
            engines.owned().close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
    }
}
