package io.sunder.extension.simulation.runtime;

import io.sunder.harness.cluster.Instance;
import io.sunder.harness.error.ClusterException;
import io.sunder.simulator.kernel.Preemption;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The scheduler of the threads of a simulated node or instance. It outlives their processes. */
public interface SimulatedScheduler {
    /** Returns the scheduler of an instance, or throws {@link ClusterException} if it is not simulated. */
    static SimulatedScheduler of(Instance instance) {
        if (instance.host() instanceof SimulatedPrograms programs) {
            return programs.schedulerOf(instance.name());
        }
        throw new ClusterException(instance.name() + " is not simulated");
    }

    /** A change of the scheduling of threads, which lasts until {@link #end}. */
    interface Interference {
        /** Returns how often it has kept a thread from running. */
        long count();

        /** Returns the sorted names of those threads. */
        List<String> threads();

        /** Ends the interference. Idempotent. */
        void end();
    }

    /** Raises the preemption of the current and later processes to at least an intensity. */
    Interference preempt(Preemption.Intensity intensity);

    /** Like {@link #preempt(Preemption.Intensity)}, but only for the threads and in the classes whose names match. */
    Interference preempt(Preemption.Intensity intensity, Predicate<String> threads, Predicate<String> classes);

    /** Stalls up to {@code limit} threads of the current process, drawn from those whose name matches. */
    Interference stall(Predicate<String> names, int limit, RandomGenerator random);

    /** Makes the threads of an instance wait at each write and each fsync of a file in {@code SUNDER_DATA}. */
    Interference slowFiles(Duration write, Duration fsync);
}
