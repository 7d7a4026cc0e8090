package io.sunder.harness.search.summary;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Serves a store, read-only, to a browser on this machine. It listens on the loopback interface and accepts only
 * localhost in the Host header, so that another site cannot read the store through DNS rebinding. Other local users
 * can connect too, so every path must start with a random token.
 */
public final class StoreServer implements AutoCloseable {
    private static final String HTML = "text/html; charset=utf-8";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String FILES = "/files/";
    private static final int TOKEN_BYTES = 16;

    /** The extensions of the text files that are served. Node settings and {@code links.url} contain secrets. */
    private static final Set<String> TEXT_EXTENSIONS = Set.of("json", "jsonl", "yaml", "log", "xml");

    private static final Map<String, String> OTHER_TYPES =
            Map.of("html", HTML, "zst", "application/zstd", "gz", "application/gzip");

    private final PublicFiles files;
    private final String root = "/" + newToken() + "/";
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /**
     * Starts the server.
     *
     * @param port 0 for any free port
     * @throws IOException if the store does not exist, or the port is in use
     */
    public StoreServer(Path store, int port) throws IOException {
        files = PublicFiles.of(store);
        // Frees the thread of a client that never completes its request. The JDK reads the property once.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "30");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    private static String newToken() {
        byte[] token = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(token);
        return HexFormat.of().formatHex(token);
    }

    /** Returns the URL of the overview, which contains the token. */
    public URI address() {
        return URI.create("http://localhost:" + server.getAddress().getPort() + root);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
            // Any port is accepted, because an SSH tunnel may use a different one.
            if (!String.valueOf(exchange.getRequestHeaders().getFirst("Host"))
                    .matches("(?i)(localhost|127\\.0\\.0\\.1|\\[::1\\])(:\\d+)?")) {
                send(exchange, 403, TEXT, "This server accepts only requests for localhost.");
            } else if (!exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("Allow", "GET");
                exchange.sendResponseHeaders(405, -1);
            } else if (!hasToken(exchange)) {
                send(exchange, 403, TEXT, "Use the complete address that 'sunder report serve' printed.");
            } else {
                route(exchange);
            }
        }
    }

    private boolean hasToken(HttpExchange exchange) {
        byte[] expected = root.getBytes(StandardCharsets.UTF_8);
        byte[] path = String.valueOf(exchange.getRequestURI().getPath()).getBytes(StandardCharsets.UTF_8);
        return MessageDigest.isEqual(expected, Arrays.copyOf(path, expected.length));
    }

    private void route(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().substring(root.length() - 1);
        try {
            switch (path) {
                case "/" -> send(exchange, 200, HTML, new StoreHtml(files).overview());
                case "/live" -> send(exchange, 200, HTML, new StoreHtml(files).live());
                case "/compare" -> {
                    Optional<String> html = new StoreHtml(files)
                            .compare(new QueryStringDecoder(exchange.getRequestURI())
                                    .parameters()
                                    .getOrDefault("run", List.of()));
                    send(
                            exchange,
                            html.isPresent() ? 200 : 400,
                            html.isPresent() ? HTML : TEXT,
                            html.orElse("Go back and select exactly two runs."));
                }
                default -> file(exchange, path);
            }
        } catch (RuntimeException e) {
            send(exchange, 500, TEXT, String.valueOf(e.getMessage()));
        }
    }

    private void file(HttpExchange exchange, String path) throws IOException {
        File requested = new File(files.store().toFile(), path.startsWith(FILES) ? path.substring(FILES.length()) : "");
        Optional<Path> found = requested.isFile() ? files.find(requested.toPath()) : Optional.empty();
        Path file = found.orElse(files.store());
        String extension = file.toString().substring(file.toString().lastIndexOf('.') + 1);
        String type = TEXT_EXTENSIONS.contains(extension) ? TEXT : OTHER_TYPES.get(extension);
        if (found.isEmpty() || type == null) {
            send(exchange, 404, TEXT, "The file is not in the store, or may contain secrets.");
            return;
        }
        // The store may be untrusted. The sandbox lets its HTML reports run scripts, but not read other files.
        exchange.getResponseHeaders().set("Content-Security-Policy", "sandbox allow-scripts allow-downloads");
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(200, 0);
        Files.copy(file, exchange.getResponseBody());
    }

    private static void send(HttpExchange exchange, int status, String type, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
