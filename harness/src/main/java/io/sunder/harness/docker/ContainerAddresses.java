package io.sunder.harness.docker;

import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.docker.RunNetwork.Subnet;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.harness.target.Topology;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.IntFunction;

/**
 * Where everything listens inside the run's network. Each node has an address, and so has the engine that carries its
 * outgoing links; there, target j is told by the port, which is the same as node j's own. So {@code broker-2:10002} is
 * the whole truth on every node, and each resolves the name to an engine of its own.
 */
final class ContainerAddresses extends Addresses {
    /** The network's gateway has the first. */
    private static final int FIRST_PLACE = 2;

    private final Subnet subnet;
    private final IntFunction<InetSocketAddress> outside;

    /**
     * Those of one cluster.
     *
     * @param subnet the run's network
     * @param outside where the harness's machine reaches a port of the clients' engine
     */
    ContainerAddresses(Subnet subnet, Topology topology, IntFunction<InetSocketAddress> outside) {
        super(topology);
        this.subnet = subnet;
        this.outside = outside;
        // Fails early if the network is too small.
        clientEngine();
    }

    @Override
    public InetAddress own(Node node) {
        return subnet.address(FIRST_PLACE + 2 * nodes().indexOf(topology().host(node)));
    }

    /** The engine that carries this node's outgoing links. */
    InetAddress engine(Node node) {
        return subnet.address(FIRST_PLACE + 2 * nodes().indexOf(node) + 1);
    }

    /** The engine that carries the clients' links. */
    InetAddress clientEngine() {
        return subnet.address(FIRST_PLACE + 2 * nodes().size());
    }

    @Override
    protected InetAddress entrance(Node from, Node to) {
        return engine(from);
    }

    @Override
    protected InetAddress clientEntrance(Node broker) {
        return clientEngine();
    }

    @Override
    protected int portInSlot(Node node, int slot) {
        if (slot <= Purpose.DIRECT.slot()) {
            return 10_000 * Math.max(1, slot) + node.id();
        }
        return 10_000 + 200 * slot + node.id();
    }

    @Override
    public InetSocketAddress fromHere(Node broker, Purpose purpose) {
        return outside.apply(port(broker, purpose));
    }
}
