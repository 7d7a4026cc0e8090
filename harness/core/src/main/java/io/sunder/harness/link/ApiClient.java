package io.sunder.harness.link;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Sends requests to the HTTP API of Toxiproxy or of an engine. Unlike Toxiproxy's Java client, it has a timeout and can
 * send a token. It has no threads of its own, so it also runs in a simulation. Thread-safe.
 */
final class ApiClient {
    private final URI root;
    private final String bearerToken;
    private final int timeoutMillis;

    /** The status and the body of a response. */
    record ApiResponse(int statusCode, String body) {
        boolean isSuccess() {
            return statusCode / 100 == 2;
        }
    }

    /** Takes the token of the header {@code Authorization}; empty for none. */
    ApiClient(URI root, String bearerToken, Duration timeout) {
        this.root = root;
        this.bearerToken = bearerToken;
        this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    /** Returns the body of the response, or throws {@link IOException} if the server rejects the request. */
    String require(String method, String path, String body) throws IOException {
        ApiResponse response = send(method, path, body);
        if (!response.isSuccess()) {
            throw new IOException(
                    method + " /" + path + " was rejected: " + response.body().strip());
        }
        return response.body();
    }

    ApiResponse send(String method, String path, String body) throws IOException {
        HttpURLConnection http = (HttpURLConnection) root.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        http.setConnectTimeout(timeoutMillis);
        http.setReadTimeout(timeoutMillis);
        http.setRequestMethod(method);
        if (!bearerToken.isEmpty()) {
            http.setRequestProperty("Authorization", "Bearer " + bearerToken);
        }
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
