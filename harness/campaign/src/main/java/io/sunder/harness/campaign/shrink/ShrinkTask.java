package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.DirectoryLock;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.Cause;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The task of shrinking a saved run.
 *
 * @param run a run that shows the anomaly
 * @param written the run's {@linkplain SavedRun#written written} scenario; if empty, the result has every value
 * @param anomaly the broken guarantee or the anomaly that every smaller scenario must show
 * @param exact whether to use the recorded node ids and times instead of the planned roles and events
 * @param times the number of runs of the original; in simulation, the maximum number of seeds per candidate
 * @param jobs the number of simulations that run at a time
 */
public record ShrinkTask(
        SavedRun run, Optional<Scenario> written, AnomalySelector anomaly, boolean exact, int times, int jobs) {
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
            simulated = new ShrinkTask(run.on(Runtimes.forExactReplay()), written, anomaly, exact, times, jobs);
            Validation.require(
                    simulated.run.plan(simulated.original(), run.directory()).settings());
        } catch (ScenarioException | UsageException e) {
            return Optional.empty();
        }
        return simulated.run.runtime().whyUnavailable(progress).isEmpty() ? Optional.of(simulated) : Optional.empty();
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
        return written.orElseGet(() -> run.scenario(exact).inFull().compile());
    }

    /**
     * Starts or resumes the shrinking. Writes the smallest scenario, a summary and a short history to the directory.
     *
     * @param symptom what each smaller scenario must show, usually the run's {@link SavedRun#symptom} of the anomaly
     * @param real the run on the real nodes on which a simulated result must also fail; the first that works is used
     * @param fresh whether to delete the earlier results in the directory
     * @throws UsageException if the directory is in use, or has the results of another task
     */
    public ShrinkReport shrink(
            Symptom symptom,
            ParallelRunner runner,
            List<SavedRun> real,
            ShrinkDirectory directory,
            boolean fresh,
            TimeBudget budget,
            ShrinkListener listener)
            throws InterruptedException {
        DirectoryLock lock = DirectoryLock.acquire(directory.path(), FolderKind.SHRINK, List.of(run.directory()));
        try (lock) {
            directory.open(identity(), fresh);
            return new ShrinkJob(this, symptom, runner, directory, budget, listener).run(real);
        }
    }

    /**
     * Returns when the first finding was caused, and when it was detected. A run that ends at either time may still be
     * too short to show it.
     */
    List<Duration> anomalyTimes() {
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

    /** Says how reliably a scenario shows the anomaly. */
    String describe(Scenario scenario, Proportion rate) {
        if (!run.runtime().replaysExactly()) {
            return "in " + rate.hits() + " of " + rate.runs() + " runs on "
                    + run.runtime().nodes();
        }
        return rate.hits() > 0
                ? "in simulation with seed " + scenario.seed()
                : "with none of " + rate.runs() + " seeds";
    }
}
