package io.sunder.testkit.bench;

import io.sunder.harness.link.Delay;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.link.ToxiproxyProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * Measures the overhead of a link: 64-byte round trips and one-way throughput on one connection, and the rate of
 * sequential connections. It compares direct loopback, the embedded engine and, optionally, a {@code toxiproxy-server}.
 * Each engine is measured without a toxic and with a 1 ms delay in each direction. Both endpoints run in this process.
 */
public final class LinkBench {
    private static final LinkId PLAIN = new LinkId("client", "1");
    private static final LinkId DELAYED = new LinkId("client", "2");
    private static final Delay DELAY = new Delay(Duration.ofMillis(1));
    /** Low enough that connections in TIME_WAIT do not exhaust the ephemeral ports. */
    private static final int MAX_CONNECTIONS = 800;

    private static final int ROUNDS = 3;
    private static final int BLOCK_BYTES = 256 << 10;
    private static final long MAX_LATENCY_NANOS = Duration.ofSeconds(10).toNanos();

    private final LongSupplier nanoTime;
    private final Duration perRound;

    /**
     * The measurements of one path.
     *
     * @param path {@code direct}, or the engine's name and the active effect
     * @param medianNanos the median round-trip time
     * @param p99Nanos the 99th percentile of the round-trip time
     * @param roundTrips the number of samples
     * @param bytesPerSecond the one-way throughput
     * @param connectionsPerSecond the rate at which connections are sequentially opened, used once and closed
     */
    public record LinkFigures(
            String path,
            long medianNanos,
            long p99Nanos,
            long roundTrips,
            double bytesPerSecond,
            double connectionsPerSecond) {
        private static final double NANOS_PER_MICRO = 1e3;
        private static final double GIGA = 1e9;

        /** Returns the table header for {@link #row}. */
        public static String header() {
            return "                       round trip           added to direct                               connections\n"
                    + "path                   p50      p99         p50      p99         samples  throughput  per second";
        }

        /** Formats one table row, including the latency added to that of the direct connection. */
        public String row(LinkFigures direct) {
            return String.format(
                    Locale.ROOT,
                    "%-19s %7.1f  %7.1f us  %7.1f  %7.1f us  %8d  %5.2f GB/s %9.0f",
                    path,
                    medianNanos / NANOS_PER_MICRO,
                    p99Nanos / NANOS_PER_MICRO,
                    (medianNanos - direct.medianNanos()) / NANOS_PER_MICRO,
                    (p99Nanos - direct.p99Nanos()) / NANOS_PER_MICRO,
                    roundTrips,
                    bytesPerSecond / GIGA,
                    connectionsPerSecond);
        }
    }

    /** A path to the server, and its measurements so far. */
    private record Measured(
            String path, InetSocketAddress target, Histogram roundTrips, List<Double> rates, List<Double> connections) {
        Measured(String path, InetSocketAddress target) {
            this(path, target, new Histogram(MAX_LATENCY_NANOS, 3), new ArrayList<>(), new ArrayList<>());
        }

        LinkFigures figures() {
            return new LinkFigures(
                    path,
                    roundTrips.getValueAtPercentile(50),
                    roundTrips.getValueAtPercentile(99),
                    roundTrips.getTotalCount(),
                    median(rates),
                    median(connections));
        }

        private static double median(List<Double> figures) {
            return figures.stream().sorted().toList().get(figures.size() / 2);
        }
    }

    /**
     * Creates a benchmark.
     *
     * @param nanoTime the clock
     * @param perRound the duration of one measurement; each path has three in each of three rounds, after a warm-up
     *     round
     */
    public LinkBench(LongSupplier nanoTime, Duration perRound) {
        this.nanoTime = nanoTime;
        this.perRound = perRound;
    }

