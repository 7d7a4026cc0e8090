package io.sunder.harness.proxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.sunder.harness.proxy.flow.ApiException;
import io.sunder.harness.proxy.flow.HostPort;
import io.sunder.harness.proxy.flow.ProxiedConnection;
import io.sunder.harness.proxy.flow.TrafficCounters;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The listening socket of an enabled proxy, and its accepted connections. */
final class ProxyListener {
    private static final int SERVER_ERROR = 500;
    private static final int BACKLOG = 1024;
    private static final long LOOP_TIMEOUT_SECONDS = 10;
    private static final long RELEASE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RELEASE_POLL_NANOS = 200_000;

    private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;
    private final ServerBootstrap bootstrap;
    private InetSocketAddress address;

    /** The socket that accepts connections; null while {@link #backlog} stands in its place. */
    private @Nullable Channel channel;

    private @Nullable FullBacklog backlog;
    private @Nullable TrafficCounters counters;

    private ProxyListener(Engine engine, Proxy proxy, InetSocketAddress address, String upstream) {
        this.address = address;
        this.bootstrap = new ServerBootstrap()
                .group(engine.loops())
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel client) {
                        accept(engine, proxy, upstream, (DuplexChannel) client);
                    }
                });
    }

    /** Binds the address; throws {@link ApiException} if it is in use or outside the engine's bind scope. */
    static ProxyListener open(Engine engine, Proxy proxy, String listen, String upstream) throws ApiException {
        ProxyListener listener =
                new ProxyListener(engine, proxy, parse(listen).bindAddress(engine.bindScope()), upstream);
        Channel bound = listener.bind(listener.bootstrap);
        listener.address = (InetSocketAddress) bound.localAddress();
        listener.counters =
                engine.counters(proxy.name(), HostPort.of(listener.address).toString(), upstream);
        // Accept connections only now, because their counters are labelled with the bound address.
        bound.config().setAutoRead(true);
        return listener;
    }

    private Channel bind(ServerBootstrap options) throws ApiException {
        ChannelFuture bound = options.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw cannotListen(bound.cause());
        }
        channel = bound.channel();
        return bound.channel();
    }

    /** Sets whether connection attempts are answered or hang. Open connections are unaffected. Idempotent. */
    void setAnswering(boolean answering) throws ApiException {
        try {
            if (answering && channel == null) {
                bind(bootstrap.clone().option(NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT), true))
                        .config()
                        .setAutoRead(true);
                closeBacklog();
            } else if (!answering && backlog == null) {
                closeChannel();
                backlog = FullBacklog.open(address);
            }
        } catch (IOException e) {
            throw cannotListen(e);
        }
    }

    private static HostPort parse(String listen) throws ApiException {
        try {
            return HostPort.parse(listen);
        } catch (ApiException e) {
            throw new ApiException(e.status(), "listen tcp: " + e.getMessage());
        }
    }

    private ApiException cannotListen(Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        return new ApiException(
                SERVER_ERROR,
                "listen tcp " + HostPort.of(address) + ": bind: "
                        + (text.contains("in use") ? "address already in use" : text));
    }

    InetSocketAddress address() {
        return address;
    }

    private void accept(Engine engine, Proxy proxy, String upstream, DuplexChannel client) {
        ProxiedConnection connection = new ProxiedConnection(
                connections::remove, proxy, Objects.requireNonNull(counters), client, engine.newRandom());
        connections.add(connection);
        if (closed) {
            // Accepted while the proxy was being disabled, too late to be closed with the others.
            connections.remove(connection);
            ProxiedConnection.close(client);
            return;
        }
        connection.open(upstream);
    }

    /** Runs an action on every connection and waits for completion. */
    void onEachConnection(Consumer<ProxiedConnection> action) throws ApiException {
        List<Future<?>> actions = new ArrayList<>();
        for (ProxiedConnection connection : connections) {
            actions.add(connection.onLoop(action));
        }
        for (Future<?> each : actions) {
            await(each);
        }
    }

    private static void await(Future<?> action) throws ApiException {
        try {
            action.get(LOOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ApiException(SERVER_ERROR, "interrupted while a connection was being changed");
        } catch (ExecutionException e) {
            throw new ApiException(SERVER_ERROR, "a connection could not be changed: " + e.getCause());
        } catch (TimeoutException e) {
            throw new ApiException(
                    SERVER_ERROR, "a connection was not changed within " + LOOP_TIMEOUT_SECONDS + " seconds");
        }
    }

    /**
     * Waits until the operating system has released the address. Java closes a socket only after the selector
     * deregisters it, shortly after the channel reports that it is closed. Until then clients can connect and the
     * address cannot be rebound. The wait is short, because another program may have bound the address.
     */
    private static void awaitReleased(SocketAddress address) {
        long deadline = System.nanoTime() + RELEASE_TIMEOUT_NANOS;
        while (System.nanoTime() < deadline) {
            try (Socket probe = new Socket()) {
                probe.setReuseAddress(true);
                probe.bind(address);
                return;
            } catch (IOException stillListening) {
                LockSupport.parkNanos(RELEASE_POLL_NANOS);
            }
        }
    }

    private void closeChannel() {
        if (channel != null) {
            channel.close().awaitUninterruptibly();
            channel = null;
            awaitReleased(address);
        }
    }

    private void closeBacklog() throws ApiException {
        FullBacklog open = backlog;
        backlog = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw new ApiException(SERVER_ERROR, "close tcp: " + e.getMessage());
        }
    }

    /** Stops listening and closes all connections. */
    void close() throws ApiException {
        closeChannel();
        closeBacklog();
        closed = true;
        onEachConnection(ProxiedConnection::cut);
    }
}
