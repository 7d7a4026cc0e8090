package io.sunder.harness.link;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.proxy.flow.EngineMetrics;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests effects that an established connection survives without data loss. */
@Tag("ci")
class LosslessEffectsTest {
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

    private static int directionCount(Direction direction) {
        return direction == Direction.BOTH ? 2 : 1;
    }

    @ParameterizedTest
    @EnumSource
    void stallHoldsUntilHealAndThenDelivers(Direction direction) throws IOException {
        AppliedEffect stall = link.apply(new Stall(), direction);
        assertEquals(Optional.empty(), stall.witness());

        long before = link.server.received();
        EchoLink.send(established, "later");
        await().until(() -> stall.witness().equals(Optional.of("5 bytes held")));
        assertEquals(0, established.getInputStream().available());
        assertEquals(direction == Direction.RESPONSE ? 5 : 0, link.server.received() - before);

        stall.heal();
        EchoLink.expect(established, "later");
        EchoLink.roundTrip(established, "and on it goes");
        assertEquals(Optional.of("5 bytes held"), stall.witness());
    }

    @ParameterizedTest
    @EnumSource
    void delayMakesRoundTripsLonger(Direction direction) throws IOException {
        AppliedEffect delay = link.apply(new Delay(Duration.ofMillis(60)), direction);
        assertEquals(Optional.empty(), delay.witness());

        long start = System.nanoTime();
        EchoLink.roundTrip(established, "slow");
        Timing.assertAtLeast(Duration.ofMillis(60L * directionCount(direction)), start);
        assertEquals(Optional.of(4 * directionCount(direction) + " bytes delayed by about 60 ms"), delay.witness());

        delay.heal();
        EchoLink.roundTrip(established, "and on it goes");
    }

    @Test
    void lostPacketsArriveAfterTheRetransmissionTimeout() throws IOException {
        AppliedEffect loss = link.apply(new PacketLoss(30), Direction.REQUEST);
        long start = System.nanoTime();

        for (int i = 0; i < 100 && loss.witness().isEmpty(); i++) {
            start = System.nanoTime();
            EchoLink.roundTrip(established, "packet " + i);
        }

        assertEquals(Optional.of("retransmissions delayed 1 connection"), loss.witness());
        Timing.assertAtLeast(Duration.ofMillis(200), start);
        loss.heal();
        EchoLink.roundTrip(established, "and on it goes");
    }

    @ParameterizedTest
    @EnumSource
    void throttleLimitsTheRate(Direction direction) throws Exception {
        AppliedEffect throttle = link.apply(new Throttle(400), direction);
        assertEquals(Optional.empty(), throttle.witness());

        byte[] noise = EchoLink.noise(100_000);
        long start = System.nanoTime();
        assertArrayEquals(noise, echoed(established, noise));
        Timing.assertAtLeast(Duration.ofMillis(250), start);
        assertEquals(
                Optional.of(noise.length * directionCount(direction) + " bytes passed at <= 400 KB/s"),
                throttle.witness());

        throttle.heal();
        EchoLink.roundTrip(established, "and on it goes");
    }

    @ParameterizedTest
    @EnumSource
    void sliceSendsSmallSegmentsWithPauses(Direction direction) throws Exception {
        AppliedEffect slice = link.apply(new SmallSegments(100, 50, Duration.ofMillis(5)), direction);
        assertEquals(Optional.empty(), slice.witness());

        byte[] noise = EchoLink.noise(3_000);
        long start = System.nanoTime();
        assertArrayEquals(noise, echoed(established, noise));
        // At most 150 bytes per segment gives at least 20 segments, with a pause between them.
        Timing.assertAtLeast(Duration.ofMillis(19 * 5), start);
        assertEquals(
                Optional.of(3_000 * directionCount(direction) + " bytes sliced into segments of about 100 bytes"),
                slice.witness());

        slice.heal();
        EchoLink.roundTrip(established, "and on it goes");
    }

