package io.sunder.harness.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The real Toxiproxy has no counters for open connections, so most witnesses come from the operating system. */
class WitnessOnToxiproxyTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration QUIET_PERIOD = Duration.ofMillis(700);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private EchoLink link;

    @BeforeEach
    void open() {
        String program = System.getenv(EngineUnderTest.VARIABLE);
        Assumptions.assumeTrue(
                program != null && !program.isBlank(),
                "the environment variable " + EngineUnderTest.VARIABLE + " names no toxiproxy-server");
        Assumptions.assumeTrue(EngineSockets.linesOf(List.of("ss", "-V"), "").isPresent(), "there is no ss (iproute2)");
        link = new EchoLink(LinkMesh.program(Path.of(program)));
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

    @ParameterizedTest
    @EnumSource(Direction.class)
    void aStallReportsTheHeldBytesOfAnOpenConnection(Direction direction) throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect stall = link.apply(new Stall(), direction);
            EchoLink.send(socket, "a dozen byte");

            assertThat(awaitWitness(stall)).isEqualTo("12 bytes held");
            stall.heal();

            EchoLink.expect(socket, "a dozen byte");
            assertThat(stall.witness()).contains("12 bytes held");
        }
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
    void aBlackholeHasAWitnessBeforeAnyConnectionCloses() throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect blackhole = link.apply(new Blackhole(), Direction.RESPONSE);
            EchoLink.send(socket, "a dozen byte");

            assertThat(awaitWitness(blackhole)).isEqualTo("12 bytes dropped");
        }
    }

    @ParameterizedTest
    @MethodSource("forwardingEffects")
    void bytesThatPassAnEffectAreItsWitness(LinkEffect effect) throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect applied = link.apply(effect, Direction.RESPONSE);

            await().atMost(TIMEOUT).pollInterval(POLL_INTERVAL).until(() -> {
                EchoLink.roundTrip(socket, "a dozen byte");
                return applied.witness().isPresent();
            });
        }
    }

    @Test
    void aSlowCloseReportsTheStreamsThatEnded() throws IOException {
        Socket socket = link.establish();
        AppliedEffect slow = link.apply(new SlowClose(Duration.ofMillis(50)), Direction.REQUEST);
        socket.close();

        assertThat(awaitWitness(slow)).isEqualTo("the ends of streams that had carried 11 bytes delayed by 50 ms");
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
    void anEffectWhoseToxicsWereRemovedHasNoWitness() throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect delay = link.apply(new Delay(Duration.ofMillis(5)), Direction.BOTH);
            link.mesh.link(EchoLink.ID).remove(Set.of("delay-0-upstream", "delay-0-downstream"));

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
