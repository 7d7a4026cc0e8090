package io.sunder.harness.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConnectionTableTest {
    @Test
    void showsBothEndsOfAConnectionOfThisProcess() throws Exception {
        long pid = ProcessHandle.current().pid();
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            var here = new InetSocketAddress(client.getLocalAddress(), client.getLocalPort());
            var there = new InetSocketAddress(accepted.getLocalAddress(), accepted.getLocalPort());
            List<TcpConnection> found = ConnectionTable.of(Set.of(pid)).get(pid);
            assertTrue(found.contains(new TcpConnection(here, there)), found.toString());
            assertTrue(found.contains(new TcpConnection(there, here)), found.toString());
        }
    }

    @Test
    void parsesLsofFieldOutput() {
        String output = """
                p4711
                f12
                n127.0.0.1:50000->127.2.2.1:9092
                f13
                n*:9092
                p4712
                f9
                n[::1]:50001->[::1]:9093
                """;
        assertEquals(
                Map.of(
                        4711L,
                        List.of(new TcpConnection(at("127.0.0.1", 50000), at("127.2.2.1", 9092))),
                        4712L,
                        List.of(new TcpConnection(at("::1", 50001), at("::1", 9093)))),
                ConnectionTable.parseLsof(output));
    }

    private static InetSocketAddress at(String host, int port) {
        return new InetSocketAddress(host, port);
    }

    private static final String HEADING =
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode";

    @Test
    void readsEstablishedConnectionsAndNoOthers() {
        Map<Long, TcpConnection> entries = little(
                HEADING,
                "   0: 0101027F:2384 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 40001 1 0000",
                "   1: 0100007F:C350 0102027F:2384 01 00000000:00000000 00:00000000 00000000  1000        0 40002 1 0000",
                "   2: 0100007F:C351 0102027F:2384 06 00000000:00000000 03:00000000 00000000     0        0 0 3 0000");
        assertEquals(Map.of(40002L, new TcpConnection(at("127.0.0.1", 50000), at("127.2.2.1", 9092))), entries);
    }

    @Test
    void anIpv4AddressInAnIpv6TableIsTheSameAddress() {
        Map<Long, TcpConnection> entries = little(
                HEADING,
                "   0: 0000000000000000FFFF00000100007F:C350 0000000000000000FFFF00000102027F:2384 01"
                        + " 00000000:00000000 00:00000000 00000000     0        0 40003 1 0000");
        assertEquals(Map.of(40003L, new TcpConnection(at("127.0.0.1", 50000), at("127.2.2.1", 9092))), entries);
    }

    @Test
    void anIpv6AddressIsReadWordByWord() {
        Map<Long, TcpConnection> entries = little("   0: 00000000000000000000000001000000:0050"
                + " B80D0120000000000000000001000000:01BB 01 00000000:00000000 00:00000000 00000000 0 0 5 1 0000");
        assertEquals(Map.of(5L, new TcpConnection(at("::1", 80), at("2001:db8::1", 443))), entries);
    }

    @Test
    void aBigEndianMachineWritesTheBytesInOrder() {
        var entries = ConnectionTable.parseKernel(
                List.of("   0: 7F000001:C350 7F020201:2384 01 00000000:00000000 00:00000000 0 0 0 6 1 0"),
                ByteOrder.BIG_ENDIAN);
        assertEquals(at("127.2.2.1", 9092), entries.get(6L).remote());
    }

    private static Map<Long, TcpConnection> little(String... lines) {
        return ConnectionTable.parseKernel(List.of(lines), ByteOrder.LITTLE_ENDIAN);
    }
}
