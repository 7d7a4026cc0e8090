package io.sunder.harness.broker;

import io.sunder.harness.broker.Target.NotReady;
import io.sunder.harness.broker.metadata.MetadataDecoder;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.proxy.frame.NewerVersions;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A target whose jars are available to Sunder, which can therefore start its JVMs, configure it like Kafka, build its
 * images and measure its coverage.
 */
public interface JvmTarget extends Target {
    /**
     * The server program of a node.
     *
     * @param mainClass takes the path of {@code server.properties} as its argument
     * @param options the JVM options that the server needs
     */
    record Server(String mainClass, List<String> options, int brokerHeapMb, int controllerHeapMb) {
        private static final int INITIAL_HEAP_MB = 48;

        public int heapMb(Node node) {
            return node.isBroker() ? brokerHeapMb : controllerHeapMb;
        }

        /** Returns the options for a small, fast-starting JVM, followed by the server's own options. */
        public List<String> jvmOptions(int heapMb) {
            List<String> all = new ArrayList<>(List.of(
                    // The default initial heap depends on the machine's memory, and is fully touched before the first
                    // collection.
                    "-Xms" + Math.min(heapMb, INITIAL_HEAP_MB) + "m",
                    "-Xmx" + heapMb + "m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    // Nodes always run on Linux. Their code is too large for the TLB.
                    "-XX:+UseTransparentHugePages",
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
     * The container images of a target.
     *
     * @param published the official image, if any
     * @param local the image that {@code sunder setup images} builds
     * @param jars the directory of the {@link #jars} in both images
     */
    record Image(Optional<String> published, String local, String jars) {}

    /**
     * Returns the target's jars in class path order, downloading them if necessary.
     *
     * @param cacheDirectory see {@code CacheDirectory}
     * @param progress receives messages about slow steps
     * @throws ClusterException if the jars are unavailable
     */
    List<Path> jars(Path cacheDirectory, ClusterProgress progress);

    /** Returns whether the server has tiered storage, and {@link #remoteStoreJars} can provide a store for it. */
    default boolean supportsRemoteStore() {
        return false;
    }

    /**
     * Returns the jars that add Kafka's {@code LocalTieredStorage} to the {@link #jars}, downloading them if necessary.
     *
     * @throws ClusterException if they are unavailable
     */
    default List<Path> remoteStoreJars(Path cacheDirectory, ClusterProgress progress) {
        throw new ClusterException(this + " has no tiered storage");
    }

    /** Returns the names of the settings that the server and its plug-ins define. Executes none of their code. */
    Set<String> settingNames();

    Server server();

    Image image();

    /** Returns the decoder for the records in the controllers' metadata log. */
    MetadataDecoder metadataDecoder(NewerVersions newer);

    /** Returns the versions of messages and metadata records that this target has, and Sunder's Kafka classes lack. */
    default List<NewerVersions.Definition> newerVersions() {
        return List.of();
    }

    /**
     * Returns name patterns of the server's own classes, whose coverage a hunt measures. {@code *} is a wildcard, and a
     * pattern that starts with {@code !} excludes classes.
     */
    List<String> serverClasses();

    /** Returns the available source directories and source jars of the server. */
    default List<Path> sources(ClusterProgress progress) {
        return List.of();
    }

    /** Returns the arguments that run a single-node cluster on port 9092 of a container; empty if unsupported. */
    default List<String> standaloneArguments() {
        return List.of();
    }

    /** Returns a node's configuration files by name, including {@code server.properties} with the user's overrides. */
    default Map<String, String> files(NodeLayout layout, Map<String, String> overrides) {
        return KafkaConfiguration.files(layout, overrides);
    }

    /**
     * Returns the arguments of {@code kafka-storage format}; empty if the server formats its data directory itself.
     *
     * @param cluster a string unique to this cluster, from which its ids are derived
     */
    default List<String> formatArguments(NodeLayout layout, Map<String, String> overrides, String cluster) {
        return List.of();
    }

    /** Like {@link Target#parse}, but also throws {@link IllegalArgumentException} for other kinds of target. */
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
    default Optional<NotReady> checkReady(Collection<Node> nodes, Function<Node, BrokerEndpoint> listener) {
        return BrokerProbe.checkReady(nodes, listener);
    }
}
