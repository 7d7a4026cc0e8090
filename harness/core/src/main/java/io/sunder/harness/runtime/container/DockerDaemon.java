package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.AsyncDockerCmd;
import com.github.dockerjava.api.command.AttachContainerCmd;
import com.github.dockerjava.api.command.SyncDockerCmd;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.Version;
import com.github.dockerjava.api.model.VersionComponent;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.commons.io.input.ProxyInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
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

    /** The environment variable with which the user tells Testcontainers the host of mapped ports. */
    static final String HOST_OVERRIDE = "TESTCONTAINERS_HOST_OVERRIDE";

    private static final String LOOPBACK = "127.0.0.1";
    private static final String ALL_ADDRESSES = "0.0.0.0";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final long LOW_SPACE_BYTES = 1L << 30;
    private static final Path DEFAULT_SOCKET = Path.of("/var/run/docker.sock");

    private final DockerClient client;
    private final String version;
    private final String host;
    private final String bindAddress;
    private final long lowSpaceBytes;

    /**
     * Wraps a connected client. Errors mention the daemon's disk if it has less than {@code lowSpaceBytes} free.
     *
     * @param host the host of mapped ports, according to Testcontainers
     */
    DockerDaemon(DockerClient client, String version, String host, long lowSpaceBytes) {
        this.client = client;
        this.version = version;
        this.lowSpaceBytes = lowSpaceBytes;
        this.host = host.matches("localhost|127(\\.\\d+){3}|\\[?::1]?") ? LOOPBACK : host;
        this.bindAddress = this.host.equals(LOOPBACK) || isGateway(host) ? this.host : ALL_ADDRESSES;
    }

    /** Connects to a daemon. Throws {@link ClusterException} if it does not respond, denies access, or is too old. */
    public static DockerDaemon connect() {
        DockerClientFactory factory = DockerClientFactory.instance();
        TransportConfig transport = locate(factory);
        requireConfiguredHost(transport.getDockerHost());
        boolean local = System.getenv().getOrDefault(HOST_OVERRIDE, "").isBlank()
                && SharedTestcontainers.isBesideEngine(factory);
        DockerClient client;
        try {
            if (local) {
                SharedTestcontainers.avoidSearchForGateway(factory);
            }
            client = SharedTestcontainers.withoutRyuk(factory::client);
        } catch (RuntimeException e) {
            throw new ClusterException(
                    "Testcontainers cannot be initialized: " + e.getMessage()
                            + "; Sunder needs none of its images: TESTCONTAINERS_RYUK_DISABLED=true avoids Ryuk, and "
                            + HOST_OVERRIDE + "=HOST avoids the search for the host from inside a container",
                    e);
        }
        Version version = client.versionCmd().exec();
        requireApi(String.valueOf(version.getApiVersion()), String.valueOf(version.getVersion()));
        String host = local ? LOOPBACK : factory.dockerHostIpAddress();
        return new DockerDaemon(client, describe(version), host, LOW_SPACE_BYTES);
    }

    private static TransportConfig locate(DockerClientFactory factory) {
        try {
            return factory.getTransportConfig();
        } catch (IllegalStateException | DockerException e) {
            requireSocket();
            throw new ClusterException("no Docker daemon responds; start one, or set DOCKER_HOST", e);
        }
    }

    /**
     * A harness in a container reaches mapped ports at the gateway of the default network. Desktop and rootless engines
     * bind ports outside their own network, where that address does not exist.
     */
    private boolean isGateway(String address) {
        Info info = call("describe itself", DockerClient::infoCmd);
        if (String.valueOf(info.getOperatingSystem()).contains("Desktop")
                || String.valueOf(info.getSecurityOptions()).contains("name=rootless")) {
            return false;
        }
        return callIfExists(
                        "inspect its default network",
                        docker -> docker.inspectNetworkCmd().withNetworkId("bridge"))
                .stream()
                .flatMap(bridge -> bridge.getIpam().getConfig().stream())
                .anyMatch(config -> address.equals(config.getGateway()));
    }

    private static String describe(Version version) {
        boolean podman = Objects.requireNonNullElse(version.getComponents(), List.<VersionComponent>of()).stream()
                .anyMatch(component -> "Podman Engine".equals(component.getName()));
        return (podman ? "Podman " : "Docker ") + version.getVersion() + " (API " + version.getApiVersion() + ")";
    }

    /** Explains a failure to connect if the socket is missing or inaccessible. */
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
            throw new ClusterException(
                    "no Docker daemon: DOCKER_HOST names " + socket + ", which does not exist; start the daemon");
        }
        if (!mayOpen.test(socket)) {
            throw new ClusterException("no permission to use Docker: " + socket + " cannot be opened by "
                    + System.getProperty("user.name") + "; add this user to the group docker and log in again");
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
                    + found + "); start that one, or unset DOCKER_HOST");
        }
    }

    static void requireApi(String api, String version) {
        String[] parts = api.split("\\.", -1);
        boolean wellFormed = parts.length == 2 && parts[0].matches("[0-9]{1,4}") && parts[1].matches("[0-9]{1,4}");
        int major = wellFormed ? Integer.parseInt(parts[0]) : 0;
        if (!wellFormed || major < 1 || (major == 1 && Integer.parseInt(parts[1]) < MIN_API_MINOR)) {
            throw new ClusterException("Docker " + version + " with API " + api + " is too old: 20.10 (API 1."
                    + MIN_API_MINOR + ") or newer is needed; update it");
        }
    }

    public DockerClient client() {
        return client;
    }

    /** Returns a description such as {@code Docker 20.10.24 (API 1.41)}. */
    public String version() {
        return version;
    }

    /** Returns what all containers share. A desktop engine has only the resources of its virtual machine. */
    public Machine machine() {
        Info engine = call("describe itself", DockerClient::infoCmd);
        return new Machine(
                Objects.requireNonNullElse(engine.getNCPU(), 1), Objects.requireNonNullElse(engine.getMemTotal(), 0L));
    }

    /** Returns the host on which the harness reaches the ports of containers. */
    public String host() {
        return host;
    }

    /** Returns the address on which ports are published. Anyone who can reach Toxiproxy can control it. */
    String bindAddress() {
        return bindAddress;
    }

    /** Returns whether other machines can reach the published ports, which a remote engine requires. */
    boolean publishesOnAllAddresses() {
        return bindAddress.equals(ALL_ADDRESSES);
    }

    /** Throws {@link ClusterException} if ports would open on all addresses, unless the user has named the host. */
    void requireConsentToPublish(Map<String, String> environment) {
        if (publishesOnAllAddresses()
                && environment.getOrDefault(HOST_OVERRIDE, "").isBlank()) {
            throw new ClusterException("the Docker daemon is on " + host
                    + ", where a run must open ports without authentication on all addresses; if you trust that"
                    + " network, set " + HOST_OVERRIDE + "=" + host);
        }
    }

    /** Returns whether the daemon has an image. */
    boolean hasImage(String image) {
        return callIfExists("look for image " + image, docker -> docker.inspectImageCmd(image))
                .isPresent();
    }

    boolean hasContainer(String container) {
        return callIfExists("inspect container " + container, docker -> docker.inspectContainerCmd(container))
                .isPresent();
    }

    /** Kills a container if it exists, and waits until it is removed, which the engine may already be doing. */
    public void remove(String container) {
        String action = "remove container " + container;
        change(action, client.removeContainerCmd(container).withForce(true).withRemoveVolumes(true));
        if (!Deadline.after(TIMEOUT).await(() -> !hasContainer(container), POLL_INTERVAL, "trying to " + action)) {
            throw new ClusterException("Docker did not " + action + " within " + TIMEOUT.toSeconds() + " s");
        }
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
        } catch (RuntimeException e) {
            throw failure(action, e);
        }
    }

    /** Like {@link #call}, but returns empty if the container, file or other subject of the request does not exist. */
    <T> Optional<T> callIfExists(String action, Function<DockerClient, SyncDockerCmd<T>> request) {
        try {
            return Optional.ofNullable(request.apply(client).exec());
        } catch (NotFoundException e) {
            return Optional.empty();
        } catch (RuntimeException e) {
            throw failure(action, e);
        }
    }

    /** Sends a request, and ignores the errors that the daemon returns if the container has just changed state. */
    void change(String action, SyncDockerCmd<Void> request) {
        try {
            request.exec();
        } catch (NotFoundException | ConflictException e) {
            LOG.debug("{} had no effect: {}", action, e.getMessage());
        } catch (RuntimeException e) {
            throw failure(action, e);
        }
    }

    /** Returns a request for the output of a container from now on. */
    AttachContainerCmd attach(String container) {
        return client.attachContainerCmd(container)
                .withStdOut(true)
                .withStdErr(true)
                .withFollowStream(true);
    }

    /**
     * Wraps the standard input of a program. The client copies it on a thread of its own, which would print a stack
     * trace if the program has exited. The end of the program's output already reports that.
     */
    static InputStream input(InputStream source) {
        return new ProxyInputStream(source) {
            @Override
            protected void beforeRead(int bytes) {
                Thread.currentThread()
                        .setUncaughtExceptionHandler((thread, e) -> LOG.debug("a program's input is closed", e));
            }
        };
    }

    /** Sends a request whose response is a stream, and returns once the daemon has accepted it. */
    <T> void open(String action, AsyncDockerCmd<?, T> request, ResultCallback.Adapter<T> receiver) {
        request.exec(receiver);
        try {
            if (!receiver.awaitStarted(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                receiver.awaitCompletion(0, TimeUnit.SECONDS); // throws the daemon's error, if there was one
                throw new TimeoutException("there is no response");
            }
        } catch (RuntimeException | TimeoutException e) {
            throw failure(action, e);
        } catch (InterruptedException e) {
            throw ClusterException.interrupted("trying to " + action, e);
        }
    }

    /** Converts a daemon error to a readable exception, with a hint if the daemon's disk is nearly full. */
    public ClusterException failure(String action, Throwable e) {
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
        } catch (RuntimeException | IOException e) {
            return "";
        }
    }
}
