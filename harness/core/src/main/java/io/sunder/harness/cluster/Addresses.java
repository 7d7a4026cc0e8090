package io.sunder.harness.cluster;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout;
import io.sunder.harness.broker.NodeLayout.ControllerAddress;
import io.sunder.harness.broker.NodeLayout.NodeListener;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.broker.Topology.Port;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The listen addresses of a cluster's nodes and links. Nodes address each other by host name, and each node resolves a
 * peer's name to its own link to that peer. The same {@code broker-2:PORT} therefore uses a different link on every
 * node. Subclasses allocate the addresses for processes or containers.
 */
public abstract class Addresses {
    /** The {@code from} of the links that clients use. */
    public static final String CLIENT = "client";

    private final Topology topology;
    private final List<Node> nodes;

    protected Addresses(Topology topology) {
        this.topology = topology;
        this.nodes = topology.nodes();
    }

    public final Topology topology() {
        return topology;
    }

    /** Returns the address that only this node binds. */
    public abstract InetAddress bindAddress(Node node);

    /** Returns the address of the link from one node to another. Links that share an address differ in their port. */
    protected abstract InetAddress linkAddress(Node from, Node to);

    /** Returns the address of the clients' link to a broker. */
    protected abstract InetAddress clientLinkAddress(Node broker);

    /** Returns the port of a node's listener. Links to that listener use the same port number. */
    public final int port(Node node, Purpose purpose) {
        return port(node, Port.of(purpose));
    }

    private int port(Node node, Port port) {
        return port.fixed().orElseGet(() -> portInSlot(node, port.slot()));
    }

    protected abstract int portInSlot(Node node, int slot);

    /**
     * Returns the listener that the observer uses, inside the node's network: a broker's direct listener, or its client
     * listener if it has none, or a controller's only listener.
     */
    public final InetSocketAddress observerAddress(Node node) {
        Purpose shared = node.role() == Node.Role.CONTROLLER ? Purpose.CONTROLLER : Purpose.CLIENT;
        return new InetSocketAddress(
                bindAddress(node), port(node, topology.listens(node, Purpose.DIRECT) ? Purpose.DIRECT : shared));
    }

    /** Returns the address at which the harness reaches a broker's client link, or a node's observer listener. */
    public abstract InetSocketAddress addressFromHarness(Node broker, Purpose purpose);

    public final List<Node> nodes() {
        return nodes;
    }

    public final List<Node> brokers() {
        return nodes.stream().filter(Node::isBroker).toList();
    }

    public final List<Node> controllers() {
        return nodes.stream()
                .filter(node -> node.role() == Node.Role.CONTROLLER)
                .toList();
    }

    /** Returns every directed link: those between nodes in id order, then those from clients to brokers. */
    public final List<LinkEndpoint> links() {
        List<LinkEndpoint> links = new ArrayList<>();
        for (Node from : nodes) {
            for (Node to : nodes) {
                topology.between(from, to)
                        .forEach(port -> links.add(link(Integer.toString(from.id()), linkAddress(from, to), to, port)));
            }
        }
        for (Node broker : brokers()) {
            links.add(link(CLIENT, clientLinkAddress(broker), broker, Port.of(Purpose.CLIENT)));
        }
        return links;
    }

    private LinkEndpoint link(String from, InetAddress linkAddress, Node to, Port targetPort) {
        int port = port(to, targetPort);
        String suffix = targetPort.slot() == targetPort.purpose().slot() ? "" : "." + targetPort.name();
        return new LinkEndpoint(
                new LinkId(from, to.id() + suffix),
                new InetSocketAddress(linkAddress, port),
                new InetSocketAddress(bindAddress(to), port));
    }

    /** Returns a node's hosts table: its own name maps to itself, and every other name to the link to that node. */
    public final Map<String, String> hosts(Node self) {
        Map<String, String> hosts = new LinkedHashMap<>();
        for (Node node : nodes) {
            boolean local = topology.host(node).equals(self)
                    && topology.between(self, node).isEmpty();
            InetAddress address = local ? bindAddress(node) : linkAddress(self, node);
            hosts.put(node.name(), address.getHostAddress());
        }
        return hosts;
    }

    /** Returns the addresses and paths needed to configure a node. */
    public final NodeLayout layout(Node node, String data) {
        List<ControllerAddress> controllers = controllers().stream()
                .map(each -> new ControllerAddress(
                        each,
                        port(each, Purpose.CONTROLLER),
                        topology.host(each).id()))
                .toList();
        return new NodeLayout(
                node,
                data,
                bindAddress(node).getHostAddress(),
                topology.combined()
                        ? topology.inSameProcess(node).stream()
                                .flatMap(each -> listeners(each).stream())
                                .toList()
                        : listeners(node),
                controllers,
                brokers().size());
    }

    /** Returns the launch recipe of a node if the target is a target file. */
    public final Optional<NodeRecipe> recipe(Node node, ClusterSpec spec, String data, String cluster) {
        return spec.target()
                .file()
                .map(file -> file.recipe(
                        layout(node, data),
                        nodes.stream().map(each -> layout(each, data)).toList(),
                        spec.propertiesOf(node),
                        cluster));
    }

    final List<NodeListener> listeners(Node node) {
        return topology.portsOf(node).stream()
                .map(port -> new NodeListener(
                        port.purpose(),
                        port(node, port),
                        switch (port.purpose()) {
                            case CLIENT, DIRECT -> format(addressFromHarness(node, port.purpose()));
                            case INTERNAL, CONTROLLER, OWN -> node.name() + ":" + port(node, port);
                        }))
                .toList();
    }

    /** Converts 4 or 16 bytes in network byte order to an address. An IPv4-mapped address is converted to IPv4. */
    public static InetAddress fromBytes(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("an address cannot have " + bytes.length + " bytes", e);
        }
    }

    public static String format(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }
}
