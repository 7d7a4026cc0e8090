package io.sunder.harness.docker;

import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import io.sunder.harness.cluster.ClusterNode;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.docker.DockerDaemon.CommandResult;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A size-limited tmpfs volume for a node's data. An idle keeper container keeps it mounted, because a tmpfs loses its
 * data when the last container that uses it stops.
 */
final class ContainerDisk implements ClusterNode.NodeDisk {
    private static final String BALLAST = ContainerSetup.DATA + "/.sunder-ballast";
    private static final String NO_SPACE = "No space left on device";

    /** The broker may free a little space while its disk is being filled. */
    private static final int ATTEMPTS = 5;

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

    /** Creates an empty disk if the node needs one. The node image must contain {@code sh} and {@code cat}. */
    static Optional<ContainerDisk> create(RunNetwork network, Images images, Node node, FaultSupport support) {
        if (support.diskBytes().isEmpty() || !node.isBroker()) {
            return Optional.empty();
        }
        String name = network.name() + "-" + node.name() + "-disk";
        String options = "size=" + support.diskBytes().getAsLong() + ",mode=755";
        network.daemon()
                .execute(
                        "create volume " + name + " in memory",
                        () -> network.daemon()
                                .client()
                                .createVolumeCmd()
                                .withName(name)
                                .withDriver("local")
                                .withDriverOpts(Map.of("type", "tmpfs", "device", "tmpfs", "o", options))
                                .withLabels(network.labels())
                                .exec());
        ContainerDisk disk = new ContainerDisk(network, images.nodes(), name);
        disk.mount();
        return Optional.of(disk);
    }

    /** Returns the mount that puts a container's data on this disk. */
    Bind bind() {
        return new Bind(name, new Volume(ContainerSetup.DATA));
    }

    private synchronized void mount() {
        keeper = daemon.call(
                "create container " + name,
                () -> daemon.client()
                        .createContainerCmd(image)
                        .withName(name)
                        .withLabels(network.labels())
                        .withUser("0:0")
                        .withEntrypoint("/bin/sh", "-c", "exec cat")
                        .withStdinOpen(true)
                        .withHostConfig(HostConfig.newHostConfig()
                                .withNetworkMode("none")
                                .withBinds(bind()))
                        .exec()
                        .getId());
        daemon.execute(
                "start container " + name,
                () -> daemon.client().startContainerCmd(keeper).exec());
    }

    /** Empties the disk. No other container may have it mounted. */
    synchronized void clear() {
        Leftovers.removeContainer(daemon, keeper);
        mount();
    }

    @Override
    public synchronized void fill() {
        CommandResult last = write();
        for (int attempt = 2; attempt <= ATTEMPTS && !isFull(last); attempt++) {
            last = write();
        }
        if (!isFull(last)) {
            throw new ClusterException(
                    "the disk " + name + " cannot be filled: " + last.output().strip());
        }
    }

    private CommandResult write() {
        return inKeeper("cat /dev/zero >>" + BALLAST);
    }

    private static boolean isFull(CommandResult written) {
        return written.code() != 0 && written.output().contains(NO_SPACE);
    }

    @Override
    public synchronized void free() {
        CommandResult emptied = inKeeper("if [ -e " + BALLAST + " ]; then : >" + BALLAST + "; fi");
        if (emptied.code() != 0) {
            throw new ClusterException(
                    "the disk " + name + " cannot be freed: " + emptied.output().strip());
        }
    }

    private CommandResult inKeeper(String script) {
        return daemon.run(keeper, "write to the disk " + name, List.of("/bin/sh", "-c", script));
    }
}
