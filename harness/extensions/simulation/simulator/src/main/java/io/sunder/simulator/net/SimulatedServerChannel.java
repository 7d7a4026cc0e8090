package io.sunder.simulator.net;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.kernel.SimulatedProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A listening socket. Of several on one address, with {@code SO_REUSEPORT}, the last one gets all connections. */
final class SimulatedServerChannel extends ServerSocketChannel implements ChannelReadiness.Source {
    private static final int DEFAULT_BACKLOG = 50;

    private final SimulatedProcess process;
    private final SimulatedNetwork network;
    private final Queue<SimulatedSocketChannel> backlog = new ArrayDeque<>();
    private final ChannelReadiness readiness =
            new ChannelReadiness(() -> backlog.isEmpty() ? 0 : SelectionKey.OP_ACCEPT);
    private final SocketSettings settings = new SocketSettings();
    private @Nullable InetSocketAddress address;
    private int maxBacklog;

    SimulatedServerChannel(SelectorProvider provider, SimulatedProcess process) {
        super(provider);
        this.process = process;
        this.network = SimulatedNetwork.of(process.simulation());
    }

    SimulatedProcess process() {
        return process;
    }

    @Override
    public ChannelReadiness readiness() {
        return readiness;
    }

    /** Returns whether a SYN is dropped. Like Linux, the socket queues one connection more than its backlog. */
    boolean isFull() {
        return backlog.size() > maxBacklog;
    }

    private boolean sharesPort() {
        return settings.get(StandardSocketOptions.SO_REUSEPORT);
    }

    void offer(SimulatedSocketChannel connection) {
        backlog.add(connection);
        readiness.changed();
    }

    @Override
    public ServerSocketChannel bind(@Nullable SocketAddress local, int backlogSize) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (address != null) {
            throw new AlreadyBoundException();
        }
        maxBacklog = backlogSize < 1 ? DEFAULT_BACKLOG : backlogSize;
        address = sharesPort()
                        && local instanceof InetSocketAddress wanted
                        && network.listener(wanted)
                                .filter(SimulatedServerChannel::sharesPort)
                                .isPresent()
                ? wanted
                : network.bind(process, local);
        network.listen(address, this);
        return this;
    }

    @Override
    public @Nullable SimulatedSocketChannel accept() throws IOException {
        return accept(Fiber.NO_TIMEOUT);
    }

    @Nullable
    SimulatedSocketChannel accept(long timeoutNanos) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (address == null) {
            throw new NotYetBoundException();
        }
        if (isBlocking()) {
            readiness.await(this, SelectionKey.OP_ACCEPT, timeoutNanos);
        }
        SimulatedSocketChannel connection = backlog.poll();
        if (connection != null) {
            process.closeOnExit(connection);
        }
        return connection;
    }

    @Override
    protected void implCloseSelectableChannel() throws IOException {
        if (address != null) {
            network.stopListening(address, this);
        }
        for (SimulatedSocketChannel connection : backlog) {
            connection.setOption(StandardSocketOptions.SO_LINGER, 0).close();
        }
        backlog.clear();
        readiness.changed();
    }

    @Override
    public ServerSocket socket() {
        return new ChannelServerSocket();
    }

    @Override
    public @Nullable InetSocketAddress getLocalAddress() {
        return address;
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) {
        settings.set(name, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> name) {
        return settings.get(name);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return SocketSettings.supported();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    /** The view through which older code binds the channel and reads its address. */
    private final class ChannelServerSocket extends ServerSocket {
        ChannelServerSocket() {
            super(new BlockingSocket());
        }

        @Override
        public void bind(SocketAddress local, int backlogSize) throws IOException {
            SimulatedServerChannel.this.bind(local, backlogSize);
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // not synchronized in the simulator's JDK
        public void setReceiveBufferSize(int bytes) {
            settings.set(StandardSocketOptions.SO_RCVBUF, bytes);
        }

        @Override
        public void setReuseAddress(boolean on) {
            settings.set(StandardSocketOptions.SO_REUSEADDR, on);
        }

        @Override
        public boolean isBound() {
            return address != null;
        }

        @Override
        public boolean isClosed() {
            return !isOpen();
        }

        @Override
        public @Nullable InetAddress getInetAddress() {
            return address == null ? null : address.getAddress();
        }

        @Override
        public int getLocalPort() {
            return address == null ? -1 : address.getPort();
        }

        @Override
        public ServerSocketChannel getChannel() {
            return SimulatedServerChannel.this;
        }

        @Override
        public void close() throws IOException {
            SimulatedServerChannel.this.close();
        }
    }
}
