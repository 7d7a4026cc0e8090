package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.runtime.ImageSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A cluster in containers and its link mesh. */
public record RunningContainers(DockerDaemon daemon, DockerCluster cluster, LinkMesh mesh) implements AutoCloseable {
    /** Prepares a cluster of the built-in broker without starting it. Uses the environment's images, or local ones. */
    static RunningContainers prepare(int brokers, Path runDirectory) {
        return prepare(ClusterSpec.of(Target.parse("target-broker")).withBrokers(brokers), runDirectory);
    }

    /** Prepares any cluster without starting it. */
    public static RunningContainers prepare(ClusterSpec wanted, Path runDirectory) {
        DockerDaemon daemon = DockerDaemon.connect();
        ClusterSpec spec = wanted.withReadyTimeout(Duration.ofMinutes(3));
        ImageRequest request = new ImageRequest(
                spec.target(), spec.faultSupport(), Optional.empty(), ImageSettings.of(System.getenv()));
        Images images = ImageFinder.pulling(daemon, System.out::println).find(request, System.out::println);
        DockerCluster cluster = DockerCluster.create(daemon, spec, images, runDirectory, 7, System.out::println);
        LinkMesh mesh = LinkMesh.connect(cluster.engines(), cluster.toxiproxy());
        mesh.add(cluster.links());
        return new RunningContainers(daemon, cluster, mesh);
    }

    static RunningContainers start(int brokers, Path runDirectory) {
        RunningContainers running = prepare(brokers, runDirectory);
        running.cluster.start();
        return running;
    }

    /** Returns a copy of a node's log directory. */
    public Path copyOfData(int id) {
        String name = cluster.nodes().stream()
                .filter(node -> node.id() == id)
                .findFirst()
                .orElseThrow()
                .name();
        try {
            Path copy = Files.createTempDirectory(cluster.node(id).files().directory(), "copy-");
            new ContainerFiles(daemon, cluster.network().name() + "-" + name).fetch(ContainerSetup.DATA, copy);
            return copy;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the names of all runs' containers, without the leading slash. */
    static List<String> containers(DockerDaemon daemon) {
        return daemon
                .client()
                .listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(List.of(Leftovers.RUN))
                .exec()
                .stream()
                .map(container -> container.getNames()[0].substring(1))
                .sorted()
                .toList();
    }

    /** Returns the names of all runs' networks. */
    static List<String> networks(DockerDaemon daemon) {
        return daemon.client().listNetworksCmd().withFilter("label", List.of(Leftovers.RUN)).exec().stream()
                .map(network -> network.getName())
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        try {
            mesh.close();
        } finally {
            cluster.close();
        }
    }
}
