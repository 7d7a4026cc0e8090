package io.sunder.harness.campaign.runs;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.histories.history.SunderException;
import java.util.function.Consumer;

/** Executes a trial: on a fresh cluster, on a reused one, or without any cluster in tests. */
@FunctionalInterface
public interface RunExecutor {
    /**
     * Runs the scenario and checks its history. The {@link ParallelRunner} measures the duration and handles exceptions.
     *
     * @param created receives the run directory as soon as it exists, so that an error result can refer to it
     * @throws SunderException if the trial cannot be carried out
     */
    RunSummary execute(PlannedRun trial, Consumer<RunDirectory> created) throws InterruptedException;

    /** Returns a thread-safe executor that starts a new cluster for each trial. */
    static RunExecutor freshClusters(OngoingRuns runs) {
        return (trial, created) -> {
            RunResult run = runs.execute(trial.settings(), created);
            return RunSummary.of(trial.key(), trial.settings().scenario().expected(), run);
        };
    }
}
