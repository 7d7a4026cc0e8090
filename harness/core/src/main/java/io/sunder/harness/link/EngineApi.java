package io.sunder.harness.link;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import io.sunder.harness.link.ApiClient.ApiResponse;
import io.sunder.harness.proxy.EngineAddress;
import io.sunder.harness.proxy.ToxiproxyServer;
import io.sunder.harness.proxy.flow.EngineMetrics;
import io.sunder.harness.proxy.frame.CaptureBatch;
import io.sunder.harness.proxy.frame.CaptureSource;
import io.sunder.harness.proxy.frame.FrameCapture;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client of one of Sunder's engines. It uses the Toxiproxy client for proxies, and plain HTTP for counters and
 * toxics.
 */
final class EngineApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final EngineAddress address;

    private final Optional<ToxiproxyServer> inProcess;
    private final ToxiproxyClient client;
    private final ApiClient http;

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
        this.http = new ApiClient(address.root(), "", TIMEOUT);
    }

    EngineAddress address() {
        return address;
    }

    ToxiproxyClient client() {
        return client;
    }

    void requireResponse() throws IOException {
        http.require("GET", "version", "");
    }

    boolean isInProcess() {
        return inProcess.isPresent();
    }

    /**
     * Routes a proxy's connections through a real Toxiproxy's address, and returns the address that they must return
     * to.
     */
    String takeDetour(String proxy, String via) throws IOException {
        return JSON.readTree(http.require("POST", "proxies/" + proxy + "/detour", JSON.writeValueAsString(via)))
                .asString();
    }

    /** See {@link io.sunder.harness.proxy.flow.SharedWires#exchange}. */
    Map<String, Long> exchangeBandwidth(Map<String, Long> usedElsewhere) throws IOException {
        return JSON.readValue(
                http.require("POST", "wires", JSON.writeValueAsString(usedElsewhere)), new TypeReference<>() {});
    }

    EngineMetrics metrics() throws IOException {
        if (inProcess.isPresent()) {
            return inProcess.get().metrics();
        }
        return EngineMetrics.parse(http.require("GET", "metrics", ""));
    }

    /** Starts capturing frames. Only an engine in this process uses the context. */
    CaptureSource capture(FrameCapture.Selection selection, FrameCapture.Context context) throws IOException {
        if (inProcess.isPresent()) {
            FrameCapture capture = inProcess.get().capture();
            capture.start(selection, context);
            return capture;
        }
        http.require("POST", "capture", JSON.writeValueAsString(selection));
        return () -> CaptureBatch.parse(http.require("GET", "capture", ""));
    }

    boolean hasToxic(String proxy, String name) throws IOException {
        return http.send("GET", "proxies/" + proxy + "/toxics/" + name, "").statusCode() == OK;
    }

    void addToxic(String proxy, String name, String stream, LinkEffect.LinkToxic toxic) throws IOException {
        String body = JSON.writeValueAsString(toxic.json(name, stream));
        ApiResponse response = http.send("POST", "proxies/" + proxy + "/toxics", body);
        if (response.statusCode() != OK) {
            throw new IOException("the engine rejected the toxic " + toxic.type()
                    + ": "
                    + response.body().strip());
        }
    }

    /** Removes a toxic if it exists. */
    void removeToxic(String proxy, String name) throws IOException {
        ApiResponse response = http.send("DELETE", "proxies/" + proxy + "/toxics/" + name, "");
        if (!response.isSuccess() && response.statusCode() != NOT_FOUND) {
            throw new IOException("the engine failed to remove the toxic " + name + ": "
                    + response.body().strip());
        }
    }
}
