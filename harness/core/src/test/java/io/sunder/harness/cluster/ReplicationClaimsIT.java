package io.sunder.harness.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.FetchTap.Fetch;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.link.AppliedEffect;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkIds;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.runtime.process.ProcessCluster;
import io.sunder.workloads.client.BrokerConnection.BrokerEndpoint;
import io.sunder.workloads.client.ReplicaConnection;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies the documented behavior of follower fetching, section by section, from outside a running cluster: with
 * clients, on the wire, and in files and logs. {@code -Dsunder.claims.target=kafka} runs it against Kafka. The printed
 * lines are the measurements. Broker 1 leads; broker 3 fetches 10,000 to 20,000 bytes at a time.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@Tag("nodes")
class ReplicationClaimsIT {
    private static final String TARGET = System.getProperty("sunder.claims.target", "target-broker");
    private static final int WAIT_MS = 400;
    private static final int LAG_MS = 4000;

    /** Timers may fire slightly early when measured by another clock. */
    private static final int SLACK_MS = 20;

    private final Map<Integer, FetchTap> taps = new HashMap<>();
    private final LinkMesh mesh = LinkMesh.embedded();
    private ProcessCluster cluster;
    private Admin admin;
    private KafkaProducer<byte[], byte[]> producer;
    private TopicPartition partition;
    private Uuid topic;
    private int topics;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        ClusterSpec spec = ClusterSpec.of(Target.parse(TARGET))
                .withProperties(Map.of(
                        "replica.fetch.wait.max.ms",
                        "" + WAIT_MS,
                        "replica.lag.time.max.ms",
                        "" + LAG_MS,
                        "replica.socket.timeout.ms",
                        "5000",
                        "broker.session.timeout.ms",
                        "3000",
                        "replication.quota.window.num",
                        "2"));
        cluster = ProcessCluster.create(spec, directory, ClusterProgress.silent());
        Files.writeString(
                cluster.node(3).files().directory().resolve("server.properties"),
                "replica.fetch.min.bytes=10000\nreplica.fetch.max.bytes=20000\n",
                StandardOpenOption.APPEND);
        List<LinkEndpoint> links = new ArrayList<>();
        for (LinkEndpoint link : cluster.links()) {
            if (link.id().toString().matches("[23]>1")) {
                FetchTap tap = new FetchTap(link.upstream());
                taps.put(Integer.valueOf(link.id().from()), tap);
                links.add(new LinkEndpoint(link.id(), link.listen(), tap.address()));
            } else {
                links.add(link);
            }
        }
        mesh.add(links);
        cluster.start();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "acks",
                        "1",
                        "linger.ms",
                        0,
                        "batch.size",
                        2000),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /** Creates a partition with ten records on every replica. */
    @BeforeEach
    void createTopic() throws Exception {
        partition = new TopicPartition("t" + topics++, 0);
        topic = admin.createTopics(List.of(new NewTopic(partition.topic(), Map.of(0, List.of(1, 2, 3)))))
                .topicId(partition.topic())
                .get();
        write(10, 10);
        awaitEverywhere(10);
        taps.values().forEach(FetchTap::clear);
    }

    @AfterEach
    void deleteTopic() throws Exception {
        mesh.resetAll();
        admin.deleteTopics(List.of(partition.topic())).all().get();
    }

    @AfterAll
    void close() throws IOException {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        cluster.close();
        mesh.close();
        for (FetchTap tap : taps.values()) {
            tap.close();
        }
    }

    @Test
    void aFetchCarriesTheLogEndOffsetAndItsResponseTheHighWatermark() throws Exception {
        write(5, 10);
        awaitEverywhere(15);
        Fetch fetch = fetches(3).stream()
                .filter(each -> each.requested().isPresent())
                .reduce((a, b) -> b)
                .orElseThrow();
        var requested = fetch.requested().orElseThrow();
        same(
                "1 replica id, wait, min and max bytes, offset, log start",
                "3, 400, 10000, 20000, 15, 0",
                fetch.request().replicaId(),
                fetch.request().maxWait(),
                fetch.request().minBytes(),
                requested.partitionMaxBytes(),
                requested.fetchOffset(),
                requested.logStartOffset());
        var returned = fetches(3).stream()
                .flatMap(each -> each.returned().stream())
                .reduce((a, b) -> b)
                .orElseThrow();
        same(
                "2 high watermark, last stable offset, log start",
                "15, 15, 0",
                returned.highWatermark(),
                returned.lastStableOffset(),
                returned.logStartOffset());
    }

    @Test
    void aDamagedBatchIsFetchedAgain() throws Exception {
        taps.get(2).damageOne();
        write(1, 1000);
        awaitEverywhere(11);
        same(
                "2 times a damaged batch is fetched; different copies",
                "2, 1",
                withRecords(2).size(),
                differentCopies("00000000000000000000.log"));
        logs(2, "Found invalid messages during fetch for partition " + partition);
    }

    @Test
    void aFollowerThatIsCutOffLeavesTheIsrAndCatchesUpWithoutWaiting() throws Exception {
        AppliedEffect cut = cut("3>1");
        long startNanos = System.nanoTime();
        write(300, 1000);
        soon().until(() -> isr() == 2);
        within("3 ms from the cut until it has left the ISR", msSince(startNanos), LAG_MS - 4 * WAIT_MS, 4 * LAG_MS);
        taps.get(3).clear();
        cut.heal();
        startNanos = System.nanoTime();
        soon().until(() -> isr() == 3);
        within("9 ms from the heal until it is back", msSince(startNanos), 0, 4 * LAG_MS);
        within("3 ms that a fetch is held while it catches up", medianHeld(withRecords(3)), 0, WAIT_MS / 2);
        within(
                "6 bytes of the largest response",
                withRecords(3).stream().mapToInt(Fetch::bytes).max().orElseThrow(),
                18_000,
                20_000);
        logs(1, partition + " broker=1] Shrinking ISR from ");
        logs(1, partition + " broker=1] ISR updated to ");
        logs(3, "Error in response for fetch request");
    }

    @Test
    void theOldLeaderAndTheFollowerThatWasAheadTruncateAsInTheExample() throws Exception {
        write(999, 10);
        awaitEverywhere(1009);
        cut("2>1");
        write(1, 10_000);
        soon().until(() -> file(3, "00000000000000000000.log").equals(file(1, "00000000000000000000.log")));
        cut("3>1");
        write(1, 10);
        cluster.node(1).kill();
        logs(2, "Leader " + partition + " ", "starts at leader epoch 1 from offset 1009");
        write(5, 10);
        mesh.resetAll();
        cluster.node(1).start();
        awaitEverywhere(1014);
        soon().until(() -> isr() == 3);
        for (int broker : List.of(1, 3)) {
            logs(broker, "Truncating partition " + partition, "offset=1009");
            logs(broker, partition.toString(), "Truncating to offset 1009");
        }
        same(
                "4 epochs of the old leader; different copies",
                "[0 0, 1 1009], 1",
                file(1, "leader-epoch-checkpoint").lines().skip(2).toList(),
                differentCopies("leader-epoch-checkpoint"));
        same("4 end of epoch 0 as the new leader reports it", "1009", endOfFirstEpoch(2));
        same("5 different copies after both have truncated to 1009", "1", differentCopies("00000000000000000000.log"));
    }

    @Test
    void aFetchWaitsForItsBytesOrItsTime() throws Exception {
        soon().until(() -> fetches(2).size() >= 3);
        within("6 ms that a fetch is held without records", medianHeld(fetches(2)), WAIT_MS - SLACK_MS, 2 * WAIT_MS);
        for (int i = 0; i < 400; i++) {
            write(1, 200);
            TimeUnit.MILLISECONDS.sleep(5); // the pace of the load
        }
        awaitEverywhere(410);
        within("6 ms that it is held with a record every 5 ms", medianHeld(withRecords(2)), 0, WAIT_MS / 2);
        same(
                "6 early responses with less than min bytes, of " + fetches(3).size(),
                "0",
                fetches(3).stream()
                        .filter(each -> each.bytes() < 10_000 && each.heldMs() < WAIT_MS - SLACK_MS)
                        .count());
        within(
                "6 mean bytes of a response",
                (long) withRecords(3).stream().mapToInt(Fetch::bytes).average().orElseThrow(),
                1000,
                20_000);
        List<Long> returned = fetches(2).stream()
                .flatMap(each -> each.returned().stream())
                .map(each -> each.highWatermark())
                .toList();
        same(
                "8 steps back of the high watermark, in " + returned.size(),
                "0",
                IntStream.range(1, returned.size())
                        .filter(i -> returned.get(i) < returned.get(i - 1))
                        .count());
    }

    @Test
    void aRestartedFollowerResumesAtItsLogEndAtTheThrottledRate() throws Exception {
        set(ConfigResource.Type.BROKER, "3", "follower.replication.throttled.rate", "200000");
        set(ConfigResource.Type.TOPIC, partition.topic(), "follower.replication.throttled.replicas", "*");
        cluster.node(3).stop();
        write(1000, 1000);
        taps.get(3).clear();
        cluster.node(3).start();
        // Both targets allow an initial burst of one second's quota.
        soon().until(() -> fetched(3) >= 300_000);
        long before = fetched(3);
        long startNanos = System.nanoTime();
        soon().until(() -> fetched(3) >= 1_000_000);
        within("7 bytes a second", (fetched(3) - before) * 1000 / msSince(startNanos), 80_000, 340_000);
        same(
                "9 first offset that it requests",
                "10",
                fetches(3).stream()
                        .flatMap(each -> each.requested().stream())
                        .findFirst()
                        .orElseThrow()
                        .fetchOffset());
        soon().until(() -> isr() == 3);
    }

    @Test
    void noReplicaExposesUncommittedRecords() throws Exception {
        AppliedEffect cut = cut("3>1");
        write(1, 10_000);
        soon().until(() -> !withRecords(2).isEmpty());
        same(
                "8 records shown by leader and follower, of 11 with 10 committed",
                "10, 10",
                read(1, 0).messages().size(),
                read(2, 0).messages().size());
        cut.heal();
        soon().until(() -> read(1, 10).highWatermark() == 11);
        long startNanos = System.nanoTime();
        soon().until(() -> read(3, 10).highWatermark() == 11);
        within("8 ms that a follower shows a record later", msSince(startNanos), 0, LAG_MS);
    }

    private static void same(String claim, String expected, Object... measured) {
        String figures = Arrays.stream(measured).map(String::valueOf).collect(Collectors.joining(", "));
        System.out.println("claim " + claim + " | " + TARGET + " | " + figures);
        assertEquals(expected, figures, claim);
    }

    private static void within(String claim, long measured, long min, long max) {
        System.out.println("claim " + claim + " | " + TARGET + " | " + measured);
        assertTrue(measured >= min && measured <= max, claim + ": " + measured);
    }

    private static ConditionFactory soon() {
        return await().ignoreExceptions()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(25))
                .atMost(Duration.ofSeconds(40));
    }

    private static long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private static long medianHeld(List<Fetch> fetches) {
        return fetches.stream().map(Fetch::heldMs).sorted().toList().get(fetches.size() / 2);
    }

    private List<Fetch> fetches(int follower) {
        return taps.get(follower).fetches(topic);
    }

    private List<Fetch> withRecords(int follower) {
        return fetches(follower).stream().filter(each -> each.bytes() > 0).toList();
    }

    private long fetched(int follower) {
        return fetches(follower).stream().mapToLong(Fetch::bytes).sum();
    }

    private AppliedEffect cut(String link) {
        return mesh.apply(LinkIds.parse(link), new Cut(), Direction.BOTH);
    }

    private void write(int records, int bytes) throws Exception {
        for (var sent : IntStream.range(0, records)
                .mapToObj(i -> producer.send(new ProducerRecord<>(partition.topic(), new byte[bytes])))
                .toList()) {
            sent.get();
        }
    }

    private ReplicaConnection.FetchResult read(int broker, long offset) throws IOException {
        try (var connection =
                new ReplicaConnection(BrokerEndpoint.plain(cluster.directAddress(broker)), "", Duration.ofSeconds(5))) {
            return connection.fetch(partition, offset);
        }
    }

    private void awaitEverywhere(long highWatermark) {
        for (int broker : List.of(1, 2, 3)) {
            soon().until(() -> read(broker, highWatermark).highWatermark() == highWatermark);
        }
    }

    private int isr() throws Exception {
        return admin.describeTopics(List.of(partition.topic()))
                .allTopicNames()
                .get()
                .get(partition.topic())
                .partitions()
                .get(0)
                .isr()
                .size();
    }

    private void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(type, name),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private long endOfFirstEpoch(int leader) throws IOException {
        var requested = new OffsetForLeaderTopicCollection();
        requested.add(new OffsetForLeaderTopic()
                .setTopic(partition.topic())
                .setPartitions(List.of(new OffsetForLeaderPartition().setLeaderEpoch(0))));
        var request =
                OffsetsForLeaderEpochRequest.Builder.forConsumer(requested).build();
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "claims", 1);
        try (Socket socket = new Socket()) {
            socket.connect(cluster.directAddress(leader));
            FetchTap.write(socket, request.serializeWithHeader(header));
            return ((OffsetsForLeaderEpochResponse) AbstractResponse.parseResponse(FetchTap.read(socket), header))
                    .data()
                    .topics()
                    .find(partition.topic())
                    .partitions()
                    .get(0)
                    .endOffset();
        }
    }

    private String file(int broker, String name) throws IOException {
        return Files.readString(
                cluster.node(broker)
                        .files()
                        .directory()
                        .resolve("data/" + partition)
                        .resolve(name),
                StandardCharsets.ISO_8859_1);
    }

    private int differentCopies(String name) throws IOException {
        return Set.copyOf(List.of(file(1, name), file(2, name), file(3, name))).size();
    }

    /** Waits for a log line with all the given fragments, which both targets log. */
    private void logs(int node, String... fragments) {
        soon().alias(node + " logs " + List.of(fragments))
                .until(() -> Files.readAllLines(cluster.node(node).files().log()).stream()
                        .anyMatch(line -> Arrays.stream(fragments).allMatch(line::contains)));
    }
}
