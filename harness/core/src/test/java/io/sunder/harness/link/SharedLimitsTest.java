package io.sunder.harness.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.proxy.ToxiproxyServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the limits that a real network has and a plain proxy lacks: TCP's window, and a bandwidth that is shared. */
@Tag("ci")
class SharedLimitsTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    @Test
    void aWindowPassesOncePerRoundTripAndSeveralRoundTripsAddUp() throws IOException {
        try (EchoLink link = new EchoLink()) {
            TcpWindow window = new TcpWindow(Duration.ofMillis(30), 1_000_000, 20_000);
            AppliedEffect first = link.apply(window, Direction.BOTH);
            link.apply(window, Direction.BOTH);
            echo(link.mesh, 10_000, EchoLink.ID);
            assertThat(first.witness()).isEmpty();

            long start = System.nanoTime();
            echo(link.mesh, 100_000, EchoLink.ID);

            Timing.assertAtLeast(Duration.ofMillis(4 * 58), start);
            assertThat(first.witness()).isPresent();
        }
    }

    @Test
    void healingAWindowDeliversWhatItHolds() throws IOException {
        try (EchoLink link = new EchoLink();
                Socket socket = link.establish()) {
            AppliedEffect window = link.apply(new TcpWindow(Duration.ofHours(1), 3, 100), Direction.BOTH);
            EchoLink.send(socket, "window");
            EchoLink.expect(socket, "win");
            assertThat(link.server.received()).isEqualTo("established".length() + 3);

            window.heal();

            EchoLink.expect(socket, "dow");
        }
    }

    @Test
    void theConnectionsOfALinkShareItsBandwidth() throws IOException {
        try (EchoLink link = new EchoLink()) {
            AppliedEffect limit = link.apply(new Throttle(400).on(EchoLink.ID, 1), Direction.RESPONSE);
            long start = System.nanoTime();

            echo(link.mesh, 40_000, EchoLink.ID, EchoLink.ID, EchoLink.ID);

            Timing.assertAtLeast(Duration.ofMillis(300), start);
            assertThat(limit.witness()).contains("120000 bytes passed at <= 400 KB/s");
        }
    }

    @Test
    void theLinksOfANodeShareItsBandwidthAcrossEngines() throws IOException {
        LinkId second = LinkIds.parse("2>1");
        LinkId third = LinkIds.parse("3>1");
        try (EchoServer server = new EchoServer();
                ToxiproxyServer ofSecond = ToxiproxyServer.start(ANY_PORT, 1);
                ToxiproxyServer ofThird = ToxiproxyServer.start(ANY_PORT, 1);
                LinkMesh mesh =
                        LinkMesh.connect(Map.of("2", ofSecond.address(), "3", ofThird.address()), Optional.empty())) {
            for (LinkId link : List.of(second, third)) {
                mesh.add(List.of(new LinkEndpoint(link, ANY_PORT, server.address())));
                mesh.apply(link, new Throttle(100, Throttle.Scope.NODE).on(link, 1), Direction.RESPONSE);
            }
            long start = System.nanoTime();

            echo(mesh, 150_000, second, third);

            // Each link alone would take 1.5 s, and the wire 3 s. The engines learn of the last bytes too late.
            Timing.assertAtLeast(Duration.ofSeconds(2), start);
        }
    }

    @Test
    void onlyTheSameNodeInTheSameFaultIsShared() {
        Throttle limit = new Throttle(1, Throttle.Scope.NODE);
        Throttle.Interfaces fetch = limit.on(LinkIds.parse("2>1"), 1).sharing();

        assertThat(limit.on(LinkIds.parse("1>3"), 1).sharing().from()).isEqualTo(fetch.to());
        assertThat(limit.on(LinkIds.parse("2>1"), 2).sharing().to()).isNotEqualTo(fetch.to());
        assertThat(limit.on(LinkIds.parse("client>1"), 1).sharing()).isEqualTo(new Throttle.Interfaces("", fetch.to()));
    }

    /** Has bytes echoed on one new connection for each given link, all at the same time. */
    private static void echo(LinkMesh mesh, int bytes, LinkId... links) {
        byte[] noise = EchoLink.noise(bytes);
        Stream.of(links)
                .map(link -> CompletableFuture.runAsync(
                        () -> {
                            try (Socket socket = new Socket()) {
                                socket.connect(mesh.endpoint(link).listen());
                                socket.setSoTimeout(20_000);
                                socket.getOutputStream().write(noise);
                                assertThat(socket.getInputStream().readNBytes(bytes))
                                        .isEqualTo(noise);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        EchoLink.BACKGROUND))
                .toList()
                .forEach(CompletableFuture::join);
    }
}
