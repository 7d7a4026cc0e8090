package io.sunder.harness.fault;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.cluster.RunningCluster;
import io.sunder.harness.fault.admin.KafkaAdministrator;
import io.sunder.harness.link.LinkIds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node faults on real nodes: each takes effect, and the written records survive. */
public abstract class KafkaNodeFaults {
    private static final int RECORDS = 50;
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final RunningKafka.Starter starter;
    private RunningKafka running;
    private BrokerCluster cluster;
    private Admin admin;
    private int written;

    protected KafkaNodeFaults(RunningKafka.Starter starter) {
        this.starter = starter;
    }

    /** All cases share one cluster, because starting it takes longer than most of them. */
    @Test
    void anOlderKafkaSurvivesAnUpgradeStopsCorruptionAndARollingRestart() throws Exception {
        Target latest = Target.parse("kafka:4.4.0");
        ClusterSpec spec = ClusterSpec.of(Target.parse("kafka:4.3.1"))
                .withFaultSupport(new FaultSupport(List.of(latest), OptionalLong.empty(), false));
        with(spec, () -> {
            aBrokerLosesWhatItHasNotFlushed();
            allAreUpgradedTo(latest);
            aStoppedLeaderHandsItsPartitionOver();
            aCorruptedFollowerFindsItAndCopiesAgain("flip");
            aCorruptedFollowerFindsItAndCopiesAgain("truncate");
            aBrokerLosesItsDisk();
            allNodesRestartOneByOne();
        });
    }

    private void aBrokerLosesWhatItHasNotFlushed() throws Exception {
        await().atMost(SOON).until(() -> logBytes(3) == logBytes(leader()));
        Injection fault = build("lose-unflushed: 3");
        fault.start();
        assertEquals(NodeState.STOPPED, cluster.state(3));
        String witness = fault.witness().orElseThrow();
        assertTrue(witness.contains("orders-0 (" + RECORDS + " records from offset 0, "), witness);
        assertEquals(0, logBytes(3));
        copiesAllAgain(fault, 3);
    }

    private void aBrokerLosesItsDisk() throws Exception {
        String before = Files.readString(running.data().apply(2).resolve("meta.properties"));
        Injection fault = build("wipe: 2");
        fault.start();
        assertTrue(
                fault.witness().orElseThrow().contains("orders-0 ("),
                fault.witness().toString());
        assertFalse(Files.exists(running.data().apply(2).resolve("meta.properties")));
        copiesAllAgain(fault, 2);
        assertNotEquals(
                before, Files.readString(running.data().apply(2).resolve("meta.properties")), "it was formatted again");
    }

    private void copiesAllAgain(Injection fault, int broker) throws Exception {
        fault.heal();
        fault.heal();
        cluster.awaitBrokerReady(broker, SOON);
        awaitFullyReplicated();
        assertTrue(logBytes(broker) > written, "it copied the records again");
        assertEquals(written, end());
    }

    private long logBytes(int broker) {
        return running.data()
                .apply(broker)
                .resolve("orders-0/00000000000000000000.log")
                .toFile()
                .length();
    }

    private void allAreUpgradedTo(Target latest) throws Exception {
        assertTrue(cluster.checkMesh().containsKey(LinkIds.parse("1>101")));
        assertTrue(Files.readString(cluster.node(1).files().log()).contains("Kafka version: 4.3.1"));
        short before = metadataVersion();
        Injection upgrade = build("upgrade: {to: kafka:4.4.0, finalize: true}");
        upgrade.start();
        await().atMost(SOON.multipliedBy(2)).until(upgrade::isDone);

        assertEquals(Optional.empty(), upgrade.problem());
        String witness = upgrade.witness().orElseThrow();
        for (int id : List.of(101, 1, 2, 3)) {
            assertTrue(witness.contains(Node.nameOf(id) + " received SIGTERM"), witness);
            assertEquals(latest, cluster.node(id).incarnation().target());
        }
        assertTrue(witness.contains("Kafka version: 4.4.0"), witness);
        // The broker that answers may not have applied the change yet.
        await().alias(witness).atMost(SOON).until(() -> metadataVersion() > before);
        write();
        assertEquals(written, end());
    }

    private void aStoppedLeaderHandsItsPartitionOver() throws Exception {
        int leader = leader();
        Injection stop = build("stop: " + leader);
        stop.start();

        assertEquals(NodeState.STOPPED, cluster.state(leader));
        assertNotEquals(leader, leader());
        String witness = stop.witness().orElseThrow();
        assertTrue(witness.contains("exited after its leaderships had moved, with status 143"), witness);
        write();
        stop.heal();
        stop.heal();
        awaitFullyReplicated();
    }

    private void aCorruptedFollowerFindsItAndCopiesAgain(String how) throws Exception {
        int follower = leader() == 3 ? 2 : 3;
        Injection corrupt =
                build("corrupt: {node: " + follower + ", partition: orders-0, how: " + how + ", where: any}");
        corrupt.start();
        assertEquals(NodeState.STOPPED, cluster.state(follower));
        corrupt.heal();
        corrupt.heal();
        cluster.awaitBrokerReady(follower, SOON);
        String witness = corrupt.witness().orElseThrow();
        assertTrue(witness.contains("it logged: WARN"), witness);
        assertTrue(witness.contains("in the batch of offsets "), witness);
        awaitFullyReplicated();
        assertEquals(written, end());
    }

    private void allNodesRestartOneByOne() throws Exception {
        int before = cluster.node(2).incarnation().number();
        Injection rolling = build("rolling-restart: all");
        rolling.start();
        await().atMost(SOON.multipliedBy(2)).until(rolling::isDone);

        assertEquals(Optional.empty(), rolling.problem());
        assertTrue(rolling.witness().isPresent());
        assertEquals(before + 1, cluster.node(2).incarnation().number());
        assertEquals(3, cluster.node(101).incarnation().number());
        rolling.heal();
        awaitFullyReplicated();
        assertEquals(written, end());
    }

    private interface Body {
        void run() throws Exception;
    }

    private void with(ClusterSpec spec, Body body) throws Exception {
        try (RunningKafka started = starter.start(spec, directory)) {
            running = started;
            cluster = started.cluster();
            try (Admin opened = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                admin = opened;
                RunningCluster.create(admin, new NewTopic("orders", Map.of(0, List.of(1, 2, 3))));
                awaitFullyReplicated();
                write();
                body.run();
            }
        }
    }

    private Injection build(String fault) {
        return running.prepare(
                FaultFixture.read(fault, 1),
                new AdminRoles(admin, "orders"),
                new KafkaAdministrator(admin, List.of(1, 2, 3), System::nanoTime));
    }

    private short metadataVersion() throws Exception {
        return admin.describeFeatures()
                .featureMetadata()
                .get(20, TimeUnit.SECONDS)
                .finalizedFeatures()
                .get("metadata.version")
                .maxVersionLevel();
    }

    private void write() throws Exception {
        Map<String, Object> reach = Map.of("bootstrap.servers", cluster.bootstrapServers(), "acks", "all");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(reach, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("orders", 0, "k", "v" + i)).get(30, TimeUnit.SECONDS);
                written++;
            }
        }
    }

    private int leader() {
        return new AdminRoles(admin, "orders").leader("orders-0").orElseThrow();
    }

    private void awaitFullyReplicated() {
        AdminRoles roles = new AdminRoles(admin, "orders");
        await().atMost(SOON).until(() -> roles.isr("orders-0").size() == 3);
    }

    private long end() throws Exception {
        return admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                .partitionResult(PARTITION)
                .get(20, TimeUnit.SECONDS)
                .offset();
    }
}
