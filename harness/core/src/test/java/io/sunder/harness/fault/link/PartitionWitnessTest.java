package io.sunder.harness.fault.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.harness.fault.FaultFixture;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.link.LinkEndpoint;
import io.sunder.harness.link.LinkIds;
import io.sunder.harness.link.LinkMesh;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends bytes over real links while broker 1 leads the partition, and brokers 2 and 3 follow it. */
class PartitionWitnessTest {
    private final FaultFixture fixture = new FaultFixture();
    private final LinkMesh mesh = LinkMesh.embedded();
    private final List<AutoCloseable> open = new ArrayList<>(List.of(mesh));

    private ServerSocket server;

    @BeforeEach
    void addLinks() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        open.add(server);
        InetSocketAddress upstream = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
        InetSocketAddress free = new InetSocketAddress(server.getInetAddress(), 0);
        mesh.add(Stream.of("1>2", "2>1", "2>3", "1>101", "client>1", "client>2")
                .map(link -> new LinkEndpoint(LinkIds.parse(link), free, upstream))
                .toList());
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
    }

    /** Injects a fault that stalls the link, and returns when the link holds a byte. */
    private Injection stall(String fault, String link) throws IOException {
        Injection aimed = FaultFixture.prepare(fixture.on(mesh), FaultFixture.read(fault, 1));
        Socket socket = new Socket();
        open.add(socket);
        socket.connect(mesh.endpoint(LinkIds.parse(link)).listen());
        open.add(server.accept());
        aimed.start();
        socket.getOutputStream().write(1);
        await().until(() -> ((LinkInjection) aimed).hasAffectedTraffic());
        return aimed;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stall: {from: followers(orders-0), to: leader(orders-0)}    | 2>1      | true
            stall: {from: leader(orders-0), to: followers(orders-0)}    | 1>2      | false
            stall: {from: leader(orders-0), to: 2}                      | 1>2      | false
            stall: {from: 1, to: 2}                                     | 1>2      | true
            stall: {from: leader(orders-0), to: controller}             | 1>101    | true
            stall: {from: client, to: leader(orders-0)}                 | client>1 | true
            stall: {from: client, to: followers(orders-0)}              | client>2 | false
            stall: {links: fetch, node: leader(orders-0)}               | 2>1      | true
            stall: {links: fetch, node: leader(orders-0)}               | 1>2      | false
            isolate: {node: followers(orders-0), links: client}         | client>2 | false
            """)
    void onlyALinkThatCarriesThePartitionIsAWitness(String fault, String link, boolean witnessed) throws IOException {
        assertThat(stall(fault, link).witness().isPresent()).isEqualTo(witnessed);
    }

    @Test
    void anElectionDuringTheFaultPutsThePartitionOnItsLink() throws IOException {
        Injection injection = stall("stall: {from: leader(orders-0), to: followers(orders-0)}", "1>2");
        assertThat(injection.whyNoWitness().orElseThrow()).contains("no records of orders-0");

        fixture.roles.leader = OptionalInt.of(2);

        assertThat(injection.witness()).isPresent();
        assertThat(injection.whyNoWitness()).isEmpty();
    }

    @Test
    void anElectionAfterTheHealDoesNot() throws IOException {
        Injection injection = stall("stall: {from: leader(orders-0), to: followers(orders-0)}", "1>2");
        injection.heal();

        fixture.roles.leader = OptionalInt.of(2);

        assertThat(injection.witness()).isEmpty();
    }

    @Test
    void aFaultThatDeposesTheLeaderKeepsItsWitness() throws IOException {
        Injection injection = stall("stall: {from: followers(orders-0), to: leader(orders-0)}", "2>1");

        fixture.roles.leader = OptionalInt.of(3);

        assertThat(injection.witness()).isPresent();
    }
}
