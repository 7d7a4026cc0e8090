package io.sunder.harness.proxy.flow;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The route of a proxy's connections through a real Toxiproxy, whose upstream is a second listener of this engine.
 *
 * <p>Nothing in an accepted connection tells which outgoing one it continues, and toxics would act on a greeting.
 * Connections are therefore opened one at a time. Thread-safe.
 */
public final class Detour implements Closeable {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final InetSocketAddress toxiproxy;
    private final ServerSocketChannel listener;
    private final ExecutorService dialer =
            Executors.newSingleThreadExecutor(new DefaultThreadFactory("sunder-links-detour", true));

    /**
     * The two ends of one connection through Toxiproxy: the one that stands for the client, and that for the server.
     */
    record Ends(SocketChannel clientSide, SocketChannel serverSide) {}

    public Detour(InetSocketAddress toxiproxy, InetSocketAddress listen) throws IOException {
        this.toxiproxy = toxiproxy;
        this.listener = ServerSocketChannel.open();
        try {
            listener.bind(listen).configureBlocking(false);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns the address that Toxiproxy must have as its upstream. */
    public HostPort address() {
        return HostPort.of((InetSocketAddress) listener.socket().getLocalSocketAddress());
    }

    /** Opens a connection. The result is empty if Toxiproxy refuses or closes it. */
    CompletableFuture<Optional<Ends>> open() {
        return CompletableFuture.supplyAsync(this::dial, dialer);
    }

    private Optional<Ends> dial() {
        try {
            // Toxiproxy may have continued a connection after it had been given up.
            for (SocketChannel stale = listener.accept(); stale != null; stale = listener.accept()) {
                stale.close();
            }
            SocketChannel outgoing = SocketChannel.open();
            SocketChannel incoming = null;
            try (Selector selector = Selector.open()) {
                outgoing.socket().connect(toxiproxy, TIMEOUT_MILLIS);
                outgoing.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                listener.register(selector, SelectionKey.OP_ACCEPT);
                selector.select(TIMEOUT_MILLIS);
                incoming = listener.accept();
            } finally {
                if (incoming == null) {
                    outgoing.close();
                }
            }
            return Optional.ofNullable(incoming).map(accepted -> new Ends(outgoing, accepted));
        } catch (IOException refused) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        dialer.shutdown();
        listener.close();
    }
}
