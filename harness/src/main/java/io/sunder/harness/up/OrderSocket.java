package io.sunder.harness.up;

import io.sunder.harness.run.RunDirectory;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries orders from another process to a run: one order and its reply a connection. A link in the run's folder leads to the socket.
 * That lies in a temporary folder, which only the user can enter, and whose path is short enough for a socket.
 */
public final class OrderSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OrderSocket.class);
    private static final String NAME = "orders.sock";
    private static final int MOST_BYTES = 1 << 20;

    private final Path home = Files.createTempDirectory("sunder-up-");
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Path link;

    OrderSocket(Path run, Function<String, Orders.Reply> orders) throws IOException {
        server.bind(UnixDomainSocketAddress.of(home.resolve(NAME)));
        this.link = Files.createSymbolicLink(run.resolve(NAME), home.resolve(NAME));
        Thread thread = new Thread(() -> serve(orders), "orders");
        thread.setDaemon(true);
        thread.start();
    }

    private void serve(Function<String, Orders.Reply> orders) {
        while (server.isOpen()) {
            try (SocketChannel caller = server.accept()) {
                Orders.Reply reply = orders.apply(read(caller));
                write(caller, reply.how() + "\n" + reply.text());
            } catch (IOException e) {
                LOG.debug("the caller has left, or the run is over", e);
            }
        }
    }

    /** The runs that take orders now: those in a store, or the one whose folder this is. */
    public static List<Path> runsIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.find(folder.toRealPath(), 2, (path, file) -> file.isDirectory())) {
            return all.filter(run -> Files.exists(run.resolve(NAME))
                            && RunDirectory.of(run).live().isPresent())
                    .sorted()
                    .toList();
        }
    }

    /** Gives a run an order, and waits until it is carried out. */
    public static Orders.Reply give(Path run, String order) throws IOException {
        try (SocketChannel channel =
                SocketChannel.open(UnixDomainSocketAddress.of(Files.readSymbolicLink(run.resolve(NAME))))) {
            write(channel, order);
            String[] reply = read(channel).split("\n", 2);
            if (reply.length < 2) {
                throw new IOException("it ended without an answer");
            }
            return new Orders.Reply(Orders.Obeyed.valueOf(reply[0]), reply[1]);
        }
    }

    private static String read(SocketChannel channel) throws IOException {
        return new String(Channels.newInputStream(channel).readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
    }

    private static void write(SocketChannel channel, String text) throws IOException {
        Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
        channel.shutdownOutput();
    }

    /** Idempotent. */
    @Override
    public void close() {
        try {
            server.close();
            for (Path path : List.of(link, home.resolve(NAME), home)) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            LOG.warn("{} can't be removed", home, e);
        }
    }
}
