package io.sunder.harness.campaign.runs;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.histories.history.SunderException;
import java.util.function.Consumer;

/** Executes a run: on a fresh cluster, on a reused one, or without any cluster in tests. */
@FunctionalInterface
public interface RunExecutor {
    /**
     * Runs the scenario and checks its history. The {@link ParallelRunner} measures the duration and handles
     * exceptions.
     *
     * @param created receives the run directory as soon as it exists, so that an error result can refer to it
     * @throws SunderException if the run cannot be carried out
     */
    RunSummary execute(PlannedRun planned, Consumer<RunDirectory> created) throws InterruptedException;

    /** Returns a thread-safe executor that starts a new cluster for each run. */
    static RunExecutor freshClusters(OngoingRuns runs) {
        return (planned, created) -> {
            RunResult run = runs.execute(planned.settings(), planned.reportIfClean(), created);
            return RunSummary.of(planned.key(), planned.settings().scenario().expected(), run);
        };
    }
}
