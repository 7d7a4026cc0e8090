package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.proxy.TcpRelay;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * Terminates TLS in front of the link of an application's instance, as a load balancer would. Sunder can follow an
 * application only by its requests. A reset or a refusal on one side becomes a reset on the other.
 */
public final class TlsGateway implements AutoCloseable {
    /** The address of all gateways. */
    static final String HOST = "127.0.0.1";

    private final ServerSocket listener;
    private final TcpRelay relay;

    /** Starts to listen on a free port, or throws a {@link ClusterException}. */
    public TlsGateway(ServerCertificate certificate, InetSocketAddress upstream) {

        this.listener = ClusterException.wrapIo(
                "cannot listen for TLS on " + HOST, () -> new ServerSocket(0, 0, InetAddress.getByName(HOST)));
        this.relay = new TcpRelay(
                listener,
                client -> TcpRelay.connect(upstream),
                client -> certificate.context().getSocketFactory().createSocket(client, null, true));
    }

    /** Returns {@code host:port}. */
    public String address() {
        return HOST + ":" + listener.getLocalPort();
    }

    @Override
    public void close() {
        relay.close();
    }
}
