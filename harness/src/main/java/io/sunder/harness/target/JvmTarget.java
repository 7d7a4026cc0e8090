package io.sunder.harness.target;

import io.sunder.harness.target.Target.NotReady;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A target whose jars Sunder has: it starts their JVMs itself, configures them as Kafka, builds their images and measures their coverage. */
public interface JvmTarget extends Target {
    /**
     * The program in a node's JVM.
     *
     * @param mainClass takes the path of {@code server.properties} as its argument
     * @param options JVM options that it needs
     * @param brokerHeapMb the heap of a broker, in MB
     * @param controllerHeapMb the heap of a controller, in MB
     */
    record Server(String mainClass, List<String> options, int brokerHeapMb, int controllerHeapMb) {
        private static final int INITIAL_HEAP_MB = 48;

        public int heapMb(Node node) {
            return node.isBroker() ? brokerHeapMb : controllerHeapMb;
        }

        /** What makes a small, quickly started JVM, and what the server needs. */
        public List<String> jvmOptions(int heapMb) {
            List<String> all = new ArrayList<>(List.of(
                    // Else it begins with a part of the machine's memory and touches all of it before the first
                    // collection.
                    "-Xms" + Math.min(heapMb, INITIAL_HEAP_MB) + "m",
                    "-Xmx" + heapMb + "m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-XX:-UsePerfData",
                    "-Xshare:auto",
                    "-Djava.awt.headless=true",
                    "-Djava.net.preferIPv4Stack=true"));
            all.addAll(options);
            return all;
        }
    }

    /**
     * The images that nodes in containers are made of.
     *
     * @param published the makers' own; empty if there is none
     * @param local the one that {@code sunder images build} makes
     * @param jars the folder in either that holds the {@link #jars}
     */
    record Image(Optional<String> published, String local, String jars) {}

    /**
     * The program's files, all of them existing, in class path order.
     *
     * @param cacheDirectory see {@link CacheDirectory}
     * @param progress hears what takes long
     * @throws ClusterException if they can't be had; says why
     */
    List<Path> jars(Path cacheDirectory, ClusterProgress progress);

    Server server();

    Image image();

    /** The classes that replicate and coordinate, by name with {@code *} for anything; a hunt measures their coverage. */
    List<String> replicationClasses();

    /** Folders and jars with the sources of those classes, as far as they can be had. */
    default List<Path> sources(ClusterProgress progress) {
        return List.of();
    }

    /** The arguments with which its server is a cluster by itself on port 9092 of a container; empty if it needs more for that. */
    default List<String> aloneInContainer() {
        return List.of();
    }

    /**
     * The files that configure a node, by name; {@code server.properties} is among them.
     *
     * @param overrides settings of the user's, which win
     */
    Map<String, String> files(NodePlace place, Map<String, String> overrides);

    /**
     * What {@code kafka-storage format} is told about a node; empty if the server formats its data directory itself.
     *
     * @param cluster tells this cluster's ids apart from any other's
     */
    default List<String> formatArguments(NodePlace place, String cluster) {
        return List.of();
    }

    /**
     * As {@link Target#parse}.
     *
     * @throws IllegalArgumentException also for a target of another kind
     */
    static JvmTarget parse(String text) {
        return Target.parse(text)
                .jvm()
                .orElseThrow(() -> new IllegalArgumentException("Sunder has no jars of " + text
                        + "; kafka, kafka:VERSION, kafka-home:DIRECTORY or target-broker was expected"));
    }

    @Override
    default Optional<JvmTarget> jvm() {
        return Optional.of(this);
    }

    @Override
    default Topology topology(int brokers, int controllers) {
        return Topology.ofKafka(Topology.members(brokers, controllers));
    }

    @Override
    default Optional<NotReady> missing(Collection<Node> nodes, Function<Node, InetSocketAddress> listener) {
        return BrokerProbe.missing(nodes, listener);
    }
}
