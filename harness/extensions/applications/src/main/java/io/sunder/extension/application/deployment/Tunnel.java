package io.sunder.extension.application.deployment;

import io.sunder.harness.proxy.TcpRelay;
import io.sunder.harness.proxy.TunnelMain;
import io.sunder.harness.proxy.TunnelMain.Request;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The harness's end of a {@link TunnelMain}. Testcontainers' {@code exposeHostPorts} is similar, but needs another
 * image, shares its ports among all containers of the JVM, and does not offer them on a container's loopback interface.
 */
record Tunnel(InetSocketAddress entrance, String token) {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    /** Returns whether a port inside accepts a connection. */
    boolean reaches(int port) {
        try {
            open(new Socket(), Request.CONNECT, port).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Forwards the connections to one of the addresses inside, given by its index. */
    TcpRelay forward(int index, TcpRelay.Upstream upstream) throws IOException {
        return new TcpRelay(
                new Listener() {
                    @Override
                    public Socket accept() throws IOException {
                        return await(Request.ACCEPT, index);
                    }
                },
                upstream);
    }

    /**
     * Offers a port inside at an address of this machine. Until a program listens on the port, the address refuses
     * connections, which a published port would not. Readiness checks and the outcomes of sends depend on that.
     */
    TcpRelay publish(int port, InetSocketAddress address) throws IOException {
        Listener listener = new Listener() {
            @Override
            public Socket accept() throws IOException {
                if (!isBound()) {
                    await(Request.AWAIT, port).close();
                    bind(address);
                }
                return super.accept();
            }
        };
        return new TcpRelay(listener, client -> open(new Socket(), Request.CONNECT, port));
    }

    private Socket open(Socket socket, Request request, int number) throws IOException {
        try {
            socket.connect(entrance);
            DataOutputStream header = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            header.writeUTF(token);
            header.writeUTF(request.name());
            header.writeInt(number);
            header.flush();
            if (socket.getInputStream().read() < 0) {
                throw new EOFException("the tunnel has refused the connection");
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** A server socket that can wait for the other end, until it is closed. */
    private class Listener extends ServerSocket {
        private volatile Socket pending = new Socket();

        Listener() throws IOException {}

        /** Repeats a request that fails, because a proxy may close an idle connection. */
        Socket await(Request request, int number) throws IOException {
            for (pending = new Socket(); !isClosed(); pending = new Socket()) {
                try {
                    return open(pending, request, number);
                } catch (IOException e) {
                    LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
                }
            }
            throw new SocketException("the listener is closed");
        }

        @Override
        public void close() throws IOException {
            super.close();
            pending.close();
        }
    }
}
