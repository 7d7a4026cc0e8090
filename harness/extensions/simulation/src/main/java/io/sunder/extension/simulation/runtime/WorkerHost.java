package io.sunder.extension.simulation.runtime;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.console.Console;
import io.sunder.simulator.RewriteCache;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Where simulation workers run. A worker sees its inputs and the run directory at the same paths as the harness. */
public interface WorkerHost {
    /** Returns a line for the user that names the JDK or the image. */
    String describe();

    /** Tells the user if the workers are not processes of this machine. */
    default void announce(Console console) {}

    /** Returns how many workers can run at a time. */
    int parallelism();

    /** Returns what the first simulation must still download. */
    default Optional<String> missingDownload() {
        return Optional.empty();
    }

    /** Downloads the JDK if that is necessary, or throws a {@link ClusterException}. */
    default void requireJdk(ClusterProgress progress) {}

    /** Patches the JDK on first use. {@code classPath} has rewritten jars; the simulator itself is added. */
    Jvm prepare(RewriteCache cache, List<Path> classPath, ClusterProgress progress) throws IOException;

    /** Starts a worker, whose standard error goes to a file in an otherwise empty private directory. */
    WorkerProcess start(WorkerTask task, Path log) throws IOException;

    /** The full version of the JDK, and the beginning of the command that starts a worker. */
    record Jvm(String version, List<String> command) {}

    /** The process of a worker. */
    interface WorkerProcess {
        OutputStream requests();

        InputStream replies();

        boolean isAlive();

        /** Makes the current inputs of a simulation available to the worker. */
        default void sendInputs(WorkerTask task) {}

        /**
         * Completes the run directory after a simulation, or throws a {@link ClusterException} and leaves no history.
         */
        default void receiveResults(WorkerTask task) {}

        /** Thread-safe. */
        void kill();

        /** Kills the process, and waits until its resources are released. Thread-safe. */
        void stop();
    }
}
