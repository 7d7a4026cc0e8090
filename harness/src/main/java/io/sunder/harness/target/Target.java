package io.sunder.harness.target;

import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.Suggestion;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The broker under test: what a node runs, how it is configured, when it serves, and what it can't do. Each kind of broker
 * is one class; whoever has a target asks it, and never which one it is.
 *
 * <p>Targets are values: equal ones are the same program. {@code toString} gives what {@link #parse} reads.
 */
public interface Target {

    /** When a partition counts as recovered. */
    enum Whole {
        /** It has a leader, and every replica is in sync. */
        ISR,
        /** It has a leader. */
        LEADER,
        /** A broker tells a client its end offset. */
        SERVES
    }

    /** What a cluster still lacks before it serves, and the node to blame. */
    record NotReady(Node node, String what) {}

    /**
     * Reads {@code target-broker}, {@code kafka}, {@code kafka:VERSION}, {@code kafka-home:DIRECTORY}, {@code bootstrap:HOST:PORT}, the path
     * of a target file or the name of a shipped one.
     *
     * @throws IllegalArgumentException with a message for a person if the text is none of these
     * @throws ScenarioException if a target file has a mistake
     */
    static Target parse(String text) {
        return ApacheKafka.parse(text)
                .or(() -> OwnBroker.parse(text))
                .or(() -> BootstrapTarget.parse(text))
                .or(() -> TargetFile.parse(text))
                .orElseThrow(() -> new IllegalArgumentException("unknown target '" + text + "'; "
                        + Suggestion.of(
                                text.split(":", 2)[0],
                                Stream.concat(
                                                Stream.of("kafka", "kafka-home", OwnBroker.NAME, "bootstrap"),
                                                TargetFile.SHIPPED.stream())
                                        .toList())
                        + "expected kafka, kafka:VERSION, kafka-home:DIRECTORY, target-broker, bootstrap:HOST:PORT, FILE.yaml, "
                        + String.join(", ", TargetFile.SHIPPED)));
    }

    /**
     * Such as {@code kafka} or {@code target-broker}. Targets of one family share their data and their controllers, so that a node
     * can go from one to the other; by this word a user names the image of their nodes.
     */
    String family();

    /** Itself, if Sunder starts its nodes from jars. */
    default Optional<JvmTarget> jvm() {
        return Optional.empty();
    }

    /** Itself, if a file says how its nodes are started. */
    default Optional<TargetFile> file() {
        return Optional.empty();
    }

    /** Itself, if somebody else has started it. */
    default Optional<BootstrapTarget> running() {
        return Optional.empty();
    }

    /** Its nodes when a scenario asks for so many; controllers only if it has such nodes. */
    Topology topology(int brokers, int controllers);

    default Whole whole() {
        return Whole.ISR;
    }

    /** Whether its records are kept elsewhere, so that the loss of a broker's disk excuses nothing. */
    default boolean isDiskless() {
        return false;
    }

    /** Whether it can be struck by a kind of fault; {@code links} stands for all on links. */
    default boolean takesFault(String kind) {
        return true;
    }

    /** Whether a scenario's property, without {@code @ID}, reaches anybody. */
    default boolean takesProperty(String name) {
        return true;
    }

    /** The version that its nodes tell at their start; empty if it can't be known before. */
    default Optional<String> expectedVersion() {
        return Optional.empty();
    }

    /** What tells one build from the next under the same name; empty for a published version, which never changes. */
    default Optional<String> build() {
        return Optional.empty();
    }

    /** Which lines of its nodes' logs are evidence. */
    LogPatterns logPatterns();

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
