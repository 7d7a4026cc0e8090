package io.sunder.harness.cluster;

import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One execution of a user's program, with all processes that it starts. It does not outlive this JVM. Not thread-safe.
 * Methods throw {@link io.sunder.harness.error.ClusterException} if they fail or time out.
 */
public interface RunningProgram {
    /** Returns the exit status, or empty while the program is running or paused. */
    OptionalInt exitStatus();

    /** Returns the ids of its processes on this machine, as far as they are known. */
    Set<Long> processes();

    /** Sends SIGTERM without waiting. */
    void terminate();

    /** Suspends all processes, and returns once they are suspended. */
    void pause();

    void resume();

    /** Kills all remaining processes, waits for them to exit, and releases the program's resources. */
    void kill();

    /**
     * The machine on which programs run. Methods throw {@link io.sunder.harness.error.ClusterException} if they
     * fail.
     */
    interface Host {
        /** Starts a shell command with further variables, and appends its output to a log. */
        RunningProgram start(String name, String command, Path directory, Map<String, String> variables, Path log);

        /** Returns established connections that include all those of any process to a link. */
        List<TcpConnection> connections();

        /** Returns the established connections of some {@link #processes}. */
        List<TcpConnection> connections(Set<Long> processes);

        /**
         * Does work that involves the real machine, such as running a command. It gets each path as the machine sees
         * it.
         */
        <T> T outside(Work<T> work) throws InterruptedException;

        /**
         * Reports the effects of the programs that start from now on, and returns false if the host cannot see them.
         */
        boolean observe(EffectObserver observer);
    }

    /** See {@link Host#outside}. */
    @FunctionalInterface
    interface Work<T> {
        T run(UnaryOperator<String> realPaths) throws InterruptedException;
    }

    /** Receives the moments at which a program changes something outside itself. */
    interface EffectObserver {

        /** Returns the effect of a write to a socket. */
        ProgramEffect ofWrite(String program, InetSocketAddress remote, byte[] data);

        /**
         * Returns whether the program must stand still from now on, until it is killed.
         *
         * @param checksum of what is written
         * @param callSite returns the program's own stack frames, the innermost first
         */
        boolean reached(
                String program, ProgramEffect effect, boolean after, int checksum, Supplier<List<String>> callSite);
    }
}
