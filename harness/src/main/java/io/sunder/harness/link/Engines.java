package io.sunder.harness.link;

import io.sunder.harness.toxiproxy.EngineAddress;
import io.sunder.harness.toxiproxy.ToxiproxyServer;
import io.sunder.histories.history.InstanceNames;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The engines of a mesh: either one for all links, or one per source node.
 *
 * @param all every engine
 * @param selector returns the engine for a link's {@code from}
 * @param owned stops the engines that the mesh started
 */
record Engines(Collection<EngineApi> all, Function<String, EngineApi> selector, Closeable owned) {
    private static Engines one(EngineApi engine, Closeable owned) {
        return new Engines(List.of(engine), from -> engine, owned);
    }

    /** Uses an existing engine. */
    static Engines one(EngineAddress api) {
        return one(new EngineApi(api, EngineSockets.UNAVAILABLE), () -> {});
    }

    /** Starts an embedded engine. */
    static Engines embedded(long seed) throws IOException {
        ToxiproxyServer server =
                ToxiproxyServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), seed);
        return one(new EngineApi(server), server::close);
    }

    /** Uses existing engines, keyed by the {@code from} of their links. */
    static Engines each(Map<String, EngineAddress> apis, Map<String, EngineSockets> sockets) {
        Map<String, EngineApi> byFrom = new TreeMap<>();
        apis.forEach((from, api) ->
                byFrom.put(from, new EngineApi(api, sockets.getOrDefault(from, EngineSockets.UNAVAILABLE))));
        Function<String, EngineApi> selector = from -> Optional.ofNullable(byFrom.get(from))
                .orElseThrow(() -> new LinkException("no engine carries the links from " + from
                        + "; there are engines for those from " + byFrom.keySet()));
        return new Engines(byFrom.values(), selector, () -> {});
    }

    /** Starts one {@code toxiproxy-server} per {@code from}, on demand. */
    static Engines program(Path program) throws IOException {
        Programs programs = new Programs(program);
        return new Engines(programs.engines, programs::of, programs);
    }

    /** Returns these engines for the links of instances, followed by existing ones for all other links. */
    Engines forInstancesBefore(Engines existing) {
        return new Engines(
                Stream.concat(all.stream(), existing.all.stream()).toList(),
                from -> (InstanceNames.number(from).isPresent() ? selector : existing.selector).apply(from),
                owned);
    }

    EngineApi of(LinkId link) {
        return selector.apply(link.from());
    }

    /** Throws {@link LinkException} unless every engine responds. */
    void requireReachable() {
        for (EngineApi engine : all) {
            try {
                engine.client().version();
            } catch (IOException e) {
                throw new LinkException("no Toxiproxy responds at " + engine.address(), e);
            }
        }
    }

    /**
     * One {@code toxiproxy-server} per {@code from}, as in containers. Each outgoing socket can then be attributed to
     * one link, because links from the same node have different destinations.
     */
    private static final class Programs implements Closeable {
        private final Path program;
        private final List<ToxiproxyProcess> processes = new ArrayList<>();
        private final List<EngineApi> engines = new CopyOnWriteArrayList<>();
        private final Map<String, EngineApi> byFrom = new HashMap<>();

        /** Starts the first server immediately, to detect an invalid program early. */
        Programs(Path program) throws IOException {
            this.program = program;
            start();
        }

        private EngineApi start() throws IOException {
            ToxiproxyProcess process = ToxiproxyProcess.start(program);
            processes.add(process);
            EngineApi engine = new EngineApi(process.api(), process.sockets());
            engines.add(engine);
            return engine;
        }

        synchronized EngineApi of(String from) {
            try {
                if (!byFrom.containsKey(from)) {
                    byFrom.put(from, byFrom.isEmpty() ? engines.get(0) : start());
                }
                return byFrom.get(from);
            } catch (IOException e) {
                throw new LinkException(
                        "cannot start " + program + " as the toxiproxy-server of links from " + from, e);
            }
        }

        /** Stops all servers, continuing after failures. */
        @Override
        public synchronized void close() throws IOException {
            IOException failure = new IOException("not every toxiproxy-server could be stopped");
            for (ToxiproxyProcess process : processes) {
                try {
                    process.close();
                } catch (IOException e) {
                    failure.addSuppressed(e);
                }
            }
            if (failure.getSuppressed().length > 0) {
                throw failure;
            }
        }
    }
}
