package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.SavedRun;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.check.HistoryCheck;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The {@link OtherViolations} of {@code sunder shrink}, which has no journal of a job to add them to. They are saved in
 * the subdirectory {@code other}, so that they also fail a call that resumes the search.
 */
public final class OtherResults {
    private final ResultFile file;
    private final OtherViolations watcher;
    private final List<RunSummary> results = new CopyOnWriteArrayList<>();

    /** Reads the results of earlier calls, unless this one is {@code fresh}. Writes nothing. */
    public OtherResults(ShrinkDirectory directory, SavedRun original, Baseline baseline, boolean fresh) {
        file = new ResultFile(directory.path().resolve("other"));
        if (!fresh) {
            file.read().forEach(earlier -> results.add(earlier.against(baseline)));
        }
        watcher = new OtherViolations(baseline, file.runs().root(), found -> results.add(file.add(found)));
        RunDirectory run = RunDirectory.of(original.directory());
        RunSummary shown = RunSummary.of(
                new RunKey("original", 0),
                ExpectedVerdict.VALID,
                RunResult.of(run, HistoryCheck.examine(run.history())));
        watcher.ignore(shown, shown.findings().groups());
        results.forEach(earlier -> watcher.ignore(earlier, earlier.newFindings()));
    }

    /** Returns the runner for the candidates of a scenario. */
    public ParallelRunner watch(ParallelRunner runner, Scenario original) {
        return watcher.watchCandidates(runner, original);
    }

    /** Removes the results that a fresh call has replaced with their runs, and returns those that are not accepted. */
    public List<RunSummary> save() {
        if (file.exists()) {
            file.write(results);
            file.runs().removeAllBut(results);
        }
        return results.stream().filter(RunSummary::hasCertainlyFailed).toList();
    }
}
