package io.sunder.harness.target;

import io.sunder.harness.yaml.Suggestion;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The broker under test: what a node runs, how it is configured, when it serves, and what it can't do. Each kind of broker
 * is one class; whoever has a target asks it, and never which one it is.
 *
 * <p>Targets are values: equal ones are the same program. {@code toString} gives what {@link #parse} reads.
 */
public interface Target {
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

    /** What a cluster still lacks before it serves, and the node to blame. */
    record NotReady(Node node, String what) {}

    /**
     * Reads {@code target-broker}, {@code kafka}, {@code kafka:VERSION} or {@code kafka-home:DIRECTORY}.
     *
     * @throws IllegalArgumentException with a message for a person if the text is none of these
     */
    static Target parse(String text) {
        return ApacheKafka.parse(text)
                .or(() -> OwnBroker.parse(text))
                .orElseThrow(() -> new IllegalArgumentException("unknown target '" + text + "'; "
                        + Suggestion.of(text.split(":", 2)[0], List.of("kafka", "kafka-home", OwnBroker.NAME))
                        + "expected kafka, kafka:VERSION, kafka-home:DIRECTORY or target-broker"));
    }

    /**
     * {@code kafka} or {@code target-broker}. Targets of one family share their data and their controllers, so that a node
     * can go from one to the other; by this word a user names the image of their nodes.
     */
    String family();

    /** The version that its nodes tell at their start; empty if it can't be known before. */
    default Optional<String> expectedVersion() {
        return Optional.empty();
    }

    /** What tells one build from the next under the same name; empty for a published version, which never changes. */
    default Optional<String> build() {
        return Optional.empty();
    }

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

    /** Which lines of its nodes' logs are evidence. */
    LogPatterns logPatterns();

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
     * Whether a cluster serves.
     *
     * @param nodes all of a cluster, or a single broker that was started again
     * @param listener where a broker answers the harness
     * @return what is missing; empty if nothing is
     */
    Optional<NotReady> missing(Collection<Node> nodes, Function<Node, InetSocketAddress> listener);

    /**
     * Refuses a cluster that can't be.
     *
     * @throws ClusterException if it can't have so many controllers
     */
    default void requireControllers(int count) {}

    /** What clients can't ask it for, of {@code transactions} and {@code share groups}. */
    default Set<String> lacks() {
        return Set.of();
    }

    /** Whether it keeps eligible leaders although no feature of the cluster says so. */
    default boolean alwaysKeepsEligibleLeaders() {
        return false;
    }
}
