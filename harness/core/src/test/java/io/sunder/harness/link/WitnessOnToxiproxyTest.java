package io.sunder.harness.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.toxic.Latency;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The engine sees both sides of the real Toxiproxy, which gives the witnesses. */
@Tag("ci")
class WitnessOnToxiproxyTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration QUIET_PERIOD = Duration.ofMillis(700);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private EchoLink link;

    @BeforeEach
    void open() {
        link = new EchoLink(EchoLink.meshWithToxiproxy());
    }

    @AfterEach
    void close() throws IOException {
        if (link != null) {
            link.close();
        }
    }

    static Stream<LinkEffect> forwardingEffects() {
        return Stream.of(new Delay(Duration.ofMillis(5)), new Throttle(100), new SmallSegments(2, 0, Duration.ZERO));
    }

    static Stream<LinkEffect> effectsOnOpenConnections() {
        return Stream.concat(
                forwardingEffects(), Stream.of(new Stall(), new Blackhole(), new SlowClose(Duration.ofMillis(50))));
    }

    @Test
    void aStallReportsTheBytesOfASenderThatGaveUp() throws IOException {
        AppliedEffect stall = link.apply(new Stall(), Direction.BOTH);
        try (Socket socket = link.connect()) {
            EchoLink.send(socket, "a dozen byte");
        }

        assertThat(awaitWitness(stall)).isEqualTo("12 bytes held");
    }

    @Test
    void toxiproxysOwnApiShowsTheToxicsWhileAnEffectIsActive() throws IOException {
        URI api = link.mesh.engines().get(1);
        ToxiproxyClient toxiproxy = new ToxiproxyClient(api.getHost(), api.getPort());
        assertThat(toxiproxy.version()).doesNotContain("sunder");

        AppliedEffect delay = link.apply(new Delay(Duration.ofMillis(50), Duration.ofMillis(7)), Direction.RESPONSE);
        AppliedEffect cut = link.apply(new Cut(), Direction.BOTH);

        Proxy proxy = toxiproxy.getProxy(EchoLink.PROXY);
        Latency latency = proxy.toxics().get("delay-0-downstream", Latency.class);
        assertThat(List.of(latency.getLatency(), latency.getJitter())).containsExactly(50L, 7L);
        assertThat(proxy.isEnabled()).isFalse();
        delay.heal();
        cut.heal();
        assertThat(proxy.toxics().getAll()).isEmpty();
        assertThat(toxiproxy.getProxy(EchoLink.PROXY).isEnabled()).isTrue();
    }

    @Test
    void connectionsThatOpenAtOnceAreNotConfused() {
        IntStream.range(0, 60)
                .mapToObj(i -> CompletableFuture.runAsync(
                        () -> {
                            try (Socket socket = link.connect()) {
                                EchoLink.roundTrip(socket, "connection " + i);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        EchoLink.BACKGROUND))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @ParameterizedTest
    @MethodSource("effectsOnOpenConnections")
    void trafficBeforeAndAfterAnEffectIsNoWitness(LinkEffect effect) throws IOException {
        try (Socket idle = link.establish()) {
            AppliedEffect applied = link.apply(effect, Direction.BOTH);
            assertStaysWithoutWitness(applied);
            assertThat(idle.isConnected()).isTrue();
            applied.heal();

            link.assertNewConnectionsWork();
            assertThat(applied.witness()).isEmpty();
        }
    }

    @Test
    void closingAnIdleConnectionDoesNotWitnessAStall() throws IOException {
        Socket idle = link.establish();
        AppliedEffect stall = link.apply(new Stall(), Direction.BOTH);
        assertStaysWithoutWitness(stall);
        idle.close();

        assertStaysWithoutWitness(stall);
    }

    @Test
    void bytesThatAnEarlierEffectDropsWitnessOnlyThatEffect() throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect blackhole = link.apply(new Blackhole(), Direction.REQUEST);
            AppliedEffect behind = link.apply(new Stall(), Direction.REQUEST);
            AppliedEffect opposite = link.apply(new Delay(Duration.ofMillis(5)), Direction.RESPONSE);
            EchoLink.send(socket, "a dozen byte");

            assertThat(awaitWitness(blackhole)).isEqualTo("12 bytes dropped");
            assertStaysWithoutWitness(behind);
            assertStaysWithoutWitness(opposite);
        }
    }

    @Test
    void aStallKeepsItsBytesWhileOtherEffectsComeAndGo() throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect stall = link.apply(new Stall(), Direction.REQUEST);
            EchoLink.send(socket, "a dozen byte");
            awaitWitness(stall);

            link.apply(new Delay(Duration.ofMillis(5)), Direction.REQUEST).heal();

            socket.setSoTimeout((int) QUIET_PERIOD.toMillis());
            assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
            stall.heal();
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            assertThat(socket.getInputStream().readNBytes(12))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("a dozen byte");
        }
    }

    @Test
    void bytesThatAResetSwallowsWitnessNoLaterEffect() throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect reset = link.apply(new Reset(Duration.ZERO), Direction.REQUEST);
            AppliedEffect behind = link.apply(new Delay(Duration.ofMillis(5)), Direction.REQUEST);
            EchoLink.send(socket, "a dozen byte");

            assertThat(awaitWitness(reset)).isEqualTo("1 connection reset");
            assertStaysWithoutWitness(behind);
        }
    }

    @Test
    void aToxiproxyThatHasLostItsProxiesIsNotAlive() throws IOException {
        link.mesh.requireAlive();
        Proxy proxy = link.mesh.link(EchoLink.ID).toxiproxy().orElseThrow().proxy();
        proxy.delete();

        assertThatThrownBy(link.mesh::requireAlive).hasMessageContaining("lost its proxies");
        URI api = link.mesh.engines().get(1);
        new ToxiproxyClient(api.getHost(), api.getPort())
                .createProxy(proxy.getName(), proxy.getListen(), proxy.getUpstream());
    }

    @Test
    void anEffectWhoseToxicsWereRemovedHasNoWitness() throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect delay = link.apply(new Delay(Duration.ofMillis(5)), Direction.BOTH);
            link.mesh
                    .link(EchoLink.ID)
                    .toxiproxy()
                    .orElseThrow()
                    .remove(Set.of("delay-0-upstream", "delay-0-downstream"));

            await().during(QUIET_PERIOD)
                    .atMost(TIMEOUT)
                    .pollInterval(POLL_INTERVAL)
                    .until(() -> {
                        EchoLink.roundTrip(socket, "bytes pass");
                        return delay.witness().isEmpty();
                    });
        }
    }

    private static String awaitWitness(AppliedEffect effect) {
        return await().atMost(TIMEOUT)
                .until(effect::witness, Optional::isPresent)
                .orElseThrow();
    }

    /** A witness never disappears, so one that appears makes this wait time out. */
    private static void assertStaysWithoutWitness(AppliedEffect effect) {
        await().during(QUIET_PERIOD)
                .atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .until(effect::witness, Optional::isEmpty);
    }
}
