package io.sunder.harness.link;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests effects that close connections or lose bytes, each on an established connection. */
class LossyEffectsTest {
    private EchoLink link;
    private Socket established;

    @BeforeEach
    void establish() throws IOException {
        link = new EchoLink(mesh());
        established = link.establish();
    }

    LinkMesh mesh() {
        return LinkMesh.embedded();
    }

    @AfterEach
    void close() throws IOException {
        if (link != null) {
            established.close();
            link.close();
        }
    }

    @Test
    void silenceHitsOnlyOpenConnectionsAndTellsNeitherEnd() throws IOException {
        try (Socket old = link.establish();
                Socket closed = link.establish()) {
            AppliedEffect silence = link.apply(new Silence(Duration.ZERO), Direction.BOTH);
            try (Socket fresh = link.establish()) {
                assertEquals(Optional.empty(), silence.witness());

                EchoLink.send(old, "lost");
                closed.shutdownOutput();

                await().until(() -> silence.witness().equals(Optional.of("4 bytes dropped on silent connections")));
                closed.setSoTimeout(200);
                assertThrows(SocketTimeoutException.class, closed.getInputStream()::read);
                silence.heal();
                assertEquals(-1, old.getInputStream().read());
                EchoLink.roundTrip(fresh, "unaffected by the heal");
            }
        }
    }

    @Test
    void silenceWithAnIdleTimeSparesBusyConnections() throws IOException {
        AppliedEffect silence = link.apply(new Silence(Duration.ofSeconds(1)), Direction.BOTH);
        try (Socket idle = link.establish();
                Socket busy = link.establish()) {
            for (long start = System.nanoTime(); System.nanoTime() - start < 1_200_000_000L; ) {
                EchoLink.roundTrip(busy, "busy");
            }
            assertEquals(Optional.empty(), silence.witness());

            EchoLink.send(idle, "late");

            await().until(() -> silence.witness().equals(Optional.of("4 bytes dropped on silent connections")));
        }
    }

    @Test
    void cutResetsEstablishedConnectionsAndRefusesNewOnes() throws IOException {
        AppliedEffect cut = link.apply(new Cut(), Direction.BOTH);
        cut.observeConnectionAttempts();

        assertThrows(SocketException.class, () -> established.getInputStream().read());
        assertThrows(ConnectException.class, link::connect);
        assertEquals(Optional.of("1 connection cut, no bytes passed since"), cut.witness());

        cut.heal();
        link.assertNewConnectionsWork();
        assertEquals(Optional.of("1 connection cut, no bytes passed since"), cut.witness());
    }

