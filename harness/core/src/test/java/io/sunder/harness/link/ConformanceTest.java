package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.link.EngineUnderTest.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same assertions against the embedded engine and the real Toxiproxy, except where they differ by design. */
@ParameterizedClass
@EnumSource(Kind.class)
@Tag("ci")
class ConformanceTest {
    private final Kind kind;

    ConformanceTest(Kind kind) {
        this.kind = kind;
    }

    private static String error(int status, String text) {
        return status + " {\"error\":\"" + text + "\",\"status\":" + status + "}";
    }

    @Test
    void everyCallHasTheSameResponse() throws IOException {
        String a = "{\"name\":\"a\",\"listen\":\"127.0.0.1:PORT\",\"upstream\":\"u:1\",\"enabled\":true,\"toxics\":[]}";
        try (EngineUnderTest engine = new EngineUnderTest(kind)) {
            String version = engine.call("GET", "/version", "");
            // A Toxiproxy built without its release script reports the version "git".
            assertTrue(
                    version.matches("200 \\{\"version\": ?\"("
                            + (kind == Kind.EMBEDDED ? "2\\.13\\.0\\+sunder" : "2\\.1[23]\\.0|git") + ")\"}"),
                    version);
            assertEquals("200 {}", engine.call("GET", "/proxies", ""));
            String create = "{\"name\":\"a\",\"listen\":\"127.0.0.1:0\",\"upstream\":\"u:1\"}";
            assertEquals("201 " + a, EngineUnderTest.normalize(engine.call("POST", "/proxies", create)));
            assertEquals(error(409, "proxy already exists"), engine.call("POST", "/proxies", create));
            assertEquals("200 " + a, EngineUnderTest.normalize(engine.call("GET", "/proxies/a", "")));
            assertEquals("200 {\"a\":" + a + "}", EngineUnderTest.normalize(engine.call("GET", "/proxies", "")));
            assertEquals(
                    "200 " + a.replace("true", "false"),
                    EngineUnderTest.normalize(engine.call("POST", "/proxies/a", "{\"enabled\":false}")));
            assertEquals("204", engine.call("POST", "/reset", ""));
            assertEquals("200 " + a, EngineUnderTest.normalize(engine.call("GET", "/proxies/a", "")));
            assertEquals("200 []", engine.call("GET", "/proxies/a/toxics", ""));
            assertEquals(error(404, "proxy not found"), engine.call("GET", "/proxies/z", ""));
            assertEquals(error(404, "toxic not found"), engine.call("GET", "/proxies/a/toxics/t", ""));
            assertEquals(error(400, "missing required field: name"), engine.call("POST", "/proxies", "{}"));
            assertEquals(error(400, "bad request body: EOF"), engine.call("POST", "/proxies", ""));
            assertEquals(
                    error(400, "invalid toxic type"), engine.call("POST", "/proxies/a/toxics", "{\"type\":\"x\"}"));
            assertEquals(
                    error(400, "stream was invalid, can be either upstream or downstream"),
                    engine.call("POST", "/proxies/a/toxics", "{\"type\":\"latency\",\"stream\":\"x\"}"));
            assertEquals("204", engine.call("DELETE", "/proxies/a", ""));
            assertEquals(error(404, "proxy not found"), engine.call("DELETE", "/proxies/a", ""));
            String populated = EngineUnderTest.normalize(engine.call(
                    "POST",
                    "/populate",
                    "[" + create + ",{\"name\":\"b\",\"listen\":\"127.0.0.1:0\",\"upstream\":\"u:2\"}]"));
            assertTrue(populated.startsWith("201 ") && populated.contains("\"name\":\"b\""), populated);
        }
    }

