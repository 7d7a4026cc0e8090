package io.sunder.harness.broker;

import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.io.yaml.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes of a cluster and their ports, before addresses are assigned.
 *
 * @param ports the ports of each node: brokers first, then controllers, then services
 * @param oneProcess whether all brokers run in the process of broker 1
 * @param combined whether controller 101 runs in the process of broker 1, and so on
 */
public record Topology(Map<Node, List<Port>> ports, boolean oneProcess, boolean combined) {
    /** The property with which a scenario asks for combined nodes. */
    public static final String ROLES_PROPERTY = "process.roles";

    /** Creates a topology whose controllers have their own processes. */
    public Topology(Map<Node, List<Port>> ports, boolean oneProcess) {
        this(ports, oneProcess, false);
    }

    /** Returns whether node properties ask for combined nodes. */
    public static boolean isCombined(Map<String, String> properties) {
        return properties
                .getOrDefault(ROLES_PROPERTY, "")
                .strip()
                .matches("broker\\s*,\\s*controller|controller\\s*,\\s*broker");
    }

    /** Returns a copy in which each controller runs in the process of a broker. */
    public Topology withCombinedNodes() {
        return new Topology(ports, oneProcess, true);
    }

    /**
     * A port of a node.
     *
     * @param slot unique within the node; the first port of each purpose has {@link Purpose#slot}
     * @param fixed the port number, if the program cannot be configured to use another
     */
    public record Port(String name, Purpose purpose, int slot, OptionalInt fixed) {
        /** Returns the first port with a purpose. */
        public static Port of(Purpose purpose) {
            return new Port(YamlValue.keyword(purpose), purpose, purpose.slot(), OptionalInt.empty());
        }

        /** Returns whether other nodes connect to this port. */
        public boolean isForNodes() {
            return purpose == Purpose.INTERNAL || purpose == Purpose.CONTROLLER;
        }
    }

    /** Returns the brokers and controllers, in id order. */
    public static List<Node> members(int brokers, int controllers) {
        return Stream.concat(
                        IntStream.rangeClosed(1, brokers).mapToObj(Node::broker),
                        IntStream.range(0, controllers).mapToObj(n -> Node.controller(Node.FIRST_CONTROLLER + n)))
                .toList();
    }

    /** Returns a topology with Kafka's listeners on the given nodes. */
    public static Topology ofKafka(List<Node> nodes) {
        Map<Node, List<Port>> ports = new LinkedHashMap<>();
        List<Port> brokerPorts = List.of(Port.of(Purpose.INTERNAL), Port.of(Purpose.CLIENT), Port.of(Purpose.DIRECT));
        nodes.forEach(node -> ports.put(node, node.isBroker() ? brokerPorts : List.of(Port.of(Purpose.CONTROLLER))));
        return new Topology(ports, false);
    }

    public List<Node> nodes() {
        return List.copyOf(ports.keySet());
    }

    /** Returns the node in whose process the given node runs. */
    public Node host(Node node) {
        if (combined && node.role() == Node.Role.CONTROLLER) {
            return Node.broker(node.id() - Node.FIRST_CONTROLLER + 1);
        }
        return oneProcess && node.isBroker() ? Node.broker(1) : node;
    }

    /** Returns the nodes that run in the same process as the given one, starting with its {@link #host}. */
    public List<Node> inSameProcess(Node node) {
        return nodes().stream().filter(other -> host(other).equals(host(node))).toList();
    }

    /** Returns the nodes that have their own process. */
    public List<Node> hosts() {
        return nodes().stream().map(this::host).distinct().toList();
    }

    public List<Port> portsOf(Node node) {
        return Objects.requireNonNull(ports.get(node));
    }

    public boolean listens(Node node, Purpose purpose) {
        return portsOf(node).stream().anyMatch(port -> port.purpose() == purpose);
    }

    /**
     * Returns the ports of {@code to} that {@code from} connects to. Controllers never connect to brokers, because
     * brokers fetch the metadata log and send the heartbeats. Services open no connections. A combined node opens all
     * its connections as a broker, and also has a link to its own controller.
     */
    public List<Port> between(Node from, Node to) {
        boolean connects = from.role() != Node.Role.SERVICE
                && from.role().compareTo(to.role()) <= 0
                && from.equals(host(from))
                && (!from.equals(host(to)) || from.role() != to.role());
        return connects ? portsOf(to).stream().filter(Port::isForNodes).toList() : List.of();
    }

    /** Returns whether brokers connect to nodes with one of these roles. */
    public boolean hasLinksTo(Node.Role... roles) {
        return nodes().stream()
                .anyMatch(to -> List.of(roles).contains(to.role())
                        && !between(Node.broker(1), to).isEmpty());
    }
}
