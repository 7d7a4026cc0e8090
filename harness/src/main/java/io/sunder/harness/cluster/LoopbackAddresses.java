package io.sunder.harness.cluster;

import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodePlace.Purpose;
import io.sunder.harness.target.Topology;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * The addresses of a cluster of local processes, all of them on loopback and none shared with another cluster.
 *
 * <p>With N the cluster's number, node j listens on {@code 127.N.j.j} and the link from i to j on {@code 127.N.i.j}, so
 * the third octet of a listener's address tells who may connect there. Clients count as node 200. Four ports in a row serve
 * Kafka's purposes, those after them the further ones of a target file, the same on each address.
 */
public final class LoopbackAddresses extends Addresses {
    private static final int CLIENT_OCTET = 200;
    private static final int PORTS = 4;

    private final int number;
    private final int firstPort;

    /**
     * Those of one cluster.
     *
     * @param number N, 2..250, unique on this machine
     * @param firstPort above the privileged ports and below the range from which the kernel takes ports for outgoing
     *     connections
     */
    public LoopbackAddresses(int number, int firstPort, Topology topology) {
        super(topology);
        if (number < 2 || number > 250) {
            throw new IllegalArgumentException("a cluster's number lies between 2 and 250, not " + number);
        }
        if (firstPort < 1024 || firstPort + PORTS > 32768) {
            throw new IllegalArgumentException("the first port must lie between 1024 and 32764, not be " + firstPort);
        }
        this.number = number;
        this.firstPort = firstPort;
    }

    int number() {
        return number;
    }

    int firstPort() {
        return firstPort;
    }

    /** The ports for a person: {@code 9092-9095}. */
    static String portsFrom(int firstPort) {
        return firstPort + "-" + (firstPort + PORTS - 1);
    }

    @Override
    public InetAddress own(Node node) {
        return address(number, node.id(), node.id());
    }

    @Override
    protected InetAddress entrance(Node from, Node to) {
        return address(number, from.id(), to.id());
    }

    @Override
    protected InetAddress clientEntrance(Node broker) {
        return address(number, CLIENT_OCTET, broker.id());
    }

    @Override
    protected int portInSlot(Node node, int slot) {
        return firstPort + slot;
    }

    @Override
    public InetSocketAddress fromHere(Node broker, Purpose purpose) {
        return purpose == Purpose.CLIENT
                ? new InetSocketAddress(clientEntrance(broker), port(broker, purpose))
                : observed(broker);
    }

    /** Everything that nodes and links will listen on. */
    List<InetSocketAddress> all() {
        List<InetSocketAddress> addresses = new ArrayList<>();
        links().forEach(link -> addresses.add(link.listen()));
        nodes().forEach(node ->
                listeners(node).forEach(listener -> addresses.add(new InetSocketAddress(own(node), listener.port()))));
        return addresses;
    }

    /** An address that nothing of the cluster uses; listening there marks the number and the ports as taken. */
    InetSocketAddress marker() {
        return new InetSocketAddress(address(number, 255, 1), firstPort);
    }

    static InetAddress address(int second, int third, int fourth) {
        try {
            return InetAddress.getByAddress(new byte[] {127, (byte) second, (byte) third, (byte) fourth});
        } catch (UnknownHostException e) {
            throw new IllegalStateException("four bytes are always an address", e);
        }
    }
}
