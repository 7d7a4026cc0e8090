package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.AsyncDockerCmd;
import com.github.dockerjava.api.command.ExecCreateCmdResponse;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.SyncDockerCmd;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.Version;
import com.github.dockerjava.api.model.VersionComponent;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.io.files.ClusterException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * A connection to a Docker daemon. Testcontainers locates the daemon through {@code DOCKER_HOST},
 * {@code ~/.testcontainers.properties}, or the default, Docker Desktop and rootless sockets. Thread-safe.
 */
public final class DockerDaemon {
    private static final Logger LOG = LoggerFactory.getLogger(DockerDaemon.class);

    /** Docker 20.10. Older versions lack features that the harness needs, and are no longer maintained. */
    private static final int MIN_API_MINOR = 41;

    private static final int COMMAND_TIMEOUT_SECONDS = 20;
    private static final long LOW_SPACE_BYTES = 1L << 30;
    private static final Path DEFAULT_SOCKET = Path.of("/var/run/docker.sock");

    private final DockerClient client;
    private final String version;

    private final PublishedHost publishedHost;
    private final long lowSpaceBytes;

    /** Wraps a connected client. Errors mention the daemon's disk if it has less than {@code lowSpaceBytes} free. */
    DockerDaemon(DockerClient client, String version, PublishedHost publishedHost, long lowSpaceBytes) {
        this.client = client;
        this.version = version;
        this.publishedHost = publishedHost;
        this.lowSpaceBytes = lowSpaceBytes;
    }

    /** Connects to a daemon. Throws {@link ClusterException} if it does not respond, denies access, or is too old. */
    public static DockerDaemon connect() {
        requireSocket();
        try {
            List<DockerClientProviderStrategy> strategies = new ArrayList<>();
            ServiceLoader.load(DockerClientProviderStrategy.class).forEach(strategies::add);
            DockerClientProviderStrategy strategy = DockerClientProviderStrategy.getFirstValidStrategy(strategies);
            TransportConfig transport = strategy.getTransportConfig();
            requireConfiguredHost(transport.getDockerHost());
            DockerClient client = strategy.getDockerClient();
            Version version = client.versionCmd().exec();
            String api = String.valueOf(version.getApiVersion());
            requireApi(api, String.valueOf(version.getVersion()));
            boolean tls = "1".equals(System.getenv("DOCKER_TLS_VERIFY"))
                    || transport.getDockerHost().getScheme().equals("https");
            PublishedHost host = PublishedHost.of(transport.getDockerHost(), tls, System.getenv());
            return new DockerDaemon(client, describe(version), host, LOW_SPACE_BYTES);
        } catch (IllegalStateException | DockerException e) {
            throw new ClusterException(
                    "no Docker daemon responds (" + e.getMessage() + "); start one, set DOCKER_HOST, or run"
                            + " with --runtime process",
                    e);
        }
    }

    private static String describe(Version version) {
        boolean podman = Objects.requireNonNullElse(version.getComponents(), List.<VersionComponent>of()).stream()
                .anyMatch(component -> "Podman Engine".equals(component.getName()));
        return (podman ? "Podman " : "Docker ") + version.getVersion() + " (API " + version.getApiVersion() + ")";
    }

    /** Detects a missing or inaccessible socket before contacting the daemon. */
    private static void requireSocket() {
        String host = System.getenv().getOrDefault("DOCKER_HOST", "");
        Predicate<Path> mayOpen = path -> Files.isReadable(path) && Files.isWritable(path);
        if (host.startsWith("unix://")) {
            requireSocket(Path.of(host.substring("unix://".length())), mayOpen);
        } else if (host.isEmpty() && Files.exists(DEFAULT_SOCKET)) {
            requireSocket(DEFAULT_SOCKET, mayOpen);
        }
    }

    /** Requires a socket that exists and that this user may read and write, as tested by {@code mayOpen}. */
    static void requireSocket(Path socket, Predicate<Path> mayOpen) {
        if (!Files.exists(socket)) {
            throw new ClusterException("no Docker daemon: DOCKER_HOST names " + socket
                    + ", which does not exist; start the daemon, or run with --runtime process");
        }
        if (!mayOpen.test(socket)) {
            throw new ClusterException("no permission to use Docker: " + socket + " cannot be opened by "
                    + System.getProperty("user.name") + "; add this user to the group docker and log in again, or run"
                    + " with --runtime process");
        }
    }

    /** Rejects the daemon that Testcontainers falls back to if the one in DOCKER_HOST does not respond. */
    private static void requireConfiguredHost(URI found) {
        String configured = System.getenv().getOrDefault("DOCKER_HOST", "");
        TestcontainersConfiguration settings = TestcontainersConfiguration.getInstance();
        boolean environmentDecides = settings.getUserProperty("docker.host", "").isEmpty()
                && settings.getUserProperty("tc.host", "").isEmpty();
        if (environmentDecides && !configured.isEmpty() && !found.equals(URI.create(configured))) {
            throw new ClusterException("no Docker daemon responds at DOCKER_HOST=" + configured + " (one does at "
                    + found + "); start that one, unset DOCKER_HOST, or run with --runtime process");
        }
    }

