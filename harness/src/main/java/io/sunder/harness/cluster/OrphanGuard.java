package io.sunder.harness.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Ends all that a program of the user's has started, however this JVM ends. A process whose parent has ended is nobody's descendant,
 * and a daemon leaves its process group, too; but both keep their environment. So the program gets a mark there, and a shell that
 * waits for the end of a pipe from this JVM kills whatever has it. Without Linux's {@code /proc} it finds nothing.
 */
public final class OrphanGuard implements AutoCloseable {
    /** The variable with the mark. */
    static final String MARK = "SUNDER_GUARD";

    /** Kills the processes whose mark is {@code $1}. It has no single quotes, so that it can stand between some. */
    static final String SWEEP = "for found in $(grep -lszxF \"" + MARK + "=$1\" /proc/[0-9]*/environ); do"
            + " found=${found%/*}; kill -KILL \"${found##*/}\"; done";

    private static final long SWEEP_SECONDS = 5;

    private final String mark;
    private final Process shell;

    /**
     * Starts the shell.
     *
     * @param mark that no other guard on this machine has, such as a run's folder
     */
    public OrphanGuard(String mark) throws IOException {
        this.mark = mark;
        // In a session of its own, where there is setsid, it outlives a signal to this JVM's whole group.
        ProcessBuilder builder = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "trap '' INT HUP QUIT TERM; exec $(command -v setsid) /bin/sh -c 'read -r _; " + SWEEP
                                + "' \"$0\" \"$1\"",
                        "sunder-guard",
                        mark)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD);
        // If this JVM is itself guarded, that guard must leave this one time for its work.
        builder.environment().remove(MARK);
        this.shell = builder.start();
    }

    /** What the program has to get. */
    public Map<String, String> environment() {
        return Map.of(MARK, mark);
    }

    /** Kills what is left. */
    @Override
    public void close() {
        try {
            shell.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        shell.onExit().completeOnTimeout(shell, SWEEP_SECONDS, TimeUnit.SECONDS).join();
    }
}
