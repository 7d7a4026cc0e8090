package io.sunder.simulator.net;

import io.sunder.simulator.hooks.Fiber;
import io.sunder.simulator.kernel.SimulatedProcess;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.NoConnectionPendingException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One end of a TCP connection. It closes and fails as a socket does on Linux. */
public final class SimulatedSocketChannel extends SocketChannel implements ChannelReadiness.Source {
    /** How long Linux 6.5 and later wait for the answer to each SYN. After the last one, the attempt fails. */
    private static final List<Integer> SYN_TIMEOUT_SECONDS = List.of(1, 1, 1, 1, 1, 2, 4, 8, 16, 32, 64);

    private enum Phase {
        UNCONNECTED,
        CONNECTING,
        /** The handshake has succeeded, but {@link #finishConnect} has not been called. */
        ACCEPTED,
        REFUSED,
        TIMED_OUT,
        CONNECTED
    }

    /** The addresses and both directions of a connection, as one end sees them. */
    private record Wires(InetSocketAddress remote, Wire outgoing, Wire incoming) {}

    private final SimulatedProcess process;
    private final SimulatedNetwork network;
    private final ChannelReadiness readiness = new ChannelReadiness(this::readyOps);
    private final SocketSettings settings = new SocketSettings();
    private Phase phase = Phase.UNCONNECTED;
    private @Nullable InetSocketAddress local;
    private @Nullable Wires wires;
    private @Nullable SimulatedSocketChannel peer;
    private @Nullable Socket socket;
    private int droppedSyns;
    private boolean endOfStream;
    private boolean reset;
    /** After a FIN, a reset fails only writes. */
    private boolean resetBeforeEndOfStream;

    private boolean inputShutdown;
    private boolean outputShutdown;

    SimulatedSocketChannel(SelectorProvider provider, SimulatedProcess process) {
        super(provider);
        this.process = process;
        this.network = SimulatedNetwork.of(process.simulation());
    }

    @Override
    public ChannelReadiness readiness() {
        return readiness;
    }

    private int readyOps() {
        return switch (phase) {
            case UNCONNECTED, CONNECTING -> 0;
            case ACCEPTED, REFUSED, TIMED_OUT -> SelectionKey.OP_CONNECT;
            case CONNECTED ->
                (wires().incoming().hasData() || endOfStream || inputShutdown ? SelectionKey.OP_READ : 0)
                        | (wires().outgoing().freeWindowBytes() > 0 || reset ? SelectionKey.OP_WRITE : 0);
        };
    }

    private Wires wires() {
        return Objects.requireNonNull(wires);
    }

    @Override
    public SocketChannel bind(@Nullable SocketAddress address) throws IOException {
        requireOpen();
        if (local != null) {
            throw new AlreadyBoundException();
        }
        local = network.bind(process, address);
        return this;
    }

    @Override
    public boolean connect(SocketAddress address) throws IOException {
        return connect(address, Fiber.NO_TIMEOUT);
    }

    boolean connect(SocketAddress address, long timeoutNanos) throws IOException {
        requireOpen();
        if (phase != Phase.UNCONNECTED) {
            throw phase == Phase.CONNECTED ? new AlreadyConnectedException() : new ConnectionPendingException();
        }
        InetSocketAddress remote = (InetSocketAddress) address;
        process.socketObserver().connecting(remote);
        if (remote.isUnresolved()) {
            throw new UnresolvedAddressException();
        }
        if (local == null) {
            bind(null);
        }
        SplittableRandom random = process.streams().next(remote.getAddress().getHostAddress() + ":" + remote.getPort());
        long latencyNanos = network.meanLatencyNanos(process, remote);
        wires = new Wires(
                remote,
                new Wire(network.simulation(), random.split(), latencyNanos),
                new Wire(network.simulation(), random, latencyNanos));
        phase = Phase.CONNECTING;
        wires.outgoing().send(this::reachServer);
        return isBlocking() && finishConnect(timeoutNanos);
    }

    private void reachServer() {
        Optional<SimulatedServerChannel> server = network.listener(wires().remote());
        if (server.filter(SimulatedServerChannel::isFull).isPresent()) {
            if (isOpen()) {
                network.synDropped(Objects.requireNonNull(local), wires().remote());
                network.simulation()
                        .schedule(
                                TimeUnit.SECONDS.toNanos(SYN_TIMEOUT_SECONDS.get(droppedSyns++)), this::retransmitSyn);
            }
            return;
        }
        endAttempt();
        wires().incoming().send(() -> {
            phase = server.isPresent() ? Phase.ACCEPTED : Phase.REFUSED;
            readiness.changed();
        });
        server.ifPresent(listener -> {
            SimulatedSocketChannel accepted = new SimulatedSocketChannel(provider(), listener.process());
            accepted.local = listener.getLocalAddress();
            accepted.wires = new Wires(
                    Objects.requireNonNull(local),
                    /* outgoing= */ wires().incoming(),
                    /* incoming= */ wires().outgoing());
            accepted.phase = Phase.CONNECTED;
            accepted.peer = this;
            peer = accepted;
            listener.offer(accepted);
        });
    }

    private void retransmitSyn() {
        if (droppedSyns == SYN_TIMEOUT_SECONDS.size()) {
            endAttempt();
            phase = Phase.TIMED_OUT;
            readiness.changed();
        } else if (isOpen()) {
            wires().outgoing().send(this::reachServer);
        }
    }

    private void endAttempt() {
        if (droppedSyns > 0) {
            network.attemptEnded(Objects.requireNonNull(local));
        }
    }

