package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Volume;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.files.ClusterProgress;
import io.sunder.harness.runtime.container.Leftovers.RunLabels;
import io.sunder.harness.runtime.process.OrphanGuard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The image of the user's application. Its containers use the host's network, where the links listen, and run as the
 * owner of the shared directory, who can therefore delete their files.
 */
public final class ApplicationImage {
    private final DockerDaemon daemon;
    private final String image;
    private final Path shared;
    private final String user;

    private ApplicationImage(DockerDaemon daemon, String image, Path shared) {
        this.daemon = daemon;
        this.image = image;
        this.shared = shared;
        this.user = isRootless(daemon) ? "0:0" : owner(shared);
    }

    /**
     * Connects to the daemon, and pulls the image if it is missing.
     *
     * @param shared an existing directory that each container has under the same absolute path
     * @throws ClusterException if there is no local daemon, or the image is unavailable
     */
    public static ApplicationImage find(String image, Path shared, ClusterProgress progress) {
        DockerDaemon daemon = connect();
        Leftovers.remove(daemon).forEach(progress::step);
        Optional<String> failure =
                daemon.hasImage(image) ? Optional.empty() : ImagePull.attempt(daemon, image, progress);
        if (failure.isPresent()) {
            throw new ClusterException("the application's image " + image + " is not present and cannot be pulled: "
                    + failure.get() + "; build it, or correct the workload's 'image'");
        }
        return new ApplicationImage(daemon, image, shared);
    }

    private static DockerDaemon connect() {
        String requirement = "the workload's 'image' needs a Docker daemon on this machine; use 'command' without it";
        DockerDaemon daemon;
        try {
            daemon = DockerDaemon.connect();
        } catch (ClusterException e) {
            throw new ClusterException(requirement + "\n        " + e.getMessage(), e);
        }
        if (!daemon.publishedHost().isLoopback()) {
            throw new ClusterException(requirement);
        }
        return daemon;
    }

    /** In a container of a rootless daemon, root is the daemon's user. */
    private static boolean isRootless(DockerDaemon daemon) {
        List<String> options =
                daemon.call("describe itself", DockerClient::infoCmd).getSecurityOptions();
        return Objects.requireNonNullElse(options, List.<String>of()).contains("name=rootless");
    }

    private static String owner(Path directory) {
        return ClusterException.wrapIo(
                "the owner of " + directory + " cannot be read",
                () -> Files.getAttribute(directory, "unix:uid") + ":" + Files.getAttribute(directory, "unix:gid"));
    }

    /**
     * Starts a new container, and appends its output to a log.
     *
     * @param name identifies the program in messages
     * @param command a shell command that replaces the image's entry point and command
     */
    public RunningProgram start(String name, Optional<String> command, Map<String, String> environment, Path log) {
        String container = "sunder-" + UUID.randomUUID().toString().substring(0, 8) + "-" + name;
        HostConfig host = HostConfig.newHostConfig()
                .withNetworkMode("host")
                .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE, Map.of("max-size", "20m")))
                .withBinds(new Bind(shared.toString(), new Volume(shared.toString())));
        CreateContainerCmd create = daemon.client()
                .createContainerCmd(image)
                .withName(container)
                .withLabels(RunLabels.of(container).asMap())
                .withHostConfig(host)
                .withUser(user)
                .withStdinOpen(true)
                .withEnv(environment.entrySet().stream()
                        .map(variable -> variable.getKey() + "=" + variable.getValue())
                        .toList());
        command.ifPresent(text -> create.withEntrypoint("/bin/sh", "-c").withCmd(text));
        ProgramContainer program = new ProgramContainer(name, container, log);
        try {
            daemon.call("create a container from image " + image, docker -> create);
            daemon.call("start " + name + " from image " + image, docker -> docker.startContainerCmd(container));
            program.log.follow();
            return program;
        } catch (RuntimeException e) {
            program.remove();
            throw e;
        }
    }

    private final class ProgramContainer implements RunningProgram {
        private final String name;
        private final String container;
        private final ContainerLog log;
        private final ContainerPause pause;
        private final OrphanGuard guard = OrphanGuard.start();

        ProgramContainer(String name, String container, Path logFile) {
            this.name = name;
            this.container = container;
            this.log = new ContainerLog(daemon, container, logFile);
            this.pause = new ContainerPause(daemon, container, name);
            // Without the docker program, the next run removes the container of a killed harness.
            guard.alsoRun("docker rm --force --volumes " + container);
        }

        @Override
        public OptionalInt exitStatus() {
            ContainerState state = daemon.inspect(container).getState();
            return Boolean.TRUE.equals(state.getRunning()) || Boolean.TRUE.equals(state.getPaused())
                    ? OptionalInt.empty()
                    : OptionalInt.of(Math.toIntExact(Objects.requireNonNullElse(state.getExitCodeLong(), -1L)));
        }

        @Override
        public Set<Long> processes() {
            return Optional.ofNullable(daemon.inspect(container).getState().getPidLong())
                    .flatMap(ProcessHandle::of)
                    .stream()
                    .flatMap(first -> Stream.concat(Stream.of(first), first.descendants()))
                    .map(ProcessHandle::pid)
                    .collect(Collectors.toSet());
        }

        @Override
        public void terminate() {
            daemon.change(
                    "stop " + name, daemon.client().killContainerCmd(container).withSignal("TERM"));
        }

        @Override
        public void pause() {
            pause.begin();
        }

        @Override
        public void resume() {
            pause.end();
        }

        @Override
        public void kill() {
            try {
                daemon.change("kill " + name, daemon.client().killContainerCmd(container));
                log.awaitEnd();
            } finally {
                remove();
            }
        }

        private void remove() {
            try {
                Leftovers.removeContainer(daemon, container);
            } finally {
                guard.close();
            }
        }
    }
}
