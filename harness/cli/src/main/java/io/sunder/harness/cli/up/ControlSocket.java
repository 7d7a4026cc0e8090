package io.sunder.harness.cli.up;

import io.sunder.harness.run.directory.RunDirectory;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives commands from other processes over a Unix domain socket, one command and reply per connection. The run
 * directory has a symbolic link to the socket. The socket itself is in a private temporary directory, whose path is
 * short enough for a socket address.
 */
public final class ControlSocket implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlSocket.class);
    private static final String NAME = "control.sock";
    private static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final int RECEIVE_TIMEOUT_SECONDS = 30;

    private final Path home = Files.createTempDirectory("sunder-up-");
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Path link;

    ControlSocket(Path run, Function<String, ControlCommands.Reply> handler) throws IOException {
        server.bind(UnixDomainSocketAddress.of(home.resolve(NAME)));
        this.link = Files.createSymbolicLink(run.resolve(NAME), home.resolve(NAME));
        start(() -> serve(handler));
    }

    private void serve(Function<String, ControlCommands.Reply> handler) {
        while (server.isOpen()) {
            try {
                SocketChannel caller = server.accept();
                start(() -> respond(caller, handler));
            } catch (IOException e) {
                LOG.debug("the run has ended, or a connection was lost", e);
            }
        }
    }

    /** Runs on the caller's own thread, so a silent caller or a slow command does not delay {@code heal}. */
    private static void respond(SocketChannel caller, Function<String, ControlCommands.Reply> handler) {
        try (caller) {
            CompletableFuture<Boolean> timedOut =
                    new CompletableFuture<Boolean>().completeOnTimeout(true, RECEIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            var _ = timedOut.thenAccept(silent -> {
                if (silent) {
                    Utils.closeQuietly(caller, "a silent caller");
                }
            });
            String command = read(caller);
            if (timedOut.complete(false)) {
                ControlCommands.Reply reply = handler.apply(command);
                write(caller, reply.status() + "\n" + reply.text());
            }
        } catch (IOException e) {
            LOG.debug("the caller disconnected, or sent no command", e);
        }
    }

    private static void start(Runnable task) {
        Thread.ofPlatform().daemon().name("control-socket").start(task);
    }

    /** Returns the runs that currently accept commands, given a store or a run directory. */
    public static List<Path> runsIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        return withSubdirectories(directory.toRealPath())
                .flatMap(ControlSocket::withSubdirectories)
                .filter(run -> Files.exists(run.resolve(NAME)))
                .filter(run -> RunDirectory.of(run).live().isPresent())
                .distinct()
                .sorted()
                .toList();
    }

    /** Unlike {@link Files#find}, this tolerates the files that a live run replaces meanwhile. */
    private static Stream<Path> withSubdirectories(Path directory) {
        Stream<Path> subdirectories = Stream.ofNullable(directory.toFile().list())
                .flatMap(Stream::of)
                .map(directory::resolve)
                .filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS));
        return Stream.concat(Stream.of(directory), subdirectories);
    }

    /** Sends a command to a run, and waits for the reply. */
    public static ControlCommands.Reply send(Path run, String command) throws IOException {
        try (SocketChannel channel =
                SocketChannel.open(UnixDomainSocketAddress.of(Files.readSymbolicLink(run.resolve(NAME))))) {
            write(channel, command);
            String[] reply = read(channel).split("\n", 2);
            if (reply.length < 2) {
                throw new IOException("the connection closed without a reply");
            }
            return new ControlCommands.Reply(ControlCommands.Status.valueOf(reply[0]), reply[1]);
        }
    }

    private static String read(SocketChannel channel) throws IOException {
        return new String(Channels.newInputStream(channel).readNBytes(MAX_MESSAGE_BYTES), StandardCharsets.UTF_8);
    }

    private static void write(SocketChannel channel, String text) throws IOException {
        Channels.newOutputStream(channel).write(text.getBytes(StandardCharsets.UTF_8));
        channel.shutdownOutput();
    }

    /** Closes and deletes the socket. Idempotent. */
    @Override
    public void close() {
        try {
            server.close();
            for (Path path : List.of(link, home.resolve(NAME), home)) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be removed", home, e);
        }
    }
}
