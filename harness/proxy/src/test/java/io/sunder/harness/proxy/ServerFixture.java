package io.sunder.harness.proxy;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;

/** A running engine with raw and Java API clients, and a listening socket as its upstream. */
public final class ServerFixture implements AutoCloseable {
    /** Uses a thread per task, because the tasks block and the common pool may have only one thread. */
    public static final Executor BACKGROUND = task -> {
        Thread thread = new Thread(task, "background");
        thread.setDaemon(true);
        thread.start();
    };

    private static final int DEADLINE_MS = 20_000;
    private static final Pattern PORT = Pattern.compile("\"listen\":\"(127\\.0\\.0\\.1):[1-9]\\d*\"");

    public final ToxiproxyServer server;
    public final ToxiproxyClient client;
    final ServerSocket upstream;
    private final HttpClient http = HttpClient.newHttpClient();

    public ServerFixture() {
        this(1);
    }

    ServerFixture(long seed) {
        try {
            server = ToxiproxyServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), seed);
            upstream = new ServerSocket(0, 1024, InetAddress.getByName("127.0.0.1"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        client = server.address().client();
    }

    public String upstreamAddress() {
        return "127.0.0.1:" + upstream.getLocalPort();
    }

    public HttpResponse<String> call(String method, String path, String body) throws IOException {
        URI uri = URI.create(server.address().root() + path.substring(1));
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /** Returns the status and body in one line, with an ephemeral port replaced by PORT. */
    public String statusAndBody(String method, String path, String body) throws IOException {
        HttpResponse<String> response = call(method, path, body);
        String text = PORT.matcher(response.body()).replaceAll("\"listen\":\"$1:PORT\"");
        return (response.statusCode() + " " + text).strip();
    }

    public Socket connect(String listen) throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(DEADLINE_MS);
        socket.setTcpNoDelay(true);
        int colon = listen.lastIndexOf(':');
        socket.connect(
                new InetSocketAddress(listen.substring(0, colon), Integer.parseInt(listen.substring(colon + 1))),
                DEADLINE_MS);
        return socket;
    }

    /** Accepts the upstream side of a proxied connection. */
    public Socket accept() throws IOException {
        upstream.setSoTimeout(DEADLINE_MS);
        Socket socket = upstream.accept();
        socket.setSoTimeout(DEADLINE_MS);
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Override
    public void close() throws IOException {
        server.close();
        upstream.close();
    }
}
