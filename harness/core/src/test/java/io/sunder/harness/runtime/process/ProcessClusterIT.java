package io.sunder.harness.runtime.process;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.BrokerProbe;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Node.Role;
import io.sunder.harness.broker.Target;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.cluster.RunningCluster;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkIds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** All tests share one cluster of three brokers, and each restores its state. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class ProcessClusterIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    private RunningCluster running;
    private ProcessCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        running = RunningCluster.start(ClusterSpec.of(Target.parse("kafka")), directory);
        cluster = running.cluster();
    }

    /** Restores nodes that a failed test left down. */
    @BeforeEach
    void bringAllUp() {
        for (Node node : cluster.nodes()) {
            cluster.node(node.id()).resume();
            cluster.node(node.id()).start();
        }
        for (Node node : cluster.nodes()) {
            if (node.role() == Role.BROKER) {
                cluster.awaitBrokerReady(node.id(), SOON);
            }
        }
    }

    @AfterAll
    void close() {
        bringAllUp();
        List<Long> pids = cluster.nodes().stream()
                .map(node -> cluster.pid(node.id()).orElseThrow())
                .toList();
        running.close();
        assertTrue(pids.stream().noneMatch(pid -> ProcessIdentity.of(pid).isPresent()), "no node outlives its cluster");
    }

    @Test
    void everyConnectionBetweenNodesGoesThroughTheMesh() throws Exception {
        createTopic("proven", 3);
        // Followers connect to their leaders shortly after the topic is created.
        await().atMost(SOON).until(() -> cluster.checkMesh().size() >= 3 + 2);
        Set<LinkId> used = cluster.checkMesh().keySet();
        Set<LinkId> links = cluster.links().stream().map(link -> link.id()).collect(Collectors.toSet());
        assertTrue(links.containsAll(used), used.toString());
        assertTrue(used.contains(LinkIds.parse("1>101")), used.toString());
    }

    @Test
    void clientsAreLedThroughTheirLinks() throws Exception {
        createTopic("written", 3);
        try (var producer = producer()) {
            for (int i = 0; i < 10; i++) {
                for (int partition = 0; partition < 3; partition++) {
                    var written = producer.send(new ProducerRecord<>("written", partition, null, "value " + i));
                    assertEquals(
                            i, written.get(SOON.toSeconds(), TimeUnit.SECONDS).offset());
                }
            }
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", (Object) cluster.bootstrapServers()))) {
            assertEquals(bootstrapHosts(), hosts(admin));
        }
    }

    @Test
    void observersBypassTheMesh() throws Exception {
        var address = cluster.directAddress(2);
        String bootstrap = address.getAddress().getHostAddress() + ":" + address.getPort();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", (Object) bootstrap))) {
            Set<String> expected = cluster.links().stream()
                    .filter(link -> link.id().from().equals("client"))
                    .map(link -> link.upstream().getAddress().getHostAddress())
                    .collect(Collectors.toSet());
            assertEquals(expected, hosts(admin));
        }
    }

    @Test
    void aKilledBrokerComesBackAsTheSameNodeWithItsData() throws Exception {
        createTopic("kept", 1);
        try (var producer = producer()) {
            assertEquals(
                    0,
                    producer.send(new ProducerRecord<>("kept", "before")).get().offset());
        }
        String identity = Files.readString(cluster.node(1).files().directory().resolve("data/meta.properties"));
        long before = cluster.pid(1).orElseThrow();
        cluster.node(1).kill();
        cluster.node(1).kill();
        assertEquals(NodeState.STOPPED, cluster.state(1));
        cluster.node(1).start();
        cluster.node(1).start();
        cluster.awaitBrokerReady(1, SOON);
        assertEquals(NodeState.RUNNING, cluster.state(1));
        assertNotEquals(before, cluster.pid(1).orElseThrow());
        assertEquals(
                identity, Files.readString(cluster.node(1).files().directory().resolve("data/meta.properties")));
        assertTrue(Files.isDirectory(cluster.node(1).files().directory().resolve("data/kept-0")));
        try (var producer = producer()) {
            assertEquals(
                    1,
                    producer.send(new ProducerRecord<>("kept", "after")).get().offset());
        }
    }

    @Test
    void aStoppedBrokerShutsDownGracefully() {
        cluster.node(2).stop();
        cluster.node(2).stop();
        assertEquals(NodeState.STOPPED, cluster.state(2));
        assertTrue(log(2).contains("[BrokerServer id=2] shut down completed"), "the log shows an orderly shutdown");
        cluster.node(2).start();
        cluster.awaitBrokerReady(2, SOON);
    }

    @Test
    void aPausedBrokerIsUnresponsiveUntilResumed() {
        BrokerProbe probe = new BrokerProbe(cluster.directAddress(3), 500);
        assertTrue(probe.knownBrokers().isPresent());
        cluster.node(3).pause();
        cluster.node(3).pause();
        assertEquals(NodeState.PAUSED, cluster.state(3));
        assertEquals(Optional.empty(), probe.knownBrokers());
        cluster.node(3).resume();
        cluster.node(3).resume();
        assertEquals(NodeState.RUNNING, cluster.state(3));
        cluster.awaitBrokerReady(3, SOON);
    }

    @Test
    void aCrashedBrokerIsDetectedAndCanBeRestarted() {
        ProcessHandle.of(cluster.pid(3).orElseThrow()).orElseThrow().destroyForcibly();
        await().atMost(SOON).until(() -> cluster.state(3) == NodeState.CRASHED);
        var refused = assertThrows(ClusterException.class, () -> cluster.awaitBrokerReady(3, SOON));
        assertTrue(refused.getMessage().contains("broker-3 was terminated by signal 9"), refused.getMessage());
        assertTrue(refused.getMessage().contains("last lines of"), refused.getMessage());
        assertThrows(ClusterException.class, () -> cluster.node(3).pause());
        cluster.node(3).start();
        cluster.awaitBrokerReady(3, SOON);
    }

    @Test
    void theControllerCanBeRestartedToo() {
        cluster.node(101).kill();
        cluster.node(101).start();
        cluster.node(2).kill();
        cluster.node(2).start();
        // Only a working controller can unfence the broker.
        cluster.awaitBrokerReady(2, SOON);
    }

    @Test
    void anUnknownNodeIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> cluster.node(4).kill());
        assertThrows(IllegalArgumentException.class, () -> cluster.directAddress(101));
        assertThrows(IllegalArgumentException.class, () -> cluster.awaitBrokerReady(101, SOON));
    }

    private void createTopic(String name, int partitions) throws Exception {
        try (Admin admin =
                Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, (Object) cluster.bootstrapServers()))) {
            NewTopic topic = new NewTopic(name, partitions, (short) 3);
            RunningCluster.create(admin, topic);
        }
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer());
    }

    private static Set<String> hosts(Admin admin) throws Exception {
        return admin.describeCluster().nodes().get(SOON.toSeconds(), TimeUnit.SECONDS).stream()
                .map(node -> node.host())
                .collect(Collectors.toSet());
    }

    private Set<String> bootstrapHosts() {
        return List.of(cluster.bootstrapServers().split(",", -1)).stream()
                .map(server -> server.substring(0, server.indexOf(':')))
                .collect(Collectors.toSet());
    }

    private String log(int id) {
        try {
            return Files.readString(cluster.node(id).files().log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
