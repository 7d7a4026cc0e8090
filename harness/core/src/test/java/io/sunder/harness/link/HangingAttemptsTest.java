package io.sunder.harness.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@Timeout(30)
class HangingAttemptsTest {
    @AutoClose
    private final EchoLink link = new EchoLink();

    private static void connectBriefly(InetSocketAddress address) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address, 50);
        }
    }

    private static InetSocketAddress address(EchoLink link) {
        return link.mesh.endpoint(EchoLink.ID).listen();
    }

    private void assertHangs() {
        assertThatThrownBy(() -> connectBriefly(address(link))).isInstanceOf(SocketTimeoutException.class);
    }

    private void assertRefuses() {
        assertThatThrownBy(link::connect).isInstanceOf(ConnectException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAttemptHangsIsTheWitnessAndCompletesAfterTheHeal(boolean withToxiproxy) throws IOException {
        try (EchoLink idle = withToxiproxy ? new EchoLink(EchoLink.meshWithToxiproxy()) : new EchoLink();
                SocketChannel attempt = SocketChannel.open()) {
            AppliedEffect stall = idle.apply(new Stall(), Direction.BOTH);
            assertThat(stall.witness()).isEmpty();

            attempt.configureBlocking(false);
            attempt.connect(address(idle));
            assertThat(stall.witness()).contains("1 connection attempt hung");
            assertThat(attempt.finishConnect()).isFalse();

            stall.heal();
            idle.assertNewConnectionsWork();
            attempt.configureBlocking(true);
            assertThat(attempt.finishConnect()).isTrue();
            EchoLink.roundTrip(attempt.socket(), "late");
        }
    }

    @Test
    void anAttemptOnAnotherLinkIsNoWitness() throws IOException {
        try (EchoLink other = new EchoLink();
                SocketChannel attempt = SocketChannel.open()) {
            AppliedEffect here = link.apply(new Blackhole(), Direction.REQUEST);
            AppliedEffect there = other.apply(new Blackhole(), Direction.REQUEST);
            attempt.configureBlocking(false);
            attempt.connect(address(other));

            assertThat(there.witness()).isPresent();
            assertThat(here.witness()).isEmpty();
        }
    }

    @Test
    void lostResponsesLetAttemptsThroughUnlessTheyStandForPackets() throws IOException {
        AppliedEffect blackhole = link.apply(new Blackhole(), Direction.RESPONSE);
        link.connect().close();

        blackhole.blockHandshakes();
        assertHangs();

        blackhole.heal();
        link.assertNewConnectionsWork();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCutRefusesDuringAStallAndEitherCanBeHealedFirst(boolean cutFirst) throws IOException {
        AppliedEffect stall = link.apply(new Stall(), Direction.BOTH);
        AppliedEffect cut = link.apply(new Cut(), Direction.BOTH);
        assertRefuses();

        (cutFirst ? cut : stall).heal();
        if (cutFirst) {
            assertHangs();
        } else {
            assertRefuses();
        }

        (cutFirst ? stall : cut).heal();
        link.assertNewConnectionsWork();
    }

    @Test
    void aCutThatAwaitsItsWitnessGetsTheAttemptsOfAStalledLink() throws IOException {
        AppliedEffect cut = link.apply(new Cut(), Direction.BOTH);
        cut.observeConnectionAttempts();
        link.apply(new Stall(), Direction.BOTH);

        assertThatThrownBy(link::establish).isInstanceOf(SocketException.class);
        assertThat(cut.witness()).isPresent();

        cut.heal();
        assertHangs();
    }

    @Test
    void attemptsHangUntilTheLastOfTwoFaultsIsHealed() throws IOException {
        AppliedEffect first = link.apply(new Stall(), Direction.BOTH);
        AppliedEffect second = link.apply(new Blackhole(), Direction.BOTH);

        first.heal();
        assertHangs();

        second.heal();
        link.assertNewConnectionsWork();
    }
}
