package io.sunder.harness.runtime.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.testcontainers.shaded.com.github.dockerjava.core.DefaultDockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;

/** An HTTP server that responds to a Docker client as a test prescribes. */
public final class FakeDaemon implements AutoCloseable {
    /** A response with a JSON body. */
    public record Reply(int status, String body) {}

    private final HttpServer server;
    private final DockerClient client;

    /** Takes a function from the decoded path and query of a request to its response. */
    public FakeDaemon(Function<String, Reply> replies) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            URI uri = exchange.getRequestURI();
            respond(exchange, replies.apply(uri.getPath() + (uri.getQuery() == null ? "" : "?" + uri.getQuery())));
        });
        server.start();
        URI host = URI.create("tcp://127.0.0.1:" + server.getAddress().getPort());
        client = DockerClientImpl.getInstance(
                DefaultDockerClientConfig.createDefaultConfigBuilder()
                        .withDockerHost(host.toString())
                        .withDockerTlsVerify(false)
                        .build(),
                new ZerodepDockerHttpClient.Builder().dockerHost(host).build());
    }

    public DockerDaemon daemon(long lowSpaceBytes) {
        return daemon("localhost", lowSpaceBytes);
    }

    DockerDaemon daemon(String host, long lowSpaceBytes) {
        return new DockerDaemon(client, "Docker 29 (API 1.52)", host, lowSpaceBytes);
    }

    private static void respond(HttpExchange exchange, Reply reply) throws IOException {
        byte[] bytes = reply.body().getBytes(StandardCharsets.UTF_8);
        exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(reply.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() throws IOException {
        client.close();
        server.stop(0);
    }
}
