package io.sunder.harness.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.sunder.harness.proxy.flow.ProxiedConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Decodes HTTP requests, handles them on the control thread, and writes the responses. */
final class ApiEndpoint extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final ApiGuard guard;
    private final ToxiproxyApi api;
    private final Executor control;

    /**
     * A request that the guard has accepted.
     *
     * @param path the path without token and query
     * @param userAgent empty if the header is absent
     */
    record Request(String method, String path, String userAgent, String body) {}

    /**
     * An HTTP response.
     *
     * @param contentType empty for a response without a body
     * @param body released when the response has been written
     */
    record Response(int status, String contentType, ByteBuf body) {
        private static final String TEXT = "text/plain; charset=utf-8";

        Response(int status, String contentType, String body) {
            this(status, contentType, Unpooled.copiedBuffer(body, StandardCharsets.UTF_8));
        }

        static Response json(int status, Object value) {
            return new Response(status, "application/json", ApiJson.write(value));
        }

        /** Returns a JSON error with the content type text/plain, as Toxiproxy does. */
        static Response error(int status, String message) {
            return plain(status, ApiJson.write(new ErrorJson(message, status)));
        }

        static Response plain(int status, String line) {
            return new Response(status, TEXT, line + "\n");
        }

        static Response empty(int status) {
            return new Response(status, "", "");
        }
    }

    private record ErrorJson(String error, int status) {}

    ApiEndpoint(ApiGuard guard, ToxiproxyApi api, Executor control) {
        this.guard = guard;
        this.api = api;
        this.control = control;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        boolean keepAlive = HttpUtil.isKeepAlive(message);
        Optional<Request> request = guard.path(
                        message, (InetSocketAddress) context.channel().localAddress())
                .map(path -> new Request(
                        message.method().name(),
                        path,
                        message.headers().get(HttpHeaderNames.USER_AGENT, ""),
                        message.content().toString(StandardCharsets.UTF_8)));
        try {
            control.execute(
                    () -> respond(context, request.map(api::handle).orElseGet(ToxiproxyApi::forbidden), keepAlive));
        } catch (RejectedExecutionException shuttingDown) {
            ProxiedConnection.close(context);
        }
    }

    private static void respond(ChannelHandlerContext context, Response result, boolean keepAlive) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(result.status()), result.body());
        if (!result.contentType().isEmpty()) {
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, result.contentType());
        }
        if (result.contentType().equals(Response.TEXT)) {
            response.headers().set("x-content-type-options", "nosniff");
        }
        if (result.status() != HttpResponseStatus.NO_CONTENT.code()) {
            HttpUtil.setContentLength(response, response.content().readableBytes());
        }
        HttpUtil.setKeepAlive(response, keepAlive);
        var written = context.writeAndFlush(response);
        if (!keepAlive) {
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        ProxiedConnection.close(context);
    }
}
