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
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
