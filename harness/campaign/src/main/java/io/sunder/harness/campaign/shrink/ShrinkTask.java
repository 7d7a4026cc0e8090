package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.ConfirmationRuns;
import io.sunder.harness.campaign.runs.DirectoryLock;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.shrink.ShrinkResult.Decision;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.Cause;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The task of shrinking a saved run.
 *
 * @param run a run that shows the anomaly
 * @param anomaly the broken guarantee or the anomaly that every smaller scenario must show
 * @param exact whether to use the recorded node ids and times instead of the planned roles and events
 * @param times the number of runs of the original; in simulation, the maximum number of seeds per candidate
 * @param jobs the number of simulations that run at a time
 */
public record ShrinkTask(SavedRun run, AnomalySelector anomaly, boolean exact, int times, int jobs) {
    private static final int MIN_REAL_TIMES = 3;

    /** Throws a {@link UsageException} if {@code times} is too low to compare rates on real nodes. */
    public ShrinkTask {
        if (!run.runtime().replaysExactly() && times < MIN_REAL_TIMES) {
            throw new UsageException("--times must be at least " + MIN_REAL_TIMES + " on real nodes, not " + times
                    + ": fewer runs cannot compare rates");
        }
    }

    /** Returns this task in simulation, unless its scenario or this machine rules that out. */
    public Optional<ShrinkTask> inSimulation(ClusterProgress progress) {
        ShrinkTask simulated;
        try {
            simulated = new ShrinkTask(run.on(Runtimes.forExactReplay()), anomaly, exact, times, jobs);
            Validation.require(
                    simulated.run.plan(simulated.original(), run.directory()).settings());
        } catch (ScenarioException | UsageException e) {
            return Optional.empty();
        }
        return simulated.run.runtime().whyUnavailable(progress).isEmpty() ? Optional.of(simulated) : Optional.empty();
    }

    /**
     * Runs a scenario on this task's runtime until it shows the anomaly, at most {@link #times} times. Keeps that run.
     */
    public Proportion confirm(Scenario scenario, ParallelRunner runner, ShrinkDirectory directory)
            throws InterruptedException {
        PlannedRun planned = run.plan(ShrinkDirectory.renamed(scenario), new RunStore(directory.path()).root());
        Symptom symptom = run.symptom(anomaly);
        return symptom.rate(
                new ConfirmationRuns(runner, runner::isStopped).untilShown(attempt -> planned, times, symptom));
    }

    /**
     * Adds to a simulated result how often it showed on this task's runtime. If it did, its command becomes this
     * task's.
     */
    public ShrinkReport withConfirmation(ShrinkReport simulated, Proportion rate, ShrinkDirectory directory) {
        ShrinkReport report = rate.hits() == 0
                ? simulated
                : new ShrinkReport(
                        simulated.task(),
                        simulated.result(),
                        ShrinkReport.command(
                                directory.scenario(), run.schedule().run()),
                        simulated.history());
        report.result().run().ifPresent(shrunk -> run.recordConfirmation(shrunk, run.symptom(anomaly), rate));
        RunDirectory.write(directory.summary(), report.markdown());
        return report;
    }

    /** Returns whether a directory has the results of this very task. */
    public boolean hasStartedIn(ShrinkDirectory directory) {
        return directory.belongsTo(identity());
    }

