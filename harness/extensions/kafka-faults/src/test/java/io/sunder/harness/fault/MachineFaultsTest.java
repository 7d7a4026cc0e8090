package io.sunder.harness.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.link.LinkMesh;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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

/** Tests the faults on disks and clocks on a {@link FakeCluster}. */
class MachineFaultsTest {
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

    private static void append(Path log, String line) {
        try {
            Files.writeString(log, Files.readString(log) + line);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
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
}
