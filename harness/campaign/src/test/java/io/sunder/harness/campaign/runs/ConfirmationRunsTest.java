package io.sunder.harness.campaign.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.runtime.LinkEngine;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfirmationRunsTest {
    private static final String NODES = Runtimes.byDefault().nodes();
    private static final Symptom LOSS = Symptom.of(AnomalyKind.LOST_WRITE);
    private static final RunSummary HIT = Results.invalid("hunt", 1).movedTo("");
    private static final RunSummary MISS = Results.valid("hunt", 1);
    private static final RunSummary ERROR =
            Results.inconclusive("hunt", 1, Status.HARNESS_ERROR).movedTo("");

    @TempDir
    private Path folder;

    private PlannedRun attempt() {
        return PlannedRun.of(new RunSettings(
                ScenarioFile.parse("hunt", "name: hunt\ntime-limit: 5s"),
                folder,
                new LinkEngine.Embedded(),
                Duration.ofMinutes(1)));
    }

    /** Returns runs with these results. The time is up when they are used up. */
    private static ConfirmationRuns ending(RunSummary... results) {
        Deque<RunSummary> pending = new ArrayDeque<>(List.of(results));
        ParallelRunner runner = new ParallelRunner(
                new OngoingRuns(RunReporter::new), (attempt, created) -> pending.remove(), System::nanoTime);
        return new ConfirmationRuns(runner, pending::isEmpty);
    }

    private String remark(List<String> omittedFaults, RunSummary... results) throws InterruptedException {
        List<RunSummary> replays = ending(results).untilShown(number -> attempt(), results.length, LOSS);
        return ConfirmationRuns.describe(LOSS.rate(replays), replays, omittedFaults);
    }

    @Test
    void theRateCountsOnlyReplaysWithAVerdict() throws InterruptedException {
        assertThat(remark(List.of(), MISS, ERROR, HIT)).isEqualTo("confirmed on " + NODES + " in 1 of 2");
        assertThat(remark(List.of(), ERROR)).contains("no replay on " + NODES + " reached a verdict", "no port free");
    }

    @Test
    void aMissNamesTheFaultsThatRealNodesLack() throws InterruptedException {
        assertThat(remark(List.of("f2"), MISS, MISS))
                .isEqualTo("not confirmed on " + NODES + ": shown in 0 of 2, without the simulation-only faults f2");
    }

    @Test
    void attemptsEndAtTheFirstHitOrAtTheLimit() throws InterruptedException {
        assertThat(ending(MISS, HIT, HIT).untilShown(attempt -> attempt(), 3, LOSS))
                .map(LOSS::isShownBy)
                .containsExactly(false, true);
        assertThat(ending(MISS, ERROR, HIT).untilShown(attempt -> attempt(), 2, LOSS))
                .map(LOSS::isShownBy)
                .containsExactly(false, false);
    }

    @Test
    void noTimeMeansNoClaim() throws InterruptedException {
        assertThat(remark(List.of())).startsWith("not tried on " + NODES);
    }
}
