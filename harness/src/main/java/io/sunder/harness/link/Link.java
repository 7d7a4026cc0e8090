package io.sunder.harness.link;

import eu.rekawek.toxiproxy.Proxy;
import io.sunder.harness.toxiproxy.EngineMetrics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** One link of the mesh and its proxy. Callers must hold this object's lock to change it. */
final class Link {
    private final LinkEndpoint endpoint;
    private final Proxy proxy;
    private final EngineApi engine;
    /** The active effects, in the order in which bytes pass through them. */
    private final List<AppliedEffect> active = new ArrayList<>();

    private EngineMetrics beforeCut = EngineMetrics.NONE;
    private int cuts;
    private int effects;

    Link(LinkEndpoint endpoint, Proxy proxy, EngineApi engine) {
        this.endpoint = endpoint;
        this.proxy = proxy;
        this.engine = engine;
    }

    LinkEndpoint endpoint() {
        return endpoint;
    }

    Proxy proxy() {
        return proxy;
    }

    /** Returns the proxy's name. */
    String name() {
        return proxy.getName();
    }

    EngineMetrics metrics() throws IOException {
        return engine.metrics();
    }

    EngineSockets sockets() {
        return engine.sockets();
    }

    boolean hasAll(Set<String> toxics) throws IOException {
        for (String toxic : toxics) {
            if (!engine.hasToxic(name(), toxic)) {
                return false;
            }
        }
        return true;
    }

    void activate(AppliedEffect effect) {
        active.add(effect);
    }

    void deactivate(AppliedEffect effect) {
        active.remove(effect);
    }

    /** Returns whether an earlier effect keeps bytes from reaching the given one. */
    boolean isBlockedBefore(AppliedEffect effect) {
        return active.stream().takeWhile(other -> !other.equals(effect)).anyMatch(earlier -> earlier.blocks(effect));
    }

    /** Returns a number that is unique among the effects on this link. */
    int nextEffect() {
        return effects++;
    }

    /** Disables the proxy, given the counters before the cut. Calls are counted, so that cuts can overlap. */
    void disable(EngineMetrics before) throws IOException {
        // Count first: the engine may disable the proxy even if its response is lost.
        cuts++;
        if (cuts == 1) {
            beforeCut = before;
            proxy.disable();
        }
    }

    /** Enables the proxy unless another cut is still active. */
    void enable() throws IOException {
        if (cuts == 1) {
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
