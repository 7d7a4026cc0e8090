package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import io.sunder.harness.error.ClusterException;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/**
 * A container that the engine removes as soon as it stops. Its ports are published only where the harness needs them.
 * It must stop when the harness dies, so it is either a {@link ShellContainer} or {@linkplain ShellContainer#adopt
 * adopted} by one. Thread-safe once it is configured.
 */
public class RunContainer extends GenericContainer<RunContainer> {
    private final DockerDaemon daemon;
    private final String image;
    private final String name;
    private final List<Bind> volumes = new ArrayList<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private boolean stopped;

    /**
     * Describes a container without creating it.
     *
     * @param image the name of an image that the daemon has; it is not substituted again
     * @param name a name that is unique on the daemon; see {@link #newName}
     */
    public RunContainer(DockerDaemon daemon, String image, String name) {
        super(new RemoteDockerImage(DockerImageName.parse(image))
                .withImageNameSubstitutor(ImageNameSubstitutor.noop())
                .withImagePullPolicy(any -> false));
        this.daemon = daemon;
        this.image = image;
        this.name = name;
    }

    /** Returns a random name for a run or a single container, such as {@code sunder-4f3a2c91}. */
    public static String newName() {
        return "sunder-" + UUID.randomUUID().toString().substring(0, 8);
    }

    DockerDaemon daemon() {
        return daemon;
    }

    String image() {
        return image;
    }

    public String name() {
        return name;
    }

    /** Mounts a named volume. Testcontainers itself mounts only directories, which a remote engine cannot see. */
    public void addVolume(String volume, String path) {
        volumes.add(new Bind(volume, new Volume(path)));
    }

    List<Bind> volumes() {
        return List.copyOf(volumes);
    }

    @Override
    protected void configure() {
        withLabels(Leftovers.labels(getLabels().getOrDefault(Leftovers.RUN, name)));
        Ports.Binding anyPort = Ports.Binding.bindIp(daemon.bindAddress());
        List<PortBinding> ports = getExposedPorts().stream()
                .map(port -> new PortBinding(anyPort, ExposedPort.tcp(port)))
                .toList();
        withCreateContainerCmdModifier(command -> hostConfig(command.withName(name))
                .withAutoRemove(true)
                .withBinds(volumes)
                .withPortBindings(ports));
    }

    public static HostConfig hostConfig(CreateContainerCmd command) {
        return Objects.requireNonNull(command.getHostConfig());
    }

    @Override
    protected void containerIsCreated(String id) {
        daemon.open("attach to " + name, daemon.attach(id), new ContainerOutput(output, output));
    }

    /** The owner waits for the program that it runs. */
    @Override
    protected void waitUntilContainerStarted() {}

    /** Returns the output so far. The engine's own log disappears with the container. */
    @Override
    public String getLogs() {
        return output.toString(StandardCharsets.UTF_8).strip();
    }

    /** Creates and starts the container, or throws a {@link ClusterException} with the reason. */
    @Override
    public synchronized void start() {
        if (stopped) {
            throw new ClusterException("the container " + name + " has been removed");
        }
        try {
            SharedTestcontainers.withoutRyuk(() -> {
                super.start();
                return this;
            });
        } catch (RuntimeException e) {
            String printed = getLogs().isEmpty() ? "" : ", which printed '" + getLogs() + "'";
            throw daemon.failure("start " + name + " from image " + image + printed, ExceptionUtils.getRootCause(e));
        }
    }

    /** Returns the address at which the harness reaches an exposed port. */
    public InetSocketAddress hostAddress(int port) {
        return new InetSocketAddress(daemon.host(), getMappedPort(port));
    }

    public ContainerFiles files() {
        return new ContainerFiles(daemon, name);
    }

    /** Kills the container and waits until it is removed. It cannot be started again. */
    @Override
    public synchronized void stop() {
        stopped = true;
        if (getContainerId() != null) {
            super.stop();
            daemon.remove(name);
        }
    }
}
