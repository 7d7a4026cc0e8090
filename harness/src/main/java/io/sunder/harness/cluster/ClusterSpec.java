package io.sunder.harness.cluster;

import io.sunder.harness.target.Node;
import io.sunder.harness.target.Target;
import io.sunder.harness.target.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What cluster is wanted, as plain data.
 *
 * @param target the program that every node runs
 * @param brokers how many brokers, 1..99; their ids are 1..brokers
 * @param controllers how many controllers, 1..9; their ids are 101..100+controllers
 * @param properties server properties that replace the harness's own choice on every node, or on node 2 alone if the name
 *     ends in {@code @2}
 * @param readyTimeout how long the whole cluster, or one restarted broker, may take until it serves requests
 * @param jvmOptions further options for every node's JVM, placed after the harness's own so that they win
 * @param faultSupport what faults need
 */
public record ClusterSpec(
        Target target,
        int brokers,
        int controllers,
        Map<String, String> properties,
        Duration readyTimeout,
        List<String> jvmOptions,
        FaultSupport faultSupport) {

    /**
     * What nodes get at the beginning so that faults can be done to them later; nothing of it has an effect of its own.
     *
     * @param furtherTargets programs that nodes may become
     * @param diskBytes the size of a disk that each broker gets for itself; empty for none
     * @param movableClocks whether each node gets a clock that can be set
     */
    public record FaultSupport(List<Target> furtherTargets, OptionalLong diskBytes, boolean movableClocks) {
        public FaultSupport {
            furtherTargets = List.copyOf(furtherTargets);
        }

        /** What both are for; of two disks the larger one. */
        public FaultSupport and(FaultSupport other) {
            return new FaultSupport(
                    Stream.concat(furtherTargets.stream(), other.furtherTargets.stream())
                            .distinct()
                            .toList(),
                    LongStream.concat(diskBytes.stream(), other.diskBytes.stream())
                            .max(),
                    movableClocks || other.movableClocks);
        }

        /** Nothing of it. */
        public static FaultSupport none() {
            return new FaultSupport(List.of(), OptionalLong.empty(), false);
        }
    }

    /** Properties that make up addressing and layout; overriding one would lead traffic past the mesh. */
    private static final Set<String> RESERVED = Set.of(
            "node.id",
            "broker.id",
            "process.roles",
            "listeners",
            "advertised.listeners",
            "listener.security.protocol.map",
            "inter.broker.listener.name",
            "security.inter.broker.protocol",
            "controller.listener.names",
            "controller.quorum.voters",
            "controller.quorum.bootstrap.servers",
            "log.dir",
            "log.dirs",
            "metadata.log.dir");

    /** Between the name of a property and the id of the only node that has it. */
    private static final char OF_NODE = '@';

    public ClusterSpec {
        requireBetween("brokers", brokers, 1, 99);
        requireBetween("controllers", controllers, 1, 9);
        if (readyTimeout.isNegative() || readyTimeout.isZero()) {
            throw new IllegalArgumentException("the ready timeout must be positive, not " + readyTimeout);
        }
        for (String key : properties.keySet()) {
            requireNode(key, brokers, controllers);
            if (RESERVED.contains(name(key))) {
                throw new IllegalArgumentException("the property " + key
                        + " can't be set: the harness needs it to lead every connection through the link mesh");
            }
        }
        for (Target further : faultSupport.furtherTargets()) {
            if (!further.family().equals(target.family())) {
                throw new IllegalArgumentException("a node of " + target + " can't become one of " + further
                        + ": they don't share their data and their controllers");
            }
        }
        properties = Map.copyOf(new TreeMap<>(properties));
        jvmOptions = List.copyOf(jvmOptions);
    }

    /** Three brokers and one controller with the harness's own settings. */
    public static ClusterSpec of(Target target) {
        return new ClusterSpec(target, 3, 1, Map.of(), Duration.ofSeconds(60), List.of(), FaultSupport.none());
    }

    public ClusterSpec withBrokers(int count) {
        return new ClusterSpec(target, count, controllers, properties, readyTimeout, jvmOptions, faultSupport);
    }

    public ClusterSpec withControllers(int count) {
        return new ClusterSpec(target, brokers, count, properties, readyTimeout, jvmOptions, faultSupport);
    }

    /** Replaces the overriding properties as a whole. */
    public ClusterSpec withProperties(Map<String, String> overrides) {
        return new ClusterSpec(target, brokers, controllers, overrides, readyTimeout, jvmOptions, faultSupport);
    }

    public ClusterSpec withReadyTimeout(Duration timeout) {
        return new ClusterSpec(target, brokers, controllers, properties, timeout, jvmOptions, faultSupport);
    }

    public ClusterSpec withJvmOptions(List<String> options) {
        return new ClusterSpec(target, brokers, controllers, properties, readyTimeout, options, faultSupport);
    }

    public ClusterSpec withFaultSupport(FaultSupport parts) {
        return new ClusterSpec(target, brokers, controllers, properties, readyTimeout, jvmOptions, parts);
    }

    /** Every program that a node may run, its first one first. */
    public List<Target> targets() {
        return Stream.concat(Stream.of(target), faultSupport.furtherTargets().stream())
                .distinct()
                .toList();
    }

    /** The overriding properties of one node: those of all nodes, then those that are its own. */
    public Map<String, String> propertiesOf(Node node) {
        Map<String, String> own = new TreeMap<>();
        properties.forEach((key, value) -> {
            if (key.indexOf(OF_NODE) < 0) {
                own.put(key, value);
            }
        });
        properties.forEach((key, value) -> {
            if (key.endsWith(OF_NODE + Integer.toString(node.id()))) {
                own.put(name(key), value);
            }
        });
        return own;
    }

    private static String name(String key) {
        int at = key.indexOf(OF_NODE);
        return at < 0 ? key : key.substring(0, at);
    }

    private static void requireNode(String key, int brokers, int controllers) {
        int at = key.indexOf(OF_NODE);
        if (at < 0) {
            return;
        }
        String id = key.substring(at + 1);
        boolean exists = id.matches("[1-9]\\d{0,8}")
                && (Integer.parseInt(id) <= brokers
                        || (Integer.parseInt(id) >= Node.FIRST_CONTROLLER
                                && Integer.parseInt(id) < Node.FIRST_CONTROLLER + controllers));
        if (at == 0 || !exists) {
            throw new IllegalArgumentException("the property " + key + " is of no node: NAME" + OF_NODE
                    + "ID with the id of a broker or controller was expected");
        }
    }

    /** The members in id order: brokers, then controllers, then services. */
    public List<Node> nodes() {
        return topology().nodes();
    }

    public Topology topology() {
        return target.topology(brokers, controllers);
    }

    private static void requireBetween(String what, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(
                    "the number of " + what + " must lie between " + least + " and " + most + ", not be " + value);
        }
    }
}
