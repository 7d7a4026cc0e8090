package io.sunder.harness.runtime.process;

import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Kills every process that a user's program has started, however this JVM exits. Orphans and daemons cannot be found by
 * parent or process group, but they keep their environment. The program therefore gets a marker variable, and a shell
 * kills all marked processes when a pipe from this JVM closes.
 */
public final class OrphanGuard implements AutoCloseable {
    /** The name of the marker variable. */
    static final String MARK = "SUNDER_GUARD";

    /** Kills the processes marked with {@code $1}. Contains no single quotes, so that it can be single-quoted. */
    static final String SWEEP = SessionMember.HAS_PROC
            ? "for found in $(grep -lszxF \"" + MARK + "=$1\" /proc/[0-9]*/environ); do"
                    + " found=${found%/*}; kill -KILL \"${found##*/}\"; done"
            : "export LC_ALL=C; all=$(" + SessionMember.PS + "); printf \"%s\\n\" \"$all\" | grep -aF \"" + MARK
                    + "=$1\"" + " | while read -r found _; do kill -KILL \"$found\"; done";

    /** Executes the command that follows it in a new session, with the same pid. Empty if no program can do that. */
    public static final List<String> NEW_SESSION = newSession();

    private static final long SWEEP_TIMEOUT_SECONDS = 5;

    private final String mark;
    private final Process shell;

    private OrphanGuard(String mark) throws IOException {
        this.mark = mark;
        // In its own session, the shell survives a signal to this JVM's process group.
        List<String> command =
                new ArrayList<>(List.of("/bin/sh", "-c", "trap '' INT HUP QUIT TERM; exec \"$@\"", "sh"));
        command.addAll(NEW_SESSION);
        command.addAll(List.of("/bin/sh", "-c", "eval \"$(cat)\"; " + SWEEP, "sunder-guard", mark));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.DISCARD);
        // If this JVM is itself guarded, the outer guard must not kill this shell before it has finished.
        builder.environment().remove(MARK);
        this.shell = builder.start();
    }

    /** Java cannot make this system call. macOS has no program for it, but comes with Perl. */
    private static List<String> newSession() {
        if (CommandOutput.hasProgram("setsid")) {
            return List.of("setsid");
        }
        return CommandOutput.hasProgram("perl")
                ? List.of("perl", "-e", "require POSIX; POSIX::setsid(); exec @ARGV; exit 127", "--")
                : List.of();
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

    /** Returns a command that runs the given one under this guard, in a session that Ctrl-C does not reach. */
    public List<String> guarded(List<String> command) {
        List<String> marking = List.of("/bin/sh", "-c", "export \"$0\"; exec \"$@\"", assignment());
        return Stream.of(NEW_SESSION, marking, command).flatMap(List::stream).toList();
    }

    public String assignment() {
        return MARK + "=" + mark;
    }

    /** Returns the variables to add to the program's environment. */
    public Map<String, String> environment() {
        return Map.of(MARK, mark);
    }

    /** Also kills the process group of a {@link #guarded} command, whose members may have lost the mark. */
    public void addGroup(Process leader) {
        ClusterException.wrapIo("the guard shell has exited", () -> {
            shell.getOutputStream().write(("kill -KILL -" + leader.pid() + "\n").getBytes(StandardCharsets.UTF_8));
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
