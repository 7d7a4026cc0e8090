package io.sunder.simulator.net;

import static java.nio.channels.SelectionKey.OP_ACCEPT;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.simulator.testing.Background;
import io.sunder.simulator.testing.RealAndSimulated;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;

class SelectorTest {
    private static SelectionKey register(SelectableChannel channel, Selector selector, int operations)
            throws IOException {
        return channel.configureBlocking(false).register(selector, operations);
    }

    @RealAndSimulated
    void aConnectionIsAcceptedAndFinishedThroughTheSelector() throws Exception {
        try (Selector selector = Selector.open();
                ServerSocketChannel listener = Loopback.listen();
                SocketChannel client = SocketChannel.open()) {
            SelectionKey accepting = register(listener, selector, OP_ACCEPT);
            SelectionKey connecting = register(client, selector, OP_CONNECT);
            assertThat(listener.accept()).isNull();
            if (!client.connect(listener.getLocalAddress())) {
                while (selector.selectedKeys().size() < 2) {
                    selector.select();
                }
                assertThat(List.of(accepting.readyOps(), connecting.readyOps())).containsExactly(OP_ACCEPT, OP_CONNECT);
            }
            assertThat(client.finishConnect()).isTrue();
            listener.accept().close();
        }
    }

    @RealAndSimulated
    void aRefusalMakesTheKeyConnectable() throws Exception {
        SocketAddress closed;
        try (ServerSocketChannel listener = Loopback.listen()) {
            closed = listener.getLocalAddress();
        }
        try (Selector selector = Selector.open();
                SocketChannel client = SocketChannel.open()) {
            SelectionKey key = register(client, selector, OP_CONNECT);
            client.connect(closed);
            assertThat(selector.select()).isEqualTo(1);
            assertThatThrownBy(client::finishConnect).isInstanceOf(ConnectException.class);
            assertThat(key.isValid()).isFalse();
        }
    }

    @RealAndSimulated
    void aKeyIsSelectedForAsLongAsItIsReadyButCountedOnlyWhenUpdated() throws Exception {
        try (Selector selector = Selector.open();
                Loopback pair = Loopback.connect()) {
            SelectionKey key = register(pair.server(), selector, OP_READ);
            assertThat(selector.select(2)).isZero();
            assertThat(pair.server().read(ByteBuffer.allocate(1))).isZero();
            Loopback.send(pair.client(), "a");
            assertThat(selector.select()).isEqualTo(1);
            assertThat(selector.select()).isZero();
            key.interestOps(OP_READ | OP_WRITE);
            assertThat(selector.select()).isEqualTo(1);
            assertThat(key.readyOps()).isEqualTo(OP_READ | OP_WRITE);

            selector.selectedKeys().clear();
            key.interestOps(0);
            assertThat(selector.selectNow()).isZero();
            key.interestOps(OP_READ);
            assertThat(selector.selectNow()).isEqualTo(1);
            assertThat(key.readyOps()).isEqualTo(OP_READ);

            selector.selectedKeys().clear();
            Loopback.receive(pair.server(), 1);
            assertThat(selector.selectNow()).isZero();
            pair.client().close();
            assertThat(selector.select()).isEqualTo(1);
        }
    }

    @RealAndSimulated
    void aFullChannelBecomesWritableWhenThePeerReads() throws Exception {
        try (Selector selector = Selector.open();
                Loopback pair = Loopback.connect()) {
            pair.client().setOption(StandardSocketOptions.SO_SNDBUF, 1 << 16);
            SelectionKey key = register(pair.client(), selector, OP_WRITE);
            int buffered = 0;
            do {
                selector.selectedKeys().clear();
                buffered += Loopback.fill(pair.client());
            } while (selector.select(5) > 0);
            int total = buffered;
            Background<String> reader = Background.call(() -> Loopback.receive(pair.server(), total));
            assertThat(selector.select()).isEqualTo(1);
            assertThat(key.isWritable()).isTrue();
            reader.result();
        }
    }

    @RealAndSimulated
    void wakeUpsEndOneSelectionEvenIfTheyComeFirst() throws Exception {
        try (Selector selector = Selector.open()) {
            assertThat(selector.wakeup().wakeup().select()).isZero();
            selector.wakeup().selectNow();
            long startNanos = System.nanoTime();
            selector.select(11);
            assertThat(System.nanoTime() - startNanos).isGreaterThan(10_000_000);

            Background<Integer> selecting = Background.call(selector::select);
            Thread.sleep(10);
            assertThat(selecting.task()).isNotDone();
            selector.wakeup();
            assertThat(selecting.result()).isZero();
        }
    }

    @RealAndSimulated
    void anInterruptEndsASelectionAndRemainsSet() throws Exception {
        try (Selector selector = Selector.open()) {
            Background<Boolean> selecting =
                    Background.call(() -> selector.select() + selector.select() == 0 && Thread.interrupted());
            Thread.sleep(10);
            selecting.thread().interrupt();
            assertThat(selecting.result()).isTrue();
        }
    }

    @RealAndSimulated
    void aCancelledKeyIsRemovedByTheNextSelection() throws Exception {
        try (Selector selector = Selector.open();
                Loopback pair = Loopback.connect()) {
            SelectionKey key = register(pair.client(), selector, OP_WRITE);
            selector.select();
            key.cancel();
            assertThatThrownBy(key::readyOps).isInstanceOf(CancelledKeyException.class);
            assertThatThrownBy(() -> pair.client().register(selector, OP_READ))
                    .isInstanceOf(CancelledKeyException.class);
            assertThat(selector.keys()).containsExactly(key);

            assertThat(selector.selectNow()).isZero();
            assertThat(selector.keys()).isEmpty();
            assertThat(selector.selectedKeys()).isEmpty();
            assertThat(pair.client().register(selector, OP_READ)).isNotSameAs(key);
        }
    }

    @RealAndSimulated
    void closingASelectorEndsItsSelectionAndKeysButNotItsChannels() throws Exception {
        try (Loopback pair = Loopback.connect()) {
            Selector selector = Selector.open();
            SelectionKey key = register(pair.client(), selector, OP_READ);
            Background<Boolean> selecting = Background.run(() -> {
                selector.select();
                selector.select();
            });
            Thread.sleep(10);
            selector.close();
            assertThatThrownBy(selecting::result).isInstanceOf(ClosedSelectorException.class);
            assertThat(List.of(
                            key.isValid(),
                            pair.client().isRegistered(),
                            pair.client().isOpen()))
                    .containsExactly(false, false, true);
        }
    }

    @RealAndSimulated
    void aLoopOfSelectNowSeesDataArrive() throws Exception {
        try (Selector selector = Selector.open();
                Loopback pair = Loopback.connect()) {
            register(pair.server(), selector, OP_READ);
            Loopback.send(pair.client(), "a");
            while (selector.selectNow() == 0) {
                Thread.onSpinWait();
            }
            assertThat(Loopback.receive(pair.server(), 1)).isEqualTo("a");
        }
    }
}
