package io.sunder.harness.proxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sunder.harness.proxy.flow.BindScope;
import io.sunder.harness.proxy.flow.EngineMetrics;
import io.sunder.harness.proxy.frame.FrameCapture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The embedded engine: serves Toxiproxy's HTTP API and the proxies created through it. It binds only loopback addresses
 * by default, and the API requires a token. Thread-safe.
 */
public final class ToxiproxyServer implements AutoCloseable {
    private static final int MAX_THREADS = 4;
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private final EventLoopGroup loops;
    private final ExecutorService control;
    private final Engine engine;
    private final Channel api;
    private final String token;
    private final AtomicBoolean closed = new AtomicBoolean();

    private ToxiproxyServer(
            InetSocketAddress address, long seed, BindScope bindScope, String token, Optional<HangingAttempts> attempts)
            throws IOException {
        ApiGuard guard = new ApiGuard(token, bindScope);
        this.token = token;
        this.loops = startLoops();
        this.control = Executors.newSingleThreadExecutor(ToxiproxyServer::controlThread);
        this.engine = new Engine(loops, control, seed, bindScope, attempts);
        ChannelFuture bound = apiBootstrap(guard).bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            control.shutdown();
            shutDownLoops();
            throw new IOException("cannot serve the link engine's API on " + address, bound.cause());
        }
        this.api = bound.channel();
    }

    /** Starts a server on loopback, with a new token. The overload below describes the parameters and errors. */
    public static ToxiproxyServer start(InetSocketAddress address, long seed) throws IOException {
        return start(address, seed, BindScope.LOOPBACK, EngineAddress.newToken());
    }

    /**
     * Starts a server.
     *
     * @param address the API address; port 0 selects a free port
     * @param seed the random seed for toxicity, jitter and slice sizes
     * @param bindScope the addresses that the API and the proxies may bind
     * @param token the first segment of every API path
     * @throws IOException if the address is outside the scope or cannot be bound
     */
    public static ToxiproxyServer start(InetSocketAddress address, long seed, BindScope bindScope, String token)
            throws IOException {
        boolean loopback = !address.isUnresolved() && address.getAddress().isLoopbackAddress();
        if (bindScope == BindScope.LOOPBACK && !loopback) {
            throw new IOException("the link engine's API is served on loopback only, not on " + address);
        }
        return new ToxiproxyServer(address, seed, bindScope, token, HangingAttempts.ofKernel());
    }

    /** Starts a server on a free port of loopback, on a network whose hanging attempts are observed as given. */
    public static ToxiproxyServer start(long seed, Optional<HangingAttempts> attempts) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return new ToxiproxyServer(address, seed, BindScope.LOOPBACK, EngineAddress.newToken(), attempts);
    }

    /**
     * Starts NIO event loops. Netty's epoll transport (as of 4.2.18) deregisters a half-closed socket that has no
     * pending interest. The next read or write then fails with {@code ENOENT}, closing a connection that still awaits a
     * response.
     */
    private static EventLoopGroup startLoops() {
        int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory("sunder-links", true), NioIoHandler.newFactory());
    }

    private static Thread controlThread(Runnable work) {
        Thread thread = new Thread(work, "sunder-links-control");
        thread.setDaemon(true);
        return thread;
    }

    private ServerBootstrap apiBootstrap(ApiGuard guard) {
        return new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(new HttpServerCodec())
                                .addLast(new HttpObjectAggregator(MAX_BODY_BYTES))
                                .addLast(new ApiEndpoint(guard, new ToxiproxyApi(engine), control));
                    }
                });
    }

    /** Returns the API's address and token. */
    public EngineAddress address() {
        return new EngineAddress((InetSocketAddress) api.localAddress(), token);
    }

    /** Returns the queue that {@code /capture} reads. */
    public FrameCapture capture() {
        return engine.capture();
    }

    /** Returns the same metrics as {@code /metrics}. */
    public EngineMetrics metrics() throws IOException {
        try {
            return control.submit(engine::metrics).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading the counters", e);
        } catch (ExecutionException | RejectedExecutionException e) {
            throw new IOException("the link engine is closed", e);
        }
    }

    /** Closes all connections and listeners. Idempotent. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        api.close().awaitUninterruptibly();
        control.execute(engine::removeAll);
        control.shutdown();
        try {
            if (!control.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                control.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shutDownLoops();
    }

    private void shutDownLoops() {
        loops.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