    @ParameterizedTest
    @EnumSource
    void slowCloseDelaysTheEndOfTheStream(Direction direction) throws IOException {
        AppliedEffect slowClose = link.apply(new SlowClose(Duration.ofMillis(120)), direction);
        EchoLink.roundTrip(established, "bytes are not affected");
        assertEquals(Optional.empty(), slowClose.witness());

        long start = System.nanoTime();
        established.shutdownOutput();
        assertEquals(-1, established.getInputStream().read());
        Timing.assertAtLeast(Duration.ofMillis(120L * directionCount(direction)), start);
        String ends = direction == Direction.BOTH ? "the ends of 2 streams" : "the end of 1 stream";
        assertEquals(Optional.of(ends + " delayed by 120 ms"), slowClose.witness());

        slowClose.heal();
        link.assertNewConnectionsWork();
    }

    @Test
    void healingSlowClosePassesTheEndOnAtOnce() throws IOException {
        AppliedEffect slowClose = link.apply(new SlowClose(Duration.ofHours(1)), Direction.REQUEST);
        established.shutdownOutput();
        await().until(() -> slowClose.witness().isPresent());
        slowClose.heal();
        assertEquals(-1, established.getInputStream().read());
    }

    static List<LinkEffect> effectsThatLoseNothing() {
        return List.of(
                new Stall(),
                new Delay(Duration.ofMillis(20), Duration.ofMillis(20)),
                new Throttle(20_000),
                new PacketLoss(20),
                new SmallSegments(5_000, 4_000, Duration.ofNanos(20_000)),
                new SlowClose(Duration.ofMillis(10)));
    }

    @ParameterizedTest
    @MethodSource("effectsThatLoseNothing")
    void megabytesArriveIntactWhileTheEffectIsAppliedAndHealed(LinkEffect effect) throws Exception {
        byte[] noise = EchoLink.noise(6 << 20);
        CompletableFuture<byte[]> echo =
                CompletableFuture.supplyAsync(() -> echoedUnchecked(established, noise), EchoLink.BACKGROUND);
        for (int i = 0; i < 4 && !echo.isDone(); i++) {
            long before = received("upstream");
            AppliedEffect applied = link.apply(effect, Direction.BOTH);
            if (!(effect instanceof SlowClose)) {
                await().until(() -> applied.witness().isPresent() || echo.isDone());
            }
            applied.heal();
            await().until(() -> echo.isDone() || received("upstream") > before);
        }
        assertArrayEquals(noise, echo.get());
        assertTrue(received("upstream") >= noise.length);
        await().until(() -> allForwarded(link.metrics()));
    }

    private long received(String stream) {
        return link.metrics().received(EchoLink.PROXY, stream);
    }

    private static boolean allForwarded(EngineMetrics metrics) {
        return Stream.of("upstream", "downstream")
                .allMatch(way -> metrics.received(EchoLink.PROXY, way) == metrics.sent(EchoLink.PROXY, way));
    }

    private static byte[] echoedUnchecked(Socket socket, byte[] bytes) {
        try {
            return echoed(socket, bytes);
        } catch (Exception e) {
            throw new AssertionError("the echo failed", e);
        }
    }

    /** Sends and reads concurrently, because the data exceeds the socket buffers. */
    private static byte[] echoed(Socket socket, byte[] bytes) throws Exception {
        CompletableFuture<Void> sent = CompletableFuture.runAsync(
                () -> {
                    try {
                        socket.getOutputStream().write(bytes);
                    } catch (IOException e) {
                        throw new AssertionError("sending failed", e);
                    }
                },
                EchoLink.BACKGROUND);
        byte[] back = socket.getInputStream().readNBytes(bytes.length);
        sent.get();
        return back;
    }

    /** Toxiproxy 2.12 crashes here if the toxic of the first stall is removed while that of the second exists. */
    @Test
    void overlappingStallsHealInAnyOrderAfterTheSenderHasClosed() throws IOException {
        try (Socket socket = link.establish()) {
            AppliedEffect first = link.apply(new Stall(), Direction.REQUEST);
            AppliedEffect second = link.apply(new Stall(), Direction.REQUEST);
            EchoLink.send(socket, "held");
            socket.shutdownOutput();
            await().until(() -> first.witness().isPresent());
            first.heal();
            second.heal();
            link.apply(new Blackhole(), Direction.REQUEST).heal();
        }
        link.assertNewConnectionsWork();
    }
}
