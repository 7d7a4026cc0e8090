package io.sunder.harness.proxy;

import io.sunder.harness.proxy.flow.ApiException;
import io.sunder.harness.proxy.flow.Detour;
import io.sunder.harness.proxy.flow.HostPort;
import io.sunder.harness.proxy.flow.ProxiedConnection;
import io.sunder.harness.proxy.flow.SharedWires;
import io.sunder.harness.proxy.flow.Toxic;
import io.sunder.harness.proxy.frame.FrameCapture;
import io.sunder.harness.proxy.toxic.DropSynToxic;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A named proxy with its addresses and toxics. All methods except {@link #toxics} and {@link #detour} run on the
 * control thread.
 */
final class Proxy implements ProxiedConnection.Route {
    private final Engine engine;
    private final String name;
    private final Handshakes handshakes = new Handshakes();
    private String listen;
    private String upstream;
    private @Nullable ProxyListener listener;
    private long toxicCount;
    private volatile List<Toxic> toxics = List.of();
    private volatile Optional<Detour> detour = Optional.empty();

    Proxy(Engine engine, String name, String listen, String upstream) {
        this.engine = engine;
        this.name = name;
        this.listen = listen;
        this.upstream = upstream;
    }

    @Override
    public FrameCapture capture() {
        return engine.capture();
    }

    @Override
    public SharedWires wires() {
        return engine.wires();
    }

    @Override
    public String name() {
        return name;
    }

    /** Returns the configured listen address, or the bound address once the proxy has been enabled. */
    String listen() {
        return listen;
    }

    String upstream() {
        return upstream;
    }

    boolean isEnabled() {
        return listener != null;
    }

    /** Returns the active toxics: upstream before downstream, each in creation order. */
    @Override
    public List<Toxic> toxics() {
        return toxics;
    }

    @Override
    public Optional<Detour> detour() {
        return detour;
    }

    /** Routes new connections through a real Toxiproxy, and returns the address at which they must come back. */
    HostPort takeDetour(String toxiproxy) throws ApiException {
        if (detour.isPresent()) {
            throw new ApiException(409, "the proxy already has a detour");
        }
        HostPort via = HostPort.parse(toxiproxy);
        InetSocketAddress returns = new HostPort(HostPort.parse(listen).host(), 0).bindAddress(engine.bindScope());
        try {
            detour = Optional.of(new Detour(new InetSocketAddress(via.host(), via.port()), returns));
        } catch (IOException e) {
            throw new ApiException(500, "listen tcp " + HostPort.of(returns) + ": " + e.getMessage());
        }
        return detour.get().address();
    }

    /** Disables the proxy for good. */
    void close() throws ApiException {
        stop();
        try {
            if (detour.isPresent()) {
                detour.get().close();
            }
        } catch (IOException e) {
            throw new ApiException(500, "close tcp: " + e.getMessage());
        }
    }

    /** Returns whether the proxy's addresses differ from the given ones. */
    boolean differs(String otherListen, String otherUpstream) throws ApiException {
        HostPort other = HostPort.parse(otherListen);
        return !listen.equals(other.resolved().toString()) || !upstream.equals(otherUpstream);
    }

    /** Enables the proxy, which is listening when this method returns. Idempotent. */
    void start() throws ApiException {
        if (listener == null) {
            ProxyListener opened = ProxyListener.open(engine, this, listen, upstream);
            listen = HostPort.of(opened.address()).toString();
            listener = opened;
            reconcileHandshakes();
        }
    }

    /** Disables the proxy. The listener and all connections are closed when this method returns. */
    void stop() throws ApiException {
        ProxyListener open = listener;
        if (open != null) {
            listener = null;
            open.close();
        }
    }

    /** Updates the addresses, closing all connections if they change, and then enables or disables the proxy. */
    void update(String newListen, String newUpstream, boolean enable) throws ApiException {
        if (differs(newListen, newUpstream)) {
            stop();
            listen = newListen;
            upstream = newUpstream;
        }
        if (enable) {
            start();
        } else {
            stop();
        }
    }

    Toxic toxic(String toxicName) throws ApiException {
        return toxics.stream()
                .filter(toxic -> toxic.name().equals(toxicName))
                .findFirst()
                .orElseThrow(() -> new ApiException(404, "toxic not found"));
    }

    /** Returns a unique id for a new toxic. */
    long nextToxicId() {
        return toxicCount++;
    }

    /** Adds a toxic, which applies to all connections when this method returns. */
    void add(Toxic toxic) throws ApiException {
        if (toxics.stream().anyMatch(other -> other.name().equals(toxic.name()))) {
            throw new ApiException(409, "toxic already exists");
        }
        List<Toxic> after = new ArrayList<>(toxics);
        after.add(toxic);
        after.sort(Comparator.comparing(Toxic::direction));
        setToxics(after);
    }

    /** Replaces a toxic with a new version. */
    void replace(Toxic changed) throws ApiException {
        setToxics(toxics.stream()
                .map(toxic -> toxic.id() == changed.id() ? changed : toxic)
                .toList());
    }

    void remove(Toxic removed) throws ApiException {
        setToxics(toxics.stream().filter(toxic -> toxic.id() != removed.id()).toList());
    }

    /** Enables the proxy and removes all its toxics. */
    void reset() throws ApiException {
        start();
        setToxics(List.of());
    }

    private void setToxics(List<Toxic> edited) throws ApiException {
        // Publish first, so that a connection opened concurrently also sees the change.
        toxics = List.copyOf(edited);
        if (listener != null) {
            listener.onEachConnection(ProxiedConnection::reconcile);
        }
        reconcileHandshakes();
    }

    /** Returns whether the proxy listens, and has a toxic that makes connection attempts hang. */
    boolean dropsSyns() {
        return listener != null && toxics.stream().anyMatch(toxic -> toxic.attributes() instanceof DropSynToxic);
    }

    /** Makes the listener answer connection attempts or not, as the toxics demand. */
    void reconcileHandshakes() throws ApiException {
        if (listener != null) {
            boolean watched = dropsSyns() && engine.watchAttempts();
            listener.setAnswering(!watched || !Handshakes.areDropped(toxics, listener.address()));
        }
    }

    /** Counts those of the hanging attempts that are for this proxy. */
    void count(List<HangingAttempts.Attempt> attempts) {
        if (listener != null) {
            handshakes.count(toxics, listener.address(), attempts);
        }
    }
}
