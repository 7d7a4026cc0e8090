package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.AttachContainerCmd;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectExecResponse;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.WaitContainerCondition;
import com.github.dockerjava.api.model.WaitResponse;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.ClusterException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A program that runs in a {@link ShellContainer}, through which it also receives signals. Thread-safe. */
public final class ContainerProcess {
    /** The exit status of a program whose container has disappeared: that of SIGKILL. */
    static final int KILLED = 137;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final ContainerOutput output;
    private final Supplier<OptionalInt> inspection;
    private volatile OptionalInt exitStatus = OptionalInt.empty();

    private ContainerProcess(ContainerOutput output, Supplier<OptionalInt> inspection) {
        this.output = output;
        this.inspection = inspection;
    }

    /**
     * The standard streams of a program. Both output streams are closed when it has exited.
     *
     * @param in empty for no input
     */
    public record Streams(Optional<InputStream> in, OutputStream out, OutputStream err) {
        /** Returns streams without input that combine the output. */
        public static Streams to(OutputStream both) {
            return new Streams(Optional.empty(), both, both);
        }

        /** Returns streams without input that append the output to a file. */
        public static Streams appendingTo(Path log) {
            return to(ClusterException.wrapIo(
                    log + " cannot be written", () -> new FileOutputStream(log.toFile(), true)));
        }
    }

    /** Starts a program of the container's own image, and returns once it can receive signals. */
    public static ContainerProcess start(
            ShellContainer container, List<String> command, Map<String, String> environment, Streams streams) {
        DockerDaemon daemon = container.daemon();
        String action = "run " + command.get(0) + " in container " + container.name();
        String exec = daemon.call(
                        action,
                        docker -> docker.execCreateCmd(container.name())
                                .withAttachStdin(streams.in().isPresent())
                                .withAttachStdout(true)
                                .withAttachStderr(true)
                                .withEnv(variables(environment))
                                .withCmd(command.toArray(String[]::new)))
                .getId();
        ContainerOutput output = new ContainerOutput(streams.out(), streams.err());
        daemon.open(
                action,
                daemon.client()
                        .execStartCmd(exec)
                        .withStdIn(streams.in().map(DockerDaemon::input).orElse(null)),
                output);

        Supplier<Optional<InspectExecResponse>> state =
                () -> daemon.callIfExists(action, docker -> docker.inspectExecCmd(exec));
        BooleanSupplier started = () -> output.end().isDone()
                || state.get().map(InspectExecResponse::getPidLong).orElse(0L) > 0;
        if (!Deadline.after(START_TIMEOUT).await(started, POLL_INTERVAL, "trying to " + action)) {
            throw new ClusterException("Docker did not " + action + " within " + START_TIMEOUT.toSeconds() + " s");
        }
        ContainerProcess process = new ContainerProcess(output, () -> statusOf(state.get()));
        // The engine forgets the status after some minutes.
        var _ = output.end().thenRun(process::exitStatus);
        return process;
    }

    private static OptionalInt statusOf(Optional<InspectExecResponse> state) {
        if (state.map(InspectExecResponse::isRunning).orElse(false)) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(state.map(InspectExecResponse::getExitCodeLong)
                .map(Long::intValue)
                .orElse(KILLED));
    }

    /**
     * Starts a program of another image, in a new container that shares the processes, network and volumes of the given
     * one. Testcontainers cannot start it, because it may exit and be removed before that library has inspected it.
     *
     * @param image an image that the daemon has
     * @param settings sets the command, the user and similar properties
     */
    public static ContainerProcess startFromImage(
            ShellContainer container,
            String image,
            Consumer<CreateContainerCmd> settings,
            Map<String, String> environment,
            Streams streams) {
        DockerDaemon daemon = container.daemon();
        String name = container.name() + "-" + Long.toHexString(System.nanoTime());
        HostConfig host = HostConfig.newHostConfig()
                .withAutoRemove(true)
                .withNetworkMode("container:" + container.getContainerId())
                .withBinds(container.volumes());
        container.adopt(name, host);
        CreateContainerCmd create = daemon.client()
                .createContainerCmd(image)
                .withName(name)
                .withLabels(container.getLabels())
                .withHostConfig(host)
                .withStdinOpen(streams.in().isPresent())
                .withEnv(variables(environment));
        settings.accept(create);

        String action = "start image " + image + " in container " + container.name();
        ContainerOutput output = new ContainerOutput(streams.out(), streams.err());
        Exit exit = new Exit(daemon, name);
        daemon.call(action, docker -> create);
        AttachContainerCmd attach = daemon.attach(name);
        streams.in().map(DockerDaemon::input).ifPresent(attach::withStdIn);
        daemon.open(action, attach, output);
        daemon.open(
                action, daemon.client().waitContainerCmd(name).withCondition(WaitContainerCondition.NEXT_EXIT), exit);
        daemon.call(action, docker -> docker.startContainerCmd(name));
        return new ContainerProcess(output, exit::status);
    }

    private static List<String> variables(Map<String, String> environment) {
        return environment.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + variable.getValue())
                .toList();
    }

    /** Returns the exit status, which is 128 plus the signal if one ended the program; empty while it runs. */
    public OptionalInt exitStatus() {
        if (exitStatus.isEmpty()) {
            inspection.get().ifPresent(status -> exitStatus = OptionalInt.of(status));
        }
        return exitStatus;
    }

    /** Waits a few seconds at most until all output of the exited program has been written. */
    public void awaitOutput() {
        Deadline.after(OUTPUT_TIMEOUT).await(output.end()::isDone, POLL_INTERVAL, "waiting for a program's output");
    }

    /** Receives the exit status of a container, which cannot be inspected after its removal. */
    private static final class Exit extends ResultCallback.Adapter<WaitResponse> {
        private final DockerDaemon daemon;
        private final String container;
        private volatile OptionalInt status = OptionalInt.empty();
        private volatile boolean closed;

        Exit(DockerDaemon daemon, String container) {
            this.daemon = daemon;
            this.container = container;
        }

        @Override
        public void onNext(WaitResponse response) {
            status = OptionalInt.of(response.getStatusCode());
        }

        @Override
        public void close() throws IOException {
            closed = true;
            super.close();
        }

        /** A proxy may have closed the idle request before the exit. */
        OptionalInt status() {
            return closed && status.isEmpty() && !daemon.hasContainer(container) ? OptionalInt.of(KILLED) : status;
        }
    }
}
