package io.sunder.testkit.bench;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.DirectoryTree;
import io.sunder.harness.cluster.ProcessCluster;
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
 * The target broker against Apache Kafka: a controller and three brokers as local processes, as runs have them, in
 * turns. Clients reach the brokers past the links; between nodes, links without an effect carry everything.
 */
public final class BrokerBench {
    private static final String TOPIC = "bench";
    private static final int PARTITIONS = 3;
    private static final int RECORD_BYTES = 200;
    private static final Duration READ_LIMIT = Duration.ofMinutes(3);
    private static final Duration READY = Duration.ofMinutes(3);
    private static final double KIB_PER_MIB = 1024;

    private final Settings settings;
    private final LongSupplier nanoTime;
    private final PrintStream out;

    /**
     * How to measure.
     *
     * @param folder where a folder for the clusters' data is made, and deleted
     * @param records how many are written and read in each round
     * @param rounds how often each target is measured; medians count
     */
    public record Settings(Path folder, long records, int rounds) {
        /** Refuses to measure nothing. */
        public Settings {
            if (records < 1 || rounds < 1) {
                throw new IllegalArgumentException("at least one record and one round are needed");
            }
        }
    }

    /** A race whose table goes to {@code out}. */
    public BrokerBench(Settings settings, LongSupplier nanoTime, PrintStream out) {
        this.settings = settings;
        this.nanoTime = nanoTime;
        this.out = out;
    }

    /**
     * Measures both, in turns, whoever was second last time first.
     *
     * @throws IOException if a client fails
     * @throws ClusterException if a cluster doesn't start
     */
    public void run() throws IOException, InterruptedException {
        ProducerTool tool = new ProducerTool(ApacheKafka.tools(CacheDirectory.find(), ClusterProgress.silent()));
        JvmTarget kafka = JvmTarget.parse("kafka");
        JvmTarget own = JvmTarget.parse("target-broker");
        Map<JvmTarget, List<BrokerFigures>> measured = new LinkedHashMap<>();
        out.println(BrokerFigures.header());
        for (int round = 0; round < settings.rounds(); round++) {
            for (JvmTarget target : round % 2 == 0 ? List.of(kafka, own) : List.of(own, kafka)) {
                BrokerFigures figures = measure(target, tool);
                measured.computeIfAbsent(target, any -> new ArrayList<>()).add(figures);
                out.println(figures.row(target.toString()));
            }
        }
        BrokerFigures yardstick = BrokerFigures.medians(measured.get(kafka));
        BrokerFigures ours = BrokerFigures.medians(measured.get(own));
        out.println(yardstick.row("median " + kafka));
        out.println(ours.row("median " + own));
        out.println(ours.ratios("ratio to kafka", yardstick));
        out.println("Heap of a broker: " + heap(kafka) + ", " + heap(own) + "; " + settings.records() + " records of "
                + RECORD_BYTES + " bytes, acks=all, " + PARTITIONS + " partitions, 3 replicas.");
    }

    private static String heap(JvmTarget target) {
        return target + " " + target.server().brokerHeapMb() + " MB";
    }

    private BrokerFigures measure(JvmTarget target, ProducerTool tool) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(settings.folder(), "sunder-bench-");
        ClusterSpec spec = ClusterSpec.of(target).withReadyTimeout(READY);
        try (LinkMesh mesh = LinkMesh.embedded();
                ProcessCluster cluster = ProcessCluster.create(spec, folder, ClusterProgress.silent())) {
            mesh.add(cluster.links());
            long begin = nanoTime.getAsLong();
            cluster.start();
            double readySeconds = (nanoTime.getAsLong() - begin) / 1e9;
            String bootstrap = bootstrap(cluster);
            createTopic(bootstrap);
            double writes = tool.write(bootstrap, TOPIC, settings.records(), RECORD_BYTES);
            // Once to warm up: this JVM reads of both, and must not be slower for the first.
            read(bootstrap);
            double read = read(bootstrap);
            return new BrokerFigures(readySeconds, writes, read, residentMb(cluster));
        } finally {
            DirectoryTree.delete(folder);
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
            throw new IOException("the topic can't be made: " + e, e);
        }
    }

    /** The kernel's figure, which Linux alone tells in this way. */
    private static double residentMb(ProcessCluster cluster) throws IOException {
        double largest = 0;
        for (Node broker : brokers(cluster)) {
            Path status =
                    Path.of("/proc", Long.toString(cluster.pid(broker.id()).orElseThrow()), "status");
            if (!Files.isReadable(status)) {
                return Double.NaN;
            }
            for (String line : Files.readAllLines(status)) {
                if (line.startsWith("VmRSS:")) {
                    largest = Math.max(largest, Long.parseLong(line.replaceAll("[^0-9]", "")) / KIB_PER_MIB);
                }
            }
        }
        return largest;
    }

    /** What one consumer reads of the topic from its beginning, in 10^6 bytes of values a second, from the first record on. */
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
            long deadline = nanoTime.getAsLong() + READ_LIMIT.toNanos();
            long begin = 0;
            long seen = 0;
            long bytes = 0;
            while (seen < settings.records()) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
                    // Connecting is no reading, and takes longer than a megabyte does.
                    if (seen++ == 0) {
                        begin = nanoTime.getAsLong();
                    }
                    bytes += record.value().length;
                }
                if (nanoTime.getAsLong() > deadline) {
                    throw new IOException(
                            "only " + seen + " of " + settings.records() + " records were read in " + READ_LIMIT);
                }
            }
            return bytes * 1e3 / (nanoTime.getAsLong() - begin);
        }
    }

    /**
     * What was measured of a cluster of three brokers.
     *
     * @param readySeconds from the start of the first process until every broker serves
     * @param writesPerSecond records that all replicas in sync acknowledged, a second
     * @param readMbPerSecond what one consumer read, in 10^6 bytes of values a second
     * @param residentMb the largest resident memory of a broker afterwards, in MiB
     */
    record BrokerFigures(double readySeconds, double writesPerSecond, double readMbPerSecond, double residentMb) {
        private static final String ROW = "%-22s %10s %14s %12s %16s";

        /** Each figure's median. */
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

        /** The head of the table that {@link #row} continues. */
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

        /** Each figure divided by the other's. */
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
