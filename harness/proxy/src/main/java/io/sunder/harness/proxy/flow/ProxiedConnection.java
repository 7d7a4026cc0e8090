package io.sunder.harness.proxy.flow;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import io.sunder.harness.proxy.frame.ConnectionTap;
import io.sunder.harness.proxy.frame.FrameCapture;
import io.sunder.harness.proxy.frame.ProtocolState;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client connection and its upstream connection. Confined to one event loop; only {@link #onLoop} may be called from
 * other threads.
 */
public final class ProxiedConnection {
    private static final int NO_LINGER = -1;

    private final Consumer<ProxiedConnection> onClose;
    private final Route proxy;
    private final TrafficCounters counters;
    private final DuplexChannel client;
    private final SplittableRandom random;
    private @Nullable Channel server;
    /** The upstream and the downstream flow; empty until the connection is established. */
    private List<Flow> flows = List.of();

    /** The sockets of a real Toxiproxy that stand for the client and for the server; empty without a detour. */
    private List<DuplexChannel> detour = List.of();

    private Optional<ConnectionTap> tap = Optional.empty();
    private final Map<Toxic.Attributes, AtomicLong> sharedTimes = new HashMap<>();
    private boolean opening = true;
    private boolean counted;
    private boolean closing;
    private boolean resetPending;

    /** The current state of the proxy that a connection passes. */
    public interface Route {
        String name();

        List<Toxic> toxics();

        Optional<Detour> detour();

        FrameCapture capture();

        SharedWires wires();
    }

    public ProxiedConnection(
            Consumer<ProxiedConnection> onClose,
            Route proxy,
            TrafficCounters counters,
            DuplexChannel client,
            SplittableRandom random) {
        this.onClose = onClose;
        this.proxy = proxy;
        this.counters = counters;
        this.client = client;
        this.random = random;
    }

    public Route route() {
        return proxy;
    }

    /** Runs an action on this connection's event loop. */
    public Future<?> onLoop(Consumer<ProxiedConnection> action) {
        return client.eventLoop().submit(() -> action.accept(this));
    }

    /** Connects to the upstream server, and closes the client connection if that fails. */
    public void open(String upstream) {
        client.closeFuture().addListener(closed -> clientClosed());
        InetSocketAddress address;
        try {
            address = HostPort.parse(upstream).unresolved();
        } catch (ApiException malformed) {
            refuse();
            return;
        }
        Bootstrap bootstrap = new Bootstrap()
                .group(client.eventLoop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        // The relay handler is added once the connection is established.
                    }
                });
        ChannelFuture connecting = bootstrap.connect(address);
        server = connecting.channel();
        connecting.addListener(done -> {
            DuplexChannel channel = (DuplexChannel) connecting.channel();
            if (!done.isSuccess()) {
                refuse();
            } else if (proxy.detour().isEmpty()) {
                establish(channel);
            } else {
                var unused = proxy.detour()
                        .get()
                        .open()
                        .thenAcceptAsync(ends -> establish(channel, ends), client.eventLoop());
            }
        });
    }

    private void establish(DuplexChannel upstream, Optional<Detour.Ends> ends) {
        if (ends.isEmpty()) {
            refuse();
            return;
        }
        detour = List.of(register(ends.get().clientSide()), register(ends.get().serverSide()));
        establish(upstream);
    }

    private DuplexChannel register(SocketChannel socket) {
        NioSocketChannel channel = new NioSocketChannel(socket);
        channel.config().setAutoRead(false).setAllowHalfClosure(true).setTcpNoDelay(true);
        ChannelFuture unused = client.eventLoop().register(channel);
        return channel;
    }

    /** Aborts a pending upstream connection attempt when the client disconnects. */
    private void clientClosed() {
        if (!isEstablished()) {
            closeNow();
        }
        channelClosed();
    }

    private void refuse() {
        if (!closing) {
            counters.refused.increment();
        }
        close(client);
    }

    private void establish(DuplexChannel upstream) {
        if (!client.isActive()) {
            close(upstream);
            detour.forEach(ProxiedConnection::close);
            return;
        }
        ProtocolState protocolState = new ProtocolState();
        ConnectionTap created = new ConnectionTap(proxy.capture(), proxy.name(), protocolState);
        tap = Optional.of(created);
        Flow toServer =
                new Flow(this, client, upstream, counters, random.split(), Stream.UPSTREAM, protocolState, created);
        Flow toClient =
                new Flow(this, upstream, client, counters, random.split(), Stream.DOWNSTREAM, protocolState, created);
        flows = List.of(toServer, toClient);
        if (!detour.isEmpty()) {
            toServer.takeDetour(detour.get(0), detour.get(1), toClient);
            toClient.takeDetour(detour.get(1), detour.get(0), toServer);
        }
        counted = true;
        counters.opened.increment();
        client.pipeline().addLast(new Relay(toServer, toClient));
        upstream.pipeline().addLast(new Relay(toClient, toServer));
        reconcile();
        opening = false;
    }

    /** Returns whether the stages that are being created are the first ones, so that their toxics are older. */
    public boolean isOpening() {
        return opening;
    }

    /** Returns the times that the stages of both directions share, by the settings of their toxics. */
    public Map<Toxic.Attributes, AtomicLong> sharedTimes() {
        return sharedTimes;
    }

    boolean isEstablished() {
        return !flows.isEmpty();
    }

    /** Updates both flows to match the proxy's current toxics. */
    public void reconcile() {
        List<Toxic> toxics = proxy.toxics();
        flows.forEach(flow -> flow.reconcile(toxics));
    }

    /** Sets whether closing sends a TCP RST instead of a FIN. */
    public void armReset(boolean armed) {
        for (Channel channel : channels()) {
            setLinger(channel, armed ? 0 : NO_LINGER);
        }
    }

    static void setLinger(Channel channel, int seconds) {
        try {
            channel.config().setOption(ChannelOption.SO_LINGER, seconds);
        } catch (ChannelException disconnected) {
            // The socket is closed, or its peer has reset it, after which macOS rejects all options.
        }
    }

    /** Returns whether the engine is closing the connection, so that stages can ignore the resulting end of stream. */
    public boolean isClosing() {
        return closing;
    }

    /** Returns whether the calling toxic is the first to reset this connection. */
    public boolean claimReset() {
        boolean first = !resetPending && !closing;
        resetPending = true;
        return first;
    }

    /** Resets both sides. */
    public void abort() {
        if (client.isActive()) {
            counters.reset.increment();
        }
        armReset(true);
        closeNow();
    }

    /** Closes the connection because the proxy was disabled or removed. */
    public void cut() {
        if (counted && client.isActive()) {
            counters.cut.increment();
        }
        closeNow();
    }

    /** Closes both sockets without forwarding the bytes that stages hold. */
    void closeNow() {
        closing = true;
        for (Channel channel : channels()) {
            close(channel);
        }
    }

    private List<Channel> channels() {
        // Include an upstream channel that is still connecting, so that it is closed too.
        return server == null ? List.of(client) : List.of(client, server);
    }

    /** Called when a flow finishes. Closes the connection once both have. */
    void flowFinished() {
        if (flows.stream().allMatch(Flow::isFinished)) {
            closeNow();
        }
    }

    /** Called when a socket closes. Releases the connection once both have. */
    void channelClosed() {
        if (channels().stream().anyMatch(Channel::isOpen)) {
            return;
        }
        if (counted) {
            counted = false;
            counters.closed.increment();
        }
        flows.forEach(Flow::sinkClosed);
        closing = true;
        flows.forEach(flow -> flow.detour().ifPresent(DetourStage::abandon));
        tap.ifPresent(ConnectionTap::closed);
        onClose.accept(this);
    }

    /** Closes a channel without waiting. Channel events trigger the cleanup. */
    public static void close(ChannelOutboundInvoker channel) {
        ChannelFuture unused = channel.close();
    }

    /** Dispatches the events of one socket to the flows that read from it and write to it. */
    private final class Relay extends ChannelInboundHandlerAdapter {
        private final Flow from;
        private final Flow to;

        Relay(Flow from, Flow to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            from.receive((ByteBuf) message);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            from.readComplete();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            to.advance();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                from.sourceEnded();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            from.sourceEnded();
            to.sinkClosed();
            ProxiedConnection.this.channelClosed();
        }

        /** Closes this socket, for example after a reset by the peer. The other side sees the end of the stream. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            ProxiedConnection.close(context);
        }
    }
}
