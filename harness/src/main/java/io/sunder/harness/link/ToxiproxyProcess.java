package io.sunder.harness.link;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import io.sunder.harness.toxiproxy.EngineAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A {@code toxiproxy-server} that the harness starts, on a free loopback port and with counters, and ends. */
public final class ToxiproxyProcess implements AutoCloseable {
    private static final String SHELL = """
            trap '' INT HUP QUIT
            exec 3<&0
            (cat <&3 >/dev/null; kill -KILL $$ 2>/dev/null) &
            exec 3<&-
            if command -v setsid >/dev/null; then exec setsid "$@" </dev/null; fi
            exec "$@" </dev/null
            """;

    private static final int ATTEMPTS = 500;
    private static final int BETWEEN_ATTEMPTS_MS = 20;
    private static final int END_SECONDS = 5;

    private final Process process;
    private final EngineAddress api;

    private ToxiproxyProcess(Process process, EngineAddress api) {
        this.process = process;
        this.api = api;
    }

    /** Starts the program and waits until it answers; throws if it ends or does not answer for 10 seconds. */
    public static ToxiproxyProcess start(Path program) throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, host)) {
            port = free.getLocalPort();
        }
        Process process =
                startTied(program, List.of("-host", host.getHostAddress(), "-port", "" + port, "-proxy-metrics"));
        ToxiproxyProcess started =
                new ToxiproxyProcess(process, EngineAddress.withoutToken(new InetSocketAddress(host, port)));
        try {
            started.awaitAnswer(program);
        } catch (IOException e) {
            started.close();
            throw e;
        }
        return started;
    }

    private void awaitAnswer(Path program) throws IOException {
        ToxiproxyClient client = api.client();
        for (int i = 0; i < ATTEMPTS; i++) {
            if (ended(BETWEEN_ATTEMPTS_MS, TimeUnit.MILLISECONDS)) {
                throw new IOException(program + " ended at once, with exit code " + process.exitValue());
            }
            try {
                client.version();
                return;
            } catch (IOException notYet) {
                // Asked again after a moment, until the attempts are used up.
            }
        }
        throw new IOException(program + " does not answer at " + api);
    }

    private boolean ended(int time, TimeUnit unit) throws IOException {
        try {
            return process.waitFor(time, unit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for toxiproxy-server", e);
        }
    }

    /** Its sockets, as the operating system shows them. */
    EngineSockets sockets() {
        return EngineSockets.ofProcess(process.pid());
    }

    public EngineAddress api() {
        return api;
    }

    @Override
    public void close() throws IOException {
        process.destroy();
        if (!ended(END_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }

    /**
     * Starts a program so that its process ends with this JVM, however that ends: SIGKILL included. The process is tied to a pipe
     * that only this JVM holds open, and is killed when it closes. Where there is a {@code setsid}, a Ctrl-C at the terminal doesn't
     * reach it, so that links can still be healed. Its output is discarded.
     *
     * @return the program's own process, not a shell's around it
     *
     * @throws IOException if no process can be made. A program that can't be run ends at once, with exit code 126 or 127
     */
    static Process startTied(Path program, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SHELL, "sunder-engine", program.toString()));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        // Whatever watches the pipe ends with the program.
        var unused = process.onExit().thenAccept(ToxiproxyProcess::letGo);
        return process;
    }

    private static void letGo(Process ended) {
        try {
            ended.getOutputStream().close();
        } catch (IOException alreadyClosed) {
            // Nothing was written into the pipe, so nothing can be lost with it.
            return;
        }
    }
}
