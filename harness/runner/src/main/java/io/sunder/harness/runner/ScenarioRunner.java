package io.sunder.harness.runner;

import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.run.ScenarioRun;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.directory.RunSecrets;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.ScheduleEnd;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.run.plan.UniqueNames;
import io.sunder.harness.run.plan.WorkerRuntime;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.client.RunNames;
import io.sunder.workloads.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** One run of a scenario, from its directory to its decision. {@link #execute} has the sequence. */
public final class ScenarioRunner {
    /** The settings before the random faults and the unique names were drawn. */
    private final RunSettings written;

    private final RunSettings settings;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;
    private final RunResultListener results;
    private boolean keepData;
    private boolean reportIfClean = true;
    private Optional<ExternalClients> externalClients = Optional.empty();
    private Function<RunResult, List<? extends Criterion>> criteria;

    /**
     * Creates a runner that prints the progress to {@code console}, and ends the run early if {@code stop} is
     * requested.
     */
    public ScenarioRunner(
            RunSettings settings, Console console, Interruption stop, Clock clock, RunResultListener results) {
        this.written = settings;
        this.settings = UniqueNames.apply(settings, RunNames.unique()).withRandomFaults(clock);
        this.console = console;
        this.stop = stop;
        this.clock = clock;
        this.results = results;
        this.criteria = result ->
                List.of(RunCriterion.of(result.verdict(), settings.scenario().expected(), result.violations()));
    }

    /** Sets whether the nodes' partition logs are kept regardless of size. By default, large logs are only dumped. */
    public ScenarioRunner keepingData(boolean enabled) {
        keepData = enabled;
        return this;
    }

    /** Sets whether a run gets dumps and a report even if it is valid as expected, without a loss or a duplicate. */
    public ScenarioRunner reportingIfClean(boolean enabled) {
        reportIfClean = enabled;
        return this;
    }

    /** Lets clients of the user take part in the run. */
    public ScenarioRunner with(ExternalClients clients) {
        externalClients = Optional.of(clients);
        return this;
    }

    /** Sets what is asked of the run. By default, that is the verdict which its scenario expects. */
    public ScenarioRunner requiring(Function<RunResult, List<? extends Criterion>> criteria) {
        this.criteria = criteria;
        return this;
    }

    /**
     * Executes the run.
     *
     * @param now the wall-clock time, used only to name the run directory
     * @throws RunException if the harness fails
     * @throws StoppedException if a stop was requested before the workload started
     */
    public RunResult execute(Instant now) throws InterruptedException {
        return execute(now, new ScheduleEnd(settings.scenario()));
    }

    /**
     * Executes the run with a listener that decides when the workload ends and may inject faults manually. A simulation
     * runs in another JVM and follows only its scenario, so it calls only {@link RunListener#created}.
     */
    public RunResult execute(Instant now, RunListener listener) throws InterruptedException {
        RunDirectory directory = prepare(now, listener);
        CheckedHistory checked;
        try {
            run(directory).execute(listener);
            checked = check(directory);
        } catch (RuntimeException e) {
            return salvage(directory, e);
        }
        return conclude(directory, checked);
    }

    /** Takes the steps that follow the check. */
    public RunResult conclude(RunDirectory directory, CheckedHistory checked) {
        saveVerdict(directory, checked.verdict());
        results.checked(checked);
        RunResult result = diagnose(directory, checked);
        decide(result);
        replayFinding(result);
        report(checked, result);
        return result;
    }

    /** Records the run in an existing directory, and checks its history. Concludes only a run that was aborted. */
    public CheckedHistory recordAndCheck(RunDirectory directory) throws InterruptedException {
        saveScenario(directory);
        try {
            run(directory).execute(new ScheduleEnd(settings.scenario()));
        } catch (RuntimeException e) {
            salvage(directory, e);
        }
        return HistoryCheck.examine(directory.history());
    }

    private RunDirectory prepare(Instant now, RunListener listener) {
        Validation.require(settings);
        if (settings.scenario().startsNodes()) {
            settings.runtime().prepare(console);
        }
        RunDirectory directory =
                RunDirectory.create(settings.store(), settings.scenario().name(), now);
        // Users with their own clients need the path, because the directory has the cluster's addresses.
        Consumer<String> output = externalClients.isPresent() ? console::print : console::detail;
        output.accept("run       " + directory.path());
        listener.created(directory);
        saveScenario(directory);
        return directory;
    }

    private void saveScenario(RunDirectory directory) {
        Seal.ofThisUser().write(directory.scenario(), ScenarioWriter.file(written.scenario()));
        ScenarioWriter.fileBeforeEdits(written.scenario())
                .ifPresent(text -> RunDirectory.write(directory.written(), text));
    }

    RunContext context(RunDirectory directory) {
        return new RunContext(settings, directory, console, stop, clock, externalClients);
    }

    ScenarioRun run(RunDirectory directory) {
        return new ScenarioRun(context(directory), written.scenario(), keepData);
    }

    private CheckedHistory check(RunDirectory directory) {
        console.progress("checking the history");
        Path history = directory.history();
        return HistoryCheck.examine(
                HistorySource.of(history), HistoryIndex.of(history), (provisional, index, trace) -> {
                    if (followUp(provisional) != FollowUp.NONE) {
                        results.follow(provisional, index, trace);
                    }
                });
    }

    private void saveVerdict(RunDirectory directory, Verdict verdict) {
        stop.checked();
        RunDirectory.write(directory.verdict(), verdict.toPrettyJson() + "\n");
    }

    private RunResult diagnose(RunDirectory directory, CheckedHistory checked) {
        if (followUp(checked.verdict()) != FollowUp.NONE) {
            condense(directory, checked.verdict().findings()); // signatures need the dumps
        }
        return RunResult.of(directory, checked);
    }

    private void condense(RunDirectory directory, List<Findings> findings) {
        RunSecrets.erase(directory, settings.scenario()); // the files of a cluster that keeps running were just copied
        context(directory)
                .saveEvidence("the replicas' logs", () -> NodeData.condense(directory.path(), findings, keepData));
    }

    private void decide(RunResult result) {
        results.decided(result, Decision.of(criteria.apply(result)));
    }

    private void replayFinding(RunResult result) {
        if (followUp(result.verdict()) == FollowUp.REPORT_AND_REPLAY
                && result.verdict().outcome() == Outcome.INVALID
                && settings.runtime() instanceof WorkerRuntime worker) {
            RunContext run = context(result.directory());
            run.saveEvidence(
                    "the replay", () -> FindingReplay.save(run, replay -> worker.record(replay, written.scenario())));
        }
    }

    private void report(CheckedHistory checked, RunResult result) {
        if (followUp(checked.verdict()) != FollowUp.NONE) {
            console.progressIfSlow("writing the report");
            context(result.directory()).saveEvidence("the HTML report", () -> results.concluded(checked, result));
        }
    }

    private FollowUp followUp(Verdict verdict) {
        boolean clean = verdict.outcome() == Outcome.VALID
                && settings.scenario().expected().outcome() == Outcome.VALID
                && !verdict.guarantees().hasAllowedDamage();
        if (clean && !reportIfClean) {
            return FollowUp.NONE;
        }
        return settings.runtime().runsInWorker() ? settings.simulation().followUp() : FollowUp.REPORT;
    }

    /**
     * Checks the history of an aborted run. It cannot be valid, but may prove a violation; otherwise {@code problem} is
     * thrown. If only the cluster's shutdown failed, the history is complete. That of a failed simulation proves
     * nothing.
     */
    private RunResult salvage(RunDirectory directory, RuntimeException problem) {
        reportIfClean = true; // the directory of an aborted run is kept
        if (Files.exists(directory.history())
                && !settings.runtime().runsInWorker()
                && !(problem instanceof StoppedException)) {
            try {
                CheckedHistory checked = HistoryCheck.examine(directory.history());
                try {
                    saveVerdict(directory, checked.verdict());
                } catch (RunException e) {
                    // The run may have been aborted because the disk is full.
                    problem.addSuppressed(e);
                }
                results.checked(checked);
                RunResult result = diagnose(directory, checked);
                report(checked, result);
                if (result.verdict().outcome() == Outcome.INVALID) {
                    console.note(Advice.ALSO_DECIDED.of("the run was aborted: " + problem.getMessage()));
                    decide(result);
                    return result;
                }
            } catch (HistoryException e) {
                problem.addSuppressed(e);
            }
        } else {
            condense(directory, List.of());
        }
        console.print("run       " + directory.path());
        throw problem;
    }
}
