package io.sunder.harness.link;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads an engine's sockets with Linux's {@code ss} (iproute2), for engines that have no counters for open connections.
 * This needs no privileges. Thread-safe.
 */
public final class EngineSockets {
    /** The arguments with which {@code ss} prints one line for each TCP socket, with its byte counters. */
    public static final List<String> SS_ARGUMENTS = List.of("-tinHO");

    /** For an engine whose sockets cannot be inspected. */
    public static final EngineSockets UNAVAILABLE = new EngineSockets(Optional::empty);

    private static final int TIMEOUT_SECONDS = 5;

    /** The sockets, and the time just before they were read. */
    record Snapshot(SocketTable table, long startNanos) {}

    private final Supplier<Optional<List<String>>> listing;
    private Optional<Snapshot> latest = Optional.empty();
    private boolean reading;

    /** Takes a source of the lines that {@code ss} prints for the engine's sockets, which is empty if {@code ss} fails. */
    public EngineSockets(Supplier<Optional<List<String>>> listing) {
        this.listing = listing;
    }

    /** Returns an instance for a local process of this user. */
    static EngineSockets ofProcess(long pid) {
        List<String> command = new ArrayList<>(List.of("ss", "--processes"));
        command.addAll(SS_ARGUMENTS);
        return new EngineSockets(() -> linesOf(command, "pid=" + pid + ","));
    }

    /**
     * Returns a snapshot that was started after the given time. If there is none, starts one in the background, so that
     * a slow daemon never delays a heal. The links of an engine share snapshots, because each one starts a process.
     */
    synchronized Optional<Snapshot> pollAfter(long nanos) {
        Optional<Snapshot> recent = latest.filter(snapshot -> snapshot.startNanos() - nanos > 0);
        if (recent.isEmpty() && !reading) {
            reading = true;
            Thread reader = new Thread(this::read, "sunder-engine-sockets");
            reader.setDaemon(true);
            reader.start();
        }
        return recent;
    }

    private void read() {
        long startNanos = System.nanoTime();
        Optional<Snapshot> snapshot = Optional.empty();
        try {
            snapshot = listing.get().map(lines -> new Snapshot(SocketTable.parse(lines), startNanos));
        } finally {
            synchronized (this) {
                latest = snapshot;
                reading = false;
            }
        }
    }

    /** Returns the lines of a command's output that contain a text; empty if the command fails. */
    static Optional<List<String>> linesOf(List<String> command, String filter) {
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
        try {
            List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains(filter))
                    .toList();
            boolean read = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0;
            return read ? Optional.of(lines) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            process.destroy();
        }
    }
}
