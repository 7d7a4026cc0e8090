package io.sunder.harness.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.commons.io.IOUtils;

/** Forwards each connection to another address. If one side fails, both are reset. Thread-safe. */
public final class TcpRelay implements AutoCloseable {
    private final ServerSocket listener;
    private final Function<Socket, InetSocketAddress> upstream;
    private final Layer layer;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();

    /** A protocol that the relay terminates, such as TLS. */
    public interface Layer {
        Socket over(Socket client) throws IOException;
    }

    /** Starts accepting. {@code upstream} returns the destination of a client's connection. */
    public TcpRelay(ServerSocket listener, Function<Socket, InetSocketAddress> upstream, Layer layer) {
        this.listener = listener;
        this.upstream = upstream;
        this.layer = layer;
        start(this::accept);
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                start(() -> serve(client));
            }
        } catch (IOException closed) {
            close();
        }
    }

    private void serve(Socket client) {
        Socket server = new Socket();
        Closeable reset = () -> {
            reset(client);
            reset(server);
        };
        open.add(reset);
        try (client;
                server) {
            try {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                server.connect(upstream.apply(client));
                Socket outer = layer.over(client);
                Thread requests = start(() -> forward(outer, server, reset));
                forward(server, outer, reset);
                requests.join();
            } catch (IOException | InterruptedException e) {
                reset.close();
            }
        } catch (IOException closed) {
            // Both sockets are closed anyway.
        } finally {
            open.remove(reset);
        }
    }

    private static void forward(Socket from, Socket to, Closeable reset) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            IOUtils.closeQuietly(reset);
        }
    }

    private static void reset(Socket socket) {
        try (socket) {
            socket.setSoLinger(true, 0);
        } catch (IOException closed) {
            // The other direction has already closed it.
        }
    }

    private static Thread start(Runnable work) {
        Thread thread = new Thread(work, "sunder-relay");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    @Override
    public void close() {
        IOUtils.closeQuietly(listener);
        open.forEach(IOUtils::closeQuietly);
    }
}
