package io.sunder.simulator.net;

import io.sunder.simulator.kernel.RandomStreams;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The network of one simulation. It loses only the SYNs for a full backlog, and never reorders data. Its latency is
 * drawn from the seed.
 */
public final class SimulatedNetwork {
    private static final long MIN_LATENCY_NANOS = 250_000;
    private static final long MAX_LATENCY_NANOS = 4_000_000;
    private static final long SAME_PROCESS_LATENCY_NANOS = 10_000;
    private static final int FIRST_EPHEMERAL_PORT = 32_768;
    private static final int EPHEMERAL_PORTS = 28_000;

    private final Simulation simulation;
    private final long latencyNanos;
    private final Map<InetSocketAddress, SimulatedServerChannel> listeners = new HashMap<>();
    private final Set<InetSocketAddress> served = new HashSet<>();
    private final Map<InetAddress, Integer> usedPorts = new HashMap<>();
    private final Map<InetSocketAddress, InetSocketAddress> unanswered = new LinkedHashMap<>();

    private SimulatedNetwork(Simulation simulation) {
        this.simulation = simulation;
        this.latencyNanos =
                RandomStreams.logUniform(simulation.streams().next("latency"), MIN_LATENCY_NANOS, MAX_LATENCY_NANOS);
    }

    /** Returns the network of a simulation. */
    public static SimulatedNetwork of(Simulation simulation) {
        return simulation.service(SimulatedNetwork.class, SimulatedNetwork::new);
    }

    /** Returns the mean one-way latency between two processes. Each packet takes between half and 1.5 times as long. */
    public Duration latency() {
        return Duration.ofNanos(latencyNanos);
    }

    /** Returns whether a socket listens on an address. */
    public boolean isListening(InetSocketAddress address) {
        return listeners.containsKey(address);
    }

    /** Returns whether a socket has ever listened on an address. */
    public boolean hasListened(InetSocketAddress address) {
        return served.contains(address);
    }

    /** Returns the destination of each socket whose SYN was dropped and that still connects, by its own address. */
    public Map<InetSocketAddress, InetSocketAddress> unanswered() {
        return Collections.unmodifiableMap(unanswered);
    }

    void synDropped(InetSocketAddress from, InetSocketAddress to) {
        unanswered.put(from, to);
    }

    void attemptEnded(InetSocketAddress from) {
        unanswered.remove(from);
    }

    Simulation simulation() {
        return simulation;
    }

    long meanLatencyNanos(SimulatedProcess from, InetSocketAddress to) {
        boolean local =
                listener(to).filter(server -> server.process().equals(from)).isPresent();
        return local ? SAME_PROCESS_LATENCY_NANOS : latencyNanos;
    }

    Optional<SimulatedServerChannel> listener(InetSocketAddress address) {
        return Optional.ofNullable(listeners.get(address));
    }

    void listen(InetSocketAddress address, SimulatedServerChannel server) {
        listeners.put(address, server);
        served.add(address);
    }

    void stopListening(InetSocketAddress address, SimulatedServerChannel server) {
        listeners.remove(address, server);
    }

    /** Returns the address that a socket gets: the process's own for a wildcard, and a free port for port zero. */
    InetSocketAddress bind(SimulatedProcess process, @Nullable SocketAddress requested) throws BindException {
        InetSocketAddress wanted = requested == null ? new InetSocketAddress(0) : (InetSocketAddress) requested;
        if (wanted.isUnresolved()) {
            throw new UnresolvedAddressException();
        }
        InetAddress host =
                wanted.getAddress().isAnyLocalAddress() ? process.spec().address() : wanted.getAddress();
        int port = wanted.getPort() != 0
                ? wanted.getPort()
                : FIRST_EPHEMERAL_PORT + usedPorts.merge(host, 1, Integer::sum) % EPHEMERAL_PORTS;
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (isListening(address)) {
            throw new BindException("Address already in use");
        }
        return address;
    }
}
