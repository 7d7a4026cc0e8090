package io.sunder.harness.fault.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.fault.FakeAdministrator;
import io.sunder.harness.fault.FakeCluster;
import io.sunder.harness.fault.FakeRoles;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultContext.Prepared;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkId;
import io.sunder.harness.link.LinkMesh;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the faults of extensions are prepared, and what they hit. */
class FaultTargetsOfExtensionsTest {
    private static final List<String> NODES = List.of("1", "2", "3", "101");

    private final FakeCluster cluster = new FakeCluster();
    private final FakeRoles roles = new FakeRoles();
    private final LinkMesh mesh = LinkMesh.embedded();
    private ServerSocket server = open();

    private static ServerSocket open() {
        try {
            return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @BeforeEach
    void addLinks() {
        roles.isr = List.of(1, 3);
        InetSocketAddress upstream = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        List<LinkEndpoint> endpoints = new ArrayList<>();
        for (String to : NODES) {
            for (String from : NODES) {
                if (!from.equals(to) && !from.equals("101")) {
                    endpoints.add(new LinkEndpoint(new LinkId(from, to), free, upstream));
                }
            }
            if (!to.equals("101")) {
                endpoints.add(new LinkEndpoint(new LinkId("client", to), free, upstream));
            }
        }
        mesh.add(endpoints);
    }

    @AfterEach
    void close() throws IOException {
        mesh.close();
        server.close();
    }

    private final FakeAdministrator administrator = new FakeAdministrator();

    private Prepared prepared(Fault fault, int seed) {
        return new FaultContext(cluster, mesh, roles, administrator)
                .prepare(fault, () -> new SplittableRandom(seed))
                .orElseThrow();
    }

    private Injection build(String fault) {
        return prepared(FaultFixture.read(fault, 1), 1).injection();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            corrupt: isr-follower(orders-0)                        | broker-3
            wipe: isr-follower(orders-0)                           | broker-3
            lose-unflushed: [1, 2]                                 | broker-1 broker-2
            """)
    void hitsExactlyTheTargets(String fault, String targets) {
        assertEquals(targets, String.join(" ", build(fault).targets()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"wipe", "lose-unflushed"})
    void aDiskThatLostRecordsIsAWitness(String kind, @TempDir Path data) throws IOException {
        Path log = Files.createDirectory(data.resolve("orders-0")).resolve("00000000000000000000.log");
        try (FileRecords records = FileRecords.open(log.toFile())) {
            records.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[9])));
        }
        cluster.data = Optional.of(data);
        Injection fault = build(kind + ": 2");
        assertTrue(fault.witness().isEmpty());
        fault.start();

        assertEquals(NodeState.STOPPED, cluster.state(2));
        assertTrue(fault.witness().orElseThrow().startsWith("broker-2 was killed, and "));
        fault.heal();
        fault.heal();
        assertEquals(NodeState.RUNNING, cluster.state(2));
        assertTrue(fault.witness().isPresent(), "what was lost stays lost");
    }

    /** Resolving a role draws random numbers, while a replay that names the node does not. */
    @Test
    void aReplayDamagesTheSameBytes(@TempDir Path first, @TempDir Path second) throws IOException {
        List<String> proofs = new ArrayList<>();
        for (Path data : List.of(first, second)) {
            Path log = Files.createDirectory(data.resolve("orders-0")).resolve("00000000000000000000.log");
            try (FileRecords records = FileRecords.open(log.toFile())) {
                for (int i = 0; i < 50; i++) {
                    records.append(MemoryRecords.withRecords(i, Compression.NONE, new SimpleRecord(new byte[99])));
                }
            }
            cluster.data = Optional.of(data);
            Injection fault = build("corrupt: {node: " + (proofs.isEmpty() ? "follower(orders-0)" : "[2, 3]")
                    + ", partition: orders-0, where: any}");
            fault.start();
            proofs.add(fault.witness().orElseThrow().replaceFirst("^.*? in its", ""));
            fault.heal();
        }
        assertTrue(proofs.get(1).startsWith(proofs.get(0)), proofs::toString);
    }

    @Test
    void aDiskThatLostNothingIsNoWitness(@TempDir Path data) {
        cluster.data = Optional.of(data);
        Injection fault = build("lose-unflushed: 2");
        fault.start();
        fault.heal();
        assertTrue(fault.witness().isEmpty());
    }

    @Test
    void aFaultForBrokersRefusesTheControllerOfAnEvent() {
        Fault wipe = FaultFixture.read("wipe: event(receiver)", 1);

        FaultException refusal =
                assertThrows(FaultException.class, () -> prepared(wipe.mapSelectors(any -> new Selector.ById(101)), 1));
        assertEquals("wipe needs a broker, not controller-101", refusal.getMessage());
    }
}