    @Override
    public boolean finishConnect() throws IOException {
        return finishConnect(Fiber.NO_TIMEOUT);
    }

    private boolean finishConnect(long timeoutNanos) throws IOException {
        requireOpen();
        if (phase == Phase.UNCONNECTED) {
            throw new NoConnectionPendingException();
        }
        if (phase == Phase.CONNECTING && isBlocking()) {
            readiness.await(this, SelectionKey.OP_CONNECT, timeoutNanos);
        }
        if (phase == Phase.REFUSED || phase == Phase.TIMED_OUT) {
            close();
            throw new ConnectException(phase == Phase.REFUSED ? "Connection refused" : "Connection timed out");
        }
        if (phase == Phase.ACCEPTED) {
            phase = Phase.CONNECTED;
        }
        return phase == Phase.CONNECTED;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return read(target, Fiber.NO_TIMEOUT);
    }

    int read(ByteBuffer target, long timeoutNanos) throws IOException {
        requireConnected();
        if (isBlocking() && target.hasRemaining()) {
            readiness.await(this, SelectionKey.OP_READ, timeoutNanos);
        }
        Wire incoming = wires().incoming();
        if (inputShutdown || !incoming.hasData()) {
            if (resetBeforeEndOfStream && !inputShutdown) {
                throw new SocketException("Connection reset");
            }
            return inputShutdown || (endOfStream && target.hasRemaining()) ? -1 : 0;
        }
        boolean wasFull = incoming.freeWindowBytes() == 0;
        int count = incoming.read(target);
        if (wasFull && peer != null) {
            peer.readiness.changed();
        }
        return count;
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        long total = 0;
        for (int i = offset;
                i < offset + length && (total == 0 || wires().incoming().hasData());
                i++) {
            int count = read(targets[i]);
            if (count < 0) {
                return count;
            }
            total += count;
        }
        return total;
    }

    int availableBytes() {
        return phase == Phase.CONNECTED ? wires().incoming().availableBytes() : 0;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source}, 0, 1);
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        long wanted = 0;
        for (int i = offset; i < offset + length; i++) {
            wanted += sources[i].remaining();
        }
        long written = writeAvailable(sources, offset, wanted);
        while (written < wanted && isBlocking()) {
            readiness.await(this, SelectionKey.OP_WRITE, Fiber.NO_TIMEOUT);
            written += writeAvailable(sources, offset, wanted - written);
        }
        return written;
    }

    private int writeAvailable(ByteBuffer[] sources, int offset, long maxBytes) throws IOException {
        requireConnected();
        if (outputShutdown) {
            throw new ClosedChannelException();
        }
        if (reset) {
            throw new IOException("Broken pipe");
        }
        wires().outgoing().setSendBuffer(settings.get(StandardSocketOptions.SO_SNDBUF));
        byte[] data = new byte[(int) Math.min(maxBytes, wires().outgoing().freeWindowBytes())];
        int filled = 0;
        for (int i = offset; filled < data.length; i++) {
            int count = Math.min(sources[i].remaining(), data.length - filled);
            sources[i].get(data, filled, count);
            filled += count;
        }
        if (data.length > 0) {
            process.socketObserver().write(wires().remote(), data, () -> {
                network.simulation().trace().sent(wires().remote(), data);
                wires().outgoing().send(data, Objects.requireNonNull(peer)::dataArrived);
            });
        }
        return data.length;
    }

    private void dataArrived() {
        if (isOpen()) {
            readiness.changed();
        } else {
            wires().incoming().discardData();
            sendEnd(true);
        }
    }

    /** Sends a FIN or an RST. */
    private void sendEnd(boolean withReset) {
        wires().outgoing().send(() -> {
            if (peer != null) {
                peer.resetBeforeEndOfStream |= withReset && !peer.endOfStream;
                peer.endOfStream = true;
                peer.reset |= withReset;
                peer.readiness.changed();
            }
        });
    }

    /** Like Linux, resets the connection if data is unread or the linger time is zero. */
    @Override
    protected void implCloseSelectableChannel() {
        endAttempt();
        if (wires != null) {
            sendEnd(wires.incoming().hasData() || settings.get(StandardSocketOptions.SO_LINGER) == 0);
            wires.incoming().discardData();
        }
        readiness.changed();
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        requireConnected();
        if (!outputShutdown) {
            outputShutdown = true;
            sendEnd(false);
        }
        return this;
    }

    @Override
    public SocketChannel shutdownInput() throws IOException {
        requireConnected();
        inputShutdown = true;
        readiness.changed();
        return this;
    }

    private void requireOpen() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }

    private void requireConnected() throws ClosedChannelException {
        requireOpen();
        if (phase != Phase.CONNECTED) {
            throw new NotYetConnectedException();
        }
    }

    boolean isInputShutdown() {
        return inputShutdown;
    }

    boolean isOutputShutdown() {
        return outputShutdown;
    }

    @Override
    public Socket socket() {
        if (socket == null) {
            socket = ChannelSocket.of(this);
        }
        return socket;
    }

    @Override
    public boolean isConnected() {
        return phase == Phase.CONNECTED && isOpen();
    }

    @Override
    public boolean isConnectionPending() {
        return phase != Phase.UNCONNECTED && phase != Phase.CONNECTED && isOpen();
    }

    /** Returns the remote address once the channel has been connected, even after it is closed. */
    @Override
    public @Nullable InetSocketAddress getRemoteAddress() {
        return phase == Phase.CONNECTED ? wires().remote() : null;
    }

    @Override
    public @Nullable InetSocketAddress getLocalAddress() {
        return local;
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> name, T value) {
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
}
