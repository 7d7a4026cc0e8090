package io.sunder.harness.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.link.EngineUnderTest.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each toxic behaves the same on both engines, in both directions, on established and new connections. */
@ParameterizedClass
@EnumSource(Kind.class)
class ConformingToxicsTest {
    private static final Duration MIN_DELAY = Duration.ofMillis(120);

    @Parameter
    private Kind kind;

    /** A proxied connection, oriented in the toxic's direction. */
    private static final class Connection implements AutoCloseable {
        private final EngineUnderTest engine;
        private final Socket client;
        private final Socket server;
        private final Socket from;
        private final Socket to;

        private Connection(EngineUnderTest engine, InetSocketAddress proxy, String stream) throws IOException {
            this.engine = engine;
            client = EngineUnderTest.connect(proxy);
            server = engine.accept();
            from = stream.equals("upstream") ? client : server;
            to = stream.equals("upstream") ? server : client;
        }

        void assertPasses(byte... bytes) throws IOException {
            from.getOutputStream().write(bytes);
            assertArrayEquals(bytes, to.getInputStream().readNBytes(bytes.length));
        }

        void assertReversePasses() throws IOException {
            to.getOutputStream().write(77);
            assertEquals(77, from.getInputStream().read());
        }

        @Override
        public void close() throws IOException {
            client.close();
            server.close();
        }
    }

    /** Adds the toxic before ("new") or after ("live") the connection is opened. */
    private Connection connection(EngineUnderTest engine, String when, String stream, String type, String attributes)
            throws IOException {
        InetSocketAddress proxy = engine.proxy("a");
        if (when.equals("new")) {
            toxic(engine, stream, type, attributes, 1);
            return new Connection(engine, proxy, stream);
        }
        Connection connection = new Connection(engine, proxy, stream);
        connection.assertPasses((byte) 1);
        connection.assertReversePasses();
        toxic(engine, stream, type, attributes, 1);
        return connection;
    }

    private static void toxic(EngineUnderTest engine, String stream, String type, String attributes, int toxicity)
            throws IOException {
        String response = engine.call(
                "POST",
                "/proxies/a/toxics",
                "{\"name\":\"t\",\"type\":\"" + type + "\",\"stream\":\"" + stream + "\",\"toxicity\":" + toxicity
                        + ",\"attributes\":{" + attributes + "}}");
        assertTrue(response.startsWith("200"), response);
    }

