package io.sunder.testkit.bench;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.cluster.ProcessCluster;
import io.sunder.harness.cluster.ResidentMemory;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.CacheDirectory;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.ClusterProgress;
import io.sunder.harness.target.JvmTarget;
import io.sunder.harness.target.Node;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Compares the built-in broker with Apache Kafka, alternating between them. Each cluster has a controller and three
 * brokers as local processes, as in a run. Clients connect directly; traffic between nodes uses links without faults.
 */
public final class BrokerBench {
    private static final String TOPIC = "bench";
    private static final int PARTITIONS = 3;
    private static final int RECORD_BYTES = 200;
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final double BYTES_PER_MIB = 1024 * 1024;

    private final Settings settings;
    private final LongSupplier nanoTime;
    private final PrintStream out;

    /**
     * The benchmark's parameters.
     *
     * @param scratch the parent of the temporary data directories
     * @param records the number of records written and read in each round
     * @param rounds the number of measurements per target, of which the median is reported
     */
    public record Settings(Path scratch, long records, int rounds) {
        public Settings {
            if (records < 1 || rounds < 1) {
                throw new IllegalArgumentException("at least one record and one round are needed");
            }
        }
    }

    /** Creates a benchmark that prints its table to {@code out}. */
    public BrokerBench(Settings settings, LongSupplier nanoTime, PrintStream out) {
        this.settings = settings;
        this.nanoTime = nanoTime;
        this.out = out;
    }

    /**
     * Measures both targets, reversing their order in each round.
     *
     * @throws IOException if a client fails
     * @throws ClusterException if a cluster does not start
     */
    public void run() throws IOException, InterruptedException {
        ProducerTool tool = new ProducerTool(ApacheKafka.tools(CacheDirectory.find(), ClusterProgress.silent()));
        JvmTarget kafka = JvmTarget.parse("kafka");
        JvmTarget builtIn = JvmTarget.parse("target-broker");
        Map<JvmTarget, List<BrokerFigures>> measured = new LinkedHashMap<>();
        out.println(BrokerFigures.header());
        for (int round = 0; round < settings.rounds(); round++) {
            for (JvmTarget target : round % 2 == 0 ? List.of(kafka, builtIn) : List.of(builtIn, kafka)) {
                BrokerFigures figures = measure(target, tool);
                measured.computeIfAbsent(target, any -> new ArrayList<>()).add(figures);
                out.println(figures.row(target.toString()));
            }
        }
        BrokerFigures baseline = BrokerFigures.medians(measured.get(kafka));
        BrokerFigures ours = BrokerFigures.medians(measured.get(builtIn));
        out.println(baseline.row("median " + kafka));
        out.println(ours.row("median " + builtIn));
        out.println(ours.ratios("ratio to kafka", baseline));
        out.println("Heap of a broker: " + heap(kafka) + ", " + heap(builtIn) + "; " + settings.records()
                + " records of " + RECORD_BYTES + " bytes, acks=all, " + PARTITIONS + " partitions, 3 replicas.");
    }

    private static String heap(JvmTarget target) {
        return target + " " + target.server().brokerHeapMb() + " MB";
    }

    private BrokerFigures measure(JvmTarget target, ProducerTool tool) throws IOException, InterruptedException {
        Path scratch = Files.createTempDirectory(settings.scratch(), "sunder-bench-");
        ClusterSpec spec = ClusterSpec.of(target).withReadyTimeout(READY_TIMEOUT);
        try (LinkMesh mesh = LinkMesh.embedded();
                ProcessCluster cluster = ProcessCluster.create(spec, scratch, ClusterProgress.silent())) {
            mesh.add(cluster.links());
            long startNanos = nanoTime.getAsLong();
            cluster.start();
            double readySeconds = (nanoTime.getAsLong() - startNanos) / 1e9;
            String bootstrap = bootstrap(cluster);
            createTopic(bootstrap);
            double writes = tool.write(bootstrap, TOPIC, settings.records(), RECORD_BYTES);
            // Warm up first: this JVM reads from both targets, and must not be slower for the first.
            read(bootstrap);
            double read = read(bootstrap);
            return new BrokerFigures(readySeconds, writes, read, residentMb(cluster));
        } finally {
            DirectoryTree.delete(scratch);
        }
    }

