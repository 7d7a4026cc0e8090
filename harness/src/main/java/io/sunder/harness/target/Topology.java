package io.sunder.harness.target;

import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.harness.yaml.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes of a cluster and their ports, before any has an address.
 *
 * @param ports by node; brokers, then controllers, then services
 * @param oneProcess whether the process of broker 1 is all brokers
 */
public record Topology(Map<Node, List<Port>> ports, boolean oneProcess) {
    /**
     * One port of a node.
     *
     * @param slot tells it from the node's others. The first port of each purpose has the purpose's own
     * @param fixed its number, if the program can't be told another
     */
    public record Port(String name, Purpose purpose, int slot, OptionalInt fixed) {
        /** The first one for a purpose. */
        public static Port of(Purpose purpose) {
            return new Port(YamlValue.word(purpose), purpose, purpose.slot(), OptionalInt.empty());
        }

        /** Whether other nodes connect to it. */
        public boolean isForNodes() {
            return purpose == Purpose.INTERNAL || purpose == Purpose.CONTROLLER;
        }
    }

    /** Brokers and controllers, in id order. */
    public static List<Node> members(int brokers, int controllers) {
        return Stream.concat(
                        IntStream.rangeClosed(1, brokers).mapToObj(Node::broker),
                        IntStream.range(0, controllers).mapToObj(n -> Node.controller(Node.FIRST_CONTROLLER + n)))
                .toList();
    }

    /** These nodes, with the listeners that Kafka gets. */
    public static Topology ofKafka(List<Node> nodes) {
        Map<Node, List<Port>> ports = new LinkedHashMap<>();
        for (Node node : nodes) {
            ports.put(
                    node,
                    node.isBroker()
                            ? Stream.of(Purpose.INTERNAL, Purpose.CLIENT, Purpose.DIRECT)
                                    .map(Port::of)
                                    .toList()
                            : List.of(Port.of(Purpose.CONTROLLER)));
        }
        return new Topology(ports, false);
    }

    public List<Node> nodes() {
        return List.copyOf(ports.keySet());
    }

    /** The node whose process this one runs in. */
    public Node host(Node node) {
        return oneProcess && node.isBroker() ? Node.broker(1) : node;
    }

    /** The nodes that have a process. */
    public List<Node> hosts() {
        return nodes().stream().map(this::host).distinct().toList();
    }

    public boolean listens(Node node, Purpose purpose) {
        return ports.get(node).stream().anyMatch(port -> port.purpose() == purpose);
    }

    /**
     * The ports of one node that another connects to. Controllers never open connections to brokers: brokers fetch the metadata
     * log, and they send the heartbeats. Services open none at all.
     */
    public List<Port> between(Node from, Node to) {
        boolean connects = from.role() != Node.Role.SERVICE
                && from.role().compareTo(to.role()) <= 0
                && from.equals(host(from))
                && !from.equals(host(to));
        return connects ? ports.get(to).stream().filter(Port::isForNodes).toList() : List.of();
    }

    /** Whether brokers connect to nodes in one of these roles. */
    public boolean hasLinksTo(Node.Role... roles) {
        return nodes().stream()
                .anyMatch(to -> List.of(roles).contains(to.role())
                        && !between(Node.broker(1), to).isEmpty());
    }
}
