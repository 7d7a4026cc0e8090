package io.sunder.harness.link;

import io.sunder.harness.proxy.ToxiproxyServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** The engine of a conformance test, and a listening socket as its upstream. */
final class EngineUnderTest implements AutoCloseable {
    /** The variable with the path of the real server. Tests of that server are skipped if it is unset. */
    static final String VARIABLE = "SUNDER_TOXIPROXY";

    private static final int DEADLINE_MS = 20_000;

    enum Kind {
        EMBEDDED,
        TOXIPROXY
    }

    final ServerSocket upstream = new ServerSocket(0, 1024, InetAddress.getByName("127.0.0.1"));
    private final HttpClient http = HttpClient.newHttpClient();
    /** The URL of the API. Its user, if any, is a bearer token. */
    private final URI api;

    private final AutoCloseable server;

    EngineUnderTest(Kind kind) throws IOException {
        if (kind == Kind.EMBEDDED) {
            ToxiproxyServer embedded =
                    ToxiproxyServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
            server = embedded;
            api = embedded.address().root();
        } else {
            ToxiproxyProcess process = ToxiproxyProcess.start(program());
            server = process;
            api = process.server().url();
        }
    }

    /** Returns the real server, or skips the test. */
    static Path program() {
        String program = System.getenv().getOrDefault(VARIABLE, "");
        Assumptions.assumeFalse(
                program.isBlank(),
                "the environment variable " + VARIABLE + " names no toxiproxy-server; .ci/toxiproxy builds one");
        return Path.of(program);
    }

    String upstreamAddress() {
        return "127.0.0.1:" + upstream.getLocalPort();
    }

    /** Sends a request and returns the status and body. */
    String call(String method, String path, String body) throws IOException {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(api + path.substring(1)))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (api.getUserInfo() != null) {
            builder.header("Authorization", "Bearer " + api.getUserInfo());
        }
        HttpRequest request = builder.build();
        try {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            return (response.statusCode() + " " + response.body()).strip();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /** Masks ephemeral ports in a response, and removes the field that only the real Toxiproxy returns. */
    static String normalize(String call) {
        return call.replaceAll("(127\\.0\\.0\\.1):[1-9]\\d*", "$1:PORT")
                .replaceAll(",\"Logger\":\\{[^}]*\\}", "")
                .strip();
    }

    /** Creates a proxy to the listening socket and returns its address. */
    InetSocketAddress proxy(String name) throws IOException {
        String shown = call(
                "POST",
                "/proxies",
                "{\"name\":\"" + name + "\",\"listen\":\"127.0.0.1:0\",\"upstream\":\"" + upstreamAddress() + "\"}");
        int at = shown.indexOf("127.0.0.1:") + "127.0.0.1:".length();
        return new InetSocketAddress("127.0.0.1", Integer.parseInt(shown.substring(at, shown.indexOf('"', at))));
    }

    static Socket connect(InetSocketAddress address) throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(DEADLINE_MS);
        socket.setTcpNoDelay(true);
        socket.connect(address, DEADLINE_MS);
        return socket;
    }

    Socket accept() throws IOException {
        upstream.setSoTimeout(DEADLINE_MS);
        Socket socket = upstream.accept();
        socket.setSoTimeout(DEADLINE_MS);
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Override
    public void close() throws IOException {
        upstream.close();
        try {
            server.close();
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
