package io.sunder.broker.network;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * A single-purpose connection to another node. It connects on demand, resolving the host name each time. If a request
 * times out, it disconnects and fails all in-flight requests. Thread-safe.
 */
public final class NodeConnection implements AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = 256 << 20;

    private record InFlightRequest(RequestHeader header, CompletableFuture<AbstractResponse> future, Future<?> timer) {}

    private final EventLoop loop;
    private final String host;
    private final int port;
    private final String clientId;
    private final Deque<InFlightRequest> inFlight = new ArrayDeque<>();
    private Optional<ChannelFuture> connection = Optional.empty();
    private int nextCorrelationId;
    private boolean closed;

    /** Creates an instance without connecting. The client id is sent in every request header. */
    public NodeConnection(EventLoopGroup loops, String host, int port, String clientId) {
        this.loop = loops.next();
        this.host = host;
        this.port = port;
        this.clientId = clientId;
    }

    /** Returns the remote address as {@code HOST:PORT}. */
    public String target() {
        return host + ":" + port;
    }

    /**
     * Sends a request.
     *
     * @param timeoutMs the maximum time to wait for the response, including connection setup
     * @return a stage that completes on a network thread with the response, or fails with {@link DisconnectException}
     *     or {@link TimeoutException}
     */
    public CompletionStage<AbstractResponse> send(AbstractRequest request, int timeoutMs) {
        CompletableFuture<AbstractResponse> future = new CompletableFuture<>();
        loop.execute(() -> {
            if (closed) {
                future.completeExceptionally(new DisconnectException("the connection to " + target() + " is closed"));
                return;
            }
            RequestHeader header =
                    new RequestHeader(request.apiKey(), request.version(), clientId, nextCorrelationId++);
            Future<?> timer = loop.schedule(() -> timedOut(future, timeoutMs), timeoutMs, TimeUnit.MILLISECONDS);
            inFlight.add(new InFlightRequest(header, future, timer));
            ChannelFuture connecting = connection.orElseGet(() -> connect(timeoutMs));
            if (connecting.isSuccess()) {
                write(connecting.channel(), request, header);
            } else {
                connecting.addListener(done -> {
                    if (done.isSuccess()) {
                        write(connecting.channel(), request, header);
                    } else {
                        disconnect(connecting.channel(), "cannot connect to " + target() + ": " + done.cause());
                    }
                });
            }
        });
        return future;
    }

    private ChannelFuture connect(int timeoutMs) {
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMs)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline()
                                .addLast(new FrameDecoder(MAX_RESPONSE_BYTES))
                                .addLast(new ResponseHandler());
                    }
                })
                .connect(host, port);
        connection = Optional.of(connecting);
        return connecting;
    }

    private void write(Channel channel, AbstractRequest request, RequestHeader header) {
        try {
            FrameCollector.write(request.toSend(header), channel);
            channel.flush();
        } catch (IOException | RuntimeException e) {
            disconnect(channel, "failed to send a request: " + e);
        }
    }

    private void timedOut(CompletableFuture<AbstractResponse> future, int timeoutMs) {
        if (!future.isDone()) {
            future.completeExceptionally(
                    new TimeoutException("no response from " + target() + " within " + timeoutMs + " ms"));
            connection.ifPresent(c -> disconnect(c.channel(), "a request to " + target() + " timed out"));
        }
    }

    /** Closes a connection and fails its in-flight requests. The next request reconnects. */
    private void disconnect(Channel channel, String reason) {
        if (connection.filter(c -> c.channel().equals(channel)).isEmpty()) {
            return;
        }
        connection = Optional.empty();
        NetworkServer.close(channel);
        while (!inFlight.isEmpty()) {
            InFlightRequest pending = inFlight.poll();
            pending.timer().cancel(false);
            pending.future().completeExceptionally(new DisconnectException(reason));
        }
    }

    /** Closes the connection and fails the in-flight requests. */
    @Override
    public void close() {
        loop.execute(() -> {
            closed = true;
            connection.ifPresent(c -> disconnect(c.channel(), "the connection to " + target() + " is closed"));
        });
    }

    private final class ResponseHandler extends SimpleChannelInboundHandler<ByteBuffer> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuffer frame) {
            InFlightRequest pending = inFlight.poll();
            if (pending == null) {
                disconnect(context.channel(), "received a response with no request in flight");
                return;
            }
            pending.timer().cancel(false);
            try {
                pending.future().complete(AbstractResponse.parseResponse(frame, pending.header()));
            } catch (RuntimeException e) {
                pending.future()
                        .completeExceptionally(
                                new DisconnectException("failed to parse the response: " + e.getMessage()));
                throw e;
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            disconnect(context.channel(), "the connection to " + target() + " was lost");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            disconnect(context.channel(), "the connection to " + target() + " failed: " + cause);
        }
    }
}
