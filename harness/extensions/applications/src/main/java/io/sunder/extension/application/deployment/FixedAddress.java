package io.sunder.extension.application.deployment;

import io.sunder.harness.cluster.Routes;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.proxy.TcpRelay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * An address that the source code of a program names, such as {@code localhost:9092}. Each connection continues on a
 * link of the instance that opened it.
 */
final class FixedAddress implements AutoCloseable {
    private final List<TcpRelay> relays = new ArrayList<>();

    /**
     * Starts listening.
     *
     * @param destinations returns the addresses for a connection from a client's address, which take turns
     * @throws ClusterException if the host is not this machine, or the port is taken
     */
    FixedAddress(String address, Function<SocketAddress, List<InetSocketAddress>> destinations) {
        InetSocketAddress given = Routes.parse(address);
        if (given.isUnresolved() || !given.getAddress().isLoopbackAddress()) {
            throw new ClusterException("the application's address " + address
                    + " is not on this machine; add the line '127.0.0.1 " + given.getHostString() + "' to /etc/hosts");
        }
        TcpRelay.Upstream next = inTurn(destinations);
        ServerSocket listener = ClusterException.wrapIo(
                "cannot listen on the application's address " + address + ", which only one run at a time can use",
                () -> new ServerSocket(given.getPort(), 0, given.getAddress()));
        relays.add(new TcpRelay(listener, next));
        try {
            relays.add(new TcpRelay(new ServerSocket(given.getPort(), 0, InetAddress.getAllByName("::1")[0]), next));
        } catch (IOException noIpv6) {
            // Clients then resolve localhost to the other address.
        }
    }

    /** Connects to each of a client's destinations in turn. */
    static TcpRelay.Upstream inTurn(Function<SocketAddress, List<InetSocketAddress>> destinations) {
        AtomicInteger turn = new AtomicInteger();
        return client -> {
            List<InetSocketAddress> all = destinations.apply(client.getRemoteSocketAddress());
            return TcpRelay.connect(all.get(Math.floorMod(turn.getAndIncrement(), all.size())));
        };
    }

    @Override
    public void close() {
        relays.forEach(TcpRelay::close);
    }
}
