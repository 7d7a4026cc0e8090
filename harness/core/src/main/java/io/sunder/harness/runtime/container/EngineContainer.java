package io.sunder.harness.runtime.container;

import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.LinkException;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.link.RealToxiproxy;
import io.sunder.harness.proxy.EngineAddress;
import io.sunder.harness.proxy.EngineMain;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Sunder's link engine in a container. It runs for the entire run, so its port mappings are stable. */
final class EngineContainer {
    private static final int API_PORT = 8474;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ShellContainer container;
    private final EngineAddress api;
    private final ContainerProcess process;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /**
     * Starts a container, and an engine in it. Use {@link #awaitReady} to wait for its API.
     *
     * @param container not started yet; its image needs Java 17 or later
     * @param published ports to publish in addition to the API port
     * @param seed the engine's random seed
     */
    EngineContainer(ShellContainer container, List<Integer> published, long seed) {
        this.container = container;
        published.forEach(container::addExposedPort);
        container.addExposedPort(API_PORT);
        container.start();
        EngineJars.copyTo(container.files());
        String token = EngineAddress.newToken();
        List<String> command = new ArrayList<>(EngineJars.command(EngineMain.class));
        command.addAll(List.of("0.0.0.0", Integer.toString(API_PORT), Long.toString(seed), "anywhere"));
        this.api = new EngineAddress(container.hostAddress(API_PORT), token);
        this.process = ContainerProcess.start(
                container, command, Map.of(EngineMain.TOKEN, token), ContainerProcess.Streams.to(output));
    }

    ShellContainer container() {
        return container;
    }

    EngineAddress api() {
        return api;
    }

    /** Starts the real Toxiproxy, and waits for its API. Its image has no shell, so it ends with this container. */
    RealToxiproxy startToxiproxy(RunNetwork network, String image, InetAddress address) {
        RunContainer proxy =
                network.add(new RunContainer(network.daemon(), image, network.name() + "-toxiproxy"), address);
        String token = EngineAddress.newToken();
        proxy.withExposedPorts(API_PORT)
                .withEnv(RealToxiproxy.TOKEN_VARIABLE, token)
                .withEnv("LOG_LEVEL", "error")
                .withCommand("-host=0.0.0.0", "-port=" + API_PORT)
                .withCreateContainerCmdModifier(
                        command -> container.adopt(proxy.name(), RunContainer.hostConfig(command)))
                .start();
        InetSocketAddress proxyApi = proxy.hostAddress(API_PORT);
        RealToxiproxy server = new RealToxiproxy(proxyApi, token, address, "");
        if (!awaitApi(proxyApi, server::requireResponse, READY_TIMEOUT, () -> !proxy.isRunning())) {
            throw new ClusterException("Toxiproxy of the image " + image + " has exited: " + proxy.getLogs());
        }
        return server;
    }

    /** Waits until the API responds. */
    void awaitReady() {
        awaitReady(READY_TIMEOUT);
    }

    void awaitReady(Duration timeout) {
        if (!awaitApi(
                api.socket(),
                () -> api.client().version(),
                timeout,
                () -> process.exitStatus().isPresent())) {
            throw new ClusterException("the link engine in container " + container.name()
                    + " has exited (it needs an image with Java 17 or later): "
                    + output.toString(StandardCharsets.UTF_8).strip());
        }
    }

    /** A request that fails until its server is ready. */
    private interface ApiProbe {
        void send() throws IOException;
    }

    /** Returns false if the server has exited. */
    private static boolean awaitApi(InetSocketAddress api, ApiProbe probe, Duration timeout, BooleanSupplier exited) {
        BooleanSupplier settled = () -> responds(probe) || exited.getAsBoolean();
        if (!Deadline.after(timeout).await(settled, POLL_INTERVAL, "waiting for a link engine")) {
            throw new ClusterException("a container does not respond at " + api + "; if its ports are mapped on"
                    + " another host, set " + DockerDaemon.HOST_OVERRIDE + " to that host");
        }
        return !exited.getAsBoolean();
    }

    private static boolean responds(ApiProbe probe) {
        try {
            probe.send();
            return true;
        } catch (IOException | LinkException e) {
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
