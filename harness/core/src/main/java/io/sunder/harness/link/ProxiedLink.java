package io.sunder.harness.link;

import eu.rekawek.toxiproxy.Proxy;
import io.sunder.harness.proxy.flow.EngineMetrics;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** One link of the mesh and its proxy. Callers must hold this object's lock to change it. */
final class ProxiedLink {
    private final LinkEndpoint endpoint;
    private final Proxy proxy;
    private final EngineApi engine;
    private final Optional<RealToxiproxy.Hop> toxiproxy;

    private EngineMetrics beforeCut = EngineMetrics.NONE;
    private int cuts;
    private int effects;

    ProxiedLink(LinkEndpoint endpoint, Proxy proxy, EngineApi engine, Optional<RealToxiproxy.Hop> toxiproxy) {
        this.toxiproxy = toxiproxy;
        this.endpoint = endpoint;
        this.proxy = proxy;
        this.engine = engine;
    }

    LinkEndpoint endpoint() {
        return endpoint;
    }

    void delete() throws IOException {
        try {
            if (toxiproxy.isPresent()) {
                toxiproxy.get().delete();
            }
        } finally {
            proxy.delete();
        }
    }

    /** Returns the proxy's name. */
    String name() {
        return proxy.getName();
    }

    EngineMetrics metrics() throws IOException {
        return engine.metrics();
    }

    Optional<RealToxiproxy.Hop> toxiproxy() {
        return toxiproxy;
    }

    /** Returns a number that is unique among the effects on this link. */
    int nextEffect() {
        return effects++;
    }

    /**
     * Disables the proxy, given the counters before the cut. Calls are counted, so that cuts can overlap. After a real
     * Toxiproxy has closed the connections, the engine stops listening too, so that new ones are refused.
     */
    void disable(EngineMetrics before) throws IOException {
        // Count first: the engine may disable the proxy even if its response is lost.
        cuts++;
        if (cuts == 1) {
            beforeCut = before;
            if (toxiproxy.isPresent()) {
                toxiproxy.get().setEnabled(false);
            }

            proxy.disable();
        }
    }

    /** Enables the proxy unless another cut is still active. */
    void enable() throws IOException {
        if (cuts == 1) {
            if (toxiproxy.isPresent()) {
                toxiproxy.get().setEnabled(true);
            }
            proxy.enable();
            if (!engine.client().getProxy(name()).isEnabled()) {
                throw new IOException("the engine still reports the proxy " + name() + " as disabled");
            }
        }
        cuts--;
    }

    /** Returns the number of connections closed by disabling the proxy. */
    long connectionsCut(EngineMetrics now) {
        return now.connections(name(), "cut_total") - beforeCut.connections(name(), "cut_total");
    }

    void add(String toxic, String stream, LinkEffect.LinkToxic definition) throws IOException {
        engine.addToxic(name(), toxic, stream, definition);
    }

    /** Removes the named toxics if they exist. */
    void remove(Set<String> toxics) throws IOException {
        for (String toxic : toxics) {
            engine.removeToxic(name(), toxic);
            if (engine.hasToxic(name(), toxic)) {
                throw new IOException("the engine still reports the toxic " + toxic + " of " + name());
            }
        }
    }
}
