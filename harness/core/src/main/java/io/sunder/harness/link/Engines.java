package io.sunder.harness.link;

import io.sunder.harness.proxy.EngineAddress;
import io.sunder.harness.proxy.HangingAttempts;
import io.sunder.harness.proxy.ToxiproxyServer;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The engines of a mesh: either one for all links, or one per source node.
 *
 * @param all every engine
 * @param selector returns the engine for a link
 * @param toxiproxy the server through which the engines send the links
 * @param owned stops what the mesh has started
 */
record Engines(
        List<EngineApi> all, Function<LinkId, EngineApi> selector, Optional<RealToxiproxy> toxiproxy, Closeable owned) {

    /** Starts an engine in this process. */
    static Engines embedded(long seed) {
        return embedded(seed, HangingAttempts.ofKernel());
    }

    static Engines embedded(long seed, Optional<HangingAttempts> attempts) {
        try {
            ToxiproxyServer server = ToxiproxyServer.start(seed, attempts);
            EngineApi engine = new EngineApi(server);
            return new Engines(List.of(engine), link -> engine, Optional.empty(), server::close);
        } catch (IOException e) {
            throw new LinkException("cannot start the embedded link engine", e);
        }
    }

    /** Uses existing engines, keyed by the {@code from} of their links. */
    static Engines each(Map<String, EngineAddress> apis, Optional<RealToxiproxy> toxiproxy) {
        Map<String, EngineApi> byFrom = new TreeMap<>();
        apis.forEach((from, api) -> byFrom.put(from, new EngineApi(api)));
        Function<LinkId, EngineApi> selector = link -> Optional.ofNullable(byFrom.get(link.from()))
                .orElseThrow(() -> new LinkException("no engine carries the links from " + link.from()
                        + "; there are engines for those from " + byFrom.keySet()));
        return new Engines(List.copyOf(byFrom.values()), selector, toxiproxy, () -> {});
    }

    /** Returns these engines with a Toxiproxy, which {@code stop} ends after them. */
    Engines through(RealToxiproxy server, Closeable stop) {
        return new Engines(all, selector, Optional.of(server), () -> {
            try (stop) {
                owned.close();
            }
        });
    }

    /** Returns these engines for instances and client groups, followed by existing ones for all other links. */
    Engines forInstancesBefore(Engines existing) {
        return new Engines(
                Stream.concat(all.stream(), existing.all.stream()).toList(),
                link -> (link.isDirect() ? selector : existing.selector).apply(link),
                existing.toxiproxy,
                owned);
    }

    EngineApi of(LinkId link) {
        return selector.apply(link);
    }

    /** Returns the Toxiproxy of a link. One in a container cannot reach an engine in this process. */
    Optional<RealToxiproxy> toxiproxyOf(LinkId link) {
        return toxiproxy.filter(server -> server.host().isLoopbackAddress() || !of(link).isInProcess());
    }

    /** Returns whether any proxy runs in another process, and so can die. */
    boolean areExternal() {
        return toxiproxy.isPresent() || !all.stream().allMatch(EngineApi::isInProcess);
    }

    /** Throws {@link LinkException} unless every proxy in another process responds. */
    void requireReachable() {
        for (EngineApi engine : all) {
            try {
                engine.requireResponse();
            } catch (IOException e) {
                throw new LinkException("no link engine responds at " + engine.address(), e);
            }
        }
        toxiproxy.ifPresent(RealToxiproxy::requireResponse);
    }
}
