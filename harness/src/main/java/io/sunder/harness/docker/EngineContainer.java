package io.sunder.harness.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Ports;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.docker.Images.EngineKind;
import io.sunder.harness.link.EngineSockets;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.toxiproxy.EngineAddress;
import io.sunder.harness.toxiproxy.EngineMain;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A link engine in a container. It runs for the entire run, so its port mappings are stable.
 *
 * <p>Its ports are published only on loopback, because anyone who can reach an engine can control it. If the daemon is
 * remote or the harness itself runs in a container, {@code TESTCONTAINERS_HOST_OVERRIDE} names the host to connect to,
 * and the ports are published on all addresses.
 *
 * @param id the container id
 * @param hostAddresses the address at which the harness reaches each container port
 * @param api the API address; the real Toxiproxy has no token
 */
record EngineContainer(
        DockerDaemon daemon, String id, Map<Integer, InetSocketAddress> hostAddresses, EngineAddress api) {
    private static final int API_PORT = 8474;
    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * A killed container's address disappears, and packets to it are dropped while the neighbor entry is cached.
     * Connecting then takes 30 seconds to fail, as long as a client's request timeout. One SYN retry reduces that to
     * three seconds.
     */
    private static final Map<String, String> FAST_CONNECT_FAILURE = Map.of("net.ipv4.tcp_syn_retries", "1");

    static final String CLASS_PATH =
            "/opt/sunder/lib/*:/opt/sunder/lib/classes-0:/opt/sunder/lib/classes-1:/opt/sunder/lib/classes-2";

    /** Keeps the JVM small, because several engines share the machine with the brokers. */
    private static final List<String> JAVA = List.of(
            "java",
            "-Xmx128m",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:TieredStopAtLevel=1",
            "-XX:SharedArchiveFile=" + ImageBuilder.CLASS_DATA,
            "-Xshare:auto",
            "-cp",
            CLASS_PATH,
            "io.sunder.harness.toxiproxy.EngineMain");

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
        DockerDaemon daemon = network.daemon();
        String name = network.name() + "-links-" + from;
        List<Integer> ports = new ArrayList<>(published);
        ports.add(API_PORT);
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode(network.id())
                .withSysctls(FAST_CONNECT_FAILURE)
                .withPortBindings(bindings(ports));
        CreateContainerCmd command = network.containerCommand(images.links(), name, host)
                .withIpv4Address(address.getHostAddress())
                .withExposedPorts(ports.stream().map(ExposedPort::tcp).toList());
        String token = images.engine() == EngineKind.EMBEDDED ? EngineAddress.newToken() : "";
        switch (images.engine()) {
            case TOXIPROXY -> command.withCmd("-host=0.0.0.0", "-port=" + API_PORT, "-proxy-metrics");
            case EMBEDDED -> {
                command.withEnv(EngineMain.TOKEN + "=" + token);
                command.withEntrypoint(JAVA);
                command.withCmd("0.0.0.0", Integer.toString(API_PORT), Long.toString(seed), "anywhere");
            }
        }
        String id = daemon.call("create container " + name + " from image " + images.links(), docker -> command)
                .getId();
        daemon.call("start container " + name, docker -> docker.startContainerCmd(id));
        Map<Integer, InetSocketAddress> hostAddresses = hostAddresses(daemon, id, ports);
        return new EngineContainer(daemon, id, hostAddresses, new EngineAddress(hostAddresses.get(API_PORT), token));
    }

    /** Lets the daemon choose the host ports. */
    private static Ports bindings(Collection<Integer> ports) {
        Ports bindings = new Ports();
        String address = host().equals(LOOPBACK) ? LOOPBACK : "0.0.0.0";
        ports.forEach(port -> bindings.bind(ExposedPort.tcp(port), Ports.Binding.bindIp(address)));
        return bindings;
    }

    private static String host() {
        String override = System.getenv().getOrDefault("TESTCONTAINERS_HOST_OVERRIDE", LOOPBACK);
        return override.isEmpty() || override.equals("localhost") ? LOOPBACK : override;
    }

    private static Map<Integer, InetSocketAddress> hostAddresses(
            DockerDaemon daemon, String container, Collection<Integer> ports) {
        InspectContainerResponse state = inspect(daemon, container);
        Map<ExposedPort, Ports.Binding[]> bindings =
                state.getNetworkSettings().getPorts().getBindings();
        Map<Integer, InetSocketAddress> hostAddresses = new TreeMap<>();
        for (int port : ports) {
            Ports.Binding[] bound = bindings.get(ExposedPort.tcp(port));
            if (bound == null || bound.length == 0) {
                throw new ClusterException("Docker gave container " + container
                        + " no host port for its port " + port + "; is the container still running? ("
                        + state.getState().getStatus() + ")");
            }
            hostAddresses.put(port, new InetSocketAddress(host(), Integer.parseInt(bound[0].getHostPortSpec())));
        }
        return hostAddresses;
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

    /** Returns the inspector of the engine's sockets. It works only for root, with a local daemon. */
    EngineSockets sockets() {
        Long pid = inspect(daemon, id).getState().getPidLong();
        return pid == null || pid <= 0 ? EngineSockets.UNAVAILABLE : EngineSockets.ofNamespace(pid);
    }

    private static InspectContainerResponse inspect(DockerDaemon daemon, String id) {
        return daemon.call("inspect container " + id, docker -> docker.inspectContainerCmd(id));
    }

    /** Waits until the API responds. */
    void awaitReady() {
        if (!Deadline.after(READY_TIMEOUT).await(this::responds, POLL_INTERVAL, "waiting for a link engine")) {
            String shortId = id.substring(0, 12);
            String status = inspect(daemon, id).getState().getStatus();
            throw new ClusterException("the link engine in container " + shortId + " does not respond at " + api
                    + " (the container is " + status + "); see 'docker logs " + shortId
                    + "'. If its image is older than this Sunder, rebuild it: sunder setup images."
                    + " If Docker is not on this machine, set TESTCONTAINERS_HOST_OVERRIDE to its host");
        }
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
