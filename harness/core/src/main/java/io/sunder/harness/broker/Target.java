package io.sunder.harness.broker;

import io.sunder.harness.error.ScenarioException;
import io.sunder.histories.history.Suggestion;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The system under test: the program that nodes run, its configuration, its readiness check and its limitations. Each
 * kind of target is one class, and callers use these methods instead of testing the type.
 *
 * <p>Targets are values: equal targets are the same program. {@link #parse} accepts the result of {@code toString}.
 */
public interface Target {
    /** The condition under which a partition counts as recovered. */
    enum RecoveryCriterion {
        /** The partition has a leader, and every replica is in sync. */
        ISR,
        /** The partition has a leader. */
        LEADER,
        /** A broker returns the partition's end offset to a client. */
        SERVES
    }

    /** Which side opens the connections on which records are replicated. */
    enum Replication {
        /** Followers connect to the leader and fetch, as in Kafka. */
        PULL,
        /** The leader connects to its followers and sends, as in most implementations of Raft. */
        PUSH
    }

    /** An unmet readiness condition, and the node responsible for it. */
    record NotReady(Node node, String reason) {}

    /**
     * Parses {@code target-broker}, {@code kafka}, {@code kafka:VERSION}, {@code kafka-home:DIRECTORY},
     * {@code bootstrap:HOST:PORT}, the path of a target file, or the name of a bundled one.
     *
     * @throws IllegalArgumentException if the text is none of these
     * @throws ScenarioException if a target file is invalid
     */
    static Target parse(String text) {
        return ApacheKafka.parse(text)
                .or(() -> BuiltInBroker.parse(text))
                .or(() -> BootstrapTarget.parse(text))
                .or(() -> TargetFile.parse(text))
                .orElseThrow(() -> new IllegalArgumentException("unknown target '" + text + "'; "
                        + Suggestion.of(
                                text.split(":", 2)[0],
                                Stream.concat(
                                                Stream.of("kafka", "kafka-home", BuiltInBroker.NAME, "bootstrap"),
                                                TargetFile.BUNDLED.stream())
                                        .toList())
                        + "expected kafka, kafka:VERSION, kafka-home:DIRECTORY, target-broker, bootstrap:HOST:PORT, FILE.yaml, "
                        + String.join(", ", TargetFile.BUNDLED)));
    }

    /** Returns whether the text names the built-in broker or a release of Apache Kafka. Opens no file. */
    static boolean isReleased(String text) {
        return text.equals(BuiltInBroker.NAME) || text.equals("kafka") || text.startsWith("kafka:");
    }

    /**
     * Returns a name such as {@code kafka} or {@code target-broker}. Targets of one family have compatible data and
     * controllers, so a node can switch between them. The name is also the key for the node image.
     */
    String family();

    /** Returns this target if Sunder starts its nodes from jars. */
    default Optional<JvmTarget> jvm() {
        return Optional.empty();
    }

    /** Returns this target if it is defined by a target file. */
    default Optional<TargetFile> file() {
        return Optional.empty();
    }

    /** Returns this target if it is an existing cluster. */
    default Optional<BootstrapTarget> existingCluster() {
        return Optional.empty();
    }

    /** Returns the topology for the node counts. Targets without controller nodes ignore {@code controllers}. */
    Topology topology(int brokers, int controllers);

    default Replication replication() {
        return Replication.PULL;
    }

    default RecoveryCriterion recoveryCriterion() {
        return RecoveryCriterion.ISR;
    }

    /** Returns whether records are stored remotely, so that the loss of a broker's disk does not excuse lost data. */
    default boolean isDiskless() {
        return false;
    }

    /** Returns whether a family of faults, as a target file names it, can be injected. */
    default boolean supportsFault(String family) {
        return true;
    }

    /** Returns whether a scenario property, named without {@code @ID}, has any effect on this target. */
    default boolean supportsProperty(String name) {
        return true;
    }

    /** Returns the capabilities of the program. The APIs of the running cluster may turn out to lack some. */
    default Set<Capability> capabilities() {
        return EnumSet.of(Capability.CONSUMER_GROUPS, Capability.TRANSACTIONS, Capability.SHARE_GROUPS);
    }

    default boolean has(Capability capability) {
        return capabilities().contains(capability);
    }

    /** Returns the version that nodes log at startup, if it is known in advance. */
    default Optional<String> expectedVersion() {
        return Optional.empty();
    }

    /** Returns a checksum that distinguishes builds with the same name; empty for a published version. */
    default Optional<String> build() {
        return Optional.empty();
    }

    /** Returns whether the name and the {@link #build} change whenever the program under test does. */
    default boolean isIdentified() {
        return false;
    }

    /** Returns the patterns that select evidence from the nodes' logs. */
    LogPatterns logPatterns();

    /**
     * Checks whether nodes are serving.
     *
     * @param nodes all nodes of a cluster, or a single restarted broker
     * @param listener returns the address at which to query a broker
     * @return the unmet condition; empty if the nodes are ready
     */
    Optional<NotReady> checkReady(Collection<Node> nodes, Function<Node, BrokerEndpoint> listener);

    /** Throws {@code ClusterException} if the target does not support this number of controllers. */
    default void requireControllers(int count) {}

    /** Returns whether the nodes read {@link BuiltInBroker#DEFECT_PROPERTY}. Sunder cannot tell for a target file. */
    default boolean mayPlantDefects() {
        return existingCluster().isEmpty();
    }

    /** Returns whether the target tracks eligible leader replicas (ELR) without advertising the feature. */
    default boolean alwaysKeepsEligibleLeaders() {
        return false;
    }
}
