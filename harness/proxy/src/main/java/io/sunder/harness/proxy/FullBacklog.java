package io.sunder.harness.proxy;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;

/**
 * A listening socket that never accepts, and whose backlog is full. Linux drops every SYN for it, as a partition would.
 * Unlike a firewall rule, this needs no privileges.
 */
final class FullBacklog implements Closeable {
    private static final int BACKLOG = 1;
    private static final int FILL_TIMEOUT_MS = 200;

    private final ServerSocketChannel channel;

    private FullBacklog(ServerSocketChannel channel) {
        this.channel = channel;
    }

    /** Binds a free address. A listener with {@code SO_REUSEPORT} can take it over, so that no attempt is refused. */
    static FullBacklog open(InetSocketAddress address) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .setOption(StandardSocketOptions.SO_REUSEPORT, true)
                    .bind(address, BACKLOG);
            InetAddress host =
                    address.getAddress().isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address.getAddress();
            // Linux queues one connection more than the backlog, and keeps it there after it is reset.
            for (int i = 0; i <= BACKLOG; i++) {
                try (Socket filler = new Socket(java.net.Proxy.NO_PROXY)) {
                    filler.setSoLinger(true, 0);
                    filler.connect(new InetSocketAddress(host, address.getPort()), FILL_TIMEOUT_MS);
                } catch (SocketTimeoutException full) {
                    // A client has taken the place.
                }
            }
            return new FullBacklog(channel);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
