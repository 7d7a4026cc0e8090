package io.sunder.extension.simulation.runtime;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.data.ExecutionDataWriter;

/**
 * The JaCoCo probes of all nodes in a worker. It replaces JaCoCo's agent, whose locks and threads would take part in
 * the simulation. Only one simulated thread runs at a time, so it needs no lock.
 */
public final class CoverageProbes {
    /** The file in the run directory. Its name has the same form as those that real nodes write. */
    static final String FILE = "coverage-simulation.exec";

    private static final ExecutionDataStore PROBES = new ExecutionDataStore();

    private CoverageProbes() {}

    /** Returns the probes of a class. The code that {@link CoverageInstrumentation} adds calls it once per class. */
    public static boolean[] of(long classId, String className, int count) {
        return PROBES.get(classId, className, count).getProbes();
    }

    static void reset() {
        PROBES.reset();
    }

    static void write(Path runDirectory) throws IOException {
        try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(runDirectory.resolve(FILE)))) {
            PROBES.accept(new ExecutionDataWriter(file));
        }
    }
}
