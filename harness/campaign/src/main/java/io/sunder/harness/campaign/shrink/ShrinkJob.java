package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.Proportion;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.shrink.CandidateEvaluator.ShrinkStoppedException;
import io.sunder.harness.campaign.shrink.ShrinkResult.Decision;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.SunderException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One execution of a {@link ShrinkTask} in its directory: the search, the runs on real nodes, and the files. */
final class ShrinkJob implements ShrinkListener {
    private final ShrinkTask task;
    private final ParallelRunner runner;
    private final ShrinkDirectory directory;
    private final TimeBudget budget;
    private final ShrinkListener listener;
    private final Symptom symptom;
    private final Path store;

    /** The real nodes on which the result was run, and how often it showed the anomaly there. */
    private record RealRuns(SavedRun run, Proportion rate) {}

    private Optional<RealRuns> realRuns = Optional.empty();
    private String whyNotOnRealNodes = "";

    ShrinkJob(
            ShrinkTask task,
            Symptom symptom,
            ParallelRunner runner,
            ShrinkDirectory directory,
            TimeBudget budget,
            ShrinkListener listener) {
        this.task = task;
        this.runner = runner;
        this.directory = directory;
        this.budget = budget;
        this.listener = listener;
        this.symptom = symptom;
        this.store = new RunStore(directory.path()).root();
    }

    /** See {@link ShrinkTask#shrink}. */
    ShrinkReport run(List<SavedRun> real) throws InterruptedException {
        boolean simulated = task.run().runtime().replaysExactly();
        Rerun rerun =
                candidate -> runner.sample(task.run().plan(candidate, store).withFollowUp(FollowUp.NONE));
        Shrinker shrinker = simulated
                ? Shrinker.forSimulation(rerun, symptom, task.times(), task.jobs(), directory.path(), budget, this)
                : new Shrinker(rerun, symptom, task.times(), directory.path(), budget, this);
        ShrinkResult result = shrinker.shrink(
                task.original(), task.run().schedule().concrete(), simulated ? task.anomalyTimes() : List.of());
        if (result.smallest().isEmpty() || result.originalRate().hits() == 0) {
            return new ShrinkReport(task, result, "", Optional.empty(), List.of(), "", false);
        }
        return save(simulated ? withCompleteRun(preferFailingOn(real, result)) : result, shrinker);
    }

    @Override
    public void completed(RunSummary result, Proportion rate, Duration remaining) {
        listener.completed(result, rate, remaining);
    }

    /** Saves each accepted scenario at once, so that the best one survives a kill of this process. */
    @Override
    public void decided(Decision decision) {
        listener.decided(decision);
        if (decision.kept() && decision.rate().hits() > 0) {
            directory.writeScenario(ShrinkDirectory.text(decision.candidate(), ""));
        }
    }

    /** Returns a simulated result with the scenario that the first working runtime selects. */
    private ShrinkResult preferFailingOn(List<SavedRun> real, ShrinkResult result) throws InterruptedException {
        if (result.unfinished().isPresent()) {
            return result;
        }
        List<Decision> accepted =
                result.decisions().stream().filter(Decision::kept).toList().reversed();
        for (SavedRun run : real) {
            try {
                Validation.require(run.plan(accepted.get(0).candidate(), store).settings());
                List<Scenario> candidates =
                        accepted.stream().map(Decision::candidate).toList();
                RealConfirmation selected = RealConfirmation.select(evaluatorOn(run), candidates);
                realRuns = Optional.of(new RealRuns(run, selected.rate()));
                return result.withSmallest(accepted.get(candidates.indexOf(selected.scenario())));
            } catch (ShrinkStoppedException e) {
                return result.unfinishedBecause(String.valueOf(e.getMessage()));
            } catch (SunderException e) {
                whyNotOnRealNodes = ": " + e.getMessage();
            }
        }
        return result;
    }

    /** Only the runs that show the anomaly are kept. */
    private CandidateEvaluator evaluatorOn(SavedRun run) {
        Rerun rerun = candidate -> runner.sample(run.plan(candidate, store))
                .map(result -> symptom.isShownBy(result) ? result : result.deleteRun());
        return new CandidateEvaluator(
                rerun, run.runtime().name(), symptom, new ResultFile(directory.path()), budget, listener);
    }

    /** Simulated candidates get neither a report nor a replay. This runs the result with both. */
    private ShrinkResult withCompleteRun(ShrinkResult result) throws InterruptedException {
        Optional<RunSummary> complete =
                runner.sample(task.run().plan(result.smallest().orElseThrow(), store));
        if (complete.filter(symptom::isShownBy).isEmpty()) {
            return result.unfinishedBecause(complete.map(last ->
                            "the smallest scenario did not show the anomaly again with its seed: " + last.reason())
                    .orElse("stopped"));
        }
        Path shown = Path.of(complete.get().runPath());
        realRuns.ifPresent(real -> real.run.recordConfirmation(shown, symptom, real.rate));
        return result.withRun(
                shown, complete.get().provenance().map(Provenance::settings).orElse(List.of()));
    }

    private ShrinkReport save(ShrinkResult result, Shrinker shrinker) {
        Scenario smallest = result.smallest().orElseThrow();
        String evidence = "shown " + task.describe(smallest, result.rate()) + describeRealRuns();
        directory.writeScenario(ShrinkDirectory.text(
                smallest,
                task.anomaly().json() + ": " + evidence + "\n" + String.join("\n", result.describeSettings())));
        // If nothing could be removed, the runs of the result have been deleted. The run from which shrinking started
        // shows the same anomaly, so it is used instead.
        Path run = result.run().filter(Files::isDirectory).orElse(task.run().directory());
        SavedRun best =
                realRuns.filter(real -> real.rate.hits() > 0).map(RealRuns::run).orElse(task.run());
        ShrinkReport report = new ShrinkReport(
                task,
                result,
                ShrinkReport.command(directory.scenario(), best.schedule().run()),
                Optional.of(directory.writeHistory(run, task.anomaly())),
                shrinker.answers(smallest),
                evidence,
                best.runtime().hasRealNodes());
        RunDirectory.write(directory.summary(), report.markdown());
        return report;
    }

    private String describeRealRuns() {
        if (task.run().runtime().hasRealNodes()) {
            return "";
        }
        return realRuns.map(real -> real.rate.hits() > 0
                        ? "; confirmed on " + real.run.runtime().nodes() + " in " + real.rate.hits() + " of "
                                + real.rate.runs() + " runs"
                        : "; on " + real.run.runtime().nodes() + ", neither it nor the original showed the anomaly in "
                                + real.rate.runs() + " runs")
                .orElse("; not confirmed on real nodes" + whyNotOnRealNodes);
    }
}
