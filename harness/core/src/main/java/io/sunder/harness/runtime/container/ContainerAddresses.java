package io.sunder.harness.runtime.container;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.Addresses;
import io.sunder.harness.runtime.container.RunNetwork.Subnet;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.IntFunction;

/**
 * The addresses inside a run's Docker network. Each node has an address, and so has the engine for its outgoing links.
 * On an engine, the port selects the destination and equals the destination's own port. Every node can thus use
 * {@code broker-2:10002}, and resolves that name to its own engine.
 */
final class ContainerAddresses extends Addresses {
    /** The first host address is the gateway's. */
    private static final int FIRST_INDEX = 2;

    private final Subnet subnet;
    private final IntFunction<InetSocketAddress> hostAddressOfPort;

    /** Takes a function that maps a port of the client engine to the address at which the harness reaches it. */
    ContainerAddresses(Subnet subnet, Topology topology, IntFunction<InetSocketAddress> hostAddressOfPort) {
        super(topology);
        this.subnet = subnet;
        this.hostAddressOfPort = hostAddressOfPort;
        // Fail early if the network is too small.
        toxiproxy();
    }

    @Override
    public InetAddress bindAddress(Node node) {
        return subnet.address(FIRST_INDEX + 2 * nodes().indexOf(topology().host(node)));
    }

    /** Returns the address of the engine for a node's outgoing links. */
    InetAddress engine(Node node) {
        return subnet.address(FIRST_INDEX + 2 * nodes().indexOf(node) + 1);
    }

    /** Returns the address of the engine for the client links. */
    InetAddress clientEngine() {
        return subnet.address(FIRST_INDEX + 2 * nodes().size());
    }

    /** Returns the address of the real Toxiproxy, which only the engines connect to. */
    InetAddress toxiproxy() {
        return subnet.address(FIRST_INDEX + 2 * nodes().size() + 1);
    }

    @Override
    protected InetAddress linkAddress(Node from, Node to) {
        return engine(from);
    }

    @Override
    protected InetAddress clientLinkAddress(Node broker) {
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
    public InetSocketAddress addressFromHarness(Node broker, Purpose purpose) {
        return hostAddressOfPort.apply(port(broker, purpose));
    }
}
