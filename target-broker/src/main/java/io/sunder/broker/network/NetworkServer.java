package io.sunder.broker.network;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.sunder.broker.replica.BrokerState.Endpoint;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;

/** Listens for Kafka requests. {@link #bind} binds the ports; connections are accepted only after {@link #accept}. */
public final class NetworkServer implements AutoCloseable {
    private final EventLoopGroup loops;
    private final int maxRequestBytes;
    private final long maxIdleMs;
    private final List<Channel> listening = new ArrayList<>();
    private volatile ApiTable table = new ApiTable(Map.of());
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /**
     * Creates a server with no listeners.
     *
     * @param loops the network threads; the caller must shut them down
     * @param maxRequestBytes {@code socket.request.max.bytes}
     * @param maxIdleMs {@code connections.max.idle.ms}
     */
    public NetworkServer(EventLoopGroup loops, int maxRequestBytes, long maxIdleMs) {
        this.loops = loops;
        this.maxRequestBytes = maxRequestBytes;
        this.maxIdleMs = maxIdleMs;
    }

    /**
     * Binds a listener and returns its port. Host "" means all interfaces, and port 0 means any free port.
     *
     * @throws KafkaException if the address cannot be bound
     */
    public int bind(Endpoint listener) {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, 200)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        connections.add(channel);
                        channel.pipeline()
                                .addLast(new IdleStateHandler(0, 0, maxIdleMs, TimeUnit.MILLISECONDS))
                                .addLast(new FrameDecoder(maxRequestBytes, FrameMemory.REQUESTS))
                                .addLast(new ServerConnection(table, listener.listener()));
                    }
                });
        InetSocketAddress address = listener.host().isEmpty()
                ? new InetSocketAddress(listener.port())
                : new InetSocketAddress(listener.host(), listener.port());
        var bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new KafkaException(
                    "listener " + listener.listener() + " cannot bind " + listener.host() + ":" + listener.port() + ": "
                            + bound.cause().getMessage()
                            + "; free the port, or set another one in listeners",
                    bound.cause());
        }
        listening.add(bound.channel());
        return ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }

    /** Starts accepting connections and dispatching their requests to the given handlers. */
    public void accept(ApiTable handlers) {
        table = handlers;
        listening.forEach(channel -> channel.config().setAutoRead(true));
    }

    /** Closes all listeners and connections. */
    @Override
    public void close() {
        listening.forEach(channel -> channel.close().awaitUninterruptibly());
        connections.close().awaitUninterruptibly();
    }

    /** Closes a channel asynchronously. */
    static void close(Channel channel) {
        ChannelFuture unused = channel.close();
    }
}
