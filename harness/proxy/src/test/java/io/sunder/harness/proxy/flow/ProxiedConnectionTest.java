package io.sunder.harness.proxy.flow;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;

class ProxiedConnectionTest {
    /** Imitates a socket on macOS that its peer has reset. */
    @Test
    void anOpenSocketThatRejectsOptionsDoesNotPreventAReset() throws IOException {
        Channel channel;
        try (SocketChannel socket = SocketChannel.open()) {
            channel = new NioSocketChannel(socket) {
                @Override
                public boolean isOpen() {
                    return true;
                }
            };
        }

        assertDoesNotThrow(() -> ProxiedConnection.setLinger(channel, 0));
    }
}
