package io.sunder.harness.run.plan;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.scenario.Scenario;

/** A runtime that has another JVM record the whole run, including its clients and links. */
public interface WorkerRuntime extends ClusterRuntime {
    @Override
    default boolean runsInWorker() {
        return true;
    }

    /** Throws a {@link ScenarioException} that names everything besides faults which a worker cannot run. */
    void requireSupported(RunSettings settings);

    /**
     * Has a worker write the history and the nodes' files into the run's directory.
     *
     * @param written the scenario before its random faults were drawn
     * @throws RunException if the harness or the worker fails; the history then proves nothing
     * @throws StoppedException if a stop is requested
     */
    void record(RunContext run, Scenario written);

    /**
     * Says where the workers run, without downloading anything.
     *
     * @throws ClusterException with what is missing, if they cannot run yet
     */
    String describeWorkers();
}
