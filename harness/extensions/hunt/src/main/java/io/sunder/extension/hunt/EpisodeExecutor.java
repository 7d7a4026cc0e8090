package io.sunder.extension.hunt;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.FindingCause;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunOutcome;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TriageRecord;
import io.sunder.harness.decision.EvidenceGaps;
import io.sunder.harness.error.RunException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.SimulationOptions.FollowUp;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Grounds;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the episodes of a hunt, and their reruns, each on a cluster of its own. Most runs find nothing new, so a
 * simulation keeps its nodes' files in memory, and only the first runs with each cause get a report. Thread-safe.
 */
final class EpisodeExecutor implements RunExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(EpisodeExecutor.class);

    private final OngoingRuns runs;
    private final Baseline baseline;
    private final ResultFile journal;
    private final int reportsPerCause;
    private final BiConsumer<PlannedRun, RunSummary> observer;

    /**
     * Creates an executor.
     *
     * @param reportsPerCause a run gets a report and keeps its nodes' files unless the journal has this many results
     *     with each of its causes
     * @param observer receives each run that was checked, while its directory is complete
     */
    EpisodeExecutor(
            OngoingRuns runs,
            Baseline baseline,
            ResultFile journal,
            int reportsPerCause,
            BiConsumer<PlannedRun, RunSummary> observer) {
        this.runs = runs;
        this.baseline = baseline;
        this.journal = journal;
        this.reportsPerCause = reportsPerCause;
        this.observer = observer;
    }

    @Override
    public RunSummary execute(PlannedRun planned, Consumer<RunDirectory> created) throws InterruptedException {
        RunSettings settings = planned.settings();
        // Triage asks for this only when it needs the complete run.
        if (settings.simulation().followUp() == FollowUp.REPORT_AND_REPLAY) {
            return RunExecutor.freshClusters(runs).execute(planned, created);
        }
        try {
            return attempt(planned, created);
        } catch (RunException e) {
            if (!settings.runtime().replaysExactly() || runs.isStopped()) {
                throw e;
            }
            // A simulation is deterministic. If the second attempt passes, the machine has ended the first one.
            return attempt(planned, created);
        }
    }

    private RunSummary attempt(PlannedRun planned, Consumer<RunDirectory> created) throws InterruptedException {
        RunSettings settings = planned.settings();
        RunDirectory directory = RunDirectory.create(settings.store(), Hunt.NAME, Instant.now());
        created.accept(directory);
        Optional<NodesInMemory> nodes = NodesInMemory.create(settings.runtime(), directory);
        try {
            return conclude(
                    planned, directory, excusingFaults(runs.record(settings, directory), directory.history()), nodes);
        } catch (RuntimeException e) {
            nodes.ifPresent(NodesInMemory::moveToDisk);
            throw e;
        } finally {
            nodes.ifPresent(NodesInMemory::close);
        }
    }

    /**
     * Checks a history again without the default requirement if faults alone account for its losses. The hunt has drawn
     * those faults, and no setting of the user would have survived them, so the losses are only reported.
     */
    static CheckedHistory excusingFaults(CheckedHistory checked, Path history) {
        List<Grounds> grounds = checked.verdict().violations().stream()
                .flatMap(found -> found.grounds().stream())
                .toList();
        boolean faultsAlone = grounds.stream().anyMatch(each -> each.kind() == Grounds.Kind.FAULT)
                && grounds.stream().allMatch(each -> each.isPermitted() && !each.isPermittedBySettings());
        return faultsAlone ? HistoryCheck.examine(HistorySource.of(history).requiring(Requirements.CONTRACT)) : checked;
    }

    /** Returns the result of a checked run. A finding counts even if its files cannot be completed. */
    RunSummary conclude(
            PlannedRun planned, RunDirectory directory, CheckedHistory checked, Optional<NodesInMemory> nodes) {
        if (!checked.verdict().violations().isEmpty()) {
            dumpReplicas(directory, checked.verdict());
        }
        RunSummary result = summarize(planned.key(), RunResult.of(directory, checked), baseline);
        List<FindingCause> causes = FindingCause.allOf(result);
        try {
            observer.accept(planned, result);
            if (causes.isEmpty() && result.findings().gaps().isEmpty()) {
                return result.deleteRun();
            }
            if (causes.isEmpty() || causes.stream().anyMatch(this::needsReport)) {
                nodes.ifPresent(NodesInMemory::moveToDisk);
                runs.conclude(planned.settings(), directory, checked);
            } else {
                RunDirectory.write(directory.verdict(), checked.verdict().toPrettyJson() + "\n");
                directory.deleteNodes();
            }
            return result;
        } catch (RuntimeException e) {
            if (causes.isEmpty()) {
                throw e;
            }
            LOG.warn("the files in {} are incomplete", directory.path(), e);
            return result.with(new TriageRecord.Remark("its files are incomplete: " + e.getMessage()));
        }
    }

    /** Known bugs are recognized by the replicas' logs. Without a dump, their violations count as new. */
    private static void dumpReplicas(RunDirectory directory, Verdict verdict) {
        try {
            directory.dumpViolated(verdict);
        } catch (IOException | RuntimeException e) {
            LOG.warn("the replicas in {} cannot be dumped", directory.path(), e);
        }
    }

    private boolean needsReport(FindingCause cause) {
        return journal.latest().stream()
                        .filter(saved -> FindingCause.allOf(saved).contains(cause))
                        .count()
                < reportsPerCause;
    }

    /** Returns the result of an episode. It is a harness error if Sunder itself failed and nothing new was found. */
    static RunSummary summarize(RunKey key, RunResult run, Baseline baseline) {
        Verdict verdict = run.verdict();
        // An episode that reaches a known bug has tested enough, even if some of its faults had no effect.
        boolean onlyVacuous = EvidenceGaps.unexplained(verdict.unknown(), run.violations()).stream()
                .allMatch(reason -> reason.category() == UnknownReason.Category.VACUOUS);
        RunOutcome.Checked checked = RunOutcome.Checked.of(
                run, onlyVacuous ? List.of() : EvidenceGaps.messages(verdict, ExpectedVerdict.VALID, run.violations()));
        String path = run.directory().path().toString();
        RunSummary result = RunSummary.of(key, checked, path).against(baseline);
        return (result.newFindings().isEmpty() && verdict.hasUnknown(UnknownReason.Category.HARNESS))
                ? RunSummary.of(key, new RunOutcome.HarnessError(checked), path).against(baseline)
                : result;
    }
}
