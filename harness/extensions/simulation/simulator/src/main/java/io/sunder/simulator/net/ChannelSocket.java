package io.sunder.simulator.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The view of a channel that {@link SocketChannel#socket} returns. Options go through a {@link BlockingSocket}. */
final class ChannelSocket extends Socket {
    private final SimulatedSocketChannel channel;

    private ChannelSocket(SimulatedSocketChannel channel, BlockingSocket options) throws SocketException {
        super(options);
        this.channel = channel;
    }

    static Socket of(SimulatedSocketChannel channel) {
        try {
            return new ChannelSocket(channel, new BlockingSocket(channel));
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void connect(SocketAddress remote, int timeoutMillis) throws IOException {
        channel.connect(remote, BlockingSocket.timeoutNanos(timeoutMillis));
    }

    @Override
    public void bind(SocketAddress local) throws IOException {
        channel.bind(local);
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return channel.getRemoteAddress() == null
                ? null
                : channel.getRemoteAddress().getAddress();
    }

    @Override
    public int getPort() {
        return channel.getRemoteAddress() == null
                ? 0
                : channel.getRemoteAddress().getPort();
    }

    @Override
    public InetAddress getLocalAddress() {
        return Objects.requireNonNullElseGet(channel.getLocalAddress(), () -> new InetSocketAddress(0))
                .getAddress();
    }

    @Override
    public int getLocalPort() {
        return channel.getLocalAddress() == null
                ? -1
                : channel.getLocalAddress().getPort();
    }

    @Override
    public boolean isConnected() {
        return channel.getRemoteAddress() != null;
    }

    @Override
    public boolean isBound() {
        return channel.getLocalAddress() != null;
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public boolean isInputShutdown() {
        return channel.isInputShutdown();
    }

    @Override
    public boolean isOutputShutdown() {
        return channel.isOutputShutdown();
    }

    @Override
    public void shutdownInput() throws IOException {
        channel.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public SocketChannel getChannel() {
        return channel;
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // not synchronized in the simulator's JDK
    public void close() throws IOException {
        channel.close();
    }

    @Override
    public String toString() {
        return "Socket[" + channel.getLocalAddress() + " to " + channel.getRemoteAddress() + "]";
    }
}
