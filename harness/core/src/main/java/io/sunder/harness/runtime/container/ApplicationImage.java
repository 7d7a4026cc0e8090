package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.io.files.ClusterException;
import io.sunder.harness.io.files.ClusterProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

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
        return new ApplicationImage(daemon, ImageFinder.pulling(daemon, progress).require(image), shared);
    }

    private static DockerDaemon connect() {
        String requirement = "the workload's 'image' needs a Docker daemon on this machine; use 'command' without it";
        DockerDaemon daemon;
        try {
            daemon = DockerDaemon.connect();
        } catch (ClusterException e) {
            throw new ClusterException(requirement + "\n        " + e.getMessage(), e);
        }
        if (daemon.publishesOnAllAddresses()) {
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
        ShellContainer shell = new ShellContainer(daemon, image, container);
        shell.addVolume(shared.toString(), shared.toString());
        shell.withNetworkMode("host").start();
        Consumer<CreateContainerCmd> settings = create -> {
            create.withUser(user).withStdinOpen(true);
            command.ifPresent(text -> create.withEntrypoint("/bin/sh", "-c").withCmd(text));
        };
        return new ProgramContainer(shell, ContainerProcess.startFromImage(
                shell, image, settings, environment, ContainerProcess.Streams.appendingTo(log)));
    }

    private record ProgramContainer(ShellContainer container, ContainerProcess process) implements RunningProgram {
        @Override
        public OptionalInt exitStatus() {
            return process.exitStatus();
        }

        @Override
        public Set<Long> processes() {
            return Set.of();
        }

        @Override
        public void terminate() {
            process.terminate();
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
            try (container) {
                container.signal("KILL");
                process.awaitOutput();
            }
        }
    }
}
