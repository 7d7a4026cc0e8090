package io.sunder.broker.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An accepted connection. Responses are sent in request order. As in Kafka, a request is started only after the
 * previous one has completed. The exception is consecutive requests whose handler preserves their order, such as
 * Produce requests that wait for replication. All code runs on the connection's event loop.
 */
final class ServerConnection extends SimpleChannelInboundHandler<ByteBuffer> {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConnection.class);
    private static final int MAX_IN_FLIGHT = 16;
    private static final int MAX_WAITING = 16;

    /** A started request and, once it is done, its response. */
    private static final class ActiveRequest {
        final Call call;
        boolean done;
        Optional<AbstractResponse> response = Optional.empty();

        ActiveRequest(Call call) {
            this.call = call;
        }
    }

    private final ApiTable table;
    private final String listener;
    private final Deque<ActiveRequest> inFlight = new ArrayDeque<>();
    private final Deque<Call> waiting = new ArrayDeque<>();

    ServerConnection(ApiTable table, String listener) {
        this.table = table;
        this.listener = listener;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuffer frame) {
        InetSocketAddress remote = (InetSocketAddress) context.channel().remoteAddress();
        waiting.add(Call.parse(frame, remote.getAddress(), listener));
        startWaitingRequests(context.channel());
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        startWaitingRequests(context.channel());
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            NetworkServer.close(context.channel());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("Connection from {} lost: {}", context.channel().remoteAddress(), cause.toString());
        } else {
            LOG.warn("Closing connection from {}: {}", context.channel().remoteAddress(), cause.toString());
        }
        NetworkServer.close(context.channel());
    }

    private void startWaitingRequests(Channel channel) {
        while (!waiting.isEmpty() && channel.isActive() && channel.isWritable() && canStart(waiting.peek())) {
            start(channel, waiting.poll());
        }
        channel.config().setAutoRead(waiting.size() < MAX_WAITING);
    }

    private boolean canStart(Call next) {
        if (inFlight.isEmpty()) {
            return true;
        }
        ApiKeys api = next.header().apiKey();
        boolean orderedByItsHandler = api == ApiKeys.PRODUCE || api == ApiKeys.ALTER_PARTITION;
        return orderedByItsHandler
                && inFlight.size() < MAX_IN_FLIGHT
                && inFlight.peekLast().call.header().apiKey() == api;
    }

    private void start(Channel channel, Call call) {
        ActiveRequest active = new ActiveRequest(call);
        Optional<RequestHandler> handler =
                table.handler(call.header().apiKey(), call.request().version());
        if (handler.isEmpty()) {
            LOG.warn(
                    "Closing connection from {}: {} version {} is not supported",
                    channel.remoteAddress(),
                    call.header().apiKey(),
                    call.header().apiVersion());
            NetworkServer.close(channel);
            return;
        }
        inFlight.add(active);
        try {
            handler.get()
                    .handle(call)
                    .whenComplete((response, failure) -> inLoop(channel, () -> {
                        if (failure == null) {
                            finished(channel, active, response);
                        } else {
                            failed(channel, active, failure);
                        }
                    }));
        } catch (RuntimeException e) {
            failed(channel, active, e);
        }
    }

    private static void inLoop(Channel channel, Runnable step) {
        if (channel.eventLoop().inEventLoop()) {
            step.run();
        } else {
            channel.eventLoop().execute(step);
        }
    }

    private void failed(Channel channel, ActiveRequest active, Throwable failure) {
        Throwable cause = Errors.maybeUnwrapException(failure);
        if (!(cause instanceof ApiException)) {
            LOG.error("{} failed", active.call.header(), cause);
        }
        AbstractResponse error = active.call.request().getErrorResponse(cause);
        if (error == null) {
            NetworkServer.close(channel); // the only way to signal an error to an acks=0 producer
        } else {
            finished(channel, active, Optional.of(error));
        }
    }

    private void finished(Channel channel, ActiveRequest active, Optional<AbstractResponse> response) {
        active.done = true;
        active.response = response;
        if (inFlight.peek() == active) {
            sendCompletedResponses(channel);
            startWaitingRequests(channel);
        }
    }

    private void sendCompletedResponses(Channel channel) {
        boolean written = false;
        while (!inFlight.isEmpty() && inFlight.peek().done) {
            ActiveRequest first = inFlight.poll();
            if (first.response.isPresent()) {
                write(channel, first.call, first.response.get());
                written = true;
            }
        }
        if (written) {
            channel.flush();
        }
    }

    private void write(Channel channel, Call call, AbstractResponse response) {
        if (!channel.isActive()) {
            return;
        }
        try {
            FrameCollector.write(
                    response.toSend(
                            call.header().toResponseHeader(), call.request().version()),
                    channel);
        } catch (IOException | RuntimeException e) {
            LOG.warn("Failed to send the response to {}", call.header(), e);
            NetworkServer.close(channel);
        }
    }
}
