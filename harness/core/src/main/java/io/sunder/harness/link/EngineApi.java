package io.sunder.harness.link;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import io.sunder.harness.proxy.EngineAddress;
import io.sunder.harness.proxy.ToxiproxyServer;
import io.sunder.harness.proxy.flow.EngineMetrics;
import io.sunder.harness.proxy.frame.CaptureBatch;
import io.sunder.harness.proxy.frame.CaptureSource;
import io.sunder.harness.proxy.frame.FrameCapture;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client of one of Sunder's engines. It uses the Toxiproxy client for proxies, and plain HTTP for counters and
 * toxics.
 */
final class EngineApi {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final EngineAddress address;

    private final Optional<ToxiproxyServer> inProcess;
    private final ToxiproxyClient client;

    /** Creates a client of an engine in another process. */
    EngineApi(EngineAddress address) {
        this(address, Optional.empty());
    }

    /** Creates a client of an engine in this process. */
    EngineApi(ToxiproxyServer inProcess) {
        this(inProcess.address(), Optional.of(inProcess));
    }

    private EngineApi(EngineAddress address, Optional<ToxiproxyServer> inProcess) {
        this.address = address;

        this.inProcess = inProcess;
        this.client = address.client();
    }

    EngineAddress address() {
        return address;
    }

    ToxiproxyClient client() {
        return client;
    }

    void requireResponse() throws IOException {
        require(send("GET", "version", ""));
    }

    boolean isInProcess() {
        return inProcess.isPresent();
    }

    /**
     * Routes a proxy's connections through a real Toxiproxy's address, and returns the address that they must return
     * to.
     */
    String takeDetour(String proxy, String via) throws IOException {
        return JSON.readTree(require(send("POST", "proxies/" + proxy + "/detour", JSON.writeValueAsString(via))))
                .asString();
    }

    EngineMetrics metrics() throws IOException {
        if (inProcess.isPresent()) {
            return inProcess.get().metrics();
        }
        return EngineMetrics.parse(require(send("GET", "metrics", "")));
    }

    /** Starts capturing frames. Only an engine in this process uses the context. */
    CaptureSource capture(FrameCapture.Selection selection, FrameCapture.Context context) throws IOException {
        if (inProcess.isPresent()) {
            FrameCapture capture = inProcess.get().capture();
            capture.start(selection, context);
            return capture;
        }
        require(send("POST", "capture", JSON.writeValueAsString(selection)));
        return () -> CaptureBatch.parse(require(send("GET", "capture", "")));
    }

    private static String require(ApiResponse response) throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw new IOException(
                    "a link engine rejected a request:  " + response.body().strip());
        }
        return response.body();
    }

    boolean hasToxic(String proxy, String name) throws IOException {
        return send("GET", "proxies/" + proxy + "/toxics/" + name, "").statusCode() == OK;
    }

    void addToxic(String proxy, String name, String stream, LinkEffect.LinkToxic toxic) throws IOException {
        String body = JSON.writeValueAsString(
                Map.of("name", name, "type", toxic.type(), "stream", stream, "attributes", toxic.attributes()));
        ApiResponse response = send("POST", "proxies/" + proxy + "/toxics", body);
        if (response.statusCode() != OK) {
            throw new IOException("the engine rejected the toxic " + toxic.type()
                    + ": "
                    + response.body().strip());
        }
    }

    /** Removes a toxic if it exists. */
    void removeToxic(String proxy, String name) throws IOException {
        ApiResponse response = send("DELETE", "proxies/" + proxy + "/toxics/" + name, "");
        if (response.statusCode() / 100 != 2 && response.statusCode() != NOT_FOUND) {
            throw new IOException("the engine failed to remove the toxic " + name + ": "
                    + response.body().strip());
        }
    }

    private record ApiResponse(int statusCode, String body) {}

    /**
     * Uses the same HTTP client as the Toxiproxy client. It has no threads of its own, so it also runs in a simulation.
     */
    private ApiResponse send(String method, String path, String body) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) address.root().resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        http.setConnectTimeout(TIMEOUT_MILLIS);
        http.setReadTimeout(TIMEOUT_MILLIS);
        http.setRequestMethod(method);
        if (!body.isEmpty()) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            http.setDoOutput(true);
            http.setRequestProperty("Content-Type", "application/json");
            try (OutputStream out = http.getOutputStream()) {
                out.write(bytes);
            }
        }
        int status = http.getResponseCode();
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
            return new ApiResponse(status, in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
