package io.sunder.simulator.kernel;

import java.io.Closeable;
import java.nio.file.Path;

/** Inspects the disks of a simulation between its steps, without affecting the steps or their hash. */
public interface SimulationProbe extends Closeable {
    /**
     * Announces that the current step may write, resize, rename or replace a file, or the files below a directory.
     * Writes through a mapping, and deletions by a program, are not announced. A simulated thread calls this method, so
     * it must only remember the path.
     */
    void changing(Path path);

    /** Is called after each step, outside all simulated threads, with the virtual time since the start. */
    void stepEnded(long nowNanos);
}
