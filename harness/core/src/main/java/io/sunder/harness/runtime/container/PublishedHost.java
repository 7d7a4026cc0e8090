package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Ports;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.io.files.ClusterException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The host on which the harness reaches the published ports of containers. A local daemon publishes them only on
 * loopback, because anyone who can reach Toxiproxy can control it. Any other host needs them on all addresses.
 */
public record PublishedHost(String name) {
    /** The environment variable with which the user names the host, as in Testcontainers. */
    static final String OVERRIDE = "TESTCONTAINERS_HOST_OVERRIDE";

    static final PublishedHost LOOPBACK = new PublishedHost("127.0.0.1");

    /** Docker Desktop maps ports some time after a container has started. Testcontainers waits for 5 seconds. */
    private static final Duration MAPPING_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * Returns the host that the user names, or else the daemon's.
     *
     * @param tls whether the daemon authenticates its clients
     * @throws ClusterException if open ports would expose a remote host that is otherwise protected, unless the user
     *     names it. A daemon without TLS already grants more to anyone who can reach it
     */
    static PublishedHost of(URI daemon, boolean tls, Map<String, String> environment) {
        String override = environment.getOrDefault(OVERRIDE, "");
        if (!override.isEmpty()) {
            return named(override);
        }
        boolean overNetwork = String.valueOf(daemon.getScheme()).matches("tcp|https?");
        PublishedHost host = overNetwork ? named(Objects.requireNonNullElse(daemon.getHost(), "localhost")) : LOOPBACK;
        if (tls && !host.isLoopback()) {
            throw new ClusterException("the Docker daemon is on " + host.name()
                    + ", where a run must open ports without authentication on all addresses; if you trust that"
                    + " network, set " + OVERRIDE + "=" + host.name());
        }
        return host;
    }

    private static PublishedHost named(String name) {
        return name.matches("localhost|127(\\.\\d+){3}|\\[?::1]?") ? LOOPBACK : new PublishedHost(name);
    }

    public boolean isLoopback() {
        return equals(LOOPBACK);
    }

    /** Returns bindings that let the daemon choose the host ports. */
    Ports bindings(Collection<Integer> ports) {
        Ports bindings = new Ports();
        ports.forEach(
                port -> bindings.bind(ExposedPort.tcp(port), Ports.Binding.bindIp(isLoopback() ? name : "0.0.0.0")));
        return bindings;
    }

    /** Waits until the ports of a started container are mapped, and returns the address of each. */
    Map<Integer, InetSocketAddress> awaitMapped(DockerDaemon daemon, String container, Collection<Integer> ports) {
        Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
        boolean mapped = Deadline.after(MAPPING_TIMEOUT)
                .await(() -> collect(daemon, container, ports, addresses), POLL_INTERVAL, "waiting for mapped ports");
        if (!mapped) {
            throw new ClusterException("Docker mapped only the ports " + addresses.keySet() + " of " + ports
                    + " of container " + container + " within " + MAPPING_TIMEOUT.toSeconds() + " s");
        }
        return addresses;
    }

    /** Adds the addresses of the ports that are mapped by now, and returns whether these are all. */
    private boolean collect(
            DockerDaemon daemon,
            String container,
            Collection<Integer> ports,
            Map<Integer, InetSocketAddress> addresses) {
        InspectContainerResponse state = daemon.inspect(container);
        if (!Boolean.TRUE.equals(state.getState().getRunning())) {
            throw new ClusterException(
                    "container " + container + " exited right after its start: " + daemon.outputOf(container));
        }
        for (int port : ports) {
            Optional.ofNullable(state.getNetworkSettings().getPorts())
                    .map(all -> all.getBindings().get(ExposedPort.tcp(port)))
                    .filter(bound -> bound.length > 0)
                    .map(bound -> bound[0].getHostPortSpec())
                    .filter(hostPort -> hostPort.matches("[1-9]\\d*"))
                    .ifPresent(
                            hostPort -> addresses.put(port, new InetSocketAddress(name, Integer.parseInt(hostPort))));
        }
        return addresses.keySet().containsAll(ports);
    }
}
