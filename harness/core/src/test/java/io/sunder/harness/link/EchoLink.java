package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.sunder.harness.proxy.flow.EngineMetrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;

/** A mesh with one link, {@code 2>1}, to an echo server. */
final class EchoLink implements AutoCloseable {
    /** Uses a thread per task, because the tasks block and the common pool may have only one thread. */
    static final Executor BACKGROUND = task -> {
        Thread thread = new Thread(task, "background");
        thread.setDaemon(true);
        thread.start();
    };

    static final LinkId ID = LinkIds.parse("2>1");
    static final String PROXY = "2-to-1";
    private static final int READ_DEADLINE_MS = 20_000;

    final EchoServer server = new EchoServer();
    final LinkMesh mesh;

    EchoLink() {
        this(LinkMesh.embedded());
    }

    EchoLink(LinkMesh mesh) {
        this.mesh = mesh;
        mesh.add(List.of(new LinkEndpoint(ID, new InetSocketAddress("127.0.0.1", 0), server.address())));
    }

    /** Returns a mesh with the real Toxiproxy. Skips the test if the environment names none. */
    static LinkMesh meshWithToxiproxy() {
        return LinkMesh.throughToxiproxy(EngineUnderTest.program(), 1);
    }

    /** Opens a connection through the link, with a read timeout. */
    Socket connect() throws IOException {
        Socket socket = new Socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_DEADLINE_MS);
        socket.connect(mesh.endpoint(ID).listen(), READ_DEADLINE_MS);
        return socket;
    }

    /** Opens a connection and completes one round trip on it. */
    Socket establish() throws IOException {
        Socket socket = connect();
        roundTrip(socket, "established");
        return socket;
    }

    static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    static void expect(Socket socket, String text) throws IOException {
        byte[] wanted = text.getBytes(StandardCharsets.US_ASCII);
        assertArrayEquals(wanted, socket.getInputStream().readNBytes(wanted.length));
    }

    static void roundTrip(Socket socket, String text) throws IOException {
        send(socket, text);
        expect(socket, text);
    }

    EngineMetrics metrics() {
        try {
            return mesh.link(ID).metrics();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    AppliedEffect apply(LinkEffect effect, Direction direction) {
        return mesh.apply(ID, effect, direction);
    }

    void assertNewConnectionsWork() throws IOException {
        try (Socket socket = connect()) {
            roundTrip(socket, "a new connection");
        }
    }

    /** Returns pseudo-random bytes, so that loss, duplication and reordering are detected. */
    static byte[] noise(int bytes) {
        byte[] noise = new byte[bytes];
        new Random(7).nextBytes(noise);
        return noise;
    }

    @Override
    public void close() throws IOException {
        mesh.close();
        server.close();
    }
}