    private static List<Node> brokers(ProcessCluster cluster) {
        return cluster.nodes().stream().filter(Node::isBroker).toList();
    }

    private static String bootstrap(ProcessCluster cluster) {
        return brokers(cluster).stream()
                .map(broker -> cluster.directAddress(broker.id()))
                .map((InetSocketAddress at) -> at.getHostString() + ":" + at.getPort())
                .collect(Collectors.joining(","));
    }

    private static void createTopic(String bootstrap) throws IOException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3)))
                    .all()
                    .get(60, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("cannot create the topic: " + e, e);
        }
    }

    /** Returns the largest resident set size of a broker, or NaN on systems without /proc. */
    private static double residentMb(ProcessCluster cluster) {
        double largest = 0;
        for (Node broker : brokers(cluster)) {
            OptionalLong bytes = ResidentMemory.bytes(cluster.pid(broker.id()).orElseThrow());
            if (bytes.isEmpty()) {
                return Double.NaN;
            }
            largest = Math.max(largest, bytes.getAsLong() / BYTES_PER_MIB);
        }
        return largest;
    }

    /** Reads the topic with one consumer. Returns 10^6 bytes of values per second, timed from the first record. */
    private double read(String bootstrap) throws IOException {
        List<TopicPartition> all = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                .toList();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(all);
            consumer.seekToBeginning(all);
            long deadline = nanoTime.getAsLong() + READ_TIMEOUT.toNanos();
            long startNanos = 0;
            long seen = 0;
            long bytes = 0;
            while (seen < settings.records()) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    // Exclude connection setup, which takes longer than reading a megabyte.
                    if (seen++ == 0) {
                        startNanos = nanoTime.getAsLong();
                    }
                    bytes += record.value().length;
                }
                if (nanoTime.getAsLong() > deadline) {
                    throw new IOException(
                            "only " + seen + " of " + settings.records() + " records were read in " + READ_TIMEOUT);
                }
            }
            return bytes * 1e3 / (nanoTime.getAsLong() - startNanos);
        }
    }

    /**
     * The measurements of a three-broker cluster.
     *
     * @param readySeconds the time from starting the first process until all brokers are ready
     * @param writesPerSecond the rate of records acknowledged with acks=all
     * @param readMbPerSecond the throughput of one consumer, in 10^6 bytes of values per second
     * @param residentMb the largest resident set size of a broker afterwards, in MiB
     */
    record BrokerFigures(double readySeconds, double writesPerSecond, double readMbPerSecond, double residentMb) {
        private static final String ROW = "%-22s %10s %14s %12s %16s";

        /** Returns the median of each measurement. */
        static BrokerFigures medians(List<BrokerFigures> rounds) {
            return new BrokerFigures(
                    median(rounds, BrokerFigures::readySeconds),
                    median(rounds, BrokerFigures::writesPerSecond),
                    median(rounds, BrokerFigures::readMbPerSecond),
                    median(rounds, BrokerFigures::residentMb));
        }

        private static double median(List<BrokerFigures> rounds, ToDoubleFunction<BrokerFigures> figure) {
            List<Double> sorted =
                    rounds.stream().map(figure::applyAsDouble).sorted().toList();
            return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
        }

        /** Returns the table header for {@link #row}. */
        static String header() {
            return ROW.formatted("", "ready s", "acked writes/s", "read MB/s", "MiB per broker");
        }

        String row(String name) {
            return ROW.formatted(
                    name,
                    number("%.2f", readySeconds),
                    number("%,.0f", writesPerSecond),
                    number("%.1f", readMbPerSecond),
                    number("%.0f", residentMb));
        }

        /** Formats a row with each measurement divided by that of {@code other}. */
        String ratios(String name, BrokerFigures other) {
            return ROW.formatted(
                    name,
                    number("%.2f", readySeconds / other.readySeconds),
                    number("%.2f", writesPerSecond / other.writesPerSecond),
                    number("%.2f", readMbPerSecond / other.readMbPerSecond),
                    number("%.2f", residentMb / other.residentMb));
        }

        private static String number(String format, double figure) {
            return String.format(Locale.ROOT, format, figure);
        }
    }
}
