package io.sunder.harness.cluster;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.JvmTarget;
import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout;
import io.sunder.harness.broker.QuorumSettings;
import io.sunder.harness.broker.Security;
import io.sunder.harness.broker.Target;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.proxy.frame.NewerVersions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The specification of a cluster.
 *
 * @param target the program that every node runs
 * @param brokers the number of brokers, 1..99; their ids are 1..brokers
 * @param controllers the number of controllers, 1..9; their ids are 101..100+controllers
 * @param properties server properties that override the harness's defaults on every node, or only on node 2 if the name
 *     ends in {@code @2}
 * @param readyTimeout the maximum time for the cluster, or a restarted broker, to start serving requests
 * @param jvmOptions additional options for every node's JVM; they override the harness's options
 * @param jars the user's plug-ins, for the end of every node's class path
 * @param faultSupport the preparations that the scheduled faults need
 * @param security the TLS and SASL of the brokers
 */
public record ClusterSpec(
        Target target,
        int brokers,
        int controllers,
        Map<String, String> properties,
        Duration readyTimeout,
        List<String> jvmOptions,
        List<Path> jars,
        FaultSupport faultSupport,
        Security security) {
    /**
     * Preparations that nodes need at creation so that faults can be injected later. They have no effect on their own.
     *
     * @param additionalTargets other targets that nodes may switch to
     * @param diskBytes the size of each broker's private disk; empty for none
     * @param adjustableClocks whether each node gets an adjustable clock
     */
    public record FaultSupport(List<Target> additionalTargets, OptionalLong diskBytes, boolean adjustableClocks) {
        public FaultSupport {
            additionalTargets = List.copyOf(additionalTargets);
        }

        /** Returns the union of both requirements, with the larger disk size. */
        public FaultSupport and(FaultSupport other) {
            return new FaultSupport(
                    Stream.concat(additionalTargets.stream(), other.additionalTargets.stream())
                            .distinct()
                            .toList(),
                    LongStream.concat(diskBytes.stream(), other.diskBytes.stream())
                            .max(),
                    adjustableClocks || other.adjustableClocks);
        }

        /** Returns an instance without any preparations. */
        public static FaultSupport none() {
            return new FaultSupport(List.of(), OptionalLong.empty(), false);
        }
    }

    /** Properties that define addressing and layout. Overriding them could let traffic bypass the mesh. */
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
            "metadata.log.dir");

    /** Separates a property name from the id of the only node that it applies to. */
    private static final char NODE_SEPARATOR = '@';

    public ClusterSpec {
        requireBetween("brokers", brokers, 1, 99);
        requireBetween("controllers", controllers, 1, 9);
        if (readyTimeout.isNegative() || readyTimeout.isZero()) {
            throw new IllegalArgumentException("the ready timeout must be positive, not " + readyTimeout);
        }
        for (String key : properties.keySet()) {
            requireNode(key, brokers, controllers);
            if (name(key).equals(Topology.ROLES_PROPERTY)) {
                requireCombinedNodes(key, properties, target, brokers, controllers);
            } else if (name(key).equals(LogDirs.PROPERTY) && !key.equals(LogDirs.PROPERTY)) {
                throw new IllegalArgumentException("the property " + LogDirs.PROPERTY + " cannot be set for one node");
            } else if (name(key).equals(QuorumSettings.BOOTSTRAP_SERVERS)) {
                requireControllerIds(key, properties.get(key), target, controllers);
            } else if (isReserved(key)) {
                throw new IllegalArgumentException("the property " + key
                        + " cannot be set: the harness uses it to route every connection through the link mesh");
            }
        }
        LogDirs.of(properties);
        for (String key : properties.keySet()) {
            if (security.nodeProperties().containsKey(name(key))) {
                throw new IllegalArgumentException(
                        "the property " + key + " cannot be set together with 'security', which sets it");
            }
        }
        for (Target additional : faultSupport.additionalTargets()) {
            if (!additional.family().equals(target.family())) {
                throw new IllegalArgumentException("a node of " + target + " cannot switch to " + additional
                        + ": their data and controllers are incompatible");
            }
        }
        properties = Map.copyOf(new TreeMap<>(properties));
        jvmOptions = List.copyOf(jvmOptions);
        jars = List.copyOf(jars);
    }

    /** Returns the default specification: three brokers and one controller. */
    public static ClusterSpec of(Target target) {
        return new ClusterSpec(
                target,
                3,
                1,
                Map.of(),
                Duration.ofSeconds(60),
                List.of(),
                List.of(),
                FaultSupport.none(),
                Security.NONE);
    }

    public ClusterSpec withBrokers(int count) {
        return new ClusterSpec(
                target, count, controllers, properties, readyTimeout, jvmOptions, jars, faultSupport, security);
    }

    public ClusterSpec withControllers(int count) {
        return new ClusterSpec(
                target, brokers, count, properties, readyTimeout, jvmOptions, jars, faultSupport, security);
    }

    /** Returns a copy with all property overrides replaced. */
    public ClusterSpec withProperties(Map<String, String> overrides) {
        return new ClusterSpec(
                target, brokers, controllers, overrides, readyTimeout, jvmOptions, jars, faultSupport, security);
    }

    public ClusterSpec withReadyTimeout(Duration timeout) {
        return new ClusterSpec(
                target, brokers, controllers, properties, timeout, jvmOptions, jars, faultSupport, security);
    }

    public ClusterSpec withJvmOptions(List<String> options) {
        return new ClusterSpec(
                target, brokers, controllers, properties, readyTimeout, options, jars, faultSupport, security);
    }

    public ClusterSpec withJars(List<Path> plugins) {
        return new ClusterSpec(
                target, brokers, controllers, properties, readyTimeout, jvmOptions, plugins, faultSupport, security);
    }

    public ClusterSpec withFaultSupport(FaultSupport support) {
        return new ClusterSpec(
                target, brokers, controllers, properties, readyTimeout, jvmOptions, jars, support, security);
    }

    public ClusterSpec withSecurity(Security chosen) {
        return new ClusterSpec(
                target, brokers, controllers, properties, readyTimeout, jvmOptions, jars, faultSupport, chosen);
    }

    /** Returns the arguments of {@code kafka-storage format} for a node that runs one of the {@link #targets}. */
    public List<String> formatArguments(JvmTarget program, NodeLayout layout, String cluster) {
        return Stream.concat(
                        program.formatArguments(layout, propertiesOf(layout.node()), cluster).stream(),
                        security.formatArguments().stream())
                .toList();
    }

    /** Returns every target that a node may run, starting with the initial one. */
    public List<Target> targets() {
        return Stream.concat(Stream.of(target), faultSupport.additionalTargets().stream())
                .distinct()
                .toList();
    }

    /** Returns the {@link JvmTarget#newerVersions} of all {@link #targets}. */
    public List<NewerVersions.Definition> newerVersions() {
        return targets().stream()
                .flatMap(each -> each.jvm().stream())
                .flatMap(each -> each.newerVersions().stream())
                .toList();
    }

    /** Returns a node's property overrides. Node-specific values take precedence over cluster-wide ones. */
    public Map<String, String> propertiesOf(Node node) {
        List<Integer> ids = Topology.isCombined(properties)
                ? topology().inSameProcess(node).stream().map(Node::id).toList()
                : List.of(node.id());
        Map<String, String> overrides = new TreeMap<>();
        properties.forEach((key, value) -> {
            if (key.indexOf(NODE_SEPARATOR) < 0) {
                overrides.putIfAbsent(key, value);
            } else if (ids.stream().anyMatch(id -> key.endsWith(NODE_SEPARATOR + Integer.toString(id)))) {
                overrides.put(name(key), value);
            }
        });
        overrides.remove(Topology.ROLES_PROPERTY);
        security.nodeProperties().forEach(overrides::putIfAbsent);
        return overrides;
    }

    /** Returns whether a property defines addresses or layout, and is therefore set by the harness. */
    public static boolean isReserved(String key) {
        return RESERVED.contains(name(key));
    }

    /** Returns the name of a property without the id of the node that it applies to. */
    public static String name(String key) {
        int at = key.indexOf(NODE_SEPARATOR);
        return at < 0 ? key : key.substring(0, at);
    }

    private static void requireCombinedNodes(
            String key, Map<String, String> properties, Target target, int brokers, int controllers) {
        if (!key.equals(Topology.ROLES_PROPERTY) || !Topology.isCombined(properties)) {
            throw new IllegalArgumentException(
                    "the property " + key
                            + " cannot be set, except to broker,controller for the whole cluster; use 'brokers' and 'controllers'");
        }
        if (!(target instanceof ApacheKafka)) {
            throw new IllegalArgumentException("combined nodes need Apache Kafka, not " + target);
        }
        if (controllers > brokers) {
            throw new IllegalArgumentException("each controller runs in a broker on combined nodes, so " + controllers
                    + " controllers need at least as many brokers, not " + brokers);
        }
    }

    private static void requireControllerIds(String key, String value, Target target, int controllers) {
        if (!(target instanceof ApacheKafka) || !QuorumSettings.namesControllers(value, controllers)) {
            throw new IllegalArgumentException("the property " + key
                    + " cannot be set, except on Apache Kafka to the ids of some controllers, as in '101,102'");
        }
    }

    private static void requireNode(String key, int brokers, int controllers) {
        int at = key.indexOf(NODE_SEPARATOR);
        if (at < 0) {
            return;
        }
        String id = key.substring(at + 1);
        boolean exists = Topology.members(brokers, controllers).stream()
                .anyMatch(node -> id.equals(Integer.toString(node.id())));
        if (at == 0 || !exists) {
            throw new IllegalArgumentException("the property " + key + " names an unknown node: NAME" + NODE_SEPARATOR
                    + "ID with the id of a broker or controller was expected");
        }
    }

    /** Returns the brokers, controllers and services, in id order. */
    public List<Node> nodes() {
        return topology().nodes();
    }

    public Topology topology() {
        Topology separate = target.topology(brokers, controllers);
        return Topology.isCombined(properties) ? separate.withCombinedNodes() : separate;
    }

    private static void requireBetween(String nodeKind, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "the number of " + nodeKind + " must be between " + min + " and " + max + ", not " + value);
        }
    }
}
