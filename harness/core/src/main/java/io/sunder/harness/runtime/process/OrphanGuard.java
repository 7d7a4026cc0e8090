package io.sunder.harness.runtime.process;

import io.sunder.harness.io.files.ClusterException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Kills every process that a user's program has started, however this JVM exits. Orphans and daemons cannot be found by
 * parent or process group, but they keep their environment. The program therefore gets a marker variable, and a shell
 * kills all marked processes when a pipe from this JVM closes. Requires Linux's {@code /proc}.
 */
public final class OrphanGuard implements AutoCloseable {
    /** The name of the marker variable. */
    static final String MARK = "SUNDER_GUARD";

    /** Kills the processes marked with {@code $1}. Contains no single quotes, so that it can be single-quoted. */
    static final String SWEEP = "for found in $(grep -lszxF \"" + MARK + "=$1\" /proc/[0-9]*/environ); do"
            + " found=${found%/*}; kill -KILL \"${found##*/}\"; done";

    private static final long SWEEP_TIMEOUT_SECONDS = 5;

    private final String mark;
    private final Process shell;

    /** Starts the guard shell. The mark must be unique on this machine, such as the run directory. */
    public OrphanGuard(String mark) throws IOException {
        this.mark = mark;
        // With setsid, the shell survives a signal to this JVM's process group.
        ProcessBuilder builder = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "trap '' INT HUP QUIT TERM; exec $(command -v setsid) /bin/sh -c 'eval \"$(cat)\"; " + SWEEP
                                + "' \"$0\" \"$1\"",
                        "sunder-guard",
                        mark)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD);
        // If this JVM is itself guarded, the outer guard must not kill this shell before it has finished.
        builder.environment().remove(MARK);
        this.shell = builder.start();
    }

    /**
     * Starts a guard with a new mark.
     *
     * @throws ClusterException if the shell cannot be started
     */
    public static OrphanGuard start() {
        return ClusterException.wrapIo(
                "cannot run /bin/sh", () -> new OrphanGuard(UUID.randomUUID().toString()));
    }

    /** Returns a command that runs the given one under this guard. */
    public List<String> guarded(List<String> command) {
        return Stream.concat(
                        Stream.of("/bin/sh", "-c", "export \"$0\"; exec \"$@\"", MARK + "=" + mark), command.stream())
                .toList();
    }

    /** Returns the variables to add to the program's environment. */
    public Map<String, String> environment() {
        return Map.of(MARK, mark);
    }

    /** Adds a shell command that runs before the marked processes are killed. */
    public void alsoRun(String command) {
        ClusterException.wrapIo("the guard shell has exited", () -> {
            shell.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
            shell.getOutputStream().flush();
        });
    }

    /** Kills the remaining marked processes. */
    @Override
    public void close() {
        try {
            shell.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        shell.onExit()
                .completeOnTimeout(shell, SWEEP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
