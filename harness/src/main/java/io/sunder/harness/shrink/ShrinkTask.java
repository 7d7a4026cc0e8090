package io.sunder.harness.shrink;

import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.shrink.ShrinkResult.Decision;
import io.sunder.harness.trial.DirectoryLock;
import io.sunder.harness.trial.Proportion;
import io.sunder.harness.trial.RunStore;
import io.sunder.harness.trial.SavedRun;
import io.sunder.harness.trial.Symptom;
import io.sunder.harness.trial.TestedBuild;
import io.sunder.harness.trial.TimeBudget;
import io.sunder.harness.trial.TrialResult;
import io.sunder.harness.trial.TrialRunner;
import io.sunder.harness.trial.UsageException;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The task of shrinking a saved run.
 *
 * @param run a run that shows the anomaly
 * @param anomaly the anomaly that every smaller scenario must show
 * @param exact whether to use the recorded node ids and times instead of the planned roles and events
 * @param times the number of trials of the original
 */
public record ShrinkTask(SavedRun run, AnomalyKind anomaly, boolean exact, int times) {
    /** Returns the scenario to start from. */
    public Scenario original() {
        return run.scenario(exact);
    }

    /**
     * Starts or resumes the shrinking. Writes the smallest scenario, a summary and a short history to the directory.
     *
     * @param fresh whether to delete the earlier results in the directory
     * @throws UsageException if the directory is in use, or has the results of another task
     */
    public ShrinkReport shrink(
            TrialRunner runner, ShrinkDirectory directory, boolean fresh, TimeBudget budget, ShrinkListener listener)
            throws InterruptedException {
        DirectoryLock lock = DirectoryLock.acquire(directory.path());
        try (lock) {
            String build = TestedBuild.of(original()).checksum();
            directory.open(
                    run.directory() + ", " + anomaly.json() + ", " + times + " times" + (exact ? ", exact" : "")
                            + ", build " + build,
                    fresh);
            Path store = new RunStore(directory.path()).root();
            Rerun rerun = candidate -> runner.sample(run.trial(candidate, store), runner.executor());
            Shrinker shrinker = new Shrinker(
                    rerun, Symptom.of(anomaly), times, directory.path(), budget, saving(directory, listener));
            return save(shrinker.shrink(original(), run.schedule().concrete()), directory);
        }
    }

    /** Saves each accepted scenario at once, so that the best one survives a kill of this process. */
    private ShrinkListener saving(ShrinkDirectory directory, ShrinkListener listener) {
        return new ShrinkListener() {
            @Override
            public void completed(TrialResult result, Proportion rate, Duration remaining) {
                listener.completed(result, rate, remaining);
            }

            @Override
            public void decided(Decision decision) {
                listener.decided(decision);
                if (decision.kept() && decision.rate().hits() > 0) {
                    directory.writeScenario(decision.candidate(), heading(decision.rate()));
                }
            }
        };
    }

    private ShrinkReport save(ShrinkResult result, ShrinkDirectory directory) {
        String command =
                ShrinkReport.command(directory.scenario(), run.schedule().run());
        if (result.smallest().isEmpty() || result.originalRate().hits() == 0) {
            return new ShrinkReport(this, result, command, Optional.empty());
        }
        directory.writeScenario(result.smallest().get(), heading(result.rate()) + "\n" + command);
        // If the original is the smallest scenario, its trials were deleted. The saved run shows the same anomaly.
        Path evidence = result.run().filter(Files::isDirectory).orElse(run.directory());
        ShrinkReport report =
                new ShrinkReport(this, result, command, Optional.of(directory.writeHistory(evidence, anomaly)));
        RunDirectory.write(directory.summary(), report.markdown());
        return report;
    }

    private String heading(Proportion rate) {
        return "shrunk from " + run.directory() + "\nshows " + anomaly.json() + ": " + rate;
    }
}
