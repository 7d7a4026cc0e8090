package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.NodeDisk;
import io.sunder.harness.io.files.ClusterException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A size-limited tmpfs volume for a node's data. An idle keeper container keeps it mounted, because a tmpfs loses its
 * data when the last container that uses it stops.
 */
final class ContainerDisk implements NodeDisk {
    private static final String BALLAST = ContainerSetup.DATA + "/.sunder-ballast";
    private static final String NO_SPACE = "No space left on device";

    /** The broker may free a little space while its disk is being filled. */
    private static final int ATTEMPTS = 5;
    /** The usual block size of a tmpfs. A kernel with larger pages gets a larger disk, which is filled all the same. */
    private static final int PAGE_BYTES = 4096;

    private final RunNetwork network;
    private final DockerDaemon daemon;
    private final String image;
    /** The name of both the volume and the keeper container. */
    private final String name;

    private String keeper = "";

    private ContainerDisk(RunNetwork network, String image, String name) {
        this.network = network;
        this.daemon = network.daemon();
        this.image = image;
        this.name = name;
    }

    /** Creates an empty disk if the node needs one. The node image must contain {@code sh} and the basic file tools. */
    static Optional<ContainerDisk> create(RunNetwork network, Images images, Node node, FaultSupport support) {
        if (support.diskBytes().isEmpty() || !node.isBroker()) {
            return Optional.empty();
        }
        String name = network.name() + "-" + node.name() + "-disk";
        // Podman 4 takes the option "size" for a quota of its own file system, which most do not support.
        String options = "nr_blocks=" + support.diskBytes().getAsLong() / PAGE_BYTES + ",mode=755";
        DockerDaemon daemon = network.daemon();
        daemon.call(
                "create volume " + name + " in memory",
                docker -> docker.createVolumeCmd()
                        .withName(name)
                        .withDriver("local")
                        .withDriverOpts(Map.of("type", "tmpfs", "device", "tmpfs", "o", options))
                        .withLabels(network.labels()));
        ContainerDisk disk = new ContainerDisk(network, images.nodes(), name);
        disk.mount();
        return Optional.of(disk);
    }

    /** Returns the mount that puts a container's data on this disk. */
    Bind bind() {
        return new Bind(name, new Volume(ContainerSetup.DATA));
    }

    private synchronized void mount() {
        HostConfig host = HostConfig.newHostConfig().withNetworkMode("none").withBinds(bind());
        CreateContainerCmd command = network.containerCommand(image, name, host)
                .withUser("0:0")
                .withEntrypoint("/bin/sh", "-c", "exec cat")
                .withStdinOpen(true);
        keeper = daemon.call("create container " + name, docker -> command).getId();
        daemon.call("start container " + name, docker -> docker.startContainerCmd(keeper));
    }

    /** Empties the disk. No other container may have it mounted. */
    synchronized void clear() {
        Leftovers.removeContainer(daemon, keeper);
        mount();
    }

    @Override
    public synchronized void fill() {
        for (int attempt = 1; ; attempt++) {
            CommandOutput written = inKeeper("cat /dev/zero >>" + BALLAST);
            if (written.status() != 0 && written.text().contains(NO_SPACE)) {
                return;
            }
            if (attempt == ATTEMPTS) {
                throw new ClusterException("the disk " + name + " cannot be filled: " + written.text());
            }
        }
    }

    @Override
    public synchronized void free() {
        CommandOutput emptied = inKeeper("if [ -e " + BALLAST + " ]; then : >" + BALLAST + "; fi");
        if (emptied.status() != 0) {
            throw new ClusterException("the disk " + name + " cannot be freed: " + emptied.text());
        }
    }

    /** Returns whether a megabyte cannot be written to the disk. */
    synchronized boolean isFull() {
        String probe = ContainerSetup.DATA + "/.sunder-probe";
        CommandOutput written =
                inKeeper("head -c 1048576 /dev/zero >" + probe + "; written=$?; rm -f " + probe + "; exit $written");
        return written.status() != 0 && written.text().contains(NO_SPACE);
    }

    private CommandOutput inKeeper(String script) {
        return daemon.run(keeper, "write to the disk " + name, List.of("/bin/sh", "-c", script));
    }
}
