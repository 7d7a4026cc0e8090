package io.sunder.harness.runtime.container;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import io.sunder.harness.broker.BrokerProbe;
import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Node.Role;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.RunningCluster;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.link.Cut;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkIds;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** All tests share one cluster of three built-in brokers in containers. The fault tests cover Kafka in containers. */
@Tag("docker")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DockerClusterIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    private RunningContainers running;
    private DockerCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        running = RunningContainers.start(3, directory);
        cluster = running.cluster();
    }

    /** Restores nodes that a failed test left down. */
    @BeforeEach
    void bringAllUp() {
        running.mesh().resetAll();
        for (Node node : cluster.nodes()) {
            cluster.node(node.id()).resume();
            cluster.node(node.id()).start();
        }
        cluster.nodes().stream()
                .filter(node -> node.role() == Role.BROKER)
                .forEach(node -> cluster.awaitBrokerReady(node.id(), SOON));
    }

    @AfterAll
    void close() throws Exception {
        String name = cluster.network().name();
        running.close();
        assertTrue(
                RunningContainers.containers(running.daemon()).stream().noneMatch(one -> one.startsWith(name)),
                "no container outlives its cluster");
        assertFalse(RunningContainers.networks(running.daemon()).contains(name), "nor does its network");
        assertTrue(
                Files.exists(cluster.node(1).files().directory().resolve("data/meta.properties")),
                "the data were copied out");
        assertTrue(Files.readString(cluster.node(101).files().log()).contains("Controller 101 of cluster"));
    }

    @Test
    void everyConnectionBetweenNodesGoesThroughTheMesh() throws Exception {
        createTopic("proven", 3);
        await().atMost(SOON).until(() -> cluster.checkMesh().size() >= 3 + 2);
        assertTrue(cluster.checkMesh().containsKey(LinkIds.parse("1>101")));
    }

    @Test
    void aConnectionThatBypassesTheMeshIsDetected() throws Exception {
        String container = containerOf(1);
        String file = "io/sunder/harness/runtime/container/Intruder.class";
        try (InputStream in = Intruder.class.getClassLoader().getResourceAsStream(file)) {
            new ContainerFiles(running.daemon(), container).put("/tmp/intruder", Map.of(file, in.readAllBytes()));
        }
        InetSocketAddress past = cluster.links().stream()
                .filter(link -> link.id().equals(LinkIds.parse("1>2")))
                .findFirst()
                .orElseThrow()
                .upstream();
        var exec = running.daemon()
                .client()
                .execCreateCmd(container)
                .withCmd(
                        "java",
                        "-cp",
                        "/tmp/intruder",
                        Intruder.class.getName(),
                        past.getAddress().getHostAddress(),
                        Integer.toString(past.getPort()))
                .exec();
        running.daemon().client().execStartCmd(exec.getId()).exec(new ResultCallback.Adapter<Frame>());
        await().atMost(SOON).untilAsserted(() -> assertThrows(ClusterException.class, cluster::checkMesh));
        var refused = assertThrows(ClusterException.class, cluster::checkMesh);
        assertTrue(String.valueOf(refused.getMessage()).contains("bypasses the link mesh"), refused.getMessage());
        cluster.node(1).kill();
        cluster.node(1).start();
        cluster.awaitBrokerReady(1, SOON);
        assertTrue(!cluster.checkMesh().isEmpty());
    }

    @Test
    void aCutLinkKeepsClientsOutAndObserversIn() {
        InetSocketAddress client = clientAddress(1);
        assertTrue(new BrokerProbe(client, 2000).knownBrokers().isPresent());
        try (var cut = running.mesh().apply(LinkIds.parse("client>1"), new Cut(), Direction.BOTH)) {
            assertEquals(Optional.empty(), new BrokerProbe(client, 2000).knownBrokers());
            assertTrue(new BrokerProbe(cluster.directAddress(1), 2000)
                    .knownBrokers()
                    .isPresent());
            cut.heal();
        }
        assertTrue(new BrokerProbe(client, 2000).knownBrokers().isPresent());
    }

    @Test
    void aKilledBrokerComesBackAsTheSameContainerWithItsDataAndPorts() throws Exception {
        createTopic("kept", 1);
        assertEquals(0, send("kept"));
        String container = containerId(1);
        InetSocketAddress direct = cluster.directAddress(1);
        cluster.node(1).kill();
        cluster.node(1).kill();
        assertEquals(NodeState.STOPPED, cluster.state(1));
        cluster.node(1).start();
        cluster.node(1).start();
        cluster.awaitBrokerReady(1, SOON);
        assertEquals(container, containerId(1));
        assertEquals(direct, cluster.directAddress(1));
        assertEquals(1, send("kept"));
        assertTrue(!cluster.checkMesh().isEmpty());
    }

    /** Otherwise a client that sends a request to a killed broker would block for its 30 s request timeout. */
    @Test
    void aKilledBrokersLinkTurnsClientsAwaySoon() throws Exception {
        InetSocketAddress client = clientAddress(1);
        assertTrue(new BrokerProbe(client, 2000).knownBrokers().isPresent());
        cluster.node(1).kill();
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(15_000);
            socket.connect(client);
            assertTrue(isTurnedAway(socket), "the link holds a connection that leads nowhere");
        }
    }

    private static boolean isTurnedAway(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException e) {
            return true;
        }
    }

    @Test
    void aStoppedBrokerShutsDownGracefully() throws Exception {
        cluster.node(2).stop();
        cluster.node(2).stop();
        assertEquals(NodeState.STOPPED, cluster.state(2));
        String log = Files.readString(cluster.node(2).files().log());
        assertTrue(log.contains("broker 2 has stopped"), "the log shows an orderly shutdown");
    }

    @Test
    void aPausedBrokerIsUnresponsiveUntilResumed() {
        BrokerProbe probe = new BrokerProbe(cluster.directAddress(3), 500);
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
    void aPausedBrokerCanBeKilled() {
        cluster.node(3).pause();
        cluster.node(3).kill();
        assertEquals(NodeState.STOPPED, cluster.state(3));
    }

    @Test
    void aCrashedBrokerIsDetectedAndCanBeRestarted() {
        var docker = running.daemon().client();
        var kill = docker.execCreateCmd(containerOf(3))
                .withCmd("/bin/sh", "-c", "kill -KILL -1")
                .exec();
        docker.execStartCmd(kill.getId()).start();
        await().atMost(SOON).until(() -> cluster.state(3) == NodeState.CRASHED);
        var refused = assertThrows(ClusterException.class, () -> cluster.awaitBrokerReady(3, SOON));
        assertTrue(
                String.valueOf(refused.getMessage()).contains("broker-3 was terminated by signal 9"),
                refused.getMessage());
        assertThrows(ClusterException.class, () -> cluster.node(3).pause());
    }

    @Test
    void anUnknownNodeIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> cluster.node(4).kill());
        assertThrows(IllegalArgumentException.class, () -> cluster.directAddress(101));
    }

    private InetSocketAddress clientAddress(int broker) {
        String[] server = cluster.bootstrapServers().split(",", -1)[broker - 1].split(":", -1);
        return new InetSocketAddress(server[0], Integer.parseInt(server[1]));
    }

    private String containerOf(int broker) {
        return cluster.network().name() + "-broker-" + broker;
    }

    private String containerId(int broker) {
        return running.daemon()
                .client()
                .inspectContainerCmd(containerOf(broker))
                .exec()
                .getId();
    }

    private void createTopic(String name, int partitions) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", (Object) cluster.bootstrapServers()))) {
            NewTopic topic = new NewTopic(name, partitions, (short) 3);
            RunningCluster.create(admin, topic);
        }
    }

    private long send(String topic) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            return producer.send(new ProducerRecord<>(topic, "value"))
                    .get(SOON.toSeconds(), TimeUnit.SECONDS)
                    .offset();
        }
    }
}
