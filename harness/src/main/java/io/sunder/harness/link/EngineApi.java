package io.sunder.harness.link;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import io.sunder.harness.toxiproxy.EngineAddress;
import io.sunder.harness.toxiproxy.EngineMetrics;
import io.sunder.harness.toxiproxy.ToxiproxyServer;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** A client of one engine. It uses the Toxiproxy client for proxies, and plain HTTP for counters and toxics. */
final class EngineApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final EngineAddress address;
    private final EngineSockets sockets;
    private final Optional<ToxiproxyServer> inProcess;
    private final ToxiproxyClient client;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

    /** Creates a client of an engine in another process. */
    EngineApi(EngineAddress address, EngineSockets sockets) {
        this(address, sockets, Optional.empty());
    }

    /** Creates a client of an engine in this process. */
    EngineApi(ToxiproxyServer inProcess) {
        this(inProcess.address(), EngineSockets.UNAVAILABLE, Optional.of(inProcess));
    }

    private EngineApi(EngineAddress address, EngineSockets sockets, Optional<ToxiproxyServer> inProcess) {
        this.address = address;
        this.sockets = sockets;
        this.inProcess = inProcess;
        this.client = address.client();
    }

    EngineAddress address() {
        return address;
    }

    ToxiproxyClient client() {
        return client;
    }

    EngineSockets sockets() {
        return sockets;
    }

    /** Returns whether the engine supports toxics on Kafka frames. */
    boolean supportsKafkaFrames() {
        try {
            return client.version().contains("+sunder");
        } catch (IOException e) {
            throw new LinkException("the link engine at " + address + " does not report its version", e);
        }
    }

    /** Returns the current counters; empty if the engine publishes none. */
    EngineMetrics metrics() throws IOException {
        if (inProcess.isPresent()) {
            return inProcess.get().metrics();
        }
        HttpResponse<String> response = send("metrics", HttpRequest.newBuilder());
        return response.statusCode() == OK ? EngineMetrics.parse(response.body()) : EngineMetrics.NONE;
    }

    boolean hasToxic(String proxy, String name) throws IOException {
        return send("proxies/" + proxy + "/toxics/" + name, HttpRequest.newBuilder())
                        .statusCode()
                == OK;
    }

    void addToxic(String proxy, String name, String stream, LinkEffect.LinkToxic toxic) throws IOException {
        String body = JSON.writeValueAsString(
                Map.of("name", name, "type", toxic.type(), "stream", stream, "attributes", toxic.attributes()));
        HttpResponse<String> response = send(
                "proxies/" + proxy + "/toxics",
                HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.ofString(body)));
        if (response.statusCode() != OK) {
            throw new IOException("the engine rejected the toxic " + toxic.type()
                    + (toxic.type().startsWith("kafka_") ? ", which only the embedded engine supports: " : ": ")
                    + response.body().strip());
        }
    }

    /** Removes a toxic if it exists. */
    void removeToxic(String proxy, String name) throws IOException {
        HttpResponse<String> response = send(
                "proxies/" + proxy + "/toxics/" + name, HttpRequest.newBuilder().DELETE());
        if (response.statusCode() / 100 != 2 && response.statusCode() != NOT_FOUND) {
            throw new IOException("the engine failed to remove the toxic " + name + ": "
                    + response.body().strip());
        }
    }

    private HttpResponse<String> send(String path, HttpRequest.Builder request) throws IOException {
        try {
            return http.send(
                    request.uri(address.root().resolve(path)).timeout(TIMEOUT).build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the engine at " + address, e);
        }
    }
}