    @Test
    void everyToxicHasTheSameDefaultsNamesAndUpdates() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind)) {
            engine.proxy("a");
            for (String[] toxic : new String[][] {
                {"latency", "\"latency\":0,\"jitter\":0"},
                {"bandwidth", "\"rate\":0"},
                {"slow_close", "\"delay\":0"},
                {"timeout", "\"timeout\":0"},
                {"reset_peer", "\"timeout\":0"},
                {"slicer", "\"average_size\":1,\"size_variation\":0,\"delay\":0"},
                {"limit_data", "\"bytes\":0"}
            }) {
                String name = toxic[0] + "_downstream";
                String shown = "{\"attributes\":{" + toxic[1] + "},\"name\":\"" + name + "\",\"type\":\"" + toxic[0]
                        + "\",\"stream\":\"downstream\",\"toxicity\":1}";
                // Toxiproxy rejects a slicer without a size.
                String size = toxic[0].equals("slicer") ? ",\"attributes\":{\"average_size\":1}" : "";
                String create = "{\"type\":\"" + toxic[0] + "\"" + size + "}";
                assertEquals("200 " + shown, engine.call("POST", "/proxies/a/toxics", create));
                assertEquals(error(409, "toxic already exists"), engine.call("POST", "/proxies/a/toxics", create));
                assertEquals(
                        "200 " + shown.replace("\"toxicity\":1", "\"toxicity\":0.5"),
                        engine.call("POST", "/proxies/a/toxics/" + name, "{\"toxicity\":0.5}"));
                assertEquals("204", engine.call("DELETE", "/proxies/a/toxics/" + name, ""));
            }
        }
    }

    private static void toxic(EngineUnderTest engine, String type, String stream, String attributes)
            throws IOException {
        String response = engine.call(
                "POST",
                "/proxies/a/toxics",
                "{\"name\":\"t\",\"type\":\"" + type + "\",\"stream\":\"" + stream + "\",\"attributes\":{" + attributes
                        + "}}");
        assertTrue(response.startsWith("200"), response);
    }

    private static void assertPasses(Socket from, Socket to, int... bytes) throws IOException {
        for (int one : bytes) {
            from.getOutputStream().write(one);
            assertEquals(one, to.getInputStream().read());
        }
    }

    @Test
    void heldBytesOfLiveConnectionsFlowWhenALatencyIsRemoved() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Socket client = EngineUnderTest.connect(engine.proxy("a"));
                Socket server = engine.accept()) {
            assertPasses(client, server, 1);
            toxic(engine, "latency", "upstream", "\"latency\":100000000");
            client.getOutputStream().write(new byte[] {2, 3});
            assertPasses(server, client, 9);
            assertEquals("204", engine.call("DELETE", "/proxies/a/toxics/t", ""));
            assertArrayEquals(new byte[] {2, 3}, server.getInputStream().readNBytes(2));
            assertPasses(client, server, 4);
        }
    }

    @Test
    void latencyAffectsOnlyItsDirection() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Socket client = EngineUnderTest.connect(engine.proxy("a"));
                Socket server = engine.accept()) {
            toxic(engine, "latency", "downstream", "\"latency\":120");
            long start = System.nanoTime();
            assertPasses(server, client, 1);
            Timing.assertAtLeast(Duration.ofMillis(120), start);
            engine.call("POST", "/proxies/a/toxics/t", "{\"attributes\":{\"latency\":100000000}}");
            assertPasses(client, server, 2);
        }
    }

    @Test
    void timeoutDropsBytesAndClosesWhenRemoved() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Socket client = EngineUnderTest.connect(engine.proxy("a"));
                Socket server = engine.accept()) {
            assertPasses(client, server, 1);
            toxic(engine, "timeout", "upstream", "\"timeout\":0");
            client.getOutputStream().write(2);
            assertPasses(server, client, 3);
            assertEquals("204", engine.call("DELETE", "/proxies/a/toxics/t", ""));
            assertEquals(-1, server.getInputStream().read());
        }
    }

    @Test
    void limitDataClosesAtItsLimit() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Socket client = EngineUnderTest.connect(engine.proxy("a"));
                Socket server = engine.accept()) {
            toxic(engine, "limit_data", "downstream", "\"bytes\":5");
            server.getOutputStream().write(new byte[] {1, 2, 3, 4, 5, 6, 7});
            assertArrayEquals(
                    new byte[] {1, 2, 3, 4, 5}, client.getInputStream().readAllBytes());
        }
    }

    @Test
    void resetPeerResetsConnectionsThatAreOpenedUnderIt() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind)) {
            InetSocketAddress proxy = engine.proxy("a");
            toxic(engine, "reset_peer", "upstream", "\"timeout\":0");
            try (Socket client = EngineUnderTest.connect(proxy)) {
                client.getOutputStream().write(1);
                assertThrows(IOException.class, () -> client.getInputStream().read());
            }
        }
    }

    @Test
    void aToxicOfToxicityZeroNeverActs() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Socket client = EngineUnderTest.connect(engine.proxy("a"));
                Socket server = engine.accept()) {
            engine.call(
                    "POST",
                    "/proxies/a/toxics",
                    "{\"type\":\"timeout\",\"stream\":\"upstream\",\"toxicity\":0,\"attributes\":{\"timeout\":0}}");
            assertPasses(client, server, 1, 2, 3);
        }
    }

    @Test
    void halfCloseIsPassedOnByTheEmbeddedEngineOnly() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Socket client = EngineUnderTest.connect(engine.proxy("a"));
                Socket server = engine.accept()) {
            assertPasses(client, server, 1);
            client.shutdownOutput();
            assertEquals(-1, server.getInputStream().read());
            if (kind == Kind.EMBEDDED) {
                assertPasses(server, client, 2);
            } else {
                assertEquals(-1, client.getInputStream().read());
            }
        }
    }

    @Test
    void disablingWhileTrafficFlowsClosesAndRefusesAndEnablingServesAgain() throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind)) {
            InetSocketAddress proxy = engine.proxy("a");
            try (Socket client = EngineUnderTest.connect(proxy);
                    Socket server = engine.accept()) {
                assertPasses(client, server, 1);
                engine.call("POST", "/proxies/a", "{\"enabled\":false}");
                assertEquals(-1, client.getInputStream().read());
                assertThrows(
                        IOException.class, () -> EngineUnderTest.connect(proxy).close());
            }
            engine.call("POST", "/proxies/a", "{\"enabled\":true}");
            try (Socket client = EngineUnderTest.connect(proxy);
                    Socket server = engine.accept()) {
                assertPasses(client, server, 2);
            }
        }
    }

    @Test
    void aLargeTransferArrivesIntact() throws Exception {
        for (String slices : List.of("", "\"average_size\":20000,\"size_variation\":5000,\"delay\":0")) {
            try (EngineUnderTest engine = new EngineUnderTest(kind);
                    Socket client = EngineUnderTest.connect(engine.proxy("a"));
                    Socket server = engine.accept()) {
                if (!slices.isEmpty()) {
                    toxic(engine, "slicer", "upstream", slices);
                }
                byte[] sent = new byte[8 << 20];
                new SplittableRandom(5).nextBytes(sent);
                Thread sender = new Thread(() -> {
                    try {
                        client.getOutputStream().write(sent);
                    } catch (IOException seenByTheReader) {
                        return;
                    }
                });
                sender.start();
                InputStream in = server.getInputStream();
                assertEquals(checksum(sent), checksum(in.readNBytes(sent.length)));
                sender.join();
            }
        }
    }

    private static long checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return checksum.getValue();
    }

    @Test
    void twoHundredConnectionsAtOnceAreKeptApart() throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try (EngineUnderTest engine = new EngineUnderTest(kind)) {
            InetSocketAddress proxy = engine.proxy("a");
            for (int i = 0; i < 200; i++) {
                Socket client = EngineUnderTest.connect(proxy);
                sockets.add(client);
                client.getOutputStream().write(i);
            }
            for (int i = 0; i < 200; i++) {
                Socket server = engine.accept();
                sockets.add(server);
                server.getOutputStream().write(server.getInputStream().read());
            }
            for (int i = 0; i < 200; i++) {
                assertEquals(i, sockets.get(i).getInputStream().read());
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
