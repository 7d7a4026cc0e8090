package io.sunder.harness.campaign.triage;

import io.sunder.harness.campaign.runs.ConfirmationRuns;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.ResultListener;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.campaign.runs.Symptom;
import io.sunder.harness.campaign.runs.TimeBudget;
import io.sunder.harness.campaign.runs.TriageRecord.FollowedUp;
import io.sunder.harness.campaign.runs.TriageRecord.Remark;
import io.sunder.harness.campaign.runs.TriageRecord.Stage;
import io.sunder.harness.campaign.shrink.OtherViolations;
import io.sunder.harness.campaign.shrink.ShrinkDirectory;
import io.sunder.harness.campaign.shrink.ShrinkListener;
import io.sunder.harness.campaign.shrink.ShrinkReport;
import io.sunder.harness.campaign.shrink.ShrinkTask;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.run.trust.TrustPolicy;
import io.sunder.harness.scenario.Overrides;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.SunderException;
import io.sunder.histories.verdict.AnomalySelector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Shrinks one run of each cause that has failed a job, and then confirms it on real nodes if it was simulated. The
 * journal records the {@link Stage} of that run, so a later call continues there. The journal also gets the
 * {@link OtherViolations} of these steps. Not thread-safe.
 */
final class FollowUps {
    /** The number of runs by which a scenario is measured; in simulation, the number of seeds for a rare race. */
    private static final int SHRINK_RUNS = 3;

    /** A step, or a run on real nodes, starts only if this much time is left for it. */
    private static final Duration MIN_TIME = Duration.ofSeconds(20);

    /**
     * Shrinking may also start with less than {@link #MIN_TIME} left, if there is time to repeat the run this often.
     */
    private static final int MIN_SHRINK_RUNS = 4;

    private final ResultFile journal;
    private final TriagedJob job;
    private final Optional<ReferenceBuild> reference;
    private final ParallelRunner runner;
    private final ResultListener listener;

    /** Creates the follow-ups of a job. */
    FollowUps(
            ResultFile journal,
            TriagedJob job,
            Optional<ReferenceBuild> reference,
            ParallelRunner runner,
            ResultListener listener) {
        this.journal = journal;
        this.job = job;
        this.reference = reference;
        this.runner = runner;
        this.listener = listener;
    }

    /** Takes the next step for the most important cause that is not finished. Returns false if none fits the time. */
    boolean takeNext(Duration time) throws InterruptedException {
        Optional<RunSummary> next = representatives(journal.latest()).stream()
                .filter(result -> stage(result) != Stage.FINISHED && time.compareTo(minTime(result)) > 0)
                .findFirst();
        if (next.isPresent()) {
            advance(journal.adopt(next.get()), runner.startBudget(time));
        }
        return next.isPresent();
    }

    /**
     * Returns one run for each cause that has failed a scenario: the one on which work has begun, or else the fastest.
     * Frequent causes come before rare ones.
     */
    static List<RunSummary> representatives(List<RunSummary> results) {
        Map<List<Object>, List<RunSummary>> byCause = new LinkedHashMap<>();
        for (RunSummary result : results) {
            if (result.directory().isPresent() && result.origin().isPresent() && result.hasCertainlyFailed()) {
                result.leadingFinding()
                        .map(group -> List.<Object>of(result.origin().get().work(), FindingCause.of(group, result)))
                        .ifPresent(cause -> byCause.computeIfAbsent(cause, _ -> new ArrayList<>())
                                .add(result));
            }
        }
        return byCause.values().stream()
                .sorted(Comparator.comparingInt(same -> -same.size()))
                .map(same -> Collections.min(
                        same,
                        Comparator.comparing(FollowUps::stage).reversed().thenComparingDouble(RunSummary::seconds)))
                .toList();
    }

    private static Stage stage(RunSummary result) {
        return result.findings().stage();
    }

    private static Duration minTime(RunSummary result) {
        Duration fewRuns = Duration.ofMillis(Math.round(MIN_SHRINK_RUNS * result.seconds() * 1_000));
        return stage(result) == Stage.FOUND ? Collections.min(List.of(fewRuns, MIN_TIME)) : MIN_TIME;
    }

