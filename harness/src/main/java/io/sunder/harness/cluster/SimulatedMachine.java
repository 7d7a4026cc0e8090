package io.sunder.harness.cluster;

import io.sunder.simulator.disk.DiskFault;
import io.sunder.simulator.disk.FileDamage;
import io.sunder.simulator.kernel.Preemption;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The disk and the scheduler of a simulated node. They outlive the node's processes. Predicates on files test a path
 * relative to the node's data directory.
 */
public interface SimulatedMachine {
    /** A change of the scheduling of threads, which lasts until {@link #end}. */
    interface Interference {
        /** Returns how often it has kept a thread from running. */
        long count();

        /** Returns the sorted names of those threads. */
        List<String> threads();

        /** Ends the interference. Idempotent. */
        void end();
    }

    void attach(DiskFault fault);

    /** Ends a fault of the disk. Has no effect if it is not attached. */
    void detach(DiskFault fault);

    /** Returns whether any of the files has writes that were not fsynced. */
    boolean hasUnsyncedWrites(Predicate<String> files) throws IOException;

    /** Drops or tears the writes to the files that were not fsynced. The node must not be running. */
    List<FileDamage> losePower(Predicate<String> files) throws IOException;

    /** Raises the preemption of the node's current and later processes to at least an intensity. */
    Interference preempt(Preemption.Intensity intensity);

    /** Like {@link #preempt(Preemption.Intensity)}, but only for the threads and in the classes whose names match. */
    Interference preempt(Preemption.Intensity intensity, Predicate<String> threads, Predicate<String> classes);

    /** Stalls up to {@code limit} threads of the current process, drawn from those whose name matches. */
    Interference stall(Predicate<String> names, int limit, RandomGenerator random);
}
