package io.sunder.harness.proxy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards each connection to another address. If one side fails, both are reset. Thread-safe. */
public final class TcpRelay implements AutoCloseable {
    private final ServerSocket listener;
    private final Upstream upstream;
    private final Layer layer;
    private final Set<Runnable> open = ConcurrentHashMap.newKeySet();

    /** The destination of connections. */
    public interface Upstream {
        /** Opens the connection on which that of a client continues. */
        Socket connect(Socket client) throws IOException;
    }

    /** A protocol that the relay terminates, such as TLS. */
    public interface Layer {
        Socket over(Socket client) throws IOException;
    }

    /** Starts accepting, and forwards the bytes as they are. */
    public TcpRelay(ServerSocket listener, Upstream upstream) {
        this(listener, upstream, client -> client);
    }

    /** Starts accepting. */
    public TcpRelay(ServerSocket listener, Upstream upstream, Layer layer) {
        this.listener = listener;
        this.upstream = upstream;
        this.layer = layer;
        start(this::accept);
    }

    /** Opens a connection to an address. */
    public static Socket connect(InetSocketAddress address) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(address);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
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
        Socket server;
        try {
            server = upstream.connect(client);
        } catch (IOException refused) {
            reset(client);
            return;
        }
        Runnable reset = () -> {
            reset(client);
            reset(server);
        };
        open.add(reset);
        try (client;
                server) {
            try {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                Socket outer = layer.over(client);
                Thread requests = start(() -> forward(outer, server, reset));
                forward(server, outer, reset);
                requests.join();
            } catch (IOException | InterruptedException e) {
                reset.run();
            }
        } catch (IOException closed) {
            // Both sockets are closed anyway.
        } finally {
            open.remove(reset);
        }
    }

    private static void forward(Socket from, Socket to, Runnable reset) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            reset.run();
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
        try {
            listener.close();
        } catch (IOException e) {
            // It accepts no connection either way.
        }
        open.forEach(Runnable::run);
    }
}
