package io.sunder.simulator.net;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.kernel.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Implements a {@link Socket} or a server socket on a simulated channel, for code such as {@link HttpURLConnection}.
 */
final class BlockingSocket extends SocketImpl {
    private static final Map<Integer, SocketOption<?>> OPTIONS = Map.of(
            SO_SNDBUF, StandardSocketOptions.SO_SNDBUF,
            SO_RCVBUF, StandardSocketOptions.SO_RCVBUF,
            SO_KEEPALIVE, StandardSocketOptions.SO_KEEPALIVE,
            SO_REUSEADDR, StandardSocketOptions.SO_REUSEADDR,
            SO_LINGER, StandardSocketOptions.SO_LINGER,
            TCP_NODELAY, StandardSocketOptions.TCP_NODELAY);

    private @Nullable SimulatedSocketChannel channel;
    private @Nullable SimulatedServerChannel server;
    private int readTimeoutMillis;

    BlockingSocket() {}

    BlockingSocket(SimulatedSocketChannel channel) {
        this.channel = channel;
    }

    /** Converts a timeout of the socket API, in which zero means none. */
    static long timeoutNanos(int millis) {
        return millis == 0 ? Fiber.NO_TIMEOUT : TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private SimulatedSocketChannel channel() {
        return Objects.requireNonNull(channel);
    }

    @Override
    protected void create(boolean stream) throws IOException {
        if (channel == null) {
            channel = (SimulatedSocketChannel) SocketChannel.open();
        }
    }

    @Override
    protected void connect(String host, int remotePort) throws IOException {
        connect(new InetSocketAddress(host, remotePort), 0);
    }

    @Override
    protected void connect(InetAddress host, int remotePort) throws IOException {
        connect(new InetSocketAddress(host, remotePort), 0);
    }

    @Override
    protected void connect(SocketAddress remote, int timeoutMillis) throws IOException {
        InetSocketAddress destination = (InetSocketAddress) remote;
        if (destination.isUnresolved()) {
            throw new UnknownHostException(destination.getHostString());
        }
        channel().connect(destination, timeoutNanos(timeoutMillis));
        address = destination.getAddress();
        port = destination.getPort();
        localport = channel().socket().getLocalPort();
    }

    @Override
    protected void bind(InetAddress host, int localPort) throws IOException {
        localport =
                channel().bind(new InetSocketAddress(host, localPort)).socket().getLocalPort();
    }

    @Override
    protected void listen(int backlog) throws IOException {
        server = (SimulatedServerChannel) ServerSocketChannel.open();
        server.bind(channel().getLocalAddress(), backlog);
        address = channel().socket().getLocalAddress();
    }

    @Override
    protected void accept(SocketImpl connection) throws IOException {
        BlockingSocket accepted = (BlockingSocket) connection;
        accepted.channel = Objects.requireNonNull(server).accept(timeoutNanos(readTimeoutMillis));
        if (accepted.channel == null) {
            throw new SocketTimeoutException("Accept timed out");
        }
        accepted.address = accepted.channel.socket().getInetAddress();
        accepted.port = accepted.channel.socket().getPort();
        accepted.localport = localport;
    }

    @Override
    protected InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return channel().read(ByteBuffer.wrap(bytes, offset, length), timeoutNanos(readTimeoutMillis));
            }

            @Override
            public int available() {
                return channel().availableBytes();
            }
        };
    }

    @Override
    protected OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                channel().write(ByteBuffer.wrap(bytes, offset, length));
            }
        };
    }

    @Override
    protected int available() {
        return channel().availableBytes();
    }

    @Override
    protected void shutdownInput() throws IOException {
        channel().shutdownInput();
    }

    @Override
    protected void shutdownOutput() throws IOException {
        channel().shutdownOutput();
    }

    @Override
    protected void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
        if (server != null) {
            server.close();
        }
    }

    @Override
    protected void sendUrgentData(int data) {
        throw Simulation.current().unsupported("urgent data");
    }

    @Override
    public void setOption(int id, Object value) throws SocketException {
        if (id == SO_TIMEOUT) {
            readTimeoutMillis = (Integer) value;
        } else {
            set(option(id), id == SO_LINGER && value instanceof Boolean ? -1 : value);
        }
    }

    private <T> void set(SocketOption<T> option, Object value) {
        channel().setOption(option, option.type().cast(value));
    }

    @Override
    public Object getOption(int id) throws SocketException {
        return switch (id) {
            case SO_TIMEOUT -> readTimeoutMillis;
            case SO_BINDADDR -> channel().socket().getLocalAddress();
            default -> channel().getOption(option(id));
        };
    }

    private static SocketOption<?> option(int id) throws SocketException {
        return Optional.ofNullable(OPTIONS.get(id)).orElseThrow(() -> new SocketException("unsupported option " + id));
    }
}