    @Test
    void aConnectionAttemptIsTheWitnessOfEachCutOfAnIdleLink() throws IOException {
        try (EchoLink idle = new EchoLink(mesh())) {
            AppliedEffect first = idle.apply(new Cut(), Direction.BOTH);
            first.observeConnectionAttempts();
            AppliedEffect second = idle.apply(new Cut(), Direction.BOTH);
            second.observeConnectionAttempts();
            assertEquals(Optional.empty(), first.witness());

            assertThrows(SocketException.class, idle::establish);
            assertEquals(Optional.of("1 connection cut, no bytes passed since"), first.witness());
            assertEquals(first.witness(), second.witness());

            first.heal();
            assertThrows(SocketException.class, idle::establish);
            assertEquals(0, idle.server.received());
            second.heal();
            idle.assertNewConnectionsWork();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST", "RESPONSE"})
    void oneWayCutResetsConnectionsAtTheFirstBytesThatWay(Direction direction) throws IOException {
        AppliedEffect cut = link.apply(new Cut(), direction);
        assertEquals(Optional.empty(), cut.witness());

        long before = link.server.received();
        EchoLink.send(established, "lost");
        assertThrows(SocketException.class, () -> established.getInputStream().read());
        try (Socket fresh = link.connect()) {
            EchoLink.send(fresh, "lost too");
            assertThrows(SocketException.class, () -> fresh.getInputStream().read());
        }
        long arrived = direction == Direction.REQUEST ? 0 : "lost".length() + "lost too".length();
        assertEquals(arrived, link.server.received() - before);
        String way = direction == Direction.REQUEST ? "request" : "response";
        assertEquals(Optional.of("2 connections reset at the first " + way + " bytes, none passed"), cut.witness());

        cut.heal();
        link.assertNewConnectionsWork();
    }

    @ParameterizedTest
    @EnumSource
    void blackholeDropsBytesAndClosesConnectionsAtHeal(Direction direction) throws IOException {
        AppliedEffect blackhole = link.apply(new Blackhole(), direction);
        assertEquals(Optional.empty(), blackhole.witness());

        long before = link.server.received();
        EchoLink.send(established, "into nothing");
        await().until(() -> blackhole.witness().equals(Optional.of("12 bytes dropped")));
        assertEquals(direction == Direction.RESPONSE ? 12 : 0, link.server.received() - before);
        established.setSoTimeout(100);
        assertThrows(
                SocketTimeoutException.class, () -> established.getInputStream().read());

        blackhole.heal();
        established.setSoTimeout(20_000);
        assertEquals(-1, established.getInputStream().read());
        link.assertNewConnectionsWork();
        assertEquals(Optional.of("12 bytes dropped"), blackhole.witness());
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST", "RESPONSE"})
    void limitLetsExactlyThatManyBytesThrough(Direction direction) throws IOException {
        AppliedEffect limit = link.apply(new Limit(10), direction);

        long before = link.server.received();
        EchoLink.roundTrip(established, "0123");
        assertEquals(Optional.empty(), limit.witness());
        EchoLink.send(established, "456789abcdef");
        await().until(() -> limit.witness().equals(Optional.of("1 connection closed after 10 bytes")));
        await().until(() -> link.server.ended() == 1);
        assertEquals(direction == Direction.REQUEST ? 10 : 16, link.server.received() - before);
        String rest = readToEnd();
        // The echo of a truncated request races with the close, so any part of it may arrive.
        assertTrue(direction == Direction.REQUEST ? "456789".startsWith(rest) : rest.equals("456789"), rest);

        limit.heal();
        link.assertNewConnectionsWork();
    }

    @Test
    void limitCountsEachDirectionSeparately() throws IOException {
        AppliedEffect limit = link.apply(new Limit(4), Direction.BOTH);
        EchoLink.send(established, "01234567");
        await().until(() -> limit.witness().isPresent());
        await().until(() -> link.server.ended() == 1);
        assertEquals("established".length() + 4, link.server.received());
        limit.heal();
        link.assertNewConnectionsWork();
    }

    private String readToEnd() throws IOException {
        ByteArrayOutputStream rest = new ByteArrayOutputStream();
        try {
            established.getInputStream().transferTo(rest);
        } catch (SocketException reset) {
            // Bytes still in flight turn the close into a reset, which also ends the stream.
        }
        return rest.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @EnumSource
    void resetComesAfterItsDelayAndDropsTheBytes(Direction direction) throws IOException {
        AppliedEffect reset = link.apply(new Reset(Duration.ofMillis(80)), direction);
        assertEquals(Optional.empty(), reset.witness());

        long before = link.server.received();
        long start = System.nanoTime();
        EchoLink.send(established, "dropped");
        assertThrows(SocketException.class, () -> established.getInputStream().read());
        Timing.assertAtLeast(Duration.ofMillis(80), start);
        assertEquals(direction == Direction.RESPONSE ? 7 : 0, link.server.received() - before);
        assertEquals(Optional.of("1 connection reset"), reset.witness());

        reset.heal();
        link.assertNewConnectionsWork();
    }

    @Test
    void idleConnectionsSurviveAReset() throws IOException {
        AppliedEffect reset = link.apply(new Reset(Duration.ZERO), Direction.REQUEST);
        reset.heal();
        EchoLink.roundTrip(established, "nothing happened to me");
        assertEquals(Optional.empty(), reset.witness());
    }

    /** On JDK 25, the proxy notices the ends of the two directions of a connection in either order. */
    @ParameterizedTest
    @EnumSource
    void resetNeverClosesAConnectionNormally(Direction direction) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            sockets.add(link.establish());
        }
        AppliedEffect reset = link.apply(new Reset(Duration.ZERO), direction);

        for (Socket socket : sockets) {
            EchoLink.send(socket, "dropped");
        }

        for (Socket socket : sockets) {
            try (socket) {
                assertThrows(
                        SocketException.class, () -> socket.getInputStream().read());
            }
        }
        assertEquals(Optional.of("100 connections reset"), reset.witness());
    }
}
