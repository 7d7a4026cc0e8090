package io.sunder.harness.link;

import io.sunder.harness.proxy.EngineAddress;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A {@code toxiproxy-server} process that the harness runs on a free loopback port. */
public final class ToxiproxyProcess implements Closeable {
    private static final String GUARD_SCRIPT = """
            trap '' INT HUP QUIT
            exec 3<&0
            (cat <&3 >/dev/null; kill -KILL $$ 2>/dev/null) &
            exec 3<&-
            if command -v setsid >/dev/null; then exec setsid "$@" </dev/null; fi
            exec "$@" </dev/null
            """;

    private static final int ATTEMPTS = 500;
    private static final int POLL_INTERVAL_MS = 20;
    private static final int EXIT_TIMEOUT_SECONDS = 5;

    private final Process process;
    private final RealToxiproxy server;

    private ToxiproxyProcess(Process process, RealToxiproxy server) {
        this.process = process;
        this.server = server;
    }

    /** Starts the program and waits for its API. Throws if it exits or does not respond within 10 seconds. */
    public static ToxiproxyProcess start(Path program) throws IOException {
        // Toxiproxy cannot report a port of its own choice, and keeps running if its port is taken. A socket that is
        // bound but does not listen keeps the kernel from assigning the port again, yet lets Toxiproxy bind it.
        try (Socket reservation = new Socket()) {
            reservation.setReuseAddress(true);
            reservation.bind(new InetSocketAddress(0)); // BSD shares a port only between different addresses
            return start(program, reservation.getLocalPort());
        }
    }

    private static ToxiproxyProcess start(Path program, int port) throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        String token = EngineAddress.newToken();
        Process process = startGuarded(
                program,
                List.of("-host", host.getHostAddress(), "-port", "" + port),
                Map.of(RealToxiproxy.TOKEN_VARIABLE, token));
        ToxiproxyProcess started =
                new ToxiproxyProcess(process, RealToxiproxy.local(new InetSocketAddress(host, port), token, ""));
        try {
            started.awaitReady(program);
        } catch (IOException e) {
            started.close();
            throw e;
        }
        return started;
    }

    private void awaitReady(Path program) throws IOException {
        LinkException last = null;
        for (int i = 0; i < ATTEMPTS; i++) {
            if (exitsWithin(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                throw new IOException(program + " exited immediately with code " + process.exitValue());
            }
            try {
                server.requireResponse();
                return;
            } catch (LinkException notYet) {
                last = notYet;
            }
        }
        throw new IOException(program + " does not respond: " + last, last);
    }

    private boolean exitsWithin(int time, TimeUnit unit) throws IOException {
        try {
            return process.waitFor(time, unit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for toxiproxy-server", e);
        }
    }

    RealToxiproxy server() {
        return server;
    }

    @Override
    public void close() throws IOException {
        process.destroy();
        if (!exitsWithin(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }

    /**
     * Starts a program that is killed when this JVM exits, even by SIGKILL: a watcher kills it when a pipe from this
     * JVM closes. If {@code setsid} is available, Ctrl-C does not reach the program, so links can still be healed. Its
     * output is discarded.
     *
     * @return the process of the program itself, not of a wrapping shell
     * @throws IOException if no process can be created. A program that cannot be executed exits with code 126 or 127
     */
    static Process startGuarded(Path program, List<String> arguments, Map<String, String> environment)
            throws IOException {
        List<String> command =
                new ArrayList<>(List.of("/bin/sh", "-c", GUARD_SCRIPT, "sunder-engine", program.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        Process process = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        // Stop the watcher when the program exits.
        var _ = process.onExit().thenAccept(ToxiproxyProcess::closePipe);
        return process;
    }

    private static void closePipe(Process process) {
        try {
            process.getOutputStream().close();
        } catch (IOException alreadyClosed) {
            // Nothing was written to the pipe, so no data is lost.
            return;
        }
    }
}
