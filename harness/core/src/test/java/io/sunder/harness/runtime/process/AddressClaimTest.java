package io.sunder.harness.runtime.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeLayout.Purpose;
import io.sunder.harness.broker.Topology;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.histories.RequiresLinux;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RequiresLinux("a cluster of processes binds addresses throughout 127.0.0.0/8")
class AddressClaimTest {
    private static final List<Node> NODES = List.of(Node.broker(1), Node.controller(101));

    /** Avoids the ports of running clusters and of concurrent runs of this test. */
    private static final int BASE = 20_000 + (int) (ProcessHandle.current().pid() % 20) * 500;

    @TempDir
    Path directory;

    @Test
    void twoClustersOfOneUserGetDifferentNumbers() {
        try (AddressClaim first = take(directory);
                AddressClaim second = take(directory)) {
            assertNotEquals(first.addresses().number(), second.addresses().number());
        }
    }

    @Test
    void clustersThatShareNoLockDirectoryShareNoAddress() {
        try (AddressClaim first = take(directory.resolve("a"));
                AddressClaim second = take(directory.resolve("b"))) {
            var own = first.addresses().all();
            assertTrue(second.addresses().all().stream().noneMatch(own::contains));
        }
    }

    @Test
    void aClosedClaimIsFreeAgain() {
        AddressClaim claim = take(directory);
        int number = claim.addresses().number();
        int base = claim.addresses().marker().getPort();
        claim.close();
        claim.close();
        try (AddressClaim again = take(directory)) {
            assertEquals(number, again.addresses().number());
            assertEquals(base, again.addresses().marker().getPort());
        }
    }

    @Test
    void aWildcardListenerMovesTheClusterToOtherPortsAndIsReported() throws Exception {
        int base = BASE + 200;
        try (ServerSocket wildcard = new ServerSocket()) {
            wildcard.bind(new InetSocketAddress(base + 1));
            List<String> messages = new ArrayList<>();
            try (AddressClaim claim = AddressClaim.acquire(directory, Topology.ofKafka(NODES), messages::add, base)) {
                assertEquals(base + 100, claim.addresses().marker().getPort());
                assertTrue(messages.get(0).contains(base + "-" + (base + 3)), messages.toString());
                assertTrue(messages.get(0).contains(":" + (base + 1)), messages.toString());
                assertTrue(messages.get(0).contains((base + 100) + "-"), messages.toString());
            }
        }
    }

    @Test
    void aNumberWhoseAddressesAreBusyIsSkipped() throws Exception {
        int number;
        InetSocketAddress node;
        try (AddressClaim claim = take(directory)) {
            number = claim.addresses().number();
            node = claim.addresses().addressFromHarness(NODES.get(0), Purpose.DIRECT);
        }
        try (ServerSocket leftBehind = new ServerSocket()) {
            leftBehind.bind(node);
            try (AddressClaim claim = take(directory)) {
                assertNotEquals(number, claim.addresses().number());
                assertEquals(BASE, claim.addresses().marker().getPort());
            }
        }
    }

    @Test
    void anUnwritableDirectoryIsNamed() throws Exception {
        Path file = Files.createFile(directory.resolve("file"));
        var refused = assertThrows(ClusterException.class, () -> take(file.resolve("clusters")));
        assertTrue(refused.getMessage().contains(file.toString()), refused.getMessage());
    }

    private static AddressClaim take(Path directory) {
        return AddressClaim.acquire(directory, Topology.ofKafka(NODES), ClusterProgress.silent(), BASE);
    }
}
