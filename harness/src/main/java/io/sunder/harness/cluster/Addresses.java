package io.sunder.harness.cluster;

import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace;
import io.sunder.harness.target.NodePlace.ControllerAddress;
import io.sunder.harness.target.NodePlace.NodeListener;
import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.harness.target.NodeRecipe;
import io.sunder.harness.target.Topology;
import io.sunder.harness.target.Topology.Port;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where everything of one cluster listens. Every node knows the others by name, and on each node such a name leads to
 * the entrance of the link from that node to the other; so the same {@code broker-2:PORT} goes through another link on
 * every node. Only where addresses come from differs between processes and containers.
 */
public abstract class Addresses {
    /** The {@code from} of the links that clients use. */
    public static final String CLIENT = "client";

    private final Topology topology;
    private final List<Node> nodes;

    /** Those of a cluster with these members. */
    protected Addresses(Topology topology) {
        this.topology = topology;
        this.nodes = topology.nodes();
    }

    public final Topology topology() {
        return topology;
    }

    /** The address that only this node binds. */
    public abstract InetAddress own(Node node);

    /** Where a node finds the links to others; the port says to whom, if the address doesn't. */
    protected abstract InetAddress entrance(Node from, Node to);

    /** Where clients' links to this broker begin. */
    protected abstract InetAddress clientEntrance(Node broker);

    /** On which a node listens for those; its link listens on the same one. */
    public final int port(Node node, Purpose purpose) {
        return port(node, Port.of(purpose));
    }

    private int port(Node node, Port port) {
        return port.fixed().orElseGet(() -> portInSlot(node, port.slot()));
    }

    protected abstract int portInSlot(Node node, int slot);

    /** Where observers reach a broker within its network; one without a port for them is asked on that for clients. */
    public final InetSocketAddress observed(Node broker) {
        return new InetSocketAddress(
                own(broker), port(broker, topology.listens(broker, Purpose.DIRECT) ? Purpose.DIRECT : Purpose.CLIENT));
    }

    /** Where the harness's machine reaches a broker's listener for clients, through its link, or for observers, past the mesh. */
    public abstract InetSocketAddress fromHere(Node broker, Purpose purpose);

    public final List<Node> nodes() {
        return nodes;
    }

    public final List<Node> brokers() {
        return nodes.stream().filter(Node::isBroker).toList();
    }

    /** Every directed link: node to broker or controller, in id order, then client to broker. */
    public final List<LinkEndpoint> links() {
        List<LinkEndpoint> links = new ArrayList<>();
        for (Node from : nodes) {
            for (Node to : nodes) {
                topology.between(from, to)
                        .forEach(port -> links.add(link(Integer.toString(from.id()), entrance(from, to), to, port)));
            }
        }
        for (Node broker : brokers()) {
            links.add(link(CLIENT, clientEntrance(broker), broker, Port.of(Purpose.CLIENT)));
        }
        return links;
    }

    private LinkEndpoint link(String from, InetAddress entrance, Node to, Port which) {
        int port = port(to, which);
        return new LinkEndpoint(
                new LinkId(from, to.id() + (which.slot() == which.purpose().slot() ? "" : "." + which.name())),
                new InetSocketAddress(entrance, port),
                new InetSocketAddress(own(to), port));
    }

    /** What this node's resolver is told: itself, and every other node as the link that leads there. */
    public final Map<String, String> hosts(Node self) {
        Map<String, String> hosts = new LinkedHashMap<>();
        for (Node node : nodes) {
            InetAddress address = topology.host(node).equals(self) ? own(node) : entrance(self, node);
            hosts.put(node.name(), address.getHostAddress());
        }
        return hosts;
    }

    /** What a node is configured by. */
    public final NodePlace place(Node node, String data) {
        List<ControllerAddress> controllers = nodes.stream()
                .filter(each -> each.role() == Node.Role.CONTROLLER)
                .map(each -> new ControllerAddress(each, port(each, Purpose.CONTROLLER)))
                .toList();
        return new NodePlace(
                node,
                data,
                own(node).getHostAddress(),
                listeners(node),
                controllers,
                brokers().size());
    }

    /** How a node of a target file is started; empty for other targets. */
    public final Optional<NodeRecipe> recipe(Node node, ClusterSpec spec, String data, String cluster) {
        return spec.target()
                .file()
                .map(file -> file.recipe(
                        place(node, data),
                        nodes.stream().map(each -> place(each, data)).toList(),
                        spec.propertiesOf(node),
                        cluster));
    }

    final List<NodeListener> listeners(Node node) {
        return topology.ports().get(node).stream()
                .map(port -> new NodeListener(
                        port.purpose(),
                        port(node, port),
                        switch (port.purpose()) {
                            case CLIENT, DIRECT -> text(fromHere(node, port.purpose()));
                            case INTERNAL, CONTROLLER, OWN -> node.name() + ":" + port(node, port);
                        }))
                .toList();
    }

    static String text(InetSocketAddress address) {
        return address.getHostString() + ":" + address.getPort();
    }
}
