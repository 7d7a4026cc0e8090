package io.sunder.harness.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The engine sees both sides of the real Toxiproxy, which gives the witnesses. */
@Tag("ci")
class WitnessOnToxiproxyTest {
    private static final String PROXY = "proxies/" + EchoLink.PROXY;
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
        AppliedEffect stall;
        try (Socket socket = link.establish()) {
            stall = link.apply(new Stall(), Direction.BOTH);
            EchoLink.send(socket, "a dozen byte");
        }

        assertThat(awaitWitness(stall)).isEqualTo("12 bytes held");
    }

    @Test
    void toxiproxysOwnApiShowsTheToxicsWhileAnEffectIsActive() throws IOException {
        assertThat(api("GET", "version").toString()).doesNotContain("sunder");

        AppliedEffect delay = link.apply(new Delay(Duration.ofMillis(50), Duration.ofMillis(7)), Direction.RESPONSE);
        AppliedEffect cut = link.apply(new Cut(), Direction.BOTH);

        assertThat(api("GET", PROXY + "/toxics/delay-0-downstream").path("attributes"))
                .hasToString("{\"latency\":50,\"jitter\":7}");
        assertThat(api("GET", PROXY).path("enabled").asBoolean()).isFalse();
        delay.heal();
        cut.heal();
        assertThat(api("GET", PROXY + "/toxics")).isEmpty();
        assertThat(api("GET", PROXY).path("enabled").asBoolean()).isTrue();
    }

    @Test
    void theApiRejectsAnotherTokenFromRelease213On() {
        assumeThat(EngineUnderTest.program().toString()).doesNotContain("2.12");

        assertThatThrownBy(toxiproxy("another")::requireResponse).hasMessageContaining(RealToxiproxy.TOKEN_VARIABLE);
    }

    /** Toxiproxy waits five seconds for each chunk that it holds for a connection which is gone. */
    @ParameterizedTest
    @CsvSource({"stall, reset", "stall, request", "stall, both", "delay, reset"})
    void aHealIsPromptAfterTheConnectionHasEnded(String kind, String end) throws IOException {
        LinkEffect effect = kind.equals("stall") ? new Stall() : new Delay(Duration.ofMinutes(1));
        Socket socket = link.establish();
        AppliedEffect holding = link.apply(effect, Direction.RESPONSE);
        socket.getOutputStream().write(new byte[400_000]);
        await().atMost(TIMEOUT).until(() -> awaitWitness(holding).startsWith("400000 "));
        if (!end.equals("reset")) {
            link.apply(new Cut(), Direction.valueOf(end.toUpperCase(Locale.ROOT)));
        }
        if (end.equals("request")) {
            EchoLink.send(socket, "x");
        } else {
            socket.setSoLinger(true, 0);
            socket.close();
        }
        await().atMost(TIMEOUT).until(() -> link.metrics().connections(EchoLink.PROXY, "open") == 0);

        assertTimeout(Duration.ofSeconds(4), holding::heal);
        socket.close();
    }

    private JsonNode api(String method, String path) throws IOException {
        return toxiproxy(link.mesh.engines().get(1).getUserInfo()).call(method, path, Map.of());
    }

    private RealToxiproxy toxiproxy(String token) {
        URI url = link.mesh.engines().get(1);
        return RealToxiproxy.local(new InetSocketAddress(url.getHost(), url.getPort()), token, "");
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
        api("DELETE", PROXY);

        assertThatThrownBy(link.mesh::requireAlive).hasMessageContaining("lost its proxies");
        toxiproxy(link.mesh.engines().get(1).getUserInfo())
                .call("POST", "proxies", Map.of("name", EchoLink.PROXY, "upstream", "127.0.0.1:1", "enabled", false));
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
