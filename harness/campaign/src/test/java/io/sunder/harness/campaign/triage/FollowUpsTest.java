package io.sunder.harness.campaign.triage;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.runs.FindingAttribution;
import io.sunder.harness.campaign.runs.Origin;
import io.sunder.harness.campaign.runs.ParallelRunner;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.RunExecutor;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.runs.TriageRecord;
import io.sunder.harness.campaign.runs.TriageRecord.Stage;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.report.RunReporter;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.runner.OngoingRuns;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.verdict.AnomalyKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which runs are shrunk, and in which order. */
class FollowUpsTest {
    private static final class UnusedJob implements TriagedJob {
        @Override
        public String name() {
            return "job";
        }

        @Override
        public Optional<RunSettings> recreate(Origin origin) {
            return Optional.empty();
        }

        @Override
        public RunKey keyOfAdded(RunKey own) {
            return own;
        }

        @Override
        public Baseline baseline() {
            return Baseline.NONE;
        }

        @Override
        public boolean isSample() {
            return false;
        }
    }

    private static RunSummary kept(RunSummary result, double seconds) {
        long seed = result.key().seed();
        return Results.timed(result, seconds)
                .movedTo("runs/" + seed)
                .with(new TriageRecord.Enqueued(new Origin(result.key().scenario(), 0, seed, seed)));
    }

    private static RunSummary failed(String scenario, long seed, AnomalyKind anomaly, double seconds) {
        return kept(Results.found(scenario, seed, Results.violation(anomaly, "topic" + seed + "-0")), seconds);
    }

    private static List<Long> chosen(RunSummary... results) {
        return FollowUps.representatives(List.of(results)).stream()
                .map(result -> result.key().seed())
                .toList();
    }

    @Test
    void eachCauseHasItsFastestRunAndFrequentViolationsComeFirst() {
        assertThat(chosen(
                        failed("s", 4, AnomalyKind.DUPLICATE, 1),
                        failed("s", 5, AnomalyKind.LOST_WRITE, 9),
                        failed("s", 6, AnomalyKind.LOST_WRITE, 8)))
                .containsExactly(6L, 4L);
    }

    @Test
    void aFasterRunDoesNotReplaceOneThatWasShrunk() {
        RunSummary slow = failed("s", 1, AnomalyKind.DUPLICATE, 9);
        RunSummary shrunk = slow.with(new TriageRecord.FollowedUp(Stage.SHRUNK, 60));

        assertThat(chosen(failed("s", 2, AnomalyKind.DUPLICATE, 1), shrunk)).containsExactly(1L);
    }

    @Test
    void aRunOnAnExistingClusterIsNotRepeated(@TempDir Path folder) throws Exception {
        RunDirectory run = RunDirectory.create(new RunStore(folder).root(), "s", Instant.now());
        String text = ScenarioWriter.text(ScenarioFile.parse("s", "name: s\ntarget: bootstrap:127.0.0.1:1"));
        Seal.ofThisUser().write(run.schedule(), text + "run: {runtime: process}\n");
        Files.copy(Path.of(System.getProperty("sunder.home"), "histories/examples/duplicate.jsonl"), run.history());
        ResultFile journal = new ResultFile(folder);
        journal.add(failed("s", 1, AnomalyKind.DUPLICATE, 1).movedTo(run.path().toString()));
        RunExecutor forbidden = (planned, created) -> {
            throw new AssertionError("the cluster was used");
        };
        ParallelRunner runner = new ParallelRunner(new OngoingRuns(RunReporter::new), forbidden, System::nanoTime);

        new FollowUps(journal, new UnusedJob(), Optional.empty(), runner, (planned, result) -> {})
                .takeNext(Duration.ofMinutes(1));

        assertThat(journal.latest().get(0).details()).anyMatch(line -> line.contains("ran on an existing cluster"));
    }

    @Test
    void eachScenarioHasItsOwnRun() {
        assertThat(chosen(failed("a", 1, AnomalyKind.DUPLICATE, 1), failed("b", 2, AnomalyKind.DUPLICATE, 1)))
                .containsExactly(1L, 2L);
    }

    @Test
    void aRunIsNotShrunkIfItPassedIsPendingHasNoViolationOrWasDeleted() {
        RunSummary failed = failed("s", 1, AnomalyKind.DUPLICATE, 1);
        TriageRecord pending = new TriageRecord.Compared(
                Map.of(
                        failed.findings().groups().get(0),
                        new FindingAttribution(ReferenceAnswer.PENDING, "duplicate", "")),
                0);

        assertThat(chosen(
                        failed.with(pending),
                        failed.movedTo(""),
                        kept(Results.valid("s", 2), 1),
                        kept(Results.stalled("s", 3, true, "OddException"), 1)))
                .isEmpty();
    }
}
