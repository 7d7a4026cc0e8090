package io.sunder.simulator.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/** Both ends of a TCP connection, in a real or a simulated JVM. They are blocking at first. */
record Loopback(SocketChannel client, SocketChannel server) implements AutoCloseable {
    static ServerSocketChannel listen() throws IOException {
        return ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    static Loopback connect() throws IOException {
        try (ServerSocketChannel listener = listen()) {
            return new Loopback(SocketChannel.open(listener.getLocalAddress()), listener.accept());
        }
    }

    static void send(SocketChannel channel, String text) throws IOException {
        channel.write(StandardCharsets.UTF_8.encode(text));
    }

    /** Reads until the end of the stream, or until the text has its maximum length. */
    static String receive(SocketChannel channel, int maxBytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(maxBytes);
        int count = 0;
        while (buffer.hasRemaining() && count >= 0) {
            count = channel.read(buffer);
        }
        return StandardCharsets.UTF_8.decode(buffer.flip()).toString();
    }

    /** Writes to a non-blocking channel until it accepts no more, and returns the number of bytes. */
    static int fill(SocketChannel channel) throws IOException {
        int total = 0;
        for (int count = -1; count != 0; total += count) {
            count = channel.write(ByteBuffer.allocate(1 << 16));
        }
        return total;
    }

    @Override
    public void close() throws IOException {
        client.close();
        server.close();
    }
}