    private JobIdentity identity() {
        return JobIdentity.of(run.plan(original(), run.directory()).settings())
                .with("run", run.directory().toString())
                .with("--anomaly", anomaly.json())
                .with("--times", Integer.toString(times))
                .with("--exact", Boolean.toString(exact));
    }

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
            ParallelRunner runner, ShrinkDirectory directory, boolean fresh, TimeBudget budget, ShrinkListener listener)
            throws InterruptedException {
        DirectoryLock lock = DirectoryLock.acquire(directory.path());
        try (lock) {

            directory.open(identity(), fresh);
            Path store = new RunStore(directory.path()).root();
            Rerun rerun = candidate ->
                    runner.sample(run.plan(candidate, store).withFollowUp(FollowUp.NONE), runner.executor());
            if (run.runtime().replaysExactly()) {
                ShrinkResult result = Shrinker.forSimulation(
                                rerun,
                                run.symptom(anomaly),
                                times,
                                jobs,
                                directory.path(),
                                budget,
                                saving(directory, listener))
                        .shrink(original(), run.schedule().concrete(), anomalyTimes());
                return save(withCompleteRun(result, runner, store), directory);
            }
            Shrinker shrinker = new Shrinker(
                    rerun, run.symptom(anomaly), times, directory.path(), budget, saving(directory, listener));
            return save(shrinker.shrink(original(), run.schedule().concrete()), directory);
        }
    }

    /** Returns when the first finding was caused, and when it became evident. Neither may be all that it needs. */
    private List<Duration> anomalyTimes() {
        return run.verdict().breaches(anomaly).stream()
                .flatMap(found -> found.extents().stream())
                .min(Comparator.comparingLong(Extent::toNanos))
                .stream()
                .flatMap(first -> Stream.of(
                        first.causes().stream().mapToLong(Cause::timeNanos).reduce(first.toNanos(), Math::max),
                        first.detectedNanos()))
                .distinct()
                .sorted()
                .map(Duration::ofNanos)
                .toList();
    }

    /** Candidates get neither a report nor a replay. This runs the result with both, under the name in its file. */
    private ShrinkResult withCompleteRun(ShrinkResult result, ParallelRunner runner, Path store)
            throws InterruptedException {
        if (result.smallest().isEmpty() || result.rate().hits() == 0) {
            return result;
        }
        Optional<RunSummary> complete =
                runner.sample(run.plan(ShrinkDirectory.renamed(result.smallest().get()), store), runner.executor());
        Optional<Path> shown = complete.filter(run.symptom(anomaly)::isShownBy).map(last -> Path.of(last.runPath()));
        Optional<String> problem = shown.isPresent()
                ? Optional.empty()
                : Optional.of(complete.map(last ->
                                "the smallest scenario did not show the anomaly again with its seed: " + last.reason())
                        .orElse("stopped"));
        return new ShrinkResult(
                result.originalRate(),
                result.smallest(),
                result.rate(),
                shown.or(result::run),
                result.settings(),
                result.decisions(),
                result.unfinished().or(() -> problem));
    }

    /** Saves each accepted scenario at once, so that the best one survives a kill of this process. */
    private ShrinkListener saving(ShrinkDirectory directory, ShrinkListener listener) {
        return new ShrinkListener() {
            @Override
            public void completed(RunSummary result, Proportion rate, Duration remaining) {
                listener.completed(result, rate, remaining);
            }

            @Override
            public void decided(Decision decision) {
                listener.decided(decision);
                if (decision.kept() && decision.rate().hits() > 0) {
                    directory.writeScenario(decision.candidate(), heading(decision.candidate(), decision.rate()));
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
        Scenario smallest = result.smallest().get();
        directory.writeScenario(
                smallest,
                String.join(
                        "\n", heading(smallest, result.rate()), command, String.join("\n", result.describeSettings())));
        // If the original is the smallest scenario, its runs were deleted. The saved run shows the same anomaly.
        Path evidence = result.run().filter(Files::isDirectory).orElse(run.directory());
        ShrinkReport report =
                new ShrinkReport(this, result, command, Optional.of(directory.writeHistory(evidence, anomaly)));
        RunDirectory.write(directory.summary(), report.markdown());
        return report;
    }

    /** Says how reliably a scenario shows the anomaly. */
    String describe(Scenario scenario, Proportion rate) {
        if (!run.runtime().replaysExactly()) {
            return rate.toString();
        }
        return rate.hits() > 0
                ? "in simulation with seed " + scenario.seed()
                : "with none of " + rate.runs() + " seeds";
    }

    private String heading(Scenario scenario, Proportion rate) {
        return "shrunk from " + run.directory() + "\nshows " + anomaly.json() + ": " + describe(scenario, rate);
    }
}
