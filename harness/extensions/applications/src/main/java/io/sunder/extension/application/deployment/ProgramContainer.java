package io.sunder.extension.application.deployment;

import com.github.dockerjava.api.command.CreateContainerCmd;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.cluster.LoopbackPorts;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.proxy.EngineAddress;
import io.sunder.harness.proxy.EngineMain;
import io.sunder.harness.proxy.TcpRelay;
import io.sunder.harness.proxy.TunnelMain;
import io.sunder.harness.runtime.container.ContainerProcess;
import io.sunder.harness.runtime.container.EngineJars;
import io.sunder.harness.runtime.container.RunContainer;
import io.sunder.harness.runtime.container.ShellContainer;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place of one instance or service in an image, across its restarts. One container holds its address and a {@link
 * Tunnel} to the harness. A second one holds its processes, so that signals do not reach the tunnel.
 */
public final class ProgramContainer {
    private static final int TUNNEL_PORT = 19_474;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Prints the id, the mask of caught signals and the command line of the process that the engine has started. */
    private static final String MAIN_PROCESS = """
            for each in /proc/[0-9]*; do
                parent=
                while read -r key value; do
                    case $key in PPid:) parent=$value ;; SigCgt:) caught=$value ;; esac
                done <"$each/status"
                [ "$each" = /proc/1 ] || [ "$parent" != 0 ] || { echo "${each#/proc/} $caught" && cat "$each/cmdline"; }
            done 2>/dev/null""";

    private static final Pattern PROCESS = Pattern.compile("(\\d+) (\\p{XDigit}+)\n([^\0]*)");
    private static final Pattern SHELL = Pattern.compile("(.*/)?(a|ba|da|k|z)?sh");
    private static final int SIGTERM_BIT = 14;

    /**
     * How a program is connected to this machine.
     *
     * @param inside the port on which the program may listen
     * @param outside the port of this machine's 127.0.0.1 that leads to it
     * @param forwarded where the connections to some addresses continue. Each has a host name or a loopback address
     */
    public record Ports(int inside, int outside, Map<InetSocketAddress, TcpRelay.Upstream> forwarded) {}

    private final ShellContainer gateway;
    private final ShellContainer processes;
    private final String image;
    private final Ports ports;
    private final Tunnel tunnel;
    private final ContainerProcess tunnelProcess;
    private final ByteArrayOutputStream tunnelOutput = new ByteArrayOutputStream();
    private final List<TcpRelay> relays = new ArrayList<>();

    /** Starts both containers, whose image has Java, and the tunnel. {@code image} is that of the program. */
    ProgramContainer(ShellContainer gateway, ShellContainer processes, String image, Ports ports) {
        this.gateway = gateway;
        this.processes = processes;
        this.image = image;
        this.ports = ports;
        List<String> command = new ArrayList<>(EngineJars.command(TunnelMain.class));
        command.add(Integer.toString(TUNNEL_PORT));
        for (InetSocketAddress address : ports.forwarded().keySet()) {
            command.add(address.getHostString() + ":" + address.getPort());
            if (hasName(address)) {
                gateway.withExtraHost(address.getHostString(), "127.0.0.1");
            }
        }
        gateway.withExposedPorts(TUNNEL_PORT).start();
        EngineJars.copyTo(gateway.files());
        this.tunnel = new Tunnel(gateway.hostAddress(TUNNEL_PORT), EngineAddress.newToken());
        this.tunnelProcess = ContainerProcess.start(
                gateway, command, Map.of(EngineMain.TOKEN, tunnel.token()), ContainerProcess.Streams.to(tunnelOutput));
        processes.withNetworkMode("container:" + gateway.getContainerId()).start();
        openTunnel();
    }

    /** Returns whether a container can have an address on its loopback interface. It connects to any other directly. */
    public static boolean canForward(InetSocketAddress address) {
        return hasName(address) || address.getAddress().isLoopbackAddress();
    }

    private static boolean hasName(InetSocketAddress address) {
        return !address.getHostString().matches("[0-9.]+|.*:.*");
    }

    private void openTunnel() {
        BooleanSupplier settled = () -> tunnel.reaches(TUNNEL_PORT) || failure().isPresent();
        if (!Deadline.after(TIMEOUT).await(settled, POLL_INTERVAL, "waiting for " + gateway.name())
                || failure().isPresent()) {
            throw new ClusterException(
                    failure().orElse("the container " + gateway.name() + " does not respond at " + tunnel.entrance()));
        }
        for (TcpRelay.Upstream upstream : ports.forwarded().values()) {
            relays.add(ClusterException.wrapIo("cannot open a socket", () -> tunnel.forward(relays.size(), upstream)));
        }
    }

    /** Returns why the program is cut off through no fault of its own, if it is. */
    public Optional<String> failure() {
        if (processes.isGone()) {
            return Optional.of("the container " + processes.name() + " was killed, or has lost its connection");
        }
        return tunnelProcess.exitStatus().isEmpty()
                ? Optional.empty()
                : Optional.of("Sunder's tunnel in the container " + gateway.name() + " has exited\n"
                        + tunnelOutput.toString(StandardCharsets.UTF_8));
    }

    /** Returns the established connections of the program and the tunnel. */
    public Collection<TcpConnection> connections() {
        return gateway.connections();
    }

    /**
     * Starts the program in a new container of its image, and appends its output to a log.
     *
     * @param command a shell command that replaces the image's entry point and command
     */
    public RunningProgram start(Optional<String> command, Map<String, String> environment, Path log) {
        Consumer<CreateContainerCmd> settings = create -> {
            create.withStdinOpen(true);
            RunContainer.hostConfig(create).withNetworkMode(processes.getNetworkMode());
            command.ifPresent(text -> create.withEntrypoint("/bin/sh", "-c").withCmd(text));
        };
        return new Started(
                processes,
                ContainerProcess.startFromImage(
                        processes, image, settings, environment, ContainerProcess.Streams.appendingTo(log)),
                ClusterException.wrapIo(
                        "cannot open a socket",
                        () -> tunnel.publish(ports.inside(), LoopbackPorts.address(ports.outside()))));
    }

    void closeTunnel() {
        relays.forEach(TcpRelay::close);
    }

    private record Started(ShellContainer container, ContainerProcess process, TcpRelay port)
            implements RunningProgram {
        @Override
        public OptionalInt exitStatus() {
            return process.exitStatus();
        }

        @Override
        public Set<Long> processes() {
            return Set.of();
        }

        /**
         * As process 1 of its own container, a shell without a trap would ignore the signal. Here it would exit, and
         * the engine would kill the program that it has started, which would then seem to have stopped gracefully.
         */
        @Override
        public void terminate() {
            Matcher main = PROCESS.matcher(container.run(MAIN_PROCESS).text());
            if (main.lookingAt()
                    && (new BigInteger(main.group(2), 16).testBit(SIGTERM_BIT)
                            || !SHELL.matcher(main.group(3)).matches())) {
                container.run("kill -TERM " + main.group(1));
            }
        }

        @Override
        public void pause() {
            container.suspend();
        }

        @Override
        public void resume() {
            container.signal("CONT");
        }

        @Override
        public void kill() {
            try (port) {
                if (!container.isGone()) {
                    container.signal("KILL");
                }
            }
            if (!Deadline.after(TIMEOUT)
                    .await(() -> exitStatus().isPresent(), POLL_INTERVAL, "killing " + container.name())) {
                throw new ClusterException(
                        "the program in the container " + container.name() + " did not exit on SIGKILL");
            }
            process.awaitOutput();
        }
    }
}
