package io.sunder.harness.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Ports;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.docker.Images.EngineKind;
import io.sunder.harness.link.EngineSockets;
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
 * A link engine in a container. It is never stopped while its run lasts, so what was mapped stays mapped.
 *
 * <p>The harness reaches it by ports that are bound on the loopback interface alone: whoever reaches an engine commands it. Where
 * the daemon's loopback interface is not the harness's (a remote daemon, or a harness that is in a container itself),
 * {@code TESTCONTAINERS_HOST_OVERRIDE} names the host to reach them at, and they are bound on all its addresses.
 *
 * @param id the container
 * @param outside where the harness's machine reaches a port, by the port inside
 * @param api where it takes orders; a Toxiproxy has no token
 */
record EngineContainer(DockerDaemon daemon, String id, Map<Integer, InetSocketAddress> outside, EngineAddress api) {
    private static final int API = 8474;
    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(60);
    private static final Duration ASK_EVERY = Duration.ofMillis(50);

    /**
     * A killed container takes its address with it, and whoever still knows its neighbour sends into the void: connecting
     * then takes half a minute to fail, as long as clients wait for any answer. Two attempts make it three seconds.
     */
    private static final Map<String, String> GIVE_UP_EARLY = Map.of("net.ipv4.tcp_syn_retries", "1");

    static final String CLASS_PATH =
            "/opt/sunder/lib/*:/opt/sunder/lib/classes-0:/opt/sunder/lib/classes-1:/opt/sunder/lib/classes-2";

    /** Several of these JVMs share a small machine with the brokers. */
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
     * Starts one; {@link #awaitAnswer} tells when it serves.
     *
     * @param from whose links it carries
     * @param address in the run's network
     * @param published ports that the harness's machine reaches, besides the API's
     * @param seed where the embedded engine's chance comes from
     */
    static EngineContainer start(
            RunNetwork network, Images images, String from, InetAddress address, List<Integer> published, long seed) {
        DockerDaemon daemon = network.daemon();
        String name = network.name() + "-links-" + from;
        List<Integer> ports = new ArrayList<>(published);
        ports.add(API);
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode(network.id())
                .withSysctls(GIVE_UP_EARLY)
                .withPortBindings(bindings(ports));
        CreateContainerCmd command = daemon.client()
                .createContainerCmd(images.links())
                .withName(name)
                .withLabels(network.labels())
                .withIpv4Address(address.getHostAddress())
                .withExposedPorts(ports.stream().map(ExposedPort::tcp).toList())
                .withHostConfig(host);
        String token = images.engine() == EngineKind.EMBEDDED ? EngineAddress.newToken() : "";
        switch (images.engine()) {
            case TOXIPROXY -> command.withCmd("-host=0.0.0.0", "-port=" + API, "-proxy-metrics");
            case EMBEDDED -> {
                command.withEnv(EngineMain.TOKEN + "=" + token);
                command.withEntrypoint(JAVA);
                command.withCmd("0.0.0.0", Integer.toString(API), Long.toString(seed), "anywhere");
            }
        }
        String id = daemon.ask(
                "make container " + name + " of image " + images.links(),
                () -> command.exec().getId());
        daemon.tell(
                "start container " + name,
                () -> daemon.client().startContainerCmd(id).exec());
        Map<Integer, InetSocketAddress> outside = outside(daemon, id, ports);
        return new EngineContainer(daemon, id, outside, new EngineAddress(reach(outside, API), token));
    }

    /** Lets the daemon choose the outer ports. */
    private static Ports bindings(Collection<Integer> ports) {
        Ports bindings = new Ports();
        String address = host().equals(LOOPBACK) ? LOOPBACK : "0.0.0.0";
        ports.forEach(port -> bindings.bind(ExposedPort.tcp(port), Ports.Binding.bindIp(address)));
        return bindings;
    }

    private static String host() {
        String named = System.getenv().getOrDefault("TESTCONTAINERS_HOST_OVERRIDE", LOOPBACK);
        return named.isEmpty() || named.equals("localhost") ? LOOPBACK : named;
    }

    private static Map<Integer, InetSocketAddress> outside(
            DockerDaemon daemon, String container, Collection<Integer> ports) {
        InspectContainerResponse state = daemon.ask(
                "describe container " + container,
                () -> daemon.client().inspectContainerCmd(container).exec());
        Map<ExposedPort, Ports.Binding[]> bindings =
                state.getNetworkSettings().getPorts().getBindings();
        Map<Integer, InetSocketAddress> outside = new TreeMap<>();
        for (int port : ports) {
            Ports.Binding[] bound = bindings.get(ExposedPort.tcp(port));
            if (bound == null || bound.length == 0) {
                throw new ClusterException("Docker gave container " + container
                        + " no port on this machine for its port " + port + "; does the container still run? ("
                        + state.getState().getStatus() + ")");
            }
            outside.put(port, new InetSocketAddress(host(), Integer.parseInt(bound[0].getHostPortSpec())));
        }
        return outside;
    }

    /** Where the harness's machine reaches a port. */
    InetSocketAddress reach(int port) {
        return reach(outside, port);
    }

    private static InetSocketAddress reach(Map<Integer, InetSocketAddress> outside, int port) {
        InetSocketAddress address = outside.get(port);
        if (address == null) {
            throw new IllegalArgumentException("port " + port + " is not mapped; there are " + outside.keySet());
        }
        return address;
    }

    /** Its sockets, which root sees where the daemon is this machine's. */
    EngineSockets sockets() {
        Long pid = describe().getPidLong();
        return pid == null || pid <= 0 ? EngineSockets.UNSEEN : EngineSockets.ofNamespace(pid);
    }

    private InspectContainerResponse.ContainerState describe() {
        return daemon.ask(
                "describe container " + id,
                () -> daemon.client().inspectContainerCmd(id).exec().getState());
    }

    /** Waits until it serves its API. */
    void awaitAnswer() {
        try {
            if (!Deadline.after(ANSWERS_WITHIN).await(this::answers, ASK_EVERY)) {
                throw new ClusterException("the link engine in container " + id.substring(0, 12) + " doesn't answer at "
                        + api + " (the container is " + describe().getStatus() + "); see 'docker logs "
                        + id.substring(0, 12)
                        + "'. If its image is older than this Sunder, build it again: sunder images build."
                        + " If Docker is not on this machine, name its host with TESTCONTAINERS_HOST_OVERRIDE");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for a link engine", e);
        }
    }

    private boolean answers() {
        try {
            api.client().version();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Leads a port to an address without being a link: no fault ever touches it. */
    void passThrough(String name, InetSocketAddress listen, InetSocketAddress upstream) {
        try {
            api.client().createProxy(name, text(listen), text(upstream));
        } catch (IOException e) {
            throw new ClusterException("the way past the mesh to " + upstream + " can't be made: " + e.getMessage(), e);
        }
    }

    private static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