    static void requireApi(String api, String version) {
        String[] parts = api.split("\\.", -1);
        boolean wellFormed = parts.length == 2 && parts[0].matches("[0-9]{1,4}") && parts[1].matches("[0-9]{1,4}");
        int major = wellFormed ? Integer.parseInt(parts[0]) : 0;
        if (!wellFormed || major < 1 || (major == 1 && Integer.parseInt(parts[1]) < MIN_API_MINOR)) {
            throw new ClusterException("Docker " + version + " with API " + api + " is too old: 20.10 (API 1."
                    + MIN_API_MINOR + ") or newer is needed; update it, or run with --runtime process");
        }
    }

    public DockerClient client() {
        return client;
    }

    /** Returns a description such as {@code Docker 20.10.24 (API 1.41)}. */
    public String version() {
        return version;
    }

    /** Returns the host on which the harness reaches the ports of containers. */
    public PublishedHost publishedHost() {
        return publishedHost;
    }

    /** Returns whether the daemon has an image. */
    boolean hasImage(String image) {
        return callIfExists("look for image " + image, docker -> docker.inspectImageCmd(image))
                .isPresent();
    }

    InspectContainerResponse inspect(String container) {
        return call("inspect container " + container, docker -> docker.inspectContainerCmd(container));
    }

    /**
     * Sends a request to the daemon and returns the result.
     *
     * @param action describes the request in an error message, such as {@code start broker-1}
     * @throws ClusterException with the daemon's message if the request fails
     */
    public <T> T call(String action, Function<DockerClient, SyncDockerCmd<T>> request) {
        try {
            return request.apply(client).exec();
        } catch (DockerException e) {
            throw failure(action, e);
        }
    }

    /** Like {@link #call}, but returns empty if the container, file or other subject of the request does not exist. */
    <T> Optional<T> callIfExists(String action, Function<DockerClient, SyncDockerCmd<T>> request) {
        try {
            return Optional.ofNullable(request.apply(client).exec());
        } catch (NotFoundException e) {
            return Optional.empty();
        } catch (DockerException e) {
            throw failure(action, e);
        }
    }

    /** Sends a request, and ignores the errors that the daemon returns if the container has just changed state. */
    void change(String action, SyncDockerCmd<Void> request) {
        try {
            request.exec();
        } catch (NotModifiedException | ConflictException e) {
            LOG.info("{} had no effect: {}", action, e.getMessage());
        } catch (DockerException e) {
            throw failure(action, e);
        }
    }

    /** Runs a command in a running container as the container's user, and returns its combined output. */
    CommandOutput run(String container, String action, List<String> command) {
        ExecCreateCmdResponse exec = call(
                action,
                docker -> docker.execCreateCmd(container)
                        .withAttachStdout(true)
                        .withAttachStderr(true)
                        .withCmd(command.toArray(String[]::new)));
        String text = read(action, client.execStartCmd(exec.getId()));
        Long code = call(action, docker -> docker.inspectExecCmd(exec.getId())).getExitCodeLong();
        return new CommandOutput(code == null ? -1 : code.intValue(), text);
    }

    /** Waits until a container has exited, and returns its combined output. */
    String outputOf(String container) {
        return read(
                "read the output of container " + container,
                client.logContainerCmd(container)
                        .withStdOut(true)
                        .withStdErr(true)
                        .withFollowStream(true));
    }

    private String read(String action, AsyncDockerCmd<?, Frame> request) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            if (!request.exec(new ContainerLog.OutputCopy(out))
                    .awaitCompletion(COMMAND_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new ClusterException("Docker did not " + action + " within " + COMMAND_TIMEOUT_SECONDS + " s");
            }
        } catch (DockerException e) {
            throw failure(action, e);
        } catch (InterruptedException e) {
            throw ClusterException.interrupted("trying to " + action, e);
        }
        return out.toString(StandardCharsets.UTF_8).strip();
    }

    /** Converts a daemon error to a readable exception, with a hint if the daemon's disk is nearly full. */
    public ClusterException failure(String action, DockerException e) {
        return new ClusterException(
                "Docker cannot " + action + ": "
                        + String.valueOf(e.getMessage()).strip() + spaceHint(),
                e);
    }

    /** A full disk causes many different errors, so check the daemon's disk directly if it is local. */
    private String spaceHint() {
        try {
            String root = client.infoCmd().exec().getDockerRootDir();
            if (root != null && Files.isDirectory(Path.of(root))) {
                long free = Files.getFileStore(Path.of(root)).getUsableSpace();
                if (free < lowSpaceBytes) {
                    return String.format(
                            Locale.ROOT,
                            "; its directory %s has only %d MiB left: free some space; 'docker system df' shows what uses it",
                            root,
                            free >> 20);
                }
            }
            return "";
        } catch (DockerException | IOException e) {
            return "";
        }
    }
}
