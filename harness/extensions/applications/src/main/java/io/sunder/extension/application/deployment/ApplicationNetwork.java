package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.runtime.container.DockerCluster;
import io.sunder.harness.runtime.container.DockerDaemon;
import io.sunder.harness.runtime.container.ImageFinder;
import io.sunder.harness.runtime.container.RunNetwork;
import io.sunder.harness.runtime.container.ShellContainer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.FileUtils;

/**
 * The containers of an application, and the volume that they share. They join the network of a cluster in containers,
 * and otherwise get one of their own. Methods throw {@link ClusterException} if they fail.
 */
public final class ApplicationNetwork implements AutoCloseable {
    /** The path of the volume in each container. */
    public static final String DATA = "/sunder-data";

    private static final int COPY_ATTEMPTS = 5;

    private final RunNetwork network;
    private final boolean ownsNetwork;
    private final String javaImage;
    private final ImageFinder images;
    private final List<ProgramContainer> programs = new ArrayList<>();
    private final List<ShellContainer> withVolume = new ArrayList<>();

    private ApplicationNetwork(RunNetwork network, boolean ownsNetwork, String javaImage, ClusterProgress progress) {
        this.network = network;
        this.ownsNetwork = ownsNetwork;
        this.javaImage = javaImage;
        this.images = ImageFinder.pulling(network.daemon(), progress);
    }

    /** Joins the network of a cluster, or creates one if it has none. */
    public static ApplicationNetwork of(BrokerCluster cluster, ImageSettings settings, ClusterProgress progress) {
        return cluster instanceof DockerCluster containers
                ? new ApplicationNetwork(containers.network(), false, containers.javaImage(), progress)
                : create(settings.resolvedFor(cluster.target()), progress);
    }

    /** Creates a network without a cluster. */
    public static ApplicationNetwork create(ImageSettings settings, ClusterProgress progress) {
        DockerDaemon daemon;
        try {
            daemon = DockerDaemon.connect();
        } catch (ClusterException e) {
            throw new ClusterException("the workload's 'image' needs a container engine: " + e.getMessage(), e);
        }
        String javaImage =
                ImageFinder.pulling(daemon, progress).javaImages(settings).get(0);
        return new ApplicationNetwork(RunNetwork.create(daemon), true, javaImage, progress);
    }

    /** Prepares the place of a program without starting it, and pulls its image if that is missing. */
    public ProgramContainer add(String name, String image, ProgramContainer.Ports ports) {
        String present = images.require(image);
        ShellContainer processes =
                network.own(new ShellContainer(network.daemon(), javaImage, network.name() + "-" + name));
        processes.addVolume(network.volume("application", Map.of()), DATA);
        // The nodes have the lowest addresses.
        ShellContainer gateway =
                network.container(javaImage, "tunnel-" + name, network.subnet().addressFromEnd(programs.size()));
        ProgramContainer program = new ProgramContainer(gateway, processes, present, ports);
        programs.add(program);
        withVolume.add(processes);
        makeWritable(DATA);
        return program;
    }

    /** Copies a file or a directory into the volume. */
    public void put(Path source) {
        network.daemon()
                .call(
                        "copy " + source + " into a volume",
                        docker -> docker.copyArchiveToContainerCmd(
                                        withVolume.get(0).name())
                                .withHostResource(source.toString())
                                .withRemotePath(DATA));
        makeWritable(DATA + "/" + source.getFileName());
    }

    /** Each image has its own user. */
    private void makeWritable(String path) {
        withVolume.get(0).require(ShellContainer.quoted(List.of("chmod", "-R", "a+rwX", path)));
    }

    /** Replaces a directory by a copy of the volume. An attempt may fail if a program deletes a file meanwhile. */
    public void fetch(Path target) {
        for (int attempt = 1; ; attempt++) {
            ClusterException.wrapIo(target + " cannot be deleted", () -> FileUtils.deleteDirectory(target.toFile()));
            try {
                withVolume.get(0).files().fetch(DATA, target);
                return;
            } catch (ClusterException e) {
                if (attempt == COPY_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Closes the tunnels, and removes the containers that depend on theirs. The rest is removed with the network. */
    @Override
    public void close() {
        programs.forEach(ProgramContainer::closeTunnel);
        try {
            withVolume.parallelStream().forEach(ShellContainer::stop);
        } finally {
            if (ownsNetwork) {
                network.close();
            }
        }
    }
}
