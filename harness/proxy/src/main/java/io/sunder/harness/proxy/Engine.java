package io.sunder.harness.proxy;

import io.netty.channel.EventLoopGroup;
import io.sunder.harness.proxy.flow.ApiException;
import io.sunder.harness.proxy.flow.BindScope;
import io.sunder.harness.proxy.flow.EngineMetrics;
import io.sunder.harness.proxy.flow.SharedWires;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.flow.TrafficCounters;
import io.sunder.harness.proxy.frame.FrameCapture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The proxies of a server, and their shared event loops, traffic counters and random seeds. Methods that access proxies
 * must run on the control thread; the others are thread-safe.
 */
final class Engine {
    private static final long WATCH_INTERVAL_MS = 50;

    private final EventLoopGroup loops;
    private final Executor control;
    private final Optional<HangingAttempts> attempts;
    private final SplittableRandom seeds;
    private final BindScope bindScope;
    private final FrameCapture capture = new FrameCapture();
    private final SharedWires wires = new SharedWires();
    private final SortedMap<String, Proxy> proxies = new TreeMap<>();
    /** Keyed by labels. Counters outlive their proxy. */
    private final Map<Map<String, String>, TrafficCounters> counters = new ConcurrentHashMap<>();

    private boolean watching;

    /** The definition of a proxy in an API request. */
    record ProxySpec(String name, String listen, String upstream, boolean enabled) {}

    Engine(EventLoopGroup loops, Executor control, long seed, BindScope bindScope, Optional<HangingAttempts> attempts) {
        this.loops = loops;
        this.control = control;
        this.attempts = attempts;
        this.seeds = new SplittableRandom(seed);
        this.bindScope = bindScope;
    }

    FrameCapture capture() {
        return capture;
    }

    SharedWires wires() {
        return wires;
    }

    EventLoopGroup loops() {
        return loops;
    }

    /** Returns the addresses that proxies may bind. */
    BindScope bindScope() {
        return bindScope;
    }

    /** Returns a random generator for one connection. */
    synchronized SplittableRandom newRandom() {
        return seeds.split();
    }

    TrafficCounters counters(String proxy, String listener, String upstream) {
        return counters.computeIfAbsent(
                Map.of("proxy", proxy, "listener", listener, "upstream", upstream), TrafficCounters::new);
    }

    /**
     * Watches connection attempts for as long as a proxy drops SYNs. Returns false if they cannot hang on this system.
     */
    boolean watchAttempts() {
        if (attempts.isPresent() && !watching) {
            watching = true;
            var unused = loops.schedule(() -> control.execute(this::watch), WATCH_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        return attempts.isPresent();
    }

    private void watch() {
        watching = false;
        countAttempts();
        for (Proxy proxy : proxies.values()) {
            try {
                proxy.reconcileHandshakes();
            } catch (ApiException e) {
                // The next round tries again. So does the toxic's removal, which reports the error.
            }
        }
    }

    private void countAttempts() {
        try {
            if (attempts.isPresent() && proxies.values().stream().anyMatch(Proxy::dropsSyns)) {
                List<HangingAttempts.Attempt> hanging = attempts.get().read();
                proxies.values().forEach(proxy -> proxy.count(hanging));
            }
        } catch (IOException e) {
            // An attempt that was not seen is no evidence.
        }
    }

    EngineMetrics metrics() {
        countAttempts();
        List<EngineMetrics.Sample> samples = new ArrayList<>();
        counters.values().forEach(each -> samples.addAll(each.samples()));
        for (Proxy proxy : proxies.values()) {
            for (Toxic toxic : proxy.toxics()) {
                Map<String, String> labels = Map.of("proxy", proxy.name(), "toxic", toxic.name());
                samples.addAll(toxic.meter().samples(labels, toxic.actsOnFrames()));
            }
        }
        return new EngineMetrics(samples);
    }

    Collection<Proxy> proxies() {
        return proxies.values();
    }

    Proxy proxy(String name) throws ApiException {
        Proxy proxy = proxies.get(name);
        if (proxy == null) {
            throw new ApiException(404, "proxy not found");
        }
        return proxy;
    }

    Proxy add(ProxySpec spec) throws ApiException {
        if (proxies.containsKey(spec.name())) {
            throw new ApiException(409, "proxy already exists");
        }
        return put(spec);
    }

    private Proxy put(ProxySpec spec) throws ApiException {
        Proxy proxy = new Proxy(this, spec.name(), spec.listen(), spec.upstream());
        if (spec.enabled()) {
            proxy.start();
        }
        proxies.put(spec.name(), proxy);
        return proxy;
    }

    /** Keeps an existing proxy with the same name and addresses, and otherwise creates or replaces it. */
    Proxy addOrReplace(ProxySpec spec) throws ApiException {
        Proxy existing = proxies.get(spec.name());
        if (existing != null) {
            if (!existing.differs(spec.listen(), spec.upstream())) {
                return existing;
            }
            existing.close();
        }
        return put(spec);
    }

    void remove(String name) throws ApiException {
        proxy(name).close();
        proxies.remove(name);
    }

    /** Removes every proxy, continuing after failures. */
    void removeAll() {
        for (Proxy proxy : proxies.values()) {
            try {
                proxy.close();
            } catch (ApiException ignored) {
                // Its sockets are closed when the event loops shut down next.
            }
        }
        proxies.clear();
    }
}
