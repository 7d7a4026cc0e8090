package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.proxy.EngineAddress;
import io.sunder.harness.proxy.EngineMain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Sunder's link engine or the real Toxiproxy, in a container. It runs for the entire run, so its port mappings are stable.
 *
 * @param id the container id
 * @param hostAddresses the address at which the harness reaches each container port
 * @param api the API address; the real Toxiproxy has no token
 */
record EngineContainer(
        DockerDaemon daemon, String id, Map<Integer, InetSocketAddress> hostAddresses, EngineAddress api) {
    private static final int API_PORT = 8474;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * A killed container's address disappears, and packets to it are dropped while the neighbor entry is cached.
     * Connecting then takes 30 seconds to fail, as long as a client's request timeout. One SYN retry reduces that to
     * three seconds.
     */
    private static final Map<String, String> FAST_CONNECT_FAILURE = Map.of("net.ipv4.tcp_syn_retries", "1");

    /**
     * Starts an engine. Use {@link #awaitReady} to wait for its API.
     *
     * @param from the source of the links that the engine carries
     * @param address the engine's address in the run's network
     * @param published ports to publish in addition to the API port
     * @param seed the embedded engine's random seed
     */
    static EngineContainer start(
            RunNetwork network, Images images, String from, InetAddress address, List<Integer> published, long seed) {
        String token = EngineAddress.newToken();
        List<Integer> ports = new ArrayList<>(published);
        ports.add(API_PORT);
        CreateContainerCmd command = command(network, images.engine(), "links-" + from, address, ports)
                .withEnv(EngineMain.TOKEN + "=" + token)
                .withEntrypoint(EngineJars.command())
                .withCmd("0.0.0.0", Integer.toString(API_PORT), Long.toString(seed), "anywhere");
        return start(network.daemon(), command, ports, token, EngineJars::copyTo);
    }

    /** Starts the real Toxiproxy. Use {@link #awaitReady} to wait for its API. */
    static EngineContainer startToxiproxy(RunNetwork network, String image, InetAddress address) {
        CreateContainerCmd command = command(network, image, "toxiproxy", address, List.of(API_PORT))
                .withEnv("LOG_LEVEL=error")
                .withCmd("-host=0.0.0.0", "-port=" + API_PORT);
        return start(network.daemon(), command, List.of(API_PORT), "", files -> {});
    }

    private static CreateContainerCmd command(
            RunNetwork network, String image, String name, InetAddress address, List<Integer> ports) {
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode(network.id())
                .withSysctls(FAST_CONNECT_FAILURE)
                .withPortBindings(network.daemon().publishedHost().bindings(ports));
        return network.containerCommand(image, network.name() + "-" + name, host)
                .withIpv4Address(address.getHostAddress())
                .withExposedPorts(ports.stream().map(ExposedPort::tcp).toList());
    }

    private static EngineContainer start(
            DockerDaemon daemon,
            CreateContainerCmd command,
            List<Integer> ports,
            String token,
            Consumer<ContainerFiles> install) {
        String id = daemon.call(
                        "create container " + command.getName() + " from image " + command.getImage(),
                        docker -> command)
                .getId();
        install.accept(new ContainerFiles(daemon, id));
        daemon.call("start container " + command.getName(), docker -> docker.startContainerCmd(id));
        Map<Integer, InetSocketAddress> hostAddresses = daemon.publishedHost().awaitMapped(daemon, id, ports);
        return new EngineContainer(
                daemon,
                id,
                hostAddresses,
                new EngineAddress(Objects.requireNonNull(hostAddresses.get(API_PORT)), token));
    }

    /** Returns the address at which the harness reaches a container port. */
    InetSocketAddress hostAddress(int port) {
        InetSocketAddress address = hostAddresses.get(port);
        if (address == null) {
            throw new IllegalArgumentException(
                    "port " + port + " is not mapped; mapped ports: " + hostAddresses.keySet());
        }
        return address;
    }

    /** Waits until the API responds. */
    void awaitReady() {
        boolean settled = Deadline.after(READY_TIMEOUT)
                .await(() -> responds() || hasExited(), POLL_INTERVAL, "waiting for a link engine");
        if (hasExited()) {
            throw new ClusterException("the link engine in container " + id.substring(0, 12)
                    + " has exited (the embedded engine needs an image with Java 17 or later): " + daemon.outputOf(id));
        }
        if (!settled) {
            throw new ClusterException("the link engine in container " + id.substring(0, 12) + " does not respond at "
                    + api + "; if Docker is not on that host, set " + PublishedHost.OVERRIDE + " to its host");
        }
    }

    private boolean hasExited() {
        return !Boolean.TRUE.equals(daemon.inspect(id).getState().getRunning());
    }

    private boolean responds() {
        try {
            api.client().version();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Creates a proxy that is not part of the mesh, and so is never affected by faults. */
    void passThrough(String name, InetSocketAddress listen, InetSocketAddress upstream) {
        ClusterException.wrapIo(
                "the direct route to " + upstream + " cannot be created",
                () -> api.client().createProxy(name, LinkMesh.format(listen), LinkMesh.format(upstream)));
    }
}