    /**
     * Measures all paths in alternation, so that other load affects them alike.
     *
     * @param toxiproxy a {@code toxiproxy-server} executable to compare with
     * @return the results, direct connection first; throughput and connection rate are medians over the rounds
     * @throws IOException if a server cannot be started or a connection fails
     */
    public List<LinkFigures> run(Optional<Path> toxiproxy) throws IOException {
        try (BenchServer server = new BenchServer();
                LinkMesh embedded = LinkMesh.embedded()) {
            List<Measured> paths = new ArrayList<>();
            paths.add(new Measured("direct", server.address()));
            addLinks(paths, "embedded", embedded, server);
            if (toxiproxy.isEmpty()) {
                return measure(paths);
            }
            try (ToxiproxyProcess process = ToxiproxyProcess.start(toxiproxy.get());
                    LinkMesh real = LinkMesh.connect(process.api())) {
                addLinks(paths, "toxiproxy", real, server);
                return measure(paths);
            }
        }
    }

    private List<LinkFigures> measure(List<Measured> paths) throws IOException {
        for (Measured path : paths) {
            roundTrips(path.target(), new Histogram(MAX_LATENCY_NANOS, 3));
            throughput(path.target());
            connections(path.target());
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (Measured path : paths) {
                roundTrips(path.target(), path.roundTrips());
                path.rates().add(throughput(path.target()));
                path.connections().add(connections(path.target()));
            }
        }
        return paths.stream().map(Measured::figures).toList();
    }

    private static void addLinks(List<Measured> paths, String engine, LinkMesh mesh, BenchServer server) {
        InetSocketAddress anyPort =
                new InetSocketAddress(server.address().getAddress().getHostAddress(), 0);
        mesh.add(List.of(
                new LinkEndpoint(PLAIN, anyPort, server.address()),
                new LinkEndpoint(DELAYED, anyPort, server.address())));
        mesh.apply(DELAYED, DELAY, Direction.BOTH);
        paths.add(new Measured(engine, mesh.endpoint(PLAIN).listen()));
        paths.add(new Measured(engine + ", delay 1 ms", mesh.endpoint(DELAYED).listen()));
    }

    /** Returns connections per second. Each is opened, used for one round trip, and closed before the next. */
    private double connections(InetSocketAddress target) throws IOException {
        byte[] message = new byte[BenchServer.MESSAGE_BYTES];
        long start = nanoTime.getAsLong();
        long end = start + perRound.toNanos();
        int opened = 0;
        while (opened < MAX_CONNECTIONS && (opened == 0 || nanoTime.getAsLong() < end)) {
            try (Socket socket = connect(target, BenchServer.ECHO)) {
                socket.getOutputStream().write(message);
                if (socket.getInputStream().readNBytes(message, 0, message.length) < message.length) {
                    throw new IOException("a new connection to " + target + " was closed before its first response");
                }
                opened++;
            }
        }
        return opened * 1e9 / (nanoTime.getAsLong() - start);
    }

    private void roundTrips(InetSocketAddress target, Histogram histogram) throws IOException {
        byte[] message = new byte[BenchServer.MESSAGE_BYTES];
        try (Socket socket = connect(target, BenchServer.ECHO)) {
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            long now = nanoTime.getAsLong();
            long end = now + perRound.toNanos();
            while (now < end) {
                out.write(message);
                if (in.readNBytes(message, 0, message.length) < message.length) {
                    throw new IOException("the connection to " + target + " was closed during the benchmark");
                }
                long then = nanoTime.getAsLong();
                histogram.recordValue(Math.min(then - now, MAX_LATENCY_NANOS));
                now = then;
            }
        }
    }

    private double throughput(InetSocketAddress target) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        try (Socket socket = connect(target, BenchServer.SINK)) {
            OutputStream out = socket.getOutputStream();
            long start = nanoTime.getAsLong();
            long end = start + perRound.toNanos();
            long bytes = 0;
            while (nanoTime.getAsLong() < end) {
                out.write(block);
                bytes += block.length;
            }
            // Stop the clock when the server has received everything. A proxy that does not forward a half-close ends
            // the stream instead of relaying the byte, but by then it has also forwarded all data.
            socket.shutdownOutput();
            int last = socket.getInputStream().read();
            if (last >= 0 && last != BenchServer.SINK) {
                throw new IOException("unexpected response from " + target + ": " + last);
            }
            return bytes * 1e9 / (nanoTime.getAsLong() - start);
        }
    }

    private static Socket connect(InetSocketAddress target, int mode) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(target);
            socket.getOutputStream().write(mode);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
