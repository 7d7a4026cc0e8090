package io.sunder.harness.fault;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.Incarnation;
import io.sunder.harness.link.LinkMesh;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests node faults on a {@link FakeCluster}. */
class NodeFaultsTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeRoles roles = new FakeRoles();

    private final LinkMesh mesh = LinkMesh.embedded();

    @AfterEach
    void close() {
        mesh.close();
    }

    private Injection build(String fault) {
        return FaultFixture.prepare(
                new FaultContext(cluster, mesh, roles, new FakeAdministrator()), FaultFixture.read(fault, 1));
    }

    @Test
    void aStopIsWitnessedByTheExitStatus() {
        Injection stop = build("stop: [2, 3]");
        assertTrue(stop.witness().isEmpty());
        stop.start();

        assertEquals(NodeState.STOPPED, cluster.state(2));
        assertEquals(NodeState.STOPPED, cluster.state(3));
        assertEquals(
                "broker-2 received SIGTERM and its process 1 exited, with status 143;"
                        + " broker-3 received SIGTERM and its process 1 exited, with status 143",
                stop.witness().orElseThrow());
        stop.heal();
        stop.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2));
        assertEquals(2, cluster.node(3).incarnation().number());
        assertTrue(stop.witness().isPresent(), "the witness remains after the heal");
    }

    @Test
    void theBrokersLogShowsThatItsLeadershipsMoved(@TempDir Path directory) throws IOException {
        Path log = directory.resolve("server.log");
        Files.writeString(log, "[t] INFO The controller has asked us to exit controlled shutdown. (earlier)\n");
        cluster.directory = Optional.of(directory);
        Injection first = build("stop: 2");
        first.start();
        assertFalse(first.witness().orElseThrow().contains("leaderships"), "the line is from an earlier incarnation");
        first.heal();
        cluster.onStop = () -> append(log, "[t] INFO The controller has asked us to exit controlled shutdown. (x)\n");
        Injection second = build("stop: 2");
        second.start();
        assertTrue(second.witness().orElseThrow().contains("exited after its leaderships had moved"));
    }

    private static void append(Path log, String line) {
        try {
            Files.writeString(log, Files.readString(log) + line);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aNodeThatHadToBeKilledWasNotStopped() {
        cluster.stopStatus = Incarnation.KILLED;
        Injection stop = build("stop: 2");

        assertThrows(FaultException.class, stop::start);
        assertTrue(stop.witness().isEmpty());
        stop.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2), "it is started again all the same");
    }

    @Test
    void cannotStopAStoppedNode() {
        cluster.node(2).kill();
        Injection stop = build("stop: [1, 2]");
        assertThrows(FaultException.class, stop::start);
        stop.heal();
        assertEquals(NodeState.STOPPED, cluster.state(2), "only the fault that killed a node restarts it");
        assertEquals(NodeState.RUNNING, cluster.state(1));
    }

    @Test
    void corruptionIsWitnessedByTheBytesAndTheBrokersWarning(@TempDir Path directory) throws IOException {
        Path partition = Files.createDirectories(directory.resolve("data/orders-0"));
        Path log = partition.resolve("00000000000000000000.log");
        try (FileRecords records = FileRecords.open(log.toFile())) {
            records.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[9])));
        }
        byte[] before = Files.readAllBytes(log);
        cluster.data = Optional.of(directory.resolve("data"));
        cluster.directory = Optional.of(directory);
        Injection fault = build("corrupt: {node: 2, partition: orders-0}");
        fault.start();

        assertEquals(NodeState.STOPPED, cluster.state(2));
        assertFalse(Arrays.equals(before, Files.readAllBytes(log)));
        assertTrue(fault.witness().orElseThrow().startsWith("broker-2 was killed, and in its orders-0 byte "));
        Files.createFile(directory.resolve("server.log"));
        cluster.onStart =
                () -> append(directory.resolve("server.log"), "[t] WARN Corruption found in orders-0 (LogLoader)\n");
        fault.heal();
        fault.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2));
        String witness = fault.witness().orElseThrow();
        assertTrue(witness.endsWith("; it logged: WARN Corruption found in orders-0 (LogLoader)"), witness);
    }

    @Test
    void corruptionFailsIfThereIsNoLog(@TempDir Path data) {
        cluster.data = Optional.of(data);
        Injection fault = build("corrupt: {node: 2, partition: orders-0}");
        assertThrows(FaultException.class, fault::start);
        assertTrue(fault.witness().isEmpty());
        fault.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2));
    }

    @Test
    void clockSkewIsWitnessedByTheReportedTime() {
        Injection skew = build("clock-skew: {nodes: [1, controller], by: -10m}");
        skew.start();
        assertEquals(
                "broker-1 reported a time 599997 ms behind; controller-101 reported a time 599997 ms behind",
                skew.witness().orElseThrow());
        skew.heal();
        skew.heal();
        assertEquals(3, cluster.node(1).clockSkew().toMillis());
        assertTrue(skew.witness().isPresent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"500ms", "-1s", "1s", "5s"})
    void anUnchangedClockIsNotAWitness(String by) {
        cluster.clocksStick = true;
        Injection skew = build("clock-skew: {nodes: 1, by: " + by + "}");
        skew.start();
        assertTrue(skew.witness().isEmpty());
        skew.heal();
    }

    @Test
    void aFullDiskIsWitnessedByTheBrokersError(@TempDir Path directory) throws IOException {
        Path log = Files.createFile(directory.resolve("server.log"));
        cluster.directory = Optional.of(directory);
        Injection full = build("disk-full: 2");
        full.start();
        assertTrue(full.witness().isEmpty(), "the broker has not hit the error yet");
        append(log, "[t] ERROR Error while appending: No space left on device (x)\n");
        cluster.states.put(2, NodeState.CRASHED);

        assertEquals(
                "the disk of broker-2 was filled completely, and it logged:"
                        + " ERROR Error while appending: No space left on device (x)",
                full.witness().orElseThrow());
        full.heal();
        full.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2));
        assertTrue(full.witness().isPresent());
    }

    @Test
    void aBrokerThatExitsOnAFullDiskIsAWitness() {
        Injection full = build("disk-full: 2");
        full.start();
        cluster.states.put(2, NodeState.CRASHED);
        assertTrue(full.witness().orElseThrow().endsWith("its process 1 exited"));
    }

    @Test
    void rollsThroughAllNodesInTheirOrder() {
        Injection rolling = build("rolling-restart: [3, leader(orders-0)]");
        assertEquals(List.of("broker-3", "broker-1"), rolling.targets());
        rolling.start();
        await().atMost(60, SECONDS).until(rolling::isDone);

        assertEquals(Optional.empty(), rolling.problem());
        assertEquals(
                "broker-3 received SIGTERM and its process 1 exited, with status 143, rejoined as process 2;"
                        + " broker-1 received SIGTERM and its process 1 exited, with status 143, rejoined as process 2",
                rolling.witness().orElseThrow());
        assertEquals(1, cluster.node(2).incarnation().number());
    }

    @Test
    void theNextNodeWaitsUntilTheLastIsInAllIsrsAgain() {
        roles.isr = List.of(2, 3);
        Injection rolling = build("rolling-restart: brokers");
        rolling.start();
        await().atMost(60, SECONDS).until(() -> cluster.node(1).incarnation().number() == 2);
        await().atMost(60, SECONDS)
                .during(java.time.Duration.ofMillis(300))
                .until(() -> cluster.node(2).incarnation().number() == 1);

        assertFalse(rolling.isDone());
        roles.isr = List.of(1, 2, 3);
        await().atMost(60, SECONDS).until(rolling::isDone);
        assertTrue(rolling.witness().isPresent());
    }

    @Test
    void aNodeThatDoesNotRejoinInTimeAbortsTheRollingRestart() {
        roles.isr = List.of(2, 3);
        Injection rolling = build("rolling-restart: {nodes: brokers, each-within: 200ms}");
        rolling.start();
        await().atMost(60, SECONDS).until(rolling::isDone);

        assertTrue(rolling.problem().orElseThrow().contains("not in the ISR of [orders-0]"));
        assertTrue(rolling.witness().isEmpty());
        assertEquals(1, cluster.node(2).incarnation().number(), "the others are left alone");
    }

    @Test
    void aHealInTheMiddleLeavesNothingStopped() {
        roles.isr = List.of(2, 3);
        Injection rolling = build("rolling-restart: brokers");
        rolling.start();
        await().atMost(60, SECONDS).until(() -> cluster.node(1).incarnation().number() == 2);
        cluster.node(1).kill();
        rolling.heal();
        rolling.heal();

        assertEquals(NodeState.RUNNING, cluster.state(1));
        assertEquals(1, cluster.node(2).incarnation().number());
        assertTrue(rolling.witness().isEmpty(), "not every node was restarted");
        assertTrue(rolling.problem().isPresent());
    }

    @Test
    void anUpgradeIsWitnessedByBothTargetsAndTheLoggedVersion(@TempDir Path directory) throws IOException {
        Path log = Files.createFile(directory.resolve("server.log"));
        cluster.directory = Optional.of(directory);
        cluster.onStart = () -> append(log, "[t] INFO Kafka version: 4.4.0 (AppInfoParser)\n");
        Injection upgrade = build("upgrade: {to: kafka:4.4.0, nodes: [2], finalize: true}");
        upgrade.start();
        await().atMost(60, SECONDS).until(upgrade::isDone);

        assertEquals(
                "broker-2 received SIGTERM and its process 1 exited, with status 143, rejoined as process 2 of"
                        + " kafka:4.4.0, previously kafka:4.3.1 (it logged: INFO Kafka version: 4.4.0 (AppInfoParser)); then"
                        + " finalized",
                upgrade.witness().orElseThrow());
        Injection again = build("upgrade: {to: kafka:4.4.0, nodes: [2]}");
        again.start();
        await().atMost(60, SECONDS).until(again::isDone);
        assertTrue(again.witness().isEmpty(), "it was that version already");
    }

    @Test
    void aNodeThatLogsAnotherVersionIsNotUpgraded(@TempDir Path directory) throws IOException {
        Path log = Files.createFile(directory.resolve("server.log"));
        cluster.directory = Optional.of(directory);
        cluster.onStart = () -> append(log, "[t] INFO Kafka version: 4.3.1 (AppInfoParser)\n");
        Injection upgrade = build("upgrade: {to: kafka:4.4.0, nodes: [2]}");
        upgrade.start();
        await().atMost(60, SECONDS).until(upgrade::isDone);
        assertTrue(upgrade.witness().isEmpty());
    }

    @Test
    void aFailedRestartDoesNotPreventTheOthers() {
        Injection kill = build("kill: [1, 2, 3]");
        kill.start();
        cluster.onStart = () -> {
            cluster.onStart = () -> {};
            cluster.states.put(1, NodeState.STOPPED);
            throw new FaultException("broker-1 does not start");
        };
        assertThrows(FaultException.class, kill::heal);
        assertEquals(NodeState.STOPPED, cluster.state(1));
        assertEquals(NodeState.RUNNING, cluster.state(2));
        assertEquals(NodeState.RUNNING, cluster.state(3));

        kill.heal();
        assertEquals(NodeState.RUNNING, cluster.state(1));
        assertEquals(2, cluster.node(2).incarnation().number(), "it was started once");
    }

    @Test
    void aHealBeforeTheBeginDoesNothing() {
        Injection rolling = build("rolling-restart: all");
        assertEquals(List.of("controller-101", "broker-1", "broker-2", "broker-3"), rolling.targets());
        rolling.heal();
        assertEquals(1, cluster.node(1).incarnation().number());
    }
}
