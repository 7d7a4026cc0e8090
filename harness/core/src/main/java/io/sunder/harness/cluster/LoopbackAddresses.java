package io.sunder.harness.cluster;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.Topology;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * The loopback addresses of a cluster of local processes. No address is shared with another cluster.
 *
 * <p>In cluster number N, node j listens on {@code 127.N.j.j} and the link from i to j on {@code 127.N.i.j}, so the
 * third octet identifies the source. Clients count as node 200. Every address uses the same ports: four consecutive
 * ones for Kafka's listeners, followed by any additional ports of a target file.
 */
public final class LoopbackAddresses extends Addresses {
    private static final int CLIENT_OCTET = 200;
    private static final int PORTS = 4;

    private final int number;
    private final int firstPort;

    /**
     * Creates the addresses of one cluster.
     *
     * @param number N, 2..250, unique on this machine
     * @param firstPort above the privileged ports and below the kernel's ephemeral port range
     */
    public LoopbackAddresses(int number, int firstPort, Topology topology) {
        super(topology);
        if (number < 2 || number > 250) {
            throw new IllegalArgumentException("a cluster number must be between 2 and 250, not " + number);
        }
        if (firstPort < 1024 || firstPort + PORTS > 32768) {
            throw new IllegalArgumentException("the first port must be between 1024 and 32764, not " + firstPort);
        }
        this.number = number;
        this.firstPort = firstPort;
    }

    public int number() {
        return number;
    }

    /** Formats the port range for messages, such as {@code 9092-9095}. */
    public static String portsFrom(int firstPort) {
        return firstPort + "-" + (firstPort + PORTS - 1);
    }

    @Override
    public InetAddress bindAddress(Node node) {
        // The listeners of a combined node share one address.
        int id = topology().combined() ? topology().host(node).id() : node.id();
        return address(number, id, id);
    }

    @Override
    protected InetAddress linkAddress(Node from, Node to) {
        return address(number, from.id(), to.id());
    }

    @Override
    protected InetAddress clientLinkAddress(Node broker) {
        return address(number, CLIENT_OCTET, broker.id());
    }

    @Override
    protected int portInSlot(Node node, int slot) {
        return firstPort + slot;
    }

    @Override
    public InetSocketAddress addressFromHarness(Node broker, Purpose purpose) {
        return purpose == Purpose.CLIENT
                ? new InetSocketAddress(clientLinkAddress(broker), port(broker, purpose))
                : observerAddress(broker);
    }

    /** Returns every address that the nodes and links will bind. */
    public List<InetSocketAddress> all() {
        List<InetSocketAddress> addresses = new ArrayList<>();
        links().forEach(link -> addresses.add(link.listen()));
        nodes().forEach(node -> addresses.addAll(boundBy(node)));
        return addresses;
    }

    /** Returns the addresses of a node's listeners. */
    public List<InetSocketAddress> boundBy(Node node) {
        return listeners(node).stream()
                .map(listener -> new InetSocketAddress(bindAddress(node), listener.port()))
                .toList();
    }

    /** Returns an otherwise unused address. Binding it marks the number and the ports as in use. */
    public InetSocketAddress marker() {
        return new InetSocketAddress(address(number, 255, 1), firstPort);
    }

    public static InetAddress address(int second, int third, int fourth) {
        return fromBytes(new byte[] {127, (byte) second, (byte) third, (byte) fourth});
    }
}