    /** Takes one step, and records it unless the job was stopped during it. A finding stands even if the step fails. */
    private void advance(RunSummary finding, TimeBudget time) throws InterruptedException {
        Signature signature = finding.leadingFinding().orElseThrow().signature();
        Symptom symptom = Symptom.of(signature);
        boolean shrinking = stage(finding) == Stage.FOUND;
        listener.triaging((shrinking ? "shrinking " : "confirming ") + finding.key());
        String remark;
        Stage reached = Stage.FINISHED;
        try {
            SavedRun run = SavedRun.open(finding.runPath(), Path.of(finding.runPath()));
            if (!run.schedule().concrete().startsNodes()) {
                // Others may use that cluster, and the user has asked only for the planned runs on it.
                remark = "not shrunk, because it ran on an existing cluster; 'sunder shrink' does that on request";
            } else if (shrinking) {
                remark = shrink(run, signature.anomaly(), symptom, otherThan(finding), time);
                reached = run.runtime().hasRealNodes() ? Stage.FINISHED : Stage.SHRUNK;
            } else {
                remark = new ConfirmationRuns(
                                otherThan(finding).watchReplays(runner),
                                () -> time.remaining().compareTo(MIN_TIME) < 0)
                        .confirm(run, symptom);
            }
        } catch (SunderException e) {
            remark = (shrinking ? "not shrunk: " : "not tried on real nodes: ") + e.getMessage();
        }
        if (!runner.isStopped()) {
            record(finding.key(), reached, remark, time.elapsed());
        }
    }

    /** Returns the watcher that adds to the journal what only the runs for a finding show in its scenario. */
    private OtherViolations otherThan(RunSummary finding) {
        OtherViolations others =
                new OtherViolations(job.baseline(), journal.runs().root(), found -> {
                    long number = journal.latest().stream()
                                    .filter(saved -> saved.key().isInTriage())
                                    .count()
                            + 1;
                    String remark = "found while shrinking or confirming " + finding.key();
                    RunSummary added =
                            journal.add(job.keyOfAdded(finding.key().inTriage(number)), found.with(new Remark(remark)));
                    listener.followedUp(added, remark + ": " + added.anomalies());
                });
        others.ignore(finding, finding.findings().groups());
        journal.latest().stream()
                .filter(saved ->
                        saved.key().testedScenario().equals(finding.key().testedScenario()))
                .forEach(saved -> others.ignore(saved, saved.newFindings()));
        return others;
    }

    private void record(RunKey key, Stage reached, String remark, Duration taken) {
        RunSummary updated = journal.append(key, new FollowedUp(reached, taken.toMillis() / 1e3), new Remark(remark));
        listener.followedUp(updated, remark);
    }

    /** Shrinks a run as {@code sunder shrink} does, in simulation if that shows it. Returns a remark on the result. */
    private String shrink(
            SavedRun run, AnomalySelector anomaly, Symptom symptom, OtherViolations others, TimeBudget time)
            throws InterruptedException {
        ShrinkTask task =
                new ShrinkTask(run, run.written(TrustPolicy.strict(), Overrides.NONE), anomaly, false, SHRINK_RUNS, 1);
        ShrinkDirectory directory = new ShrinkDirectory(run.directory().resolve("shrink"));
        RunExecutor watched = others.watchCandidates(runner, task.original()).executor();
        ParallelRunner candidates = runner.with((planned, created) -> runCandidate(watched, planned, created, symptom));
        Optional<ShrinkTask> simulated = run.runtime().hasRealNodes() && !task.hasStartedIn(directory)
                ? task.inSimulation(progress -> {})
                : Optional.empty();
        ShrinkListener silent = new ShrinkListener() {};
        ShrinkReport report = simulated
                .orElse(task)
                .shrink(
                        symptom,
                        candidates,
                        simulated.isPresent() ? List.of(run) : List.of(),
                        directory,
                        false,
                        time,
                        silent);
        if (simulated.isPresent() && report.history().isEmpty() && !runner.isStopped()) {
            report = task.shrink(symptom, candidates, List.of(), directory, true, time, silent);
        }
        if (report.history().isPresent()) {
            Seal.ofThisUser().write(RunDirectory.of(run.directory()).shrunk(), ScenarioFile.text(directory.scenario()));
        }
        return report.remark();
    }

    /**
     * Runs a candidate with the dumps by which known bugs are recognized. If the reference shows the symptom too, the
     * candidate may have shrunk into an old bug, and so counts as a miss.
     */
    private RunSummary runCandidate(
            RunExecutor executor, PlannedRun planned, Consumer<RunDirectory> created, Symptom symptom)
            throws InterruptedException {
        boolean verdictOnly = planned.settings().simulation().followUp() == FollowUp.NONE;
        RunSummary result = executor.execute(verdictOnly ? planned.withFollowUp(FollowUp.REPORT) : planned, created)
                .against(job.baseline());
        return reference.isPresent()
                        && symptom.isShownBy(result)
                        && reference.get().shows(planned.settings(), symptom, runner)
                ? result.asMiss()
                : result;
    }
}
