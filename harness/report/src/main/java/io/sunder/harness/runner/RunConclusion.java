package io.sunder.harness.runner;

import io.sunder.harness.cluster.evidence.NodeData;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.report.ReportPreparation;
import io.sunder.harness.report.RunReport;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.directory.RunSecrets;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.run.plan.WorkerRuntime;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import io.sunder.histories.verdict.Warning.Advice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Saves the results of a run whose recording has ended: its verdict, its evidence and its report. */
final class RunConclusion {

    private final RunContext run;
    private final RunSettings settings;
    private final RunDirectory directory;
    private final Console console;
    private final Scenario written;
    private final boolean keepData;
    private final Consumer<CheckedHistory> onChecked;
    private final ReportPreparation preparation = new ReportPreparation();

    /**
     * Creates the conclusion of a run.
     *
     * @param written the scenario before its random faults were drawn
     * @param keepData whether the nodes' partition logs are kept regardless of size
     * @param onChecked receives the checked history, even that of an aborted run
     */
    RunConclusion(RunContext run, Scenario written, boolean keepData, Consumer<CheckedHistory> onChecked) {
        this.onChecked = onChecked;
        this.run = run;
        this.settings = run.settings();
        this.directory = run.directory();
        this.console = run.console();
        this.written = written;
        this.keepData = keepData;
    }

    /** Checks the history, and prepares the report if there will be one. */
    CheckedHistory check() {
        console.progress("checking the history");
        return followUp() == FollowUp.NONE
                ? HistoryCheck.examine(directory.history())
                : HistoryCheck.examine(HistorySource.of(directory.history()), preparation);
    }

    private FollowUp followUp() {
        return settings.runtime().runsInWorker() ? settings.simulation().followUp() : FollowUp.REPORT;
    }

    RunResult conclude(CheckedHistory checked) {
        return conclude(checked, result -> {});
    }

    /**
     * Saves the verdict, the replica dumps and the HTML report. A finding of a simulation is replayed before the
     * report.
     *
     * @param onVerdict receives the result before the replay and the report, which cannot change it
     */
    RunResult conclude(CheckedHistory checked, Consumer<RunResult> onVerdict) {
        saveVerdict(checked.verdict());
        onChecked.accept(checked);
        FollowUp followUp = followUp();
        if (followUp != FollowUp.NONE) {
            condense(checked.verdict().findings()); // signatures need the dumps
        }
        RunResult result = RunResult.of(directory, checked);
        onVerdict.accept(result);
        if (followUp == FollowUp.REPORT_AND_REPLAY
                && checked.verdict().outcome() == Outcome.INVALID
                && settings.runtime() instanceof WorkerRuntime worker) {
            run.saveEvidence("the replay", () -> FindingReplay.save(run, replay -> worker.record(replay, written)));
        }
        if (followUp != FollowUp.NONE) {
            report(checked, result);
        }
        return result;
    }

    private void report(CheckedHistory checked, RunResult result) {
        console.progressIfSlow("writing the report");
        Path path = directory.path();
        run.saveEvidence(
                "the HTML report",
                () -> AtomicFile.write(
                        directory.report(),
                        RunReport.of(
                                checked,
                                preparation,
                                result.violations(),
                                directory.history(),
                                Optional.of(path),
                                path)));
    }

    void condense(List<Findings> findings) {
        RunSecrets.erase(directory, run.scenario()); // the files of a cluster that keeps running were just copied
        run.saveEvidence("the replicas' logs", () -> NodeData.condense(directory.path(), findings, keepData));
    }

    private void saveVerdict(Verdict verdict) {
        run.stop().checked();
        RunDirectory.write(directory.verdict(), verdict.toPrettyJson() + "\n");
    }

    /**
     * Checks the history of an aborted run. It cannot be valid, but may prove a violation. If only the cluster's
     * shutdown failed, the history is complete. That of a failed simulation proves nothing.
     */
    RunResult salvage(RuntimeException problem) {
        if (Files.exists(directory.history())
                && !settings.runtime().runsInWorker()
                && !(problem instanceof StoppedException)) {
            try {
                CheckedHistory checked = HistoryCheck.examine(directory.history());
                Verdict verdict = checked.verdict();
                try {
                    saveVerdict(verdict);
                } catch (RunException e) {
                    // The run may have been aborted because the disk is full.
                    problem.addSuppressed(e);
                }
                onChecked.accept(checked);
                condense(verdict.findings());
                RunResult result = RunResult.of(directory, checked);
                report(checked, result);
                if (verdict.outcome() == Outcome.INVALID) {
                    console.note(Advice.ALSO_DECIDED.of("the run was aborted: " + problem.getMessage()));
                    return result;
                }
            } catch (HistoryException e) {
                problem.addSuppressed(e);
            }
        } else {
            condense(List.of());
        }
        console.print("run       " + directory.path());
        throw problem;
    }
}