    private static void remove(Connection connection) throws IOException {
        assertEquals("204", connection.engine.call("DELETE", "/proxies/a/toxics/t", ""));
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"live, upstream", "live, downstream", "new, upstream", "new, downstream"})
    void latencyDelaysOnlyItsDirection(String when, String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, when, stream, "latency", "\"latency\":120")) {
            long start = System.nanoTime();
            connection.assertPasses((byte) 2, (byte) 3);
            Timing.assertAtLeast(MIN_DELAY, start);
            engine.call("POST", "/proxies/a/toxics/t", "{\"attributes\":{\"latency\":100000000}}");
            connection.assertReversePasses();
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"live, upstream", "live, downstream", "new, upstream", "new, downstream"})
    void bandwidthLimitsTheRate(String when, String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, when, stream, "bandwidth", "\"rate\":100")) {
            byte[] sent = new byte[20_000];
            new SplittableRandom(2).nextBytes(sent);
            long start = System.nanoTime();
            connection.assertPasses(sent);
            Timing.assertAtLeast(MIN_DELAY, start);
            connection.assertReversePasses();
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"live, upstream", "live, downstream", "new, upstream", "new, downstream"})
    void slicerPausesBetweenSlicesAndLosesNothing(String when, String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection =
                        connection(engine, when, stream, "slicer", "\"average_size\":2,\"delay\":60000")) {
            long start = System.nanoTime();
            connection.assertPasses(new byte[] {1, 2, 3, 4, 5, 6, 7, 8});
            Timing.assertAtLeast(MIN_DELAY, start);
            connection.assertReversePasses();
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"live, upstream", "live, downstream", "new, upstream", "new, downstream"})
    void limitDataClosesTheConnectionAtItsLimit(String when, String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, when, stream, "limit_data", "\"bytes\":3")) {
            connection.from.getOutputStream().write(new byte[] {5, 6, 7, 8});
            assertArrayEquals(
                    new byte[] {5, 6, 7}, connection.to.getInputStream().readAllBytes());
        }
    }

    @ParameterizedTest
    @CsvSource({"live, upstream", "live, downstream", "new, upstream", "new, downstream"})
    @Tag("timing") // The write must follow the toxic's creation within 280 ms.
    void timeoutDropsBytesAndClosesTheConnection(String when, String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, when, stream, "timeout", "\"timeout\":400")) {
            long start = System.nanoTime();
            connection.from.getOutputStream().write(2);
            assertEquals(-1, connection.to.getInputStream().read(), "dropped, then closed");
            Timing.assertAtLeast(MIN_DELAY, start);
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"live, upstream", "live, downstream", "new, upstream", "new, downstream"})
    void slowCloseDelaysTheClose(String when, String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, when, stream, "slow_close", "\"delay\":120")) {
            connection.assertPasses((byte) 2);
            long start = System.nanoTime();
            connection.from.close();
            assertEquals(-1, connection.to.getInputStream().read());
            Timing.assertAtLeast(MIN_DELAY, start);
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"upstream", "downstream"})
    void resetPeerResetsNewConnections(String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, "new", stream, "reset_peer", "\"timeout\":0")) {
            connection.from.getOutputStream().write(1);
            assertThrows(IOException.class, () -> {
                int read = connection.from.getInputStream().read();
                throw new AssertionError("read " + read + " instead of a reset");
            });
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            latency    | "latency":100000000
            bandwidth  | "rate":1
            slow_close | "delay":100000000
            timeout    | "timeout":0
            reset_peer | "timeout":0
            slicer     | "average_size":1,"delay":100000000
            limit_data | "bytes":1
            """)
    void toxicityZeroHasNoEffect(String type, String attributes) throws IOException {
        for (String stream : new String[] {"upstream", "downstream"}) {
            try (EngineUnderTest engine = new EngineUnderTest(kind)) {
                InetSocketAddress proxy = engine.proxy("a");
                toxic(engine, stream, type, attributes, 0);
                try (Connection connection = new Connection(engine, proxy, stream)) {
                    connection.assertPasses((byte) 1, (byte) 2, (byte) 3);
                    connection.assertReversePasses();
                    // The real Toxiproxy resets every connection under a reset_peer toxic, regardless of toxicity.
                    if (kind == Kind.EMBEDDED || !type.equals("reset_peer")) {
                        connection.from.close();
                        assertEquals(-1, connection.to.getInputStream().read());
                    }
                }
            }
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            upstream   | latency   | "latency":100000000
            downstream | latency   | "latency":100000000
            upstream   | bandwidth | "rate":1
            downstream | bandwidth | "rate":1
            upstream   | slicer    | "average_size":100,"delay":1000000000
            downstream | slicer    | "average_size":100,"delay":1000000000
            """)
    void heldBytesArriveInOrderWhenTheToxicIsRemoved(String stream, String type, String attributes) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, "live", stream, type, attributes)) {
            byte[] sent = new byte[300_000];
            new SplittableRandom(3).nextBytes(sent);
            Thread sender = Writing.start(connection.from, sent);
            connection.assertReversePasses();
            remove(connection);
            assertArrayEquals(sent, connection.to.getInputStream().readNBytes(sent.length));
            Writing.await(sender);
            connection.assertPasses((byte) 9);
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"upstream", "downstream"})
    void heldBytesArriveAfterAServerReset(String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, "live", stream, "latency", "\"latency\":100000000")) {
            connection.from.getOutputStream().write(new byte[] {4, 5});
            connection.assertReversePasses();
            assertEquals("204", engine.call("POST", "/reset", ""));
            assertArrayEquals(new byte[] {4, 5}, connection.to.getInputStream().readNBytes(2));
            assertEquals("200 []", engine.call("GET", "/proxies/a/toxics", ""));
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"upstream", "downstream"})
    void anUpdateActsOnLiveConnections(String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, "live", stream, "latency", "\"latency\":1")) {
            connection.assertPasses((byte) 2);
            String response = engine.call("POST", "/proxies/a/toxics/t", "{\"attributes\":{\"latency\":120}}");
            assertTrue(response.startsWith("200"), response);
            long start = System.nanoTime();
            connection.assertPasses((byte) 3);
            Timing.assertAtLeast(MIN_DELAY, start);
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"upstream", "downstream"})
    void removingLimitDataLiftsTheLimit(String stream) throws IOException {
        try (EngineUnderTest engine = new EngineUnderTest(kind);
                Connection connection = connection(engine, "live", stream, "limit_data", "\"bytes\":10")) {
            connection.assertPasses((byte) 2, (byte) 3);
            remove(connection);
            connection.assertPasses(new byte[50]);
        }
    }
}
