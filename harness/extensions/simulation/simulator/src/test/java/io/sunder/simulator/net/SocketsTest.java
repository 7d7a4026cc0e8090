package io.sunder.simulator.net;

import static io.sunder.simulator.net.Loopback.receive;
import static io.sunder.simulator.net.Loopback.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.InSimulation;
import io.sunder.simulator.testing.InSimulatorJvm;
import io.sunder.simulator.testing.RealAndSimulated;
import io.sunder.simulator.testing.Simulations;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SocketsTest {
    @RealAndSimulated
    void aSynForAFullBacklogIsRetransmittedAfterASecond() throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs());
        try (ServerSocketChannel listener =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
                SocketChannel late = SocketChannel.open()) {
            SocketChannel.open(listener.getLocalAddress()).close();
            SocketChannel.open(listener.getLocalAddress()).close();
            long startNanos = System.nanoTime();
            late.configureBlocking(false);
            late.connect(listener.getLocalAddress());
            Thread.sleep(50);
            assertThat(late.finishConnect()).isFalse();

            listener.accept().close();
            late.configureBlocking(true);

            assertThat(late.finishConnect()).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofMillis(900));
        }
    }

    @InSimulation
    void anUnansweredAttemptIsListedUntilItTimesOut() throws Exception {
        SimulatedNetwork network = SimulatedNetwork.of(Simulation.current());
        try (ServerSocketChannel listener =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
                SocketChannel late = SocketChannel.open()) {
            SocketChannel.open(listener.getLocalAddress()).close();
            SocketChannel.open(listener.getLocalAddress()).close();
            late.configureBlocking(false);
            late.connect(listener.getLocalAddress());

            Thread.sleep(130_000);
            assertThat(network.unanswered()).containsOnlyKeys((InetSocketAddress) late.getLocalAddress());

            Thread.sleep(2_000);
            assertThat(network.unanswered()).isEmpty();
            assertThatThrownBy(late::finishConnect).isInstanceOf(ConnectException.class);
        }
    }

    @RealAndSimulated
    void bytesArriveInOrderAndBothEndsAgreeOnTheAddresses() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            for (String part : List.of("a", "bc", "def")) {
                send(pair.client(), part);
                Thread.sleep(1);
            }
            assertThat(receive(pair.server(), 6)).isEqualTo("abcdef");
            assertThat(pair.server().getRemoteAddress()).isEqualTo(pair.client().getLocalAddress());
            assertThat(pair.client().socket().getRemoteSocketAddress())
                    .isEqualTo(pair.server().socket().getLocalSocketAddress());
        }
    }

    @RealAndSimulated
    void aSmallSendBufferLimitsAWriteThatNobodyReads() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            pair.client().setOption(StandardSocketOptions.SO_SNDBUF, 4_096).configureBlocking(false);
            ByteBuffer data = ByteBuffer.allocate(1 << 19);
            assertThat(pair.client().write(data)).isPositive().isLessThan(data.capacity());
        }
    }

    @RealAndSimulated
    void aClosedPortRefusesAndAnOpenOneCannotBeBoundTwice() throws Exception {
        SocketAddress address;
        try (ServerSocketChannel listener = Loopback.listen();
                ServerSocketChannel second = ServerSocketChannel.open()) {
            address = listener.getLocalAddress();
            assertThatThrownBy(() -> second.bind(address)).isInstanceOf(BindException.class);
        }
        try (SocketChannel channel = SocketChannel.open();
                Socket socket = new Socket()) {
            assertThatThrownBy(() -> send(channel, "early")).isInstanceOf(NotYetConnectedException.class);
            assertThatThrownBy(() -> channel.connect(address)).isInstanceOf(ConnectException.class);
            assertThat(channel.isOpen()).isFalse();
            assertThatThrownBy(() -> socket.connect(address, 60_000)).isInstanceOf(ConnectException.class);
        }
    }

    @RealAndSimulated
    void aHalfClosedConnectionStillCarriesTheReply() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            send(pair.client(), "request");
            pair.client().shutdownOutput();
            assertThat(receive(pair.server(), 100)).isEqualTo("request");
            assertThat(pair.server().read(ByteBuffer.allocate(0))).isZero();
            assertThatThrownBy(() -> send(pair.client(), "more")).isInstanceOf(ClosedChannelException.class);
            send(pair.server(), "reply");
            pair.server().close();
            assertThat(receive(pair.client(), 100)).isEqualTo("reply");
        }
    }

    @RealAndSimulated
    void closingWithoutLingerOrWithUnreadDataResets() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            pair.server().setOption(StandardSocketOptions.SO_LINGER, 0).close();
            assertThatThrownBy(() -> receive(pair.client(), 1)).hasMessageContaining("Connection reset");
        }
        try (Loopback pair = Loopback.connect()) {
            send(pair.client(), "ab");
            receive(pair.server(), 1);
            pair.server().close();
            assertThatThrownBy(() -> receive(pair.client(), 1)).hasMessageContaining("Connection reset");
        }
    }

    @RealAndSimulated
    void aWriteToAClosedPeerSucceedsOnceAndReadsKeepEnding() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            pair.server().close();
            assertThat(receive(pair.client(), 1)).isEmpty();
            send(pair.client(), "first");
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 60_000; i++) {
                            Thread.sleep(1);
                            send(pair.client(), "later");
                        }
                    })
                    .isInstanceOf(IOException.class);
            assertThat(receive(pair.client(), 1)).isEmpty();
        }
    }

    @RealAndSimulated
    void closingAListenerResetsTheConnectionsThatItHasNotAccepted() throws Exception {
        SocketChannel client;
        try (ServerSocketChannel listener = Loopback.listen()) {
            client = SocketChannel.open(listener.getLocalAddress());
        }
        try (client) {
            assertThatThrownBy(() -> receive(client, 1)).hasMessageContaining("Connection reset");
        }
    }

    @RealAndSimulated
    void aSenderIsHeldBackUntilTheReceiverReads() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            pair.client().setOption(StandardSocketOptions.SO_SNDBUF, 1 << 16).configureBlocking(false);
            int buffered = Loopback.fill(pair.client());
            pair.client().configureBlocking(true);
            Background<Integer> sender = Background.call(() -> pair.client().write(ByteBuffer.allocate(8 << 20)));
            Thread.sleep(20);
            assertThat(sender.task()).isNotDone();
            assertThat(receive(pair.server(), buffered + (8 << 20)).length()).isEqualTo(buffered + (8 << 20));
            assertThat(sender.result()).isEqualTo(8 << 20);
        }
    }

    @RealAndSimulated
    void aBlockedReadEndsWhenItsThreadIsInterruptedOrItsChannelIsClosed() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            Background<String> reader = Background.call(() -> receive(pair.client(), 1));
            Thread.sleep(10);
            reader.thread().interrupt();
            assertThatThrownBy(reader::result).isInstanceOf(ClosedByInterruptException.class);
            assertThat(pair.client().isOpen()).isFalse();
        }
        try (Loopback pair = Loopback.connect()) {
            Background<String> reader = Background.call(() -> receive(pair.client(), 1));
            Thread.sleep(10);
            pair.client().close();
            assertThatThrownBy(reader::result).isInstanceOf(ClosedChannelException.class);
        }
    }

    @RealAndSimulated
    void aBlockingSocketTimesOutAndRemainsUsable() throws Exception {
        try (ServerSocketChannel listener = Loopback.listen();
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), listener.socket().getLocalPort());
                SocketChannel server = listener.accept()) {
            socket.setSoTimeout(11);
            long startNanos = System.nanoTime();
            assertThatThrownBy(socket.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
            assertThat(System.nanoTime() - startNanos).isGreaterThan(10_000_000);
            socket.setSoTimeout(0);
            socket.getOutputStream().write('?');
            send(server, receive(server, 1) + "!");
            server.shutdownOutput();
            assertThat(socket.getInputStream().readAllBytes()).containsExactly('?', '!');
        }
    }

    @RealAndSimulated
    void writesGatherAndReadsScatter() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            ByteBuffer[] sources = Stream.of("skipped", "ab", "", "cde")
                    .map(StandardCharsets.UTF_8::encode)
                    .toArray(ByteBuffer[]::new);
            assertThat(pair.client().write(sources, 1, 3)).isEqualTo(5);
            ByteBuffer[] targets = {ByteBuffer.allocate(0), ByteBuffer.allocateDirect(3), ByteBuffer.allocate(9)};
            assertThat(pair.server().read(targets)).isEqualTo(5);
            assertThat(StandardCharsets.UTF_8.decode(targets[2].flip()).toString())
                    .isEqualTo("de");
        }
    }

    @RealAndSimulated
    void aPartOfAFileIsTransferred(@TempDir Path directory) throws Exception {
        String content = "0123456789".repeat(3_000);
        try (Loopback pair = Loopback.connect();
                FileChannel file = FileChannel.open(Files.writeString(directory.resolve("segment"), content))) {
            assertThat(file.transferTo(5, 20_000, pair.client())).isEqualTo(20_000);
            assertThat(receive(pair.server(), 20_000)).isEqualTo(content.substring(5, 20_005));
            assertThat(file.position()).isZero();
        }
    }

    @InSimulation
    void aPausedProcessStillAcceptsConnectionsAndAKilledOneDropsThem() throws Exception {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9092);
        SimulatedProcess server = Simulations.start("server", () -> {
            SocketChannel connection = ServerSocketChannel.open().bind(address).accept();
            send(connection, "hello");
            receive(connection, 1);
        });
        Thread.sleep(10);
        server.pause();
        try (SocketChannel client = SocketChannel.open(address)) {
            Background<String> reader = Background.call(() -> receive(client, 100));
            Thread.sleep(1_000);
            server.resume();
            Thread.sleep(1_000);
            assertThat(reader.task()).isNotDone();
            server.kill();
            assertThat(reader.result()).isEqualTo("hello");
        }
        assertThatThrownBy(() -> SocketChannel.open(address)).isInstanceOf(ConnectException.class);
    }

    @InSimulatorJvm
    void theHashCoversTheBytesThatAreSent() throws Exception {
        List<String> hashes = new ArrayList<>();
        for (String text : List.of("a", "b", "a")) {
            hashes.add(Simulations.run(1, () -> send(Loopback.connect().client(), text)));
        }
        assertThat(hashes.get(0)).isEqualTo(hashes.get(2)).isNotEqualTo(hashes.get(1));
    }
}
